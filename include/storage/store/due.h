/* due.h - the queries by which the scheduler finds work, and an independent check that none is stranded.
 * Errors and conventions: store/connection.h. All reads also work outside a transaction. */
#pragma once

#include "store/connection.h"

/* Lists the held cases whose recheck time has come, or lies beyond the horizon because the clock was set back. */
int store_cases_to_recheck(Store *store, WallTime now, WallTime horizon, size_t limit, Arena *arena,
                           int64_t **ret_numbers) MUST_CHECK;
int store_case_recheck_set(Store *store, int64_t number, WallTime at) MUST_CHECK;
int store_case_has_held_steps(Store *store, int64_t number, bool *ret) MUST_CHECK; /* false if there is no such case */

/* Lists the cases with a number in (after, up_to] that have an event later than now. */
int store_cases_with_future_events(Store *store, int64_t after, int64_t up_to, WallTime now, Arena *arena,
                                   int64_t **ret_numbers) MUST_CHECK;
/* Lists, by number, the live cases that are next due after the horizon, or are never due although they have
 * follow-ups or a resolution deadline. */
int store_cases_due_after_horizon(Store *store, WallTime horizon, Arena *arena, int64_t **ret_numbers) MUST_CHECK;

typedef struct ChannelDue {
        Text channel;
        WallTime next_at;
} ChannelDue;

/* Lists each channel that has a scheduled delivery, with the time of its earliest attempt. */
int store_channel_next_due_times(Store *store, Arena *arena, ChannelDue **ret_rows) MUST_CHECK;

enum {
        CASE_NUMBERS_MAX = 10
};

typedef struct CaseNumbers {
        int64_t count;
        int64_t numbers[CASE_NUMBERS_MAX]; /* the lowest case numbers; unused entries are 0 */
} CaseNumbers;

typedef struct Inconsistencies {
        int64_t cases_without_step, steps_overdue, deliveries_without_attempt;
        CaseNumbers cases; /* the cases without a step, or with an overdue one */
        CaseNumbers too_far; /* see cases_due_too_late_find(); store_inconsistencies() leaves it alone */
} Inconsistencies;

/* Counts the work that nothing will pick up. The cases of `catch_all`, the owner of last resort, may have run out of
 * steps. */
int store_inconsistencies(Store *store, WallTime overdue_before, Text catch_all, Inconsistencies *ret) MUST_CHECK;

/* The open live cases of a source about which no person has been notified, or will be within `wait` of their
 * opening. A case is left out if it is within both the last_number and the last_at of `dismissed`. */
typedef struct UnnotifiedCases {
        int64_t count, last_number;
        WallTime last_at;
} UnnotifiedCases;
int store_cases_unnotified(Store *store, Text source, WallTime now, Span wait, UnnotifiedCases dismissed,
                           UnnotifiedCases *ret, CaseNumbers *ret_numbers) MUST_CHECK;
