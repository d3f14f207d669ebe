/* outbox.h - deliveries: notifications that are pending, accepted, failed or dropped.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "case/delivery.h"
#include "case/ladder.h"
#include "store/connection.h"

int store_delivery_add(Store *store, Delivery *row) MUST_CHECK;
/* Finds the highest delivery number, or 0 if there is none. */
int store_delivery_last(Store *store, int64_t *ret) MUST_CHECK;
/* Saves the members that change: state, next_at, first_tried_at, ended_at, attempts, code, detail and fell_over. The
 * stored delivery may be pending, dropped (its result came late) or failed (an administrator retries it). An
 * accepted one is left unchanged, which is no error. Returns -ENOENT if there is no such delivery. */
int store_delivery_save(Store *store, const Delivery *row) MUST_CHECK;
/* Saves an accepted delivery as failed or dropped, because the message has bounced. */
int store_delivery_record_bounce(Store *store, const Delivery *row) MUST_CHECK;
int store_delivery_load(Store *store, int64_t row, Arena *arena, Delivery *ret) MUST_CHECK; /* -ENOENT */

int store_deliveries_pending(Store *store, int64_t case_number, Arena *arena, Delivery **ret_rows) MUST_CHECK;
/* Drops the delivery if it is pending, and otherwise does nothing. */
int store_delivery_drop(Store *store, int64_t row, WallTime now) MUST_CHECK;
/* Drops the pending deliveries of the same message on other channels, now that this one was accepted. */
int store_delivery_drop_others(Store *store, const Delivery *accepted, WallTime now) MUST_CHECK;

/* Finds the state of the owner's alert in this epoch, from the messages `alert` and `reopened` that were not
 * dropped. A pending delivery that has fallen over to another channel counts as given up.
 * *ret_told_at is the time of the first acceptance or, if the alert is pending, of its next attempt. */
int store_alert_state(Store *store, int64_t case_number, int32_t epoch, AlertState *ret,
                      WallTime *ret_told_at) MUST_CHECK;

/* Lists the numbers of this channel's pending deliveries with next_at <= now, earliest first. It reads only the
 * index, because the caller skips the many deliveries that are in flight. */
int store_deliveries_due(Store *store, Text channel, WallTime now, Page page, Arena *arena,
                         int64_t **ret_rows) MUST_CHECK;
/* Loads the next delivery that was already tried or postponed, among the first 512 that are pending on this channel,
 * due or not. Returns -ENOENT if there is none. */
int store_delivery_tried(Store *store, Text channel, Arena *arena, Delivery *ret) MUST_CHECK;
/* Adjusts pending deliveries to a step of the clock, so that none waits longer and each keeps its retry age. */
int store_deliveries_shift(Store *store, Span by) MUST_CHECK;
/* Finds the earliest next_at after `after` among this channel's pending deliveries, or WALL_NEVER. */
int store_delivery_next(Store *store, Text channel, WallTime after, WallTime *ret) MUST_CHECK;
/* Makes up to `max` deliveries on this channel due now that wait for a retry or were postponed. */
int store_deliveries_wake(Store *store, Text channel, WallTime now, size_t max, size_t *ret_count) MUST_CHECK;
/* Lists the pending notices to former owners that are not due yet. */
int store_former_owner_notices_waiting(Store *store, WallTime now, Arena *arena, Delivery **ret_rows) MUST_CHECK;
/* Gives a pending delivery that was never tried a new due time. */
int store_delivery_reschedule(Store *store, int64_t row, WallTime due_at) MUST_CHECK;
typedef struct DeliveryFilter {
        int64_t case_number; /* 0: any */
        int64_t list;        /* If set without a case, it selects this list's entries by rank, and only_failed is ignored. */
        bool only_failed;
        bool with_sync; /* With a case: also include MESSAGE_SYNC, which is not part of the case's history. */
        size_t limit;
} DeliveryFilter;
/* Lists the deliveries that match the filter, newest first. */
int store_deliveries(Store *store, const DeliveryFilter *filter, Arena *arena, Delivery **ret_rows) MUST_CHECK;
/* Loads the oldest pending delivery on this channel that was tried or postponed. Returns -ENOENT if there is none. */
int store_delivery_first_tried(Store *store, Text channel, Arena *arena, Delivery *ret) MUST_CHECK;
/* Lists the deliveries that have failed since then, newest first, unless another channel has taken over. */
int store_deliveries_given_up(Store *store, WallTime since, size_t limit, Arena *arena, Delivery **ret_rows) MUST_CHECK;
/* Lists such failed deliveries after that row, oldest first. An absent channel matches all, and deliveries that had
 * no channel always match. */
int store_deliveries_retryable(Store *store, Text channel, int64_t after_row, size_t limit, Arena *arena,
                               Delivery **ret_rows) MUST_CHECK;
/* Lists those of them that have OBSTACLE_OUTAGE and are on no list. */
int store_deliveries_awaiting_resend(Store *store, int64_t after_row, size_t limit, Arena *arena,
                                     Delivery **ret_rows) MUST_CHECK;
/* Returns 1 if a message will be tried on this channel by `until`, and otherwise 0. An absent recipient matches all. */
int store_channel_has_probe(Store *store, Text channel, Text recipient, WallTime until) MUST_CHECK;

/* These prefetch what adding deliveries to this case, or saving this delivery, will look up; see store_ask_ahead(). */
void store_delivery_add_prefetch(Store *store, int64_t case_number);
void store_delivery_state_prefetch(Store *store, int64_t row);
