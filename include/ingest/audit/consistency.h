/* consistency.h - looks for stranded work on the reader's connection, independently of the scheduler. */
#pragma once

#include "audit/shared_ids.h"
#include "store/due.h"
#include "txn/session.h"

typedef struct Consistency {
        Inconsistencies found;
        SharedIds shared_ids;
        MonoTime next_at;
} Consistency;

/* Takes at most 1 % of the reader's time. In between, and if the query fails, it returns the last result. */
Consistency consistency_check(Session *session, WallTime now, Consistency last);
Text consistency_text(const Inconsistencies *found, Arena *arena); /* empty if nothing was found */

/* Open live cases whose first notification to a person is, or will be, more than a week late, whatever holds it. */
int unnotified_find(Store *store, Text source, WallTime now, CaseNumbers *ret) MUST_CHECK;
Text unnotified_text(const CaseNumbers *found, Arena *arena); /* absent if there are none */
/* In a transaction. Covers the present ones, unless they are postponed further. Returns their number. */
int unnotified_dismiss(Store *store, Text source, WallTime now, Arena *arena) MUST_CHECK;
