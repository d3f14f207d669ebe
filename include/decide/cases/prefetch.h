/* prefetch.h - pipelines the queries that a transaction is about to make. Does nothing on SQLite. */
#pragma once

#include "store/cases.h"
#include "txn/txn.h"

void prefetch_begin(Txn *tx); /* Call it before cluster_begin(). */
void prefetch_inputs_if_cases_linked(Txn *tx);
void prefetch_due(Txn *tx, const CasePlace *due, int count);
/* are_sent says whether the deliveries are about to be sent, rather than postponed. */
void prefetch_deliveries(Txn *tx, const int64_t *rows, size_t count, bool are_sent);
