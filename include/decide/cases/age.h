/* age.h - whether a response is too old to alert. Time that it has spent waiting in Kafka does not count, unless it is
 * history from before its source's first start, or is replayed.
 * Errors:  those of the store. */
#pragma once

#include "txn/txn.h"

/* given_at: when the customer submitted or edited the response. */
int age_check(Txn *tx, const KeptResponse *kept, WallTime given_at, bool *ret_is_too_old) MUST_CHECK;
