/* age.h - applies rules/response_age.h with the end of the source's history, which the database knows.
 * Errors:  negative errno from the store. */
#pragma once

#include "txn/txn.h"

/* given_at and arrived_at are as in ResponseTimes. */
int age_check(Txn *tx, const Source *source, WallTime given_at, WallTime arrived_at, bool *ret_is_too_old) MUST_CHECK;

/* Returns 1 if the response is history: it was submitted before its source's first start, or before the last change of
 * that source's topic or cluster. */
int age_is_history(Txn *tx, const Response *response) MUST_CHECK;
