/* update.h - responses that arrive in several records: page by page, or edited later.
 * Errors:  those of the store. */
#pragma once

#include "txn/subject.h"

/* Any answer from a record: it waits, changes one that is known, or is one for case_on_request(). */
int response_ingest(Txn *tx, Answer *answer) MUST_CHECK;
/* Classifies the partial response that has waited longest. 1: done; 0: none is due. */
int response_settle_next(Txn *tx) MUST_CHECK;
