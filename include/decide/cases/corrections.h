/* corrections.h - scores of sources with `updates`, which a later record may change.
 * Errors:  negative errno from the store. */
#pragma once

#include "txn/subject.h"

/* Adds the batch's score versions to the histograms, in place of earlier versions. Call it before the batch's responses. */
int corrections_store(Txn *tx) MUST_CHECK;
void corrections_prefetch(Txn *tx);

/* For a flagged response that is not stored yet: if its score was changed, its age and deadline count from the change.
 * Only then are its submission time and *is_too_old updated. */
int correction_date(Txn *tx, const KeptResponse *kept, bool *is_too_old) MUST_CHECK;
