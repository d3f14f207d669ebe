/* pilots.h - the customers whom a pilot follows.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "case/case.h"
#include "store/reporting.h"

/* A row of v_followed, which says what each is. */
typedef struct Followed {
        Text unit, source;
        int64_t day, case_number;
        CaseMode mode;
        WallTime asked_at, promised_at, ends_at, reached_at, second_at;
        Real value, second_score, kept;
        int64_t minutes, untimed;
} Followed;

/* What is found out of each. */
typedef enum Gauge {
        GAUGE_IN_TIME,
        GAUGE_WAIT, /* seconds, a week at most */
        GAUGE_SECOND_SCORE,
        GAUGE_KEPT,
        GAUGE_MAX,
} Gauge;

/* Those of one unit and day. In a gauge they count once its time has run out: else the quick ones would count first. */
typedef struct FollowedDay {
        int64_t day, customers, live, control;
        struct {
                int64_t n;
                Real sum, squares;
        } of[GAUGE_MAX];
        int64_t ended; /* were followed to the end; the rest is of these */
        int64_t minutes, untimed;
        Real value, value_kept;
        int64_t buyers; /* stayed, and their case was recovered with an amount above their value ... */
        Real won;       /* ... by so much */
} FollowedDay;

/* Their last one that began then or before. -ENOENT: there is none. */
int store_followed(Store *store, Text customer, WallTime at, Arena *arena, Followed *ret) MUST_CHECK;
int store_followed_put(Store *store, const Followed *row) MUST_CHECK;
int store_followed_lose(Store *store, int64_t case_number, WallTime now) MUST_CHECK; /* sight of them */
int store_followed_unit(Store *store, Text after, Arena *arena, Text *ret) MUST_CHECK; /* -ENOENT: it was the last */
/* A customer who was followed to the end, as stats/group_revenue.h reads a case: recovered if they stayed, else lost. */
typedef struct FollowedValue {
        int64_t day;
        Fact fact;
} FollowedValue;
int store_followed_values(Store *store, Text unit, int64_t from, int64_t until, WallTime now,
                          int (*visit)(const void *followed_value, void *userdata), void *userdata) MUST_CHECK;
/* Half-open, the oldest first. */
int store_followed_days(Store *store, Text unit, int64_t from, int64_t until, WallTime now, Arena *arena,
                        FollowedDay **ret_rows) MUST_CHECK;
