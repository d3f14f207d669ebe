/* corrections.h - counts the scores of sources with `updates` or polling, where a later record may change a score.
 * Errors:  negative errno from the store. */
#pragma once

#include "txn/subject.h"

/* Adds the batch's score versions to the histograms, in place of earlier versions. Call it before the batch's responses. */
int score_versions_store(Txn *tx) MUST_CHECK;
void score_versions_prefetch(Txn *tx);

/* Makes the age and the deadline of a flagged response that is not stored yet count from the last edit of its score.
 * If there was such an edit, updates the response's submission time and *is_too_old; otherwise changes neither. */
int response_redate_to_edit(Txn *tx, const KeptResponse *kept, bool *is_too_old) MUST_CHECK;
