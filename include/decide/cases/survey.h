/* survey.h - the writer's part of the main path: version, open, follow up.
 * Errors:  those of the store. The caller rolls back, and may then repeat the call.
 * Called:  from the writer, inside a batch's transaction. */
#pragma once

#include "txn/txn.h"

/* Does everything that follows from one survey response, and overwrites *ret. */
int survey_process(Txn *tx, const KeptResponse *kept, CaseResult *ret) MUST_CHECK;
