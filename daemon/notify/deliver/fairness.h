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
        RESPONSIVENESS_FAST,    /* also for a recipient without recent results */
        RESPONSIVENESS_SLOW,    /* paced, or a request takes or took a second or more */
        RESPONSIVENESS_STALLED, /* the last request was slow and failed */
} Responsiveness;

typedef struct SlotOffer {
        bool is_allowed;
        MonoTime paced_until; /* when the pause ends, if only pacing forbids the slot; otherwise zero */
        /* The priority, lowest first: 0 for fast or unknown recipients, then the slow ones, then the stalled ones in
         * rotation. */
        int64_t rank;
} SlotOffer;

/* Returns whether the recipient may take a slot now, and with what priority. It does not take the slot. */
SlotOffer fairness_offer(const Fairness *f, uint64_t recipient, size_t used_slots, size_t slots, MonoTime now);
/* Returns how responsive the recipient has recently been. */
Responsiveness fairness_state(const Fairness *f, uint64_t recipient, MonoTime now);
/* Takes a slot for the recipient. `pace` is the pause required after each result, or zero. */
void fairness_acquire(Fairness *f, uint64_t recipient, Span pace, MonoTime now);
void fairness_release(Fairness *f, uint64_t recipient, const Fate *fate, bool has_backlog, MonoTime now);
/* Frees the table's memory, and leaves it empty. */
void fairness_done(Fairness *f);
