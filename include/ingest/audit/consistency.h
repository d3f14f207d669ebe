/* consistency.h - finds cases and notifications that are stuck. It runs on a reader's connection, independently of
 * the scheduler. */
#pragma once

#include "store/due.h"
#include "txn/session.h"

typedef struct Consistency {
        Inconsistencies found;
        MonoTime next_at;
} Consistency;

/* Runs the checks and returns their result. To use at most 1 % of the reader's time, it returns `last` unchanged
 * until last.next_at. It also returns `last` if a query fails. */
Consistency consistency_check(Session *session, WallTime now, Consistency last);
Text consistency_text(const Inconsistencies *found, Arena *arena); /* empty if nothing was found */

/* Finds the source's open live cases whose first notification to a person is, or will be, more than a week late for
 * any reason. Dismissed cases are left out. */
int unnotified_find(Store *store, Text source, WallTime now, CaseNumbers *ret) MUST_CHECK;
Text unnotified_text(const CaseNumbers *found, Arena *arena); /* absent if no case was found */
/* Dismisses the cases that unnotified_find() reports now, and returns their number. A case is reported again if its
 * notification is postponed further. Call it inside a transaction. */
int unnotified_dismiss(Store *store, Text source, WallTime now, Arena *arena) MUST_CHECK;
