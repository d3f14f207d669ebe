/* period.h - computes the days that a report covers, and the previous period with which it is compared.
 * Units:   days since 1970; ranges exclude their end. All functions are pure. */
#pragma once

#include "values/calendar.h"

typedef struct ReportPeriod {
        int64_t from, until; /* If `from` is 0, the period is all time and has no previous period. */
        /* The previous period has the same number of whole months, or else of days, and normally ends at `from`.
         * While the current period is still running, the previous one is cut to the elapsed length, so that counts
         * are comparable. */
        int64_t previous_from, previous_until;
} ReportPeriod;

/* Parses 30-days, week, month, last-month, quarter, last-quarter, year, last-year or all. Returns false for any
 * other name. */
bool report_period_named(Text name, int64_t today, ReportPeriod *ret);
ReportPeriod report_period_of(int64_t from, int64_t until, int64_t today);
WallTime report_day_begins(const Zone *zone, int64_t day); /* Returns the start of the day in the zone, or WALL_NONE for day 0. */
