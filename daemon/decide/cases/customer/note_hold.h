/* note_hold.h - says how long the note about a customer's message waits for further messages: at most an hour, and
 * never beyond the end of the recipient's working hours.
 * Errors:  negative errno from the store. */
#pragma once

#include "txn/subject.h"

/* Finds when the case's next grouped note is due: in place of one that waits, or else an hour after the last note. */
int note_hold_find(Txn *tx, int64_t case_number, WallTime *ret) MUST_CHECK;
/* Returns when to send the note, whose due_at is the earliest possible time, if it may wait until `until`. */
WallTime note_hold_fit_to_hours(const Txn *tx, const Subject *s, const Step *note, WallTime until);
