#include "rules/timestamp.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <time.h>

#include "values/datetime.h"
#include "values/spelling.h"

enum {
        YEAR_MIN = 1970,
        YEAR_MAX = 2200,
        PATTERN_BYTES_MAX = 127
};
/* What can be a time: from 2001, when such a count got its tenth digit, to the end of 2200. Not one of all the numbers
 * of nothing but nines that stand for "none" is in between. */
static const int64_t SECONDS_MIN = INT64_C(1000000000), SECONDS_END = INT64_C(7289654400);
static const Span RECORD_AHEAD_MAX = { 86400 * INT64_C(1000000) }; /* other machines' clocks and zones */

/* strptime(3) reads it all but "%f", the fraction of a second: that is taken out of the pattern and the text before. */
static bool pattern_follow(Text pattern, Text text, struct tm *ret, int32_t *ret_us)
{
        char format[PATTERN_BYTES_MAX + 1] = "", given[PATTERN_BYTES_MAX + 1] = "";
        if (pattern.len > PATTERN_BYTES_MAX || text.len > PATTERN_BYTES_MAX)
                return false;
        memcpy(format, pattern.data, pattern.len);
        memcpy(given, text.data, text.len);
        if (strlen(given) < text.len)
                return false;
        char *fraction = strchr(format, '%');
        while (fraction && fraction[1] != 'f')
                fraction = strchr(fraction + 2, '%');
        if (fraction) {
                *fraction = '\0';
                char *digits = strptime(given, format, ret);
                size_t count = digits ? strspn(digits, "0123456789") : 0;
                for (size_t i = 0; i < 6; i++)
                        *ret_us = *ret_us * 10 + (i < count ? digits[i] - '0' : 0);
                if (count == 0 || count > 9)
                        return false;
                memmove(digits, digits + count, strlen(digits + count) + 1);
                memmove(fraction, fraction + 2, strlen(fraction + 2) + 1);
        }
        const char *end = strptime(given, format, ret);
        return end && *end == '\0';
}

bool timestamp_pattern_read(Text pattern, const Zone *zone, Text text, WallTime *ret)
{
        enum {
                NO_ZONE = INT32_MIN,
                HOURS_AHEAD_MAX = 14
        };
        struct tm t = { .tm_gmtoff = NO_ZONE };
        Civil c = { 0 };
        if (!pattern_follow(pattern, text, &t, &c.microsecond))
                return false;
        c.year = t.tm_year + 1900;
        c.month = (int8_t)(t.tm_mon + 1);
        c.day = (int8_t)t.tm_mday;
        c.hour = (int8_t)t.tm_hour;
        c.minute = (int8_t)t.tm_min;
        c.second = (int8_t)MIN_OF(t.tm_sec, 59); /* a leap second is the second before it */
        bool has_zone = t.tm_gmtoff != NO_ZONE;
        if (c.year < YEAR_MIN || c.year > YEAR_MAX || !civil_is_date(c.year, c.month, c.day) ||
            (has_zone && labs(t.tm_gmtoff) > HOURS_AHEAD_MAX * 3600))
                return false;
        *ret = has_zone ? (WallTime){ civil_to_us(&c) - t.tm_gmtoff * INT64_C(1000000) } : zone_instant(zone, &c);
        return true;
}

/* What a moment cannot do without. A day alone is refused: the window counts hours, and the record's time is nearer to
 * the truth than midnight. */
static const struct {
        const char *letters, *message;
} NEEDED[] = {
        { "Yy", "the pattern has no year; add %Y or %y" },
        { "mb", "the pattern has no month; add %m or %b" },
        { "d", "the pattern has no day; add %d" },
        { "HI", "the pattern has no hour; add %H or %I. If the survey records only the date, do not map \"submitted\"" },
};

int timestamp_pattern_check(Text pattern, TextFault *reterr)
{
        char seen[PATTERN_BYTES_MAX + 1] = ""; /* the letters behind each % */
        size_t count = 0;
        TextFault fault = { pattern.len, TEXT_NONE };
        if (pattern.len > PATTERN_BYTES_MAX) {
                *reterr = (TextFault){ PATTERN_BYTES_MAX, TEXT("the pattern is too long (limit: 127 bytes)") };
                return -EINVAL;
        }
        for (size_t i = 0; i < pattern.len; i++) {
                if (pattern.data[i] != '%')
                        continue;
                if (i + 1 == pattern.len || !memchr("YymbdHIpMSfz%", pattern.data[i + 1], 13)) {
                        *reterr = (TextFault){ i, TEXT("% must be followed by one of Y y m b d H I p M S f z %") };
                        return -EINVAL;
                }
                seen[count++] = pattern.data[++i];
        }
        for (size_t i = 0; i < COUNT_OF(NEEDED) && !fault.message.data; i++)
                if (!strpbrk(seen, NEEDED[i].letters))
                        fault.message = text_from(NEEDED[i].message);
        if (!fault.message.data && !strchr(seen, 'I') != !strchr(seen, 'p'))
                fault.message = TEXT("%I (12-hour clock) and %p (AM or PM) must be used together");
        if (!fault.message.data)
                return 0;
        *reterr = fault;
        return -EINVAL;
}

static bool iso8601_read(Text text, const Zone *zone, WallTime *ret)
{
        WallTime t;
        bool has_zone;
        if (!wall_parse(text, &t, &has_zone))
                return false;
        if (!has_zone) {
                Civil local = civil_from_us(t.us);
                t = zone_instant(zone, &local);
        }
        *ret = t;
        return true;
}

/* Any unambiguous spelling of a date with a time of day. */
static bool spelled_read(Text text, const Zone *zone, WallTime *ret)
{
        DateTime t;
        if (iso8601_read(text, zone, ret))
                return true;
        if (!datetime_parse(text, DATE_ORDER_UNKNOWN, &t) || !t.has_time || t.civil.year < YEAR_MIN ||
            t.civil.year > YEAR_MAX)
                return false;
        *ret = datetime_instant(&t, zone);
        return true;
}

static WallTime instant_on(const Zone *zone, int64_t day, TimeOfDay t)
{
        Civil c = civil_from_days(day);
        c.hour = (int8_t)t.hour;
        c.minute = (int8_t)t.minute;
        c.second = (int8_t)MIN_OF(t.second, 59);
        return zone_instant(zone, &c);
}

bool day_said(Text word, int64_t today, bool is_ahead, int64_t *ret)
{
        static const char *const near[] = { "yesterday", "today", "tomorrow" };
        for (int i = 0; i < 3; i++) {
                if (text_is_in_any_case(word, near[i])) {
                        *ret = today + i - 1;
                        return true;
                }
        }
        int weekday = word.len > 1 ? weekday_parse(word, 0) : -1;
        if (weekday < 0)
                return false;
        int passed = (civil_from_days(today).weekday - weekday + 7) % 7;
        *ret = today + (is_ahead && passed > 0 ? 7 - passed : -passed);
        return true;
}

bool timestamp_said(Text text, const Zone *zone, WallTime now, bool is_ahead, WallTime *ret)
{
        char buffer[PLAIN_BYTES];
        Text plain = spelling_plain(text, buffer), word = spelling_word(plain);
        Text rest = text_trim(text_from_offset(plain, word.len));
        int64_t day = zone_day(zone, now);
        TimeOfDay t;
        if (spelled_read(plain, zone, ret))
                return true;
        /* Alone, "12.10" could be a date and "2026" a year. */
        if (word.len == 0 && strspn(rest.data, "0123456789.") == rest.len)
                return false;
        (void)text_scan(&rest, "at ");
        if ((word.len > 0 && !day_said(word, day, is_ahead, &day)) || !time_of_day_take(&rest, &t) || rest.len > 0 ||
            t.is_bare || t.hour > 23 || t.minute > 59 || t.second > 61)
                return false;
        if (is_ahead && !wall_before(now, instant_on(zone, day, t)))
                day += word.len == 0 ? 1 : weekday_parse(word, 0) >= 0 ? 7 : 0;
        *ret = instant_on(zone, day, t);
        return true;
}

/* How many of it are a second: 1, or a thousand, a million, a milliard. 0: it is no time by any of them. */
static int64_t ticks_of(double count)
{
        for (int64_t ticks = 1; ticks <= INT64_C(1000000000); ticks *= 1000)
                if (count >= (double)(SECONDS_MIN * ticks) && count < (double)SECONDS_END * (double)ticks)
                        return ticks;
        return 0;
}

static bool count_read(int64_t count, WallTime *ret)
{
        int64_t ticks = ticks_of((double)count);
        if (ticks == 0)
                return false;
        ret->us = ticks == 1 ? count * 1000000 : ticks == 1000 ? count * 1000 : ticks == 1000000 ? count : count / 1000;
        return true;
}

/* Whole numbers stay exact; a double holds a microsecond of any of these years. */
static bool epoch_read(const JsonValue *value, Text text, WallTime *ret)
{
        int64_t whole;
        double number;
        if (json_integer(value, &whole) || text_integer(text, &whole))
                return count_read(whole, ret);
        if (!json_number(value, &number) && !text_number(text, &number))
                return false;
        int64_t ticks = ticks_of(number);
        if (ticks == 0)
                return false;
        *ret = (WallTime){ llround(number / (double)ticks * 1e6) };
        return true;
}

/* For a column without a zone, a connector counts the wall clock as if it were UTC. */
static bool source_epoch_read(const Source *source, const Zone *zone, const JsonValue *value, Text text, WallTime *ret)
{
        WallTime t;
        if (!epoch_read(value, text, &t))
                return false;
        if (source->counts_local_time) {
                const Civil wall_clock = civil_from_us(t.us);
                t = zone_instant(zone, &wall_clock);
        }
        *ret = t;
        return true;
}

bool timestamp_of_record(int64_t count, WallTime now, WallTime *ret)
{
        WallTime t;
        if (!count_read(count, &t) || t.us > wall_add(now, RECORD_AHEAD_MAX).us)
                return false;
        *ret = t;
        return true;
}

bool timestamp_read(const Source *source, const JsonValue *value, WallTime *ret)
{
        const Zone *zone = source->zone ? source->zone : &ZONE_UTC;
        Text text = text_trim(json_text(value));
        WallTime t;
        /* A pattern states the order of day and month, so no other order is tried. */
        bool is_read =
                source->timestamp_format == TIMESTAMP_PATTERN
                        ? text.data && (timestamp_pattern_read(source->timestamp_pattern, zone, text, &t) ||
                                        iso8601_read(text, zone, &t))
                        : iso8601_read(text, zone, &t) || source_epoch_read(source, zone, value, text, &t) ||
                                  spelled_read(text, zone, &t);
        if (!is_read || t.us < SECONDS_MIN * 1000000)
                return false;
        *ret = t;
        return true;
}
