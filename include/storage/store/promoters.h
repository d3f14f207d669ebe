/* promoters.h - satisfied customers who are waiting to be thanked.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/connection.h"
#include "store/responses.h"

/* A customer who is to be thanked. */
typedef struct PromoterRow {
        ResponseRow answer; /* Its `row` is the number of the delivery that asks for the thanks. */
        Text customer;
        WallTime thanked_at;
} PromoterRow;

/* Adds the promoter, unless the customer is already listed. It first deletes a batch of promoters who responded
 * before kept_from, beginning with this customer. */
int store_promoter_add(Store *store, const PromoterRow *row, WallTime kept_from) MUST_CHECK;
int store_promoter_load(Store *store, int64_t number, Arena *arena, PromoterRow *ret) MUST_CHECK; /* -ENOENT */
/* Records the thanks. It does nothing if they are already recorded, or if `by` is not the person who was asked. */
int store_promoter_mark_thanked(Store *store, int64_t number, Text by, WallTime now) MUST_CHECK;
