/* corrections.h - counts the scores of sources with `updates` or polling, where a later record may change a score.
 * Errors:  negative errno from the store. */
#pragma once

#include "txn/subject.h"

/* Adds the batch's score versions to the histograms, in place of earlier versions. Call it before the batch's responses. */
int score_versions_store(Txn *tx) MUST_CHECK;
void score_versions_prefetch(Txn *tx);

/* Finds when the score of a response that is not stored was last edited; *ret is unset if it was not. */
int response_score_edit_time(Txn *tx, const KeptResponse *kept, WallTime *ret) MUST_CHECK;
