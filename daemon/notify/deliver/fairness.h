/* fairness.h - shares a channel's in_flight slots among its recipients, and paces each conversation.
 * A recipient starts with one slot and earns more by a success during a backlog. The last free slot is kept for a
 * recipient who holds none and has not just timed out.
 * Called:  with the table of channels locked. A zeroed Fairness is empty. */
#pragma once

#include "case/delivery.h"

typedef struct SlotHolder SlotHolder;

typedef struct Fairness {
        SlotHolder *holders;
        size_t count, capacity;
} Fairness;

typedef enum Responsiveness {
        RESPONSIVENESS_FAST,    /* or unknown */
        RESPONSIVENESS_SLOW,    /* paced, or a request takes or took a second or more */
        RESPONSIVENESS_STALLED, /* the last request was slow and failed */
} Responsiveness;

typedef struct SlotOffer {
        bool is_allowed;
        MonoTime paced_until; /* if only the pace forbids it; else zero */
        int64_t rank;         /* the lowest goes first: 0 if fast or unknown, then the slow, then the stalled in turn */
} SlotOffer;

SlotOffer fairness_offer(const Fairness *f, uint64_t recipient, size_t used_slots, size_t slots, MonoTime now);
Responsiveness fairness_state(const Fairness *f, uint64_t recipient, MonoTime now);
/* pace: the pause after each result; zero: none. */
void fairness_acquire(Fairness *f, uint64_t recipient, Span pace, MonoTime now);
void fairness_release(Fairness *f, uint64_t recipient, const Fate *fate, bool has_backlog, MonoTime now);
void fairness_done(Fairness *f);
