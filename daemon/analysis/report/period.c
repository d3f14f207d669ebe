#include "report/period.h"

#include "stats/figures.h"

/* Returns the first day of a month. Months are counted from January of the year 0. */
static int64_t month_first_day(int month)
{
        return civil_days(month / 12, month % 12 + 1, 1);
}

ReportPeriod report_period_of(int64_t from, int64_t until, int64_t today)
{
        if (from <= 0)
                return (ReportPeriod){ .until = until };
        const Civil a = civil_from_days(from), b = civil_from_days(until);
        const int month = MAX_OF(2 * (a.year * 12 + a.month) - (b.year * 12 + b.month) - 1, 1970 * 12);
        const int64_t first = a.day == 1 && b.day == 1 ? month_first_day(month) : 2 * from - until;
        const int64_t end = today + 1 < until ? MIN_OF(first + today + 1 - from, from) : from;
        return (ReportPeriod){ from, until, MAX_OF(first, INT64_C(1)), MAX_OF(end, INT64_C(1)) };
}

bool report_period_named(Text name, int64_t today, ReportPeriod *ret)
{
        const Civil c = civil_from_days(today);
        const int january = c.year * 12, month = january + c.month - 1, quarter = month - month % 3;
        const struct {
                const char *name;
                int64_t from, until;
        } periods[] = {
                { "30-days", today + 1 - RECENT_DAYS, today + 1 },
                { "week", today - c.weekday, today - c.weekday + 7 },
                { "month", month_first_day(month), month_first_day(month + 1) },
                { "last-month", month_first_day(month - 1), month_first_day(month) },
                { "quarter", month_first_day(quarter), month_first_day(quarter + 3) },
                { "last-quarter", month_first_day(quarter - 3), month_first_day(quarter) },
                { "year", month_first_day(january), month_first_day(january + 12) },
                { "last-year", month_first_day(january - 12), month_first_day(january) },
                { "all", 0, today + 1 },
        };
        for (size_t i = 0; i < COUNT_OF(periods); i++)
                if (text_is(name, periods[i].name)) {
                        *ret = report_period_of(periods[i].from, periods[i].until, today);
                        return true;
                }
        return false;
}

WallTime report_day_begins(const Zone *zone, int64_t day)
{
        return day > 0 ? zone_day_begins(zone, day) : WALL_NONE;
}
