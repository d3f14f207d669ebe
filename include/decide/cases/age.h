/* age.h - decides whether a response is too old to alert anybody. Time that the response spent waiting in Kafka does
 * not count towards its age, unless it dates from before its source's first start, or is replayed.
 * Errors:  negative errno from the store. */
#pragma once

#include "txn/txn.h"

/* Checks the response's age against its source's max_age. given_at is when the customer submitted or edited it. */
int age_check(Txn *tx, const KeptResponse *kept, WallTime given_at, bool *ret_is_too_old) MUST_CHECK;

/* Returns 1 if the response is history: it was submitted before its source's first start, or before the last change of
 * that source's topic or cluster. */
int age_is_history(Txn *tx, const Response *response) MUST_CHECK;
