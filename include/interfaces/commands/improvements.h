/* improvements.h - checks access to improvements and writes them as JSON, for the commands and the pages. An
 * improvement is a project that addresses a root cause or a comment topic.
 * Errors:  functions that read the database return false after request_fail(). */
#pragma once

#include "commands/page_view.h"
#include "query/case_list.h"
#include "store/improvements.h"

bool improvement_may_create(const Principal *principal);
bool improvement_allows(const Improvement *m, const Principal *principal, Operation operation);
/* Returns whether the principal is the improvement's owner. The owner may see the number and the cost of all
 * matching cases, and the latest masked comments that its grantors may read. */
bool improvement_is_own(const Improvement *m, const Principal *principal);
/* The grantors are whoever started the improvement, and whoever last changed its cause, topic or unit or took it over. */
Grantors improvement_grantors(const PageView *p, const Improvement *m);
/* Makes the editor a grantor if their edit is such a change. */
void improvement_note_editor(const Principal *editor, const Improvement *before, Improvement *m);
/* Loads an improvement. Fails with ERROR_NOT_FOUND if it does not exist or the user may not read it. */
bool improvement_load_or_fail_request(const PageView *p, int64_t number, Improvement *ret);
/* Returns the first day (since 1970) of the period whose matching cases are shown with the improvement. */
int64_t improvement_cost_period_first_day(const PageView *p, const Improvement *m);

/* Adds the improvement's own fields to the open JSON object. */
void improvement_write(const PageView *p, const Improvement *m);
/* Adds the same fields, and also the measured effect and the cost. Call it on a reader connection. */
bool improvement_write_with_effect_and_cost(const PageView *p, const Improvement *m);
/* Writes a JSON array of the improvements in `state` that the user may read. An absent state selects all. */
bool improvements_write(const PageView *p, Text state);
