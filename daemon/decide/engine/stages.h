/* stages.h - the stateless stages of a batch's transaction. */
#pragma once

#include "txn/txn.h"

/* inputs.c */
bool inputs_are_stored(const Txn *tx); /* true if an earlier COMMIT succeeded although it seemed to fail */
int offsets_store(Txn *tx) MUST_CHECK;
int inputs_apply(Txn *tx) MUST_CHECK;
/* fetch.c and dispatch.c: these hand due outbox rows to the event loop, postpone them, or drop them. */
int dispatch_due(Txn *tx) MUST_CHECK;
int dispatch_row(Txn *tx, Delivery *row) MUST_CHECK;
