/* quota.h - how often somebody may ask: a token, or an address.
 * Owns:    nothing. A book of guests has a fixed size: in a crowd it forgets who asked least.
 * Called:  from the loop thread only. */
#pragma once

#include "base/instant.h"
#include "config/network.h"

typedef struct Quota {
        int per_second;
        int at_once; /* by somebody who has not asked for a while */
} Quota;

/* How long they have to wait; 0: they may ask, and have. until: theirs, 0 at first. */
Span quota_take(const Quota *quota, MonoTime *until, MonoTime now);

enum {
        GUESTS_MAX = 4096
};

typedef struct Guest {
        Network from;
        MonoTime until;
} Guest;

typedef struct GuestBook {
        Guest guests[GUESTS_MAX];
} GuestBook;

/* Whom an address stands for: of IPv6 the 64 bits that a household has. */
Network guest_of(const Network *address);
Span guest_take(GuestBook *book, const Quota *quota, const Network *guest, MonoTime now);
void guest_refund(GuestBook *book, const Quota *quota, const Network *guest); /* undoes a guest_take() */
