/* improvements.h - improvements as JSON, for the commands and the pages, within the reader's rights.
 * Errors:  false, after request_fail(). */
#pragma once

#include "commands/page_view.h"
#include "store/improvements.h"

bool improvement_may_start(const Principal *principal);
bool improvement_allows(const Improvement *m, const Principal *principal, Operation operation);
/* Its owner sees the count, the cost and the latest masked comments of all matching cases. */
bool improvement_is_own(const Improvement *m, const Principal *principal);
bool improvement_find(const PageView *p, int64_t number, Improvement *ret);
/* The first day of the matching cases that are shown with it. */
int64_t improvement_first_day(const PageView *p, const Improvement *m);

/* These two write members of an open object. The second adds effect and cost, and belongs on a reader connection. */
void improvement_write(const PageView *p, const Improvement *m);
bool improvement_write_in_full(const PageView *p, const Improvement *m);
bool improvements_write(const PageView *p, Text state); /* an array; state absent: all */
