/* resolution_history.h - keeps one record for each attempt to resolve a case, so that no later event overwrites a
 * missed resolution deadline or a customer's "not resolved". Reports and the view v_resolution read these records.
 *
 * An attempt begins with a contact, or with a closing that claims a resolution. It ends with the customer's "not
 * resolved" or new response, or when staff reopen the closed case. Reopening a case that is not closed continues the
 * attempt.
 *
 * The records are updated as the case changes, and an undo does not restore them. An undo removes a record only if
 * the customer has not answered, and the record has no miss other than one that the undone action caused, such as a
 * contact with a mistyped date.
 * Owns:    nothing. Pure. */
#pragma once

#include "case/case.h"

/* Returns the case's attempts after the event. It is called by case_step(); next is c after the event, with its
 * deadlines already updated. */
ResolutionList resolutions_step(const Case *c, const CaseEvent *event, const Case *next, Arena *arena);

/* Returns whether resolutions_step() will record that the attempt's deadline passed before this event. */
bool resolution_is_missed_by(const Resolution *r, const CaseEvent *event);

/* Returns the latest attempt, or NULL if the list is empty. */
static inline Resolution *resolution_last(ResolutionList list)
{
        return list.count > 0 ? &list.items[list.count - 1] : NULL;
}

static inline bool resolution_is_running(const Resolution *r)
{
        return r && !wall_is_set(r->closed_at) && !wall_is_set(r->ended_at);
}

/* Returns whether the attempt is running and has a deadline before t. */
static inline bool resolution_is_due_before(const Resolution *r, WallTime t)
{
        return resolution_is_running(r) && wall_is_set(r->due_at) && wall_before(r->due_at, t);
}
