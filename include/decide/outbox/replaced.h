/* replaced.h - finds delayed or failed messages that are not worth sending, because a later one asks the same person for
 * the same work.
 * Called:  inside a transaction. */
#pragma once

#include "txn/subject.h"

#define DETAIL_REPLACED "replaced by a later notification"

/* Returns 1 if a later message has replaced this one, 0 if not, or a negative errno. */
int delivery_is_replaced(Txn *tx, const Delivery *row) MUST_CHECK;
/* Does the same for a message whose case is loaded already. */
int delivery_is_replaced_in_case(Txn *tx, const Subject *s, const Delivery *row) MUST_CHECK;
/* For a forecast: returns whether `later` replaces `row` if both become due before `row` has left. */
bool delivery_would_be_replaced(const Txn *tx, const Subject *s, const Delivery *row, const Delivery *later);
