/* operators.c - queues notices for the people who run the service. They concern no case. */
#include "config/operators.h"
#include "case/delivery_key.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/recipient.h"

/* An unreachable operator is not reported, because that would only queue another notice for them. */
static int notice_enqueue(const Txn *tx, Text operator_id, Text text)
{
        Delivery row = {
                .key = delivery_key_unique(),
                .recipient = operator_id,
                .why = RECIPIENT_PERSON,
                .message = MESSAGE_OPERATOR,
                .due_at = tx->now,
                .note = text,
        };
        const Channel *channel = outbox_first_channel(tx, &row);
        return channel ? outbox_store_pending(tx, &row, channel) : 0;
}

int outbox_notify_operators(Txn *tx, Text text)
{
        const TextList operators = recipient_operators(tx);
        if (!recipient_any_is_reachable(tx, tx->config->operators, tx->config->operator_count))
                text = arena_join(tx->arena, text, TEXT("\n\n" OPERATORS_FALLBACK_NOTE));
        for (size_t i = 0; i < operators.count; i++) {
                const int r = notice_enqueue(tx, operators.texts[i], text);
                if (r < 0)
                        return r;
        }
        return 0;
}

int outbox_notify_operators_daily(Txn *tx, const char *key, Text text)
{
        const int64_t today = zone_day(tx->config->zone, tx->now);
        int64_t last_day = 0;
        int r = txn_number_get(tx, key, &last_day);
        if (r < 0 || last_day == today)
                return r;

        r = txn_number_set(tx, key, today);
        if (r < 0)
                return r;
        return outbox_notify_operators(tx, text);
}
