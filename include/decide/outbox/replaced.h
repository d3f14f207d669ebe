/* replaced.h - finds failed messages that are not worth sending again, because a later one says the same.
 * Called:  inside a transaction. */
#pragma once

#include "txn/txn.h"

/* Returns 1 if a later message has replaced this one, 0 if not, or a negative errno. */
int delivery_is_replaced(Txn *tx, const Delivery *row) MUST_CHECK;
