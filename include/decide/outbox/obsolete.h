/* obsolete.h - compares what a queued message says with the present state of its case.
 * A message may wait for days, for working hours or for the end of an outage, and must still be true when it leaves.
 * Called:  inside a transaction. */
#pragma once

#include "txn/txn.h"

/* Returns why the message is no longer true, or NULL if it is. */
const char *obsolete_reason(const Txn *tx, const Case *c, const Delivery *row);
