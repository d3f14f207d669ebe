#include "rules/retention.h"

#include "rules/policy.h"

bool period_parse(Text text, Period *ret)
{
        static const struct {
                const char *one, *many;
                Period period;
                int64_t max;
        } UNITS[] = {
                { "day", "days", { .days = 1 }, 36500 },
                { "month", "months", { .months = 1 }, 1200 },
                { "year", "years", { .months = 12 }, 100 },
        };
        Text unit = text, number;
        int64_t count;
        Delay delay;
        if (text_is(text, "for ever")) {
                *ret = (Period){ 0 };
                return true;
        }
        if (delay_parse(text, false, false, &delay) && delay.span.us > 0 && delay.span.us % SPAN_DAY.us == 0) {
                *ret = (Period){ .days = (int32_t)(delay.span.us / SPAN_DAY.us) };
                return true;
        }
        if (!text_split(&unit, ' ', &number) || !text_integer(number, &count) || count < 1)
                return false;
        for (size_t i = 0; i < COUNT_OF(UNITS); i++)
                if ((text_is(unit, UNITS[i].one) || text_is(unit, UNITS[i].many)) && count <= UNITS[i].max) {
                        *ret = (Period){ UNITS[i].period.months * (int32_t)count,
                                         UNITS[i].period.days * (int32_t)count };
                        return true;
                }
        return false;
}

int32_t period_days(Period period)
{
        int32_t days = period.days + period.months * 365 / 12;
        return days > 0 ? days : INT32_MAX;
}

WallTime period_start(Period period, WallTime now)
{
        if (period.months == 0 && period.days == 0)
                return WALL_NONE;
        Civil then = civil_from_us(now.us - period.days * SPAN_DAY.us);
        int32_t month = then.year * 12 + then.month - 1 - period.months;
        if (month < 1970 * 12)
                return WALL_NONE;
        then.year = month / 12;
        then.month = (int8_t)(month % 12 + 1);
        while (then.day > 28 && !civil_is_date(then.year, then.month, then.day))
                then.day--;
        return (WallTime){ civil_to_us(&then) };
}

WallTime retention_start(const Retention *retention, Erasure erasure, WallTime now)
{
        WallTime people = period_start(retention->people, now);
        return erasure == ERASURE_PERSON ? people : wall_later(people, period_start(retention->comments, now));
}
