/* due.h - the queries by which the scheduler finds work, and an independent check that none is stranded.
 * Errors and conventions: store/connection.h. All reads also work outside a transaction. */
#pragma once

#include "store/connection.h"

/* Held cases whose recheck time has come, or lies beyond the horizon because the clock was set back. */
int store_cases_to_recheck(Store *store, WallTime now, WallTime horizon, size_t limit, Arena *arena,
                           int64_t **ret_numbers) MUST_CHECK;
int store_case_recheck_set(Store *store, int64_t number, WallTime at) MUST_CHECK;
int store_case_is_held(Store *store, int64_t number, bool *ret) MUST_CHECK; /* false if there is no such case */

/* Of the cases with a number in (after, up_to], those with an event later than now. */
int store_cases_in_future(Store *store, int64_t after, int64_t up_to, WallTime now, Arena *arena,
                          int64_t **ret_numbers) MUST_CHECK;
/* The live cases that are next due after the horizon, or never although they have follow-ups. In order. */
int store_cases_due_late(Store *store, WallTime horizon, Arena *arena, int64_t **ret_numbers) MUST_CHECK;

typedef struct ChannelDue {
        Text channel;
        WallTime next_at;
} ChannelDue;

/* The earliest next attempt of each channel that has one. */
int store_channels_due(Store *store, Arena *arena, ChannelDue **ret_rows) MUST_CHECK;

enum {
        CASE_NUMBERS_MAX = 10
};

typedef struct CaseNumbers {
        int64_t count;
        int64_t numbers[CASE_NUMBERS_MAX]; /* the lowest ones, up to a zero */
} CaseNumbers;

typedef struct Inconsistencies {
        int64_t cases_without_step, steps_overdue, deliveries_without_attempt;
        CaseNumbers cases; /* of the first two kinds */
        CaseNumbers too_far; /* see stranded_find(); store_inconsistencies() leaves it alone */
} Inconsistencies;

/* catch_all: the owner of last resort, whose cases may have run out of steps. */
int store_inconsistencies(Store *store, WallTime overdue_before, Text catch_all, Inconsistencies *ret) MUST_CHECK;

/* The open live cases of a source of which no person has been notified, and will not be within `wait` of their opening.
 * Those up to a number whose first notification is not after a time are left out. */
typedef struct UnnotifiedCases {
        int64_t count, last_number;
        WallTime last_at;
} UnnotifiedCases;
int store_cases_unnotified(Store *store, Text source, WallTime now, Span wait, UnnotifiedCases dismissed,
                           UnnotifiedCases *ret, CaseNumbers *ret_numbers) MUST_CHECK;
