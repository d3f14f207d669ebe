/* pilots.h - the customers whom a pilot follows.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "case/case.h"
#include "store/reporting.h"

/* A customer whom a pilot follows. The view v_followed documents the members. */
typedef struct Followed {
        Text unit, source;
        int64_t day, case_number;
        CaseMode mode;
        WallTime asked_at, promised_at, ends_at, reached_at, second_at;
        Real value, second_score, kept;
        int64_t minutes, untimed;
} Followed;

/* The measures that a pilot takes of each customer. */
typedef enum Gauge {
        GAUGE_IN_TIME,
        GAUGE_WAIT, /* seconds, a week at most */
        GAUGE_SECOND_SCORE,
        GAUGE_KEPT,
        GAUGE_MAX,
} Gauge;

/* The totals for the customers of one unit and day. A customer counts in a gauge only once its observation period
 * has ended; otherwise quick results would be overrepresented. */
typedef struct FollowedDay {
        int64_t day, customers, live, control;
        struct {
                int64_t n;
                Real sum, squares;
        } of[GAUGE_MAX];
        int64_t ended; /* Customers who were followed to the end. The members below count only these. */
        int64_t minutes, untimed;
        Real value, value_kept;
        int64_t buyers; /* Customers who stayed, and whose case was recovered with an amount above their value. */
        Real won;       /* the sum of those excess amounts */
} FollowedDay;

/* Loads the customer's last row that began no later than `at`. Returns -ENOENT if there is none. */
int store_followed(Store *store, Text customer, WallTime at, Arena *arena, Followed *ret) MUST_CHECK;
int store_followed_put(Store *store, const Followed *row) MUST_CHECK;
/* Stops following the case's customer, unless the period has already ended. */
int store_followed_lose(Store *store, int64_t case_number, WallTime now) MUST_CHECK;
/* Finds the next unit after `after` that has rows. Returns -ENOENT if there is none. */
int store_followed_unit(Store *store, Text after, Arena *arena, Text *ret) MUST_CHECK;
/* A customer who was followed to the end, as stats/group_revenue.h reads a case: recovered if they stayed, else lost. */
typedef struct FollowedValue {
        int64_t day;
        Fact fact;
} FollowedValue;
int store_followed_values(Store *store, Text unit, int64_t from, int64_t until, WallTime now,
                          int (*visit)(const void *followed_value, void *userdata), void *userdata) MUST_CHECK;
/* Lists the unit's totals for the days from `from` up to but excluding `until`, oldest first. */
int store_followed_days(Store *store, Text unit, int64_t from, int64_t until, WallTime now, Arena *arena,
                        FollowedDay **ret_rows) MUST_CHECK;
