#include "web/quota.h"

enum {
        SHELF = 8 /* guests whose addresses have the same hash */
};

/* Each time takes its part of a second, of a time that may run ahead of the clock. */
Span quota_take(const Quota *quota, MonoTime *until, MonoTime now)
{
        const Span each = { SPAN_SECOND.us / quota->per_second };
        const Span ahead_max = span_times(each, quota->at_once - 1);
        MonoTime from = mono_before(*until, now) ? now : *until;
        Span ahead = mono_since(from, now);
        if (ahead.us > ahead_max.us)
                return (Span){ ahead.us - ahead_max.us };
        *until = mono_add(from, each);
        return SPAN_ZERO;
}

Network guest_of(const Network *address)
{
        return network_cut(address, MIN_OF(address->bits, 64u));
}

static Guest *guest_find(GuestBook *book, const Network *guest)
{
        const Text bytes = { (const char *)guest->bytes, sizeof(guest->bytes) };
        Guest *shelf = &book->guests[text_hash(bytes) % (GUESTS_MAX / SHELF) * SHELF], *place = shelf;
        for (Guest *g = shelf; g < shelf + SHELF && !network_equal(&place->from, guest); g++)
                if (network_equal(&g->from, guest) || mono_before(g->until, place->until))
                        place = g;
        if (!network_equal(&place->from, guest))
                *place = (Guest){ .from = *guest };
        return place;
}

Span guest_take(GuestBook *book, const Quota *quota, const Network *guest, MonoTime now)
{
        return quota_take(quota, &guest_find(book, guest)->until, now);
}

void guest_refund(GuestBook *book, const Quota *quota, const Network *guest)
{
        guest_find(book, guest)->until.us -= SPAN_SECOND.us / quota->per_second;
}
