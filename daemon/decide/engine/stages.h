/* stages.h - the stateless stages of a batch's transaction. */
#pragma once

#include "txn/txn.h"

/* inputs.c */
bool inputs_are_stored(const Txn *tx); /* by an earlier attempt whose COMMIT seemed to fail */
int offsets_store(Txn *tx) MUST_CHECK;
int inputs_apply(Txn *tx) MUST_CHECK;
/* fetch.c, dispatch.c: due outbox rows go to the event loop, wait, or are dropped. */
int dispatch_due(Txn *tx) MUST_CHECK;
int dispatch_row(Txn *tx, Delivery *row) MUST_CHECK;
