/* period.h - the days that a report covers, and the days that it is compared with.
 * Units:   days since 1970, half-open. Pure. */
#pragma once

#include "values/calendar.h"

typedef struct ReportPeriod {
        int64_t from, until; /* from 0: all time, which has no previous period */
        /* As many whole months before it, or else as many days. While the period still runs, the previous one is cut to the
         * same length, so that counts compare; uncut, it ends at `from`. */
        int64_t previous_from, previous_until;
} ReportPeriod;

/* 30-days, week, month, last-month, quarter, last-quarter, year, last-year or all. False: none of these. */
bool report_period_named(Text name, int64_t today, ReportPeriod *ret);
ReportPeriod report_period_of(int64_t from, int64_t until, int64_t today);
WallTime report_day_begins(const Zone *zone, int64_t day); /* unset for day 0 */
