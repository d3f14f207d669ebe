/* resolution_history.h - one record for each attempt to resolve a case, so that no later event overwrites a missed
 * resolution deadline or a customer's no. Reports and the view v_resolution read these records.
 *
 * An attempt begins with a contact, or with a closing that claims a resolution. It ends with the customer's no or new
 * response, or when staff reopen the closed case. Reopening a case that is not closed continues the attempt.
 *
 * The records follow the changes of the case, and are no part of what an undo restores. An undo removes a record only if
 * it has no answer, and no miss other than one that the undone action caused, such as a contact with a mistyped date.
 * Owns:    nothing. Pure. */
#pragma once

#include "case/case.h"

/* A part of case_step(): next is what the event has made of c, with its deadlines. */
ResolutionList resolutions_step(const Case *c, const CaseEvent *event, const Case *next, Arena *arena);

/* Whether resolutions_step() will record that the deadline passed before this event. */
bool resolution_is_missed_by(const Resolution *r, const CaseEvent *event);

/* NULL: there is none. */
static inline Resolution *resolution_last(ResolutionList list)
{
        return list.count > 0 ? &list.items[list.count - 1] : NULL;
}

static inline bool resolution_is_running(const Resolution *r)
{
        return r && !wall_is_set(r->closed_at) && !wall_is_set(r->ended_at);
}

/* Whether it is running, and has a deadline before that time. */
static inline bool resolution_is_due_before(const Resolution *r, WallTime t)
{
        return resolution_is_running(r) && wall_is_set(r->due_at) && wall_before(r->due_at, t);
}
