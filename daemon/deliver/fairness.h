/* fairness.h - shares a channel's in_flight slots, so that a recipient whose requests hang leaves some for the others.
 * A recipient gets another slot only while holding fewer than are free. The exception is the recipient of the last
 * success during a backlog, who may use them all.
 * Called:  with the table of channels locked. A zeroed Fairness is empty. */
#pragma once

#include "base/text.h"

typedef struct SlotHolder SlotHolder;

typedef struct Fairness {
        SlotHolder *holders;
        size_t count, capacity;
        uint64_t exempt; /* hash of a recipient; 0: nobody */
} Fairness;

bool fairness_allows(const Fairness *f, Text recipient, size_t free_slots);
void fairness_acquire(Fairness *f, Text recipient);
void fairness_release(Fairness *f, Text recipient, bool becomes_exempt);
void fairness_done(Fairness *f);
