/* review.h - the review list. A response that no rule can classify, such as a comment without a score, has no case and no
 * deadline. It goes on the next daily list of whoever would own its case, and that person may open the case.
 * Errors:  those of the store. */
#pragma once

#include "txn/subject.h"

/* Adds the response to the review list, or updates or removes its entry. */
int review_record(Txn *tx, const KeptResponse *kept) MUST_CHECK;

/* Opens a case for the entry act->review, or finds the case that already has the response. */
int case_on_review(Txn *tx, Act *act) MUST_CHECK;
