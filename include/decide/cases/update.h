/* update.h - responses that arrive in several records: page by page, or edited later. cases/version.h decides what a record
 * is; these functions act on that.
 * Errors:  those of the store. */
#pragma once

#include "cases/version.h"

/* Notifies the other instances that a later record may concern this response or its customer. */
void update_announce(const Txn *tx, const KeptResponse *kept);

/* Stores a partial response without a case, to wait for its remaining pages. The function itself does not block. */
int update_wait(Txn *tx, const KeptResponse *kept, const ResponseVersion *version, CaseResult *ret) MUST_CHECK;

/* Stores a changed response and updates its case. A waiting response that is now complete goes to the stage "open". */
int update_apply(Txn *tx, const KeptResponse *kept, const ResponseVersion *version) MUST_CHECK;

/* Passes the partial response that has waited longest to the stage "open". Returns 1, or 0 if none is due. */
int response_settle_next(Txn *tx) MUST_CHECK;
