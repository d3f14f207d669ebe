/* sync.h - the deliveries that keep a CRM up to date. Each case has one row per channel, which is reused for every
 * change.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "case/delivery.h"
#include "store/connection.h"

/* Lists the case's sync deliveries, in any state. */
int store_syncs(Store *store, int64_t case_number, Arena *arena, Delivery **ret_rows) MUST_CHECK;
/* Makes the row pending again with the next occurrence, after the case has changed. A row that waits for a retry
 * keeps its time. */
int store_sync_requeue(Store *store, Delivery *row, int32_t sequence, WallTime now) MUST_CHECK;
/* Renews all rows of a case, after a change that is not an event. */
int store_syncs_requeue(Store *store, int64_t case_number, WallTime now, Arena *arena) MUST_CHECK;
/* Lists the sync deliveries that have failed since then, newest first. An absent channel matches all. */
int store_syncs_failed(Store *store, Text channel, WallTime since, size_t limit, Arena *arena,
                       Delivery **ret_rows) MUST_CHECK;
/* Lists the cases with a number in (after, up_to] that are unclosed, or whose latest change a CRM has missed. With
 * wants_all it lists all of them. */
int store_cases_to_sync(Store *store, int64_t after, int64_t up_to, bool wants_all, Arena *arena,
                        int64_t **ret_numbers) MUST_CHECK;
