/* counts.h - running totals for status and metrics.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "case/case.h"
#include "store/connection.h"

typedef struct StoreCounts {
        int64_t cases[CASE_STATE_MAX];
        int64_t overdue;     /* open, not a shadow, the window ended ... */
        WallTime overdue_at; /* ... before this */
        int64_t deliveries_pending, deliveries_failed;
        WallTime oldest_pending; /* next in line since; WALL_NEVER */
        WallTime late_since; /* of the oldest that has waited a minute, or a day for sync, which comes in bulk; unset: none */
        int64_t dead_letters, dead_letter_bytes;
        int64_t poison;        /* of these: the process dies of them, and nobody has decided yet what becomes of them */
        WallTime poison_since; /* the first of them */
        int64_t events_out;    /* that kafka.events does not have yet */
        WallTime events_since; /* when the first of them was recorded */
} StoreCounts;
/* Also outside a transaction; reads indexes only where it can. */
int store_counts(Store *store, WallTime now, StoreCounts *ret) MUST_CHECK;
