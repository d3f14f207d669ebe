/* outbox.h - deliveries: notifications that are pending, accepted, failed or dropped.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "case/delivery.h"
#include "case/ladder.h"
#include "store/connection.h"

int store_delivery_add(Store *store, Delivery *row) MUST_CHECK;
/* The largest number so far; 0: there is none. */
int store_delivery_last(Store *store, int64_t *ret) MUST_CHECK;
/* state, next_at, first_tried_at, ended_at, attempts, code, detail, fell_over of a delivery that is pending, or that
 * was dropped or failed meanwhile (its result came later; an administrator retries it). An accepted one stays as it is,
 * which is no error. -ENOENT */
int store_delivery_save(Store *store, const Delivery *row) MUST_CHECK;
/* One that was accepted has failed all the same: it came back. */
int store_delivery_come_back(Store *store, const Delivery *row) MUST_CHECK;
int store_delivery_load(Store *store, int64_t row, Arena *arena, Delivery *ret) MUST_CHECK; /* -ENOENT */

int store_deliveries_pending(Store *store, int64_t case_number, Arena *arena, Delivery **ret_rows) MUST_CHECK;
/* A pending one becomes dropped; others stay as they are. */
int store_delivery_drop(Store *store, int64_t row, WallTime now) MUST_CHECK;
/* Pending ones for the same case, epoch, rung, occurrence and recipient on other channels become dropped: another
 * channel was accepted. */
int store_delivery_drop_others(Store *store, const Delivery *accepted, WallTime now) MUST_CHECK;

/* What became of the owner's alert in this epoch: the messages `alert` and `reopened` with why = owner, dropped ones
 * aside. A pending one that fell over counts as given up, as it has outlasted its patience.
 * *ret_told_at: the first acceptance; of a pending one when it is tried next. */
int store_alert_state(Store *store, int64_t case_number, int32_t epoch, AlertState *ret,
                      WallTime *ret_told_at) MUST_CHECK;

/* Pending on this channel with next_at <= now, in order of next_at: the page begins with the first of them. Only their
 * rows' numbers, which stand in the index: whoever looks for a few passes over many that are on their way. */
int store_deliveries_due(Store *store, Text channel, WallTime now, Page page, Arena *arena,
                         int64_t **ret_rows) MUST_CHECK;
/* Of the first 512 that are pending on this channel, whenever their time is: one that was tried, or put off. -ENOENT */
int store_delivery_tried(Store *store, Text channel, Arena *arena, Delivery *ret) MUST_CHECK;
/* The clock was set: what is pending waits no longer for that, and has been tried for as long as before. */
int store_deliveries_shift(Store *store, Span by) MUST_CHECK;
/* The earliest next_at of a pending delivery on this channel after `after`; WALL_NEVER. */
int store_delivery_next(Store *store, Text channel, WallTime after, WallTime *ret) MUST_CHECK;
/* Those that were tried, or put off, and have their next time after now: it is now. At most max of them. */
int store_deliveries_wake(Store *store, Text channel, WallTime now, size_t max, size_t *ret_count) MUST_CHECK;
typedef struct DeliveryFilter {
        int64_t case_number; /* 0: any */
        int64_t list;        /* given: its entries in their order, whatever else is asked for */
        bool only_failed;
        bool with_sync; /* of one case: also MESSAGE_SYNC, which is no part of its history */
        size_t limit;
} DeliveryFilter;
/* The newest first. */
int store_deliveries(Store *store, const DeliveryFilter *filter, Arena *arena, Delivery **ret_rows) MUST_CHECK;
/* The oldest pending delivery on this channel that was tried or postponed. -ENOENT */
int store_delivery_first_tried(Store *store, Text channel, Arena *arena, Delivery *ret) MUST_CHECK;
/* Deliveries that have failed since then, newest first, unless another channel has taken over. */
int store_deliveries_given_up(Store *store, WallTime since, size_t limit, Arena *arena, Delivery **ret_rows) MUST_CHECK;
/* The same after that row, oldest first. channel absent: all; those that had no channel are always included. */
int store_deliveries_retryable(Store *store, Text channel, int64_t after_row, size_t limit, Arena *arena,
                               Delivery **ret_rows) MUST_CHECK;

/* Prefetch what adding deliveries to this case, or saving this delivery, will look up; see store_ask_ahead(). */
void store_deliveries_foresee(Store *store, int64_t case_number);
void store_delivery_foresee(Store *store, int64_t row);
