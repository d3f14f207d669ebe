/* promoters.h - satisfied customers who are waiting to be thanked.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/connection.h"
#include "store/responses.h"

/* A customer who is to be thanked. */
typedef struct PromoterRow {
        ResponseRow answer; /* row: that of the delivery that asks for the thanks */
        Text customer;
        WallTime thanked_at;
} PromoterRow;

/* The key: the customer. Some of those who answered before kept_from go, this customer first. */
int store_promoter_add(Store *store, const PromoterRow *row, WallTime kept_from) MUST_CHECK;
int store_promoter_load(Store *store, int64_t number, Arena *arena, PromoterRow *ret) MUST_CHECK; /* -ENOENT */
/* Once, and only by who was asked to; anything else changes nothing. */
int store_promoter_thank(Store *store, int64_t number, Text by, WallTime now) MUST_CHECK;
