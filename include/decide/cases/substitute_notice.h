/* substitute_notice.h - tells a substitute of the work that they cover, once for each item and absence.
 *
 * An absence or a day off changes who acts on an item without any event in its case, so nothing else would tell them.
 * An assignee who is back is told only of the items that arrived meanwhile.
 * Errors:  negative errno from the store.
 * Called:  by the roster job, after it has transferred the cases that move, and after each event that may add work. */
#pragma once

#include "txn/txn.h"

/* Both are safe to repeat. */
int substitutes_notify(Txn *tx) MUST_CHECK;
int substitutes_notify_of_event(Txn *tx, const Case *c, const CaseEvent *event) MUST_CHECK;
/* Returns the first time after `after` at which a part-timer may leave for a covered day off, or WALL_NEVER. */
WallTime substitutes_next_day_off(const Roster *roster, WallTime after);
