/* deadline.h - tracks the response deadlines of a case, and who is accountable for each. All on-time statistics use
 * them.
 *
 * Each time a case opens or reopens it gets one deadline, counted from the response that caused it. A contact meets
 * the deadline, and so does an appointment agreed with the customer, unless staff cancel it before a contact.
 * Closing the case in time as needing no call waives the deadline, unless the customer has said "not resolved". A
 * miss always counts in the company's total. It also counts against the last owner who had the case long enough to
 * prevent it, if there is one.
 *
 * Most cases have one deadline and one owner. They store no list: their deadline is derived from the case itself.
 * Owns:    nothing. Pure. */
#pragma once

#include "case/ladder.h"

/* Derives the single deadline of a case that stores no list of deadlines. */
Deadline deadline_from_case_fields(const Case *c);
Deadline deadline_current(const Case *c); /* Returns the case's latest deadline. */
size_t deadline_count(const Case *c); /* A case has one deadline for each opening, so this is at least 1. */
/* Returns whether the current deadline was met only after it had passed. A backdated contact can still correct that. */
bool deadline_was_met_late(const Case *c);

/* Returns the case's deadlines after the event. It is called by case_step(); next is c after the event, with its
 * Measure already updated. */
DeadlineList deadlines_step(const Case *c, const CaseEvent *event, const Case *next, Arena *arena);

static inline bool deadline_is_met_in_time(const Deadline *d)
{
        return wall_is_set(d->met_at) && d->met_at.us <= d->due_at.us;
}

/* Returns whether the deadline is neither met in time nor waived, and its last owner is not to blame because they
 * had too little time. The SQL view v_deadline has the same rule. */
static inline bool deadline_spares_rep(const Deadline *d)
{
        return d->lacks_time && !deadline_is_met_in_time(d) && !wall_is_set(d->waived_at);
}
