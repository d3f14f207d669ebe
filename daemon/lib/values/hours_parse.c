/* hours_parse.c - reads working hours: "Mo-Fr 08:00-12:00 13:00-18:00, Sa 09:00-12:00", "Mon, Wed 9am to 5pm". */
#include "values/calendar.h"
#include "values/datetime.h"
#include "values/spelling.h"

/* The parser's state. On an error, the read_ functions set fault and fault_at, and return false. */
typedef struct HoursReader {
        Text rest;
        int language; /* The language of the day names. */
        const char *fault_at, *fault;
} HoursReader;

static bool fault_set(HoursReader *r, const char *at, const char *message)
{
        r->fault_at = at;
        r->fault = message;
        return false;
}

static void skip_spaces(HoursReader *r)
{
        for (size_t bytes; (bytes = text_blank_bytes(r->rest, 0)) > 0;)
                r->rest = text_from_offset(r->rest, bytes);
}

/* Consumes the next word or punctuation mark, and the spaces around it, if it is one of the tokens in "a|b". */
static bool take_token(HoursReader *r, const char *tokens)
{
        HoursReader after = *r;
        skip_spaces(&after);
        Text token = spelling_word(after.rest);
        if (token.len == 0)
                token.len = text_next_character(after.rest, 0);
        if (!spelling_is_one_of(token, tokens))
                return false;
        r->rest = text_from_offset(after.rest, token.len);
        skip_spaces(r);
        return true;
}

static const char RANGE[] = "-|–|—|‑|−|to|through|bis|a|as|au|الى", LIST[] = ",|;|/|&|+|and|und|y|et|e";

static bool at_digit(const HoursReader *r)
{
        return r->rest.len > 0 && char_is_digit(r->rest.data[0]);
}

static bool read_day(HoursReader *r, int *ret)
{
        Text word = spelling_word(r->rest);
        *ret = weekday_parse(word, r->language);
        r->rest = text_from_offset(r->rest, word.len);
        (void)text_scan(&r->rest, ".");
        return *ret >= 0 || fault_set(r, word.data,
                                      word.len > 0 ? "unknown day; use Mo Tu We Th Fr Sa Su"
                                                   : "expected a day, such as Mo or Mo-Fr");
}

/* Parses a day or a range of days, and sets their bits in *days. Bit 0 is Monday. */
static bool read_days(HoursReader *r, unsigned *days)
{
        int first = 0, last = 6;
        if (take_token(r, "weekdays")) {
                last = 4;
        } else if (!take_token(r, "daily")) {
                if (!read_day(r, &first))
                        return false;
                last = first;
                if (take_token(r, RANGE) && !read_day(r, &last))
                        return false;
        }
        for (int i = 0; i <= (last - first + 7) % 7; i++)
                *days |= 1u << (first + i) % 7;
        return true;
}

static bool read_time(HoursReader *r, bool is_end, TimeOfDay *ret)
{
        const char *start = r->rest.data;
        if (!time_of_day_take(&r->rest, ret))
                return fault_set(r, start, "expected a time such as 08:00");
        if (ret->hour == 24 && !is_end)
                return fault_set(r, start, "24:00 is valid only as an end time; a day starts at 00:00");
        if (ret->minute > 59 || ret->hour * 60 + ret->minute > 1440)
                return fault_set(r, start, "invalid time of day; times range from 00:00 to 24:00");
        return true;
}

/* "1-5pm" starts at 13:00, "9-5" ends at 17:00, and "12am" ends the day. A leading zero means the 24-hour clock. */
static DaySpan span_from_times(TimeOfDay from, TimeOfDay until, bool has_leading_zero)
{
        const bool ends_at_midnight = until.has_meridiem && until.hour == 0 && until.minute == 0;
        const bool only_end_has_meridiem = until.has_meridiem && !from.has_meridiem;
        const bool starts_in_afternoon = only_end_has_meridiem && from.hour < 6 && from.hour + 12 < until.hour;
        const bool ends_in_afternoon = !until.has_meridiem && until.hour < from.hour && from.hour <= 12;
        if (ends_at_midnight)
                until.hour = 24;
        else if (!has_leading_zero && starts_in_afternoon)
                from.hour += 12;
        else if (!has_leading_zero && ends_in_afternoon)
                until.hour += 12;
        return (DaySpan){ (int16_t)(from.hour * 60 + from.minute), (int16_t)(until.hour * 60 + until.minute) };
}

static bool read_span(HoursReader *r, DaySpan *ret)
{
        const char *start = r->rest.data;
        TimeOfDay from, until;
        if (!read_time(r, false, &from))
                return false;
        if (!take_token(r, RANGE))
                return fault_set(r, r->rest.data, "expected '-' and an end time, as in 08:00-12:00");
        bool has_leading_zero = start[0] == '0' || text_starts(r->rest, TEXT("0"));
        if (!read_time(r, true, &until))
                return false;
        if (r->rest.len > 0 && !strchr(",;/", r->rest.data[0]) && text_blank_bytes(r->rest, 0) == 0)
                return fault_set(r, r->rest.data, "expected a space or a comma after the time");
        const bool is_clock_stated = has_leading_zero || from.has_meridiem || until.has_meridiem;
        if (!is_clock_stated && from.hour < 5 && until.hour < 10)
                return fault_set(r, start, "ambiguous time; write 01:00-05:00 or 13:00-17:00");
        *ret = span_from_times(from, until, has_leading_zero);
        /* Only a span from 15:00 or later to 12:00 or earlier runs overnight. Someone who writes 09:00-05:00 means
         * five in the afternoon, and gets an error. */
        if (ret->from_minute >= 15 * 60 && ret->until_minute <= 12 * 60)
                ret->until_minute += 1440;
        if (ret->until_minute <= ret->from_minute)
                return fault_set(r, start,
                                 "the end must be after the start; an overnight range must start at 15:00 or later "
                                 "and end by 12:00, as "
                                 "in 22:00-06:00");
        return true;
}

/* Inserts the span into the day's sorted list. Returns NULL, or an error message. */
static const char *day_insert_span(Hours *hours, int day, DaySpan span)
{
        _Static_assert(HOURS_SPANS_MAX == 6, "the message says how many");
        DaySpan *spans = hours->spans[day];
        int count = hours->span_count[day], place = count;
        if (count == HOURS_SPANS_MAX)
                return "more than 6 time ranges on one day";
        for (int i = 0; i < count; i++)
                if (span.from_minute <= spans[i].until_minute && spans[i].from_minute <= span.until_minute)
                        return "touches or overlaps another time range on the same day";
        int eve = (day + 6) % 7, morrow = (day + 1) % 7;
        if ((hours->span_count[eve] > 0 &&
             hours->spans[eve][hours->span_count[eve] - 1].until_minute > span.from_minute + 1440) ||
            (hours->span_count[morrow] > 0 && span.until_minute > hours->spans[morrow][0].from_minute + 1440))
                return "an overnight range overlaps the next day's hours";
        for (; place > 0 && spans[place - 1].from_minute > span.from_minute; place--)
                spans[place] = spans[place - 1];
        spans[place] = span;
        hours->span_count[day]++;
        return NULL;
}

static unsigned open_days_mask(const Hours *hours)
{
        unsigned days = 0;
        for (int day = 0; day < 7; day++)
                days |= (unsigned)(hours->span_count[day] > 0) << day;
        return days;
}

static bool read_spans(HoursReader *r, unsigned days, Hours *hours)
{
        do {
                const char *start = r->rest.data;
                DaySpan span;
                if (!read_span(r, &span))
                        return false;
                for (int day = 0; day < 7; day++) {
                        const char *fault = days >> day & 1 ? day_insert_span(hours, day, span) : NULL;
                        if (fault)
                                return fault_set(r, start, fault);
                }
                (void)take_token(r, LIST);
                skip_spaces(r);
        } while (at_digit(r));
        return true;
}

/* Parses one list of days and its time spans, and the separator after them. */
static bool read_days_and_spans(HoursReader *r, Hours *hours)
{
        unsigned days = 0;
        do {
                if (!read_days(r, &days))
                        return false;
                (void)(take_token(r, LIST) || take_token(r, ":"));
                if (take_token(r, "off|closed")) {
                        (void)take_token(r, LIST);
                        return (days & open_days_mask(hours)) == 0 ||
                               fault_set(r, r->rest.data, "a day is both open and closed");
                }
                skip_spaces(r);
        } while (spelling_word(r->rest).len > 0);
        return read_spans(r, days, hours);
}

/* Parses the form "9-17 Mon-Fri". It must be the whole text: with more parts it is unclear which days the times
 * belong to. */
static bool read_spans_then_days(HoursReader r, Hours *hours)
{
        HoursReader times = r;
        unsigned days = 0;
        if (!read_spans(&r, 0, hours))
                return false;
        do {
                if (!read_days(&r, &days))
                        return false;
                (void)take_token(&r, LIST);
                skip_spaces(&r);
        } while (r.rest.len > 0);
        return read_spans(&times, days, hours);
}

static bool read_week(HoursReader *r, Hours *hours)
{
        skip_spaces(r);
        if (at_digit(r) && read_spans_then_days(*r, hours))
                return true;
        while (r->rest.len > 0)
                if (!read_days_and_spans(r, hours))
                        return false;
        return open_days_mask(hours) != 0 || fault_set(r, r->rest.data, "expected a time such as 08:00");
}

/* Tries English day names first. Otherwise all languages that can parse the text must give the same hours, because
 * "Do" is Thursday in German and Sunday in Spanish. */
static bool read_week_in_any_language(HoursReader *r, Hours *ret)
{
        const Text text = r->rest;
        bool is_read = false;
        if (read_week(r, ret))
                return true;
        for (int language = 1; language < SPELLING_LANGUAGES; language++) {
                Hours hours = { 0 };
                if (!read_week(&(HoursReader){ text, language }, &hours))
                        continue;
                if (is_read && memcmp(hours.spans, ret->spans, sizeof(hours.spans)) != 0)
                        return fault_set(r, text.data,
                                         "these day names are ambiguous between languages; use Mo Tu We Th Fr Sa Su");
                *ret = hours;
                is_read = true;
        }
        return is_read;
}

bool hours_parse(Text text, Hours *ret, size_t *reterr_offset, const char **reterr_message)
{
        HoursReader r = { .rest = text };
        Hours hours = { .is_always = spelling_is_one_of(text_trim(text), "|24/7|24x7|always") };
        if (!hours.is_always && !read_week_in_any_language(&r, &hours)) {
                *reterr_offset = (size_t)(r.fault_at - text.data);
                *reterr_message = r.fault;
                return false;
        }
        *ret = hours;
        return true;
}
