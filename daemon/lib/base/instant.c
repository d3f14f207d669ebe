#include "base/instant.h"

#include <time.h>

static const int64_t DAY_US = 86400 * INT64_C(1000000);

static int64_t floor_div(int64_t a, int64_t b)
{
        return a / b - (a % b < 0);
}

/* Both directions convert noon, because the C library counts leap seconds if the machine's zone has them. */
int64_t civil_days(int32_t year, int month, int day)
{
        struct tm noon = { .tm_year = year - 1900, .tm_mon = month - 1, .tm_mday = day, .tm_hour = 12 };
        return floor_div(timegm(&noon), 86400);
}

Civil civil_from_days(int64_t days)
{
        const time_t noon = days * 86400 + 43200;
        struct tm date;
        must(gmtime_r(&noon, &date) != NULL);
        return (Civil){
                .year = date.tm_year + 1900,
                .month = (int8_t)(date.tm_mon + 1),
                .day = (int8_t)date.tm_mday,
                .weekday = (int8_t)((date.tm_wday + 6) % 7),
        };
}

int64_t civil_to_us(const Civil *c)
{
        int64_t seconds = civil_days(c->year, c->month, c->day) * 86400 + c->hour * 3600 + c->minute * 60 + c->second;
        return seconds * 1000000 + c->microsecond;
}

Civil civil_from_us(int64_t us)
{
        int64_t days = floor_div(us, DAY_US);
        int64_t rest = us % DAY_US; /* not us - days * DAY_US: that overflows near INT64_MIN */
        if (rest < 0)
                rest += DAY_US;
        Civil c = civil_from_days(days);
        c.hour = (int8_t)(rest / (3600 * INT64_C(1000000)));
        c.minute = (int8_t)(rest / 60000000 % 60);
        c.second = (int8_t)(rest / 1000000 % 60);
        c.microsecond = (int32_t)(rest % 1000000);
        return c;
}

static int days_in_month(int32_t year, int month)
{
        static const int days[] = { 31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31 };
        bool is_leap = (year % 4 == 0 && year % 100 != 0) || year % 400 == 0;
        return days[month - 1] + (month == 2 && is_leap);
}

bool civil_is_date(int32_t year, int month, int day)
{
        return month >= 1 && month <= 12 && day >= 1 && day <= days_in_month(year, month);
}

/* Not printf: each alert says a dozen times. */
static char *put_digits(char *to, int value, int count, char after)
{
        for (int i = count; i-- > 0; value /= 10)
                to[i] = (char)('0' + value % 10);
        to[count] = after;
        return to + count + 1;
}

Text wall_format(WallTime t, char buffer[static ISO8601_BYTES])
{
        Civil c = civil_from_us(t.us);
        char *end = put_digits(buffer, MAX_OF(MIN_OF(c.year, 9999), 0), 4, '-');
        end = put_digits(end, c.month, 2, '-');
        end = put_digits(end, c.day, 2, 'T');
        end = put_digits(end, c.hour, 2, ':');
        end = put_digits(end, c.minute, 2, ':');
        end = put_digits(end, c.second, 2, '.');
        end = put_digits(end, c.microsecond / 1000, 3, 'Z');
        *end = '\0';
        return (Text){ buffer, (size_t)(end - buffer) };
}

/* ".5": up to twelve digits, of which six count. */
static bool fraction_read(Text *rest, int32_t *ret_us)
{
        int digit, count = 0;
        for (int32_t unit = 100000; text_scan(rest, "1", &digit); unit /= 10, count++)
                *ret_us += digit * unit;
        return count > 0 && count <= 12;
}

static bool zone_read(Text text, int64_t *ret_offset_seconds)
{
        int hours = 0, minutes = 0;
        if (text_is(text, "Z") || text_is(text, "z"))
                return true;
        (void)text_scan(&text, " ");
        int sign = text_scan(&text, "+") ? 1 : text_scan(&text, "-") ? -1 : 0;
        bool is_read = text_scan(&text, "2:2", &hours, &minutes) || text_scan(&text, "22", &hours, &minutes) ||
                       text_scan(&text, "2", &hours);
        *ret_offset_seconds = sign * (hours * 3600 + minutes * 60);
        return is_read && sign != 0 && text.len == 0 && hours <= 14 && minutes <= 59;
}

bool wall_parse(Text text, WallTime *ret, bool *ret_has_zone)
{
        int year, month, day, hour, minute, second = 0;
        int32_t us = 0;
        int64_t offset_seconds = 0;
        if (!text_scan(&text, "4-2-2", &year, &month, &day) ||
            !(text_scan(&text, "T") || text_scan(&text, "t") || text_scan(&text, " ")) ||
            !text_scan(&text, "2:2", &hour, &minute))
                return false;
        if (text_scan(&text, ":2", &second) && text_scan(&text, ".") && !fraction_read(&text, &us))
                return false;
        if (year < 1970 || year > 2200 || !civil_is_date(year, month, day) || hour > 23 || minute > 59 || second > 60 ||
            (text.len > 0 && !zone_read(text, &offset_seconds)))
                return false;
        second = MIN_OF(second, 59); /* a leap second is the second before it */
        int64_t seconds = civil_days(year, month, day) * 86400 + hour * 3600 + minute * 60 + second - offset_seconds;
        *ret = (WallTime){ seconds * 1000000 + us };
        *ret_has_zone = text.len > 0;
        return true;
}
