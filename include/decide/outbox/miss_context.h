/* miss_context.h - finds out whether the assignees of a case's overdue work had a chance to do it, so that a daily
 * summary does not blame them wrongly. It changes neither who is listed nor the reports.
 * Errors:  negative errno. */
#pragma once

#include "txn/subject.h"

/* Sets missed_call and missed_work in s->occasion. */
int miss_context_describe(Txn *tx, Subject *s, const Person *reader) MUST_CHECK;
