#include "values/datetime.h"

#include <math.h>

#include "values/spelling.h"

/* The parts of a date as written, before the numbers are assigned to year, month and day. */
typedef struct DateParts {
        int numbers[3];
        size_t digits[3], count;
        int month; /* The month, if it was given by name; otherwise 0. */
        bool is_dotted;
        TimeOfDay time;
        bool has_time, has_offset;
        int32_t offset_seconds;
} DateParts;

/* Abbreviations with several meanings (CST, IST, BST) are left out. */
static const struct {
        const char *names;
        int hours;
} OFFSETS[] = {
        { "z|ut|utc|gmt|wet", 0 },
        { "cet|mez|west", 1 },
        { "cest|mesz|eet", 2 },
        { "eest", 3 },
        { "jst", 9 },
        { "brt", -3 },
        { "edt", -4 },
        { "est|cdt", -5 },
        { "mdt", -6 },
        { "mst|pdt", -7 },
        { "pst", -8 },
};

static size_t leading_digit_count(Text text)
{
        size_t count = 0;
        while (count < text.len && char_is_digit(text.data[count]))
                count++;
        return count;
}

static bool minutes_and_seconds_take(Text *rest, TimeOfDay *t)
{
        int digit;
        if (!text_scan(rest, ":2", &t->minute) && !text_scan(rest, ".2", &t->minute) &&
            !text_scan(rest, "h2", &t->minute)) {
                t->minute = 0;
                return false;
        }
        if (!text_scan(rest, ":2", &t->second) && !text_scan(rest, ".2", &t->second))
                t->second = 0;
        else if (rest->len > 1 && char_is_digit(rest->data[1]) && (text_scan(rest, ".") || text_scan(rest, ",")))
                for (int unit = 100000; text_scan(rest, "1", &digit); unit /= 10)
                        t->microsecond += digit * unit;
        return true;
}

static void time_suffix_take(Text *rest, TimeOfDay *t)
{
        static const char MORNING[] = "am|a.m|a.m.|a. m|a. m.|vorm.|ص", AFTERNOON[] = "pm|p.m|p.m.|p. m|p. m.|nachm.|م";
        Text after = text_from_offset(*rest, text_blank_bytes(*rest, 0)), word = spelling_word(after);
        for (size_t len = word.len + 1; word.len > 0 && len <= MIN_OF(after.len, strlen("nachm.")); len++)
                if (spelling_is_one_of(text_cut(after, len), MORNING) ||
                    spelling_is_one_of(text_cut(after, len), AFTERNOON))
                        word = text_cut(after, len);
        const bool is_afternoon = spelling_is_one_of(word, AFTERNOON);
        t->has_meridiem = t->hour >= 1 && t->hour <= 12 && (is_afternoon || spelling_is_one_of(word, MORNING));
        if (t->has_meridiem)
                t->hour = t->hour % 12 + (is_afternoon ? 12 : 0);
        if (t->has_meridiem || spelling_is_one_of(word, "h|uhr|hrs")) {
                *rest = text_from_offset(after, word.len);
                t->is_bare = false;
        }
}

bool time_of_day_take(Text *rest, TimeOfDay *ret)
{
        TimeOfDay t = { 0 };
        Text left = *rest;
        size_t digits = leading_digit_count(left);
        if (digits == 4 || digits == 6)
                (void)text_scan(&left, digits == 4 ? "22" : "222", &t.hour, &t.minute, &t.second);
        else if (digits <= 2 && text_scan(&left, digits == 2 ? "2" : "1", &t.hour))
                t.is_bare = !minutes_and_seconds_take(&left, &t);
        else
                return false;
        time_suffix_take(&left, &t);
        if (leading_digit_count(left) > 0 || text_starts(left, TEXT(":")))
                return false;
        *rest = left;
        *ret = t;
        return true;
}

/* Consumes an optional UTC offset such as "Z", " UTC", "+01:00", " GMT+0100 (CET)" or "+01:00[Europe/Berlin]".
 * Returns false if the offset is invalid. */
static bool optional_utc_offset_take(Text *rest, DateParts *p)
{
        TimeOfDay offset;
        *rest = text_trim(*rest);
        Text word = spelling_word(*rest);
        for (size_t i = 0; i < COUNT_OF(OFFSETS); i++) {
                if (!spelling_is_one_of(word, OFFSETS[i].names))
                        continue;
                p->has_offset = true;
                p->offset_seconds = OFFSETS[i].hours * 3600;
                *rest = text_trim(text_from_offset(*rest, word.len));
        }
        int sign = text_scan(rest, "+") ? 1 : text_scan(rest, "-") ? -1 : 0;
        if (sign != 0) {
                if (!time_of_day_take(rest, &offset) || offset.has_meridiem || offset.hour > 14 || offset.minute > 59)
                        return false;
                p->has_offset = true;
                p->offset_seconds = sign * (offset.hour * 3600 + offset.minute * 60);
        }
        *rest = text_trim(*rest);
        if (p->has_offset && rest->len > 0 && (strchr("([", rest->data[0]) || spelling_word(*rest).len == rest->len))
                rest->len = 0; /* Ignore a zone name that follows the offset. */
        return true;
}

static bool date_number_or_time_take(Text *rest, DateParts *p)
{
        size_t digits = leading_digit_count(*rest);
        bool has_date = p->count + (p->month > 0) >= 3;
        if (has_date || text_starts(text_from_offset(*rest, digits), TEXT(":"))) {
                if (p->has_time || !time_of_day_take(rest, &p->time) || p->time.is_bare)
                        return false;
                p->has_time = true;
                return optional_utc_offset_take(rest, p);
        }
        if (p->count == 0 && (digits == 8 || digits == 14)) {
                p->count = 3;
                p->digits[0] = 4;
                return text_scan(rest, "422", &p->numbers[0], &p->numbers[1], &p->numbers[2]);
        }
        if (digits > 4 || digits == 3)
                return false;
        (void)text_scan(rest, (char[]){ (char)('0' + digits), '\0' }, &p->numbers[p->count]);
        p->is_dotted |= p->count == 0 && text_starts(*rest, TEXT("."));
        p->digits[p->count++] = digits;
        return true;
}

static bool date_word_take(Text *rest, DateParts *p)
{
        Text word = spelling_word(*rest);
        *rest = text_from_offset(*rest, word.len);
        if (p->month == 0 && month_parse(word) > 0) {
                p->month = month_parse(word);
                return true;
        }
        for (int language = 0; language < SPELLING_LANGUAGES && p->count == 0; language++)
                if (word.len > 1 && weekday_parse(word, language) >= 0)
                        return true;
        return spelling_is_one_of(word, "t|at|of|st|nd|rd|th|er|de|del|um|a|as|las|feira|年|月|日");
}

static bool parts_read(Text rest, DateParts *p)
{
        while (rest.len > 0) {
                if (strchr(" ,./-", rest.data[0]))
                        rest = text_from_offset(rest, 1);
                else if (!(char_is_digit(rest.data[0]) ? date_number_or_time_take(&rest, p) : date_word_take(&rest, p)))
                        return false;
        }
        return p->count + (p->month > 0) == 3 && p->time.hour < 24 && p->time.minute < 60 && p->time.second <= 60;
}

/* Assigns the numbers to year, month and day. Returns false if the date is invalid or ambiguous. */
static bool parts_resolve(const DateParts *p, DateOrder order, DateTime *ret)
{
        const size_t year_at = p->digits[0] == 4 ? 0 : p->count - 1;
        const int *n = year_at == 0 ? p->numbers + 1 : p->numbers;
        const bool needs_order = p->month == 0 && year_at > 0 && !p->is_dotted;
        const bool is_known = order == DATE_ORDER_DAY_FIRST || order == DATE_ORDER_MONTH_FIRST;
        const bool fits_both_orders = n[0] != n[1] && n[0] <= 12 && n[1] <= 12;
        if (needs_order && !is_known && fits_both_orders)
                return false;
        bool is_month_first = year_at == 0;
        if (needs_order)
                is_month_first = is_known ? order == DATE_ORDER_MONTH_FIRST : n[1] > 12;
        int month = p->month > 0 ? p->month : n[!is_month_first], day = p->month > 0 ? n[0] : n[is_month_first];
        int year = p->numbers[year_at];
        if (p->digits[year_at] == 2)
                year += year < 69 ? 2000 : 1900;
        if (year < 1 || p->digits[year_at] == 1 || !civil_is_date(year, month, day))
                return false;
        *ret = (DateTime){
                .civil = civil_from_days(civil_days(year, month, day)),
                .has_time = p->has_time,
                .has_offset = p->has_offset,
                .has_short_year = p->digits[year_at] == 2,
                .offset_seconds = p->offset_seconds,
        };
        ret->civil.hour = (int8_t)p->time.hour;
        ret->civil.minute = (int8_t)p->time.minute;
        ret->civil.second = (int8_t)MIN_OF(p->time.second, 59);
        ret->civil.microsecond = p->time.microsecond;
        return true;
}

/* Parses a spreadsheet's serial date, which counts days from the end of 1899. */
static bool spreadsheet_date_parse(Text text, DateTime *ret)
{
        enum {
                SERIAL_1970 = 25569,
                SERIAL_2100 = 73051
        };
        double days;
        if (leading_digit_count(text) != 5 || !text_number(text, &days) || days < SERIAL_1970 || days > SERIAL_2100)
                return false;
        *ret = (DateTime){ .civil = civil_from_us(llround((days - SERIAL_1970) * 86400) * SPAN_SECOND.us),
                           .has_time = text.len > 5 };
        return true;
}

bool datetime_parse(Text text, DateOrder order, DateTime *ret)
{
        char buffer[PLAIN_BYTES];
        Text plain = spelling_plain(text, buffer);
        DateParts parts = { 0 };
        return spreadsheet_date_parse(plain, ret) || (parts_read(plain, &parts) && parts_resolve(&parts, order, ret));
}

bool datetime_parse_skipping_unknown_zone(Text text, DateOrder order, DateTime *ret)
{
        enum {
                ZONE_WORDS_MAX = 5 /* A zone name can be as long as "(hora de verano del Pacífico)". */
        };
        char buffer[PLAIN_BYTES];
        DateTime t;
        if (datetime_parse(text, order, ret))
                return true;
        if (text.len == 0 || !memchr(text.data, ':', text.len))
                return false;
        text = spelling_plain(text, buffer);
        for (int i = 0; i < ZONE_WORDS_MAX; i++) {
                const char *space = memrchr(text.data, ' ', text.len);
                if (!space || char_is_digit(space[1]))
                        return false;
                text.len = (size_t)(space - text.data);
                if (datetime_parse(text, order, &t) && t.has_time) {
                        *ret = t;
                        return true;
                }
        }
        return false;
}

DateOrder datetime_order(Text text)
{
        DateTime t;
        bool is_day_first = datetime_parse_skipping_unknown_zone(text, DATE_ORDER_DAY_FIRST, &t);
        if (is_day_first == datetime_parse_skipping_unknown_zone(text, DATE_ORDER_MONTH_FIRST, &t))
                return DATE_ORDER_UNKNOWN;
        return is_day_first ? DATE_ORDER_DAY_FIRST : DATE_ORDER_MONTH_FIRST;
}

int64_t datetime_day(const DateTime *t)
{
        return civil_days(t->civil.year, t->civil.month, t->civil.day);
}

WallTime datetime_instant(const DateTime *t, const Zone *zone)
{
        return t->has_offset ? (WallTime){ civil_to_us(&t->civil) - t->offset_seconds * SPAN_SECOND.us }
                             : zone_instant(zone, &t->civil);
}
