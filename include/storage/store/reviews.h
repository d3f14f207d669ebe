/* reviews.h - unclassified responses that a person is asked to read.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "case/delivery.h"
#include "store/responses.h"

typedef struct ReviewRow {
        ResponseRow response; /* Its `row` is the number of the first delivery that asks for the review. */
        Text customer;
} ReviewRow;

/* The key: source and response ID. */
int store_review_add(Store *store, const ReviewRow *row) MUST_CHECK;
int store_review_update(Store *store, const ReviewRow *row) MUST_CHECK;
int store_review_remove(Store *store, Text source, Text id) MUST_CHECK;

/* These three set response.case_number if the response is in a case by now. The first two return -ENOENT if there is
 * no such review. */
int store_review_load(Store *store, int64_t number, Arena *arena, ReviewRow *ret) MUST_CHECK;
int store_review_find(Store *store, Text source, Text id, Arena *arena, ReviewRow *ret) MUST_CHECK;
int store_reviews(Store *store, size_t limit, Arena *arena, ReviewRow **ret_rows) MUST_CHECK; /* newest first */

/* Lists the reviews that were submitted after `since` and are in no case, newest first. */
int store_reviews_without_case(Store *store, WallTime since, int64_t limit, Arena *arena, ReviewRow **ret_rows) MUST_CHECK;

int store_review_requests(Store *store, int64_t number, int32_t epoch, Arena *arena, Delivery **ret_rows) MUST_CHECK;
/* Loads the newest delivery that asks for this review. Returns -ENOENT if there is none. */
int store_review_delivery(Store *store, int64_t number, Arena *arena, Delivery *ret) MUST_CHECK;
