/* response.h - a flagged response becomes a case, joins one, or reopens one. */
#pragma once

#include "txn/subject.h"

int case_on_response(Txn *tx, Answer *answer) MUST_CHECK;
/* 1: *ret is the case that this live response would join or reopen. 0: it would open a new one. */
int case_find_joined(Txn *tx, const Answer *answer, Case *ret) MUST_CHECK;
int response_skip_duplicate(Txn *tx, Answer *answer); /* it is known already, and nothing is done: 0 */
