#include "case/delivery.h"

static const char *const delivery_state_texts[DELIVERY_STATE_MAX] = {
        [DELIVERY_PENDING] = "pending",
        [DELIVERY_ACCEPTED] = "accepted",
        [DELIVERY_FAILED] = "failed",
        [DELIVERY_DROPPED] = "dropped",
};
DEFINE_TEXT(DeliveryState, delivery_state)

static const char *const fate_kind_texts[FATE_KIND_MAX] = {
        [FATE_ACCEPTED] = "accepted", [FATE_TEMPORARY] = "temporary", [FATE_PERMANENT] = "permanent",
        [FATE_GONE] = "gone",         [FATE_WITHDRAWN] = "withdrawn",
};
DEFINE_TEXT(FateKind, fate_kind)

uint64_t delivery_chance(const Delivery *d)
{
        uint64_t chance;
        memcpy(&chance, d->id.bytes + 8, sizeof(chance));
        return chance;
}

static const char *const hold_texts[HOLD_MAX] = {
        [HOLD_UNASKED] = "no",       [HOLD_NONE] = "no",         [HOLD_STORM] = "storm",
        [HOLD_LIMIT] = "rate-limit", [HOLD_MORNING] = "morning",
};
DEFINE_TEXT(Hold, hold)

const char *blame_advice(Blame blame)
{
        return blame == BLAME_AUTHENTICATION ? "; check the SPF and DKIM records of the sender's domain"
               : blame == BLAME_SENDER       ? "; the server rejects our sender address, not the recipient"
                                             : "";
}
