/* counts.h - running totals for status and metrics.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "case/case.h"
#include "store/connection.h"

typedef struct StoreCounts {
        int64_t cases[CASE_STATE_MAX];
        int64_t overdue;     /* open cases, other than shadow and control cases, whose deadline is before overdue_at */
        WallTime overdue_at;
        int64_t deliveries_pending, deliveries_failed;
        WallTime oldest_pending; /* The earliest next_at of a pending delivery; WALL_NEVER if there is none. */
        /* The due time of the oldest late delivery; unset if there is none. A delivery is late after a minute, or
         * after a day for CRM updates, which come in bulk. */
        WallTime late_since;
        int64_t dead_letters, dead_letter_bytes;
        int64_t poison;        /* Dead letters that crashed the process, and were neither replayed nor dismissed. */
        WallTime poison_since; /* when the first of them was recorded */
        int64_t events_out;    /* events that wait to be published to kafka.events */
        WallTime events_since; /* when the first of them was recorded */
} StoreCounts;
/* Reads the totals from counters and indexes. It also works outside a transaction. */
int store_counts(Store *store, WallTime now, StoreCounts *ret) MUST_CHECK;
