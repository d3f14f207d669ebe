#include "survey.h"

#include <errno.h>

#include "rules/timestamp.h"

/* Two hours ahead of UTC from 2026-03-29T01:00Z to 2026-10-25T01:00Z, else one. */
static const ZoneChange CHANGES[] = { { { INT64_MIN }, 3600 },
                                      { { INT64_C(1774746000000000) }, 7200 },
                                      { { INT64_C(1792890000000000) }, 3600 } };
static const Zone BERLIN = { TEXT("Europe/Berlin"), CHANGES, COUNT_OF(CHANGES) };

static Source source_of(TimestampFormat format, const char *pattern)
{
        return (Source){ .timestamp_format = format, .timestamp_pattern = text_from(pattern), .zone = &BERLIN };
}

/* The time as ISO 8601, or "unreadable". */
static Text read(Source source, const char *json)
{
        char *buffer = arena_alloc(arena, ISO8601_BYTES);
        WallTime t = WALL_NONE;
        if (timestamp_read(&source, json_of(json), &t))
                return wall_format(t, buffer);
        assert_false(wall_is_set(t));
        return TEXT("unreadable");
}

typedef struct Case {
        const char *json, *expected;
} Case;

static void check(Source source, const Case *cases, size_t count)
{
        for (size_t i = 0; i < count; i++)
                if (!text_is(read(source, cases[i].json), cases[i].expected))
                        fail_msg("%s is " TEXT_F " instead of %s", cases[i].json, TEXT_ARG(read(source, cases[i].json)),
                                 cases[i].expected);
}

static void iso_times_without_a_zone_are_in_the_sources_zone(void **state UNUSED)
{
        static const Case cases[] = {
                { "\"2026-11-20T07:43:58.123Z\"", "2026-11-20T07:43:58.123Z" },
                { "\" 2026-11-20T07:43:58+02:00 \"", "2026-11-20T05:43:58.000Z" },
                { "\"2026-11-20T07:43:58\"", "2026-11-20T06:43:58.000Z" },
                { "\"2026-07-20 07:43\"", "2026-07-20T05:43:00.000Z" },
                { "\"2026-03-29T02:30:00\"", "2026-03-29T01:00:00.000Z" }, /* the hour that does not exist */
                { "\"2026-11-20\"", "unreadable" },
                { "\"yesterday\"", "unreadable" },
                { "\"\"", "unreadable" },
                { "1795161600", "2026-11-20T08:00:00.000Z" },
                { "null", "unreadable" },
                { "{\"at\":1}", "unreadable" },
                { "\"2026-11-20T07:43:58Z\\u0000\"", "unreadable" },
        };
        check(source_of(TIMESTAMP_ISO8601, NULL), cases, COUNT_OF(cases));
}

static void people_say_a_time_and_mean_the_one_that_is_near(void **state UNUSED)
{
        static const struct {
                const char *said, *past, *ahead;
        } rows[] = {
                { "14:10", "2026-10-23T12:10:00.000Z", "2026-10-23T12:10:00.000Z" },
                { "14:10:09", "2026-10-23T12:10:09.000Z", "2026-10-23T12:10:09.000Z" },
                { "11:59", "2026-10-23T09:59:00.000Z", "2026-10-24T09:59:00.000Z" },
                { "Fri 14:10", "2026-10-23T12:10:00.000Z", "2026-10-23T12:10:00.000Z" },
                { "friday 09:00", "2026-10-23T07:00:00.000Z", "2026-10-30T08:00:00.000Z" },
                { "Thu 9:05", "2026-10-22T07:05:00.000Z", "2026-10-29T08:05:00.000Z" },
                { "SUN 12:00", "2026-10-18T10:00:00.000Z", "2026-10-25T11:00:00.000Z" },
                { "2026-12-24 15:00", "2026-12-24T14:00:00.000Z", "2026-12-24T14:00:00.000Z" },
                { "Fri", NULL, NULL },
                { "25:10", NULL, NULL },
                { "14:10 or so", NULL, NULL },
                { "", NULL, NULL },
        };
        const WallTime now = { INT64_C(1792749600000000) }; /* Friday 2026-10-23, 12:00 in Berlin */
        for (size_t i = 0; i < COUNT_OF(rows); i++)
                for (int is_ahead = 0; is_ahead < 2; is_ahead++) {
                        char got[ISO8601_BYTES];
                        WallTime t;
                        const char *expected = is_ahead ? rows[i].ahead : rows[i].past;
                        bool is_read = timestamp_said(text_from(rows[i].said), &BERLIN, now, is_ahead, &t);
                        assert_int_equal(is_read, expected != NULL);
                        if (is_read)
                                assert_string_equal(wall_format(t, got).data, expected);
                }
}

static void epoch_times_are_numbers_or_texts_that_are_numbers(void **state UNUSED)
{
        static const Case seconds[] = {
                { "1795161600", "2026-11-20T08:00:00.000Z" },
                { "\"1795161600\"", "2026-11-20T08:00:00.000Z" },
                { "\" 1795161600.5 \"", "2026-11-20T08:00:00.500Z" },
                { "1795161600.123456", "2026-11-20T08:00:00.123Z" },
                { "1.7951616e9", "2026-11-20T08:00:00.000Z" },
                { "7289654399", "2200-12-31T23:59:59.000Z" },
                { "7289654400", "unreadable" },
                { "0", "unreadable" },
                { "-1", "unreadable" },
                { "9223372036854775807", "unreadable" },
                { "18446744073709551615", "unreadable" },
                { "1e999", "unreadable" },
                { "1e300", "unreadable" },
                { "-1e300", "unreadable" },
                { "true", "unreadable" },
                { "\"2026-11-20T08:00:00Z\"", "2026-11-20T08:00:00.000Z" },
        };
        static const Case milliseconds[] = {
                { "1795161600123", "2026-11-20T08:00:00.123Z" },
                { "\"1795161600123\"", "2026-11-20T08:00:00.123Z" },
                { "1795161600123.4", "2026-11-20T08:00:00.123Z" },
                { "9223372036854775807", "unreadable" },
                { "978307200000", "unreadable" }, /* 2001-01-01 */
                { "\"999999999999999999\"", "unreadable" },
        };
        check(source_of(TIMESTAMP_EPOCH_SECONDS, NULL), seconds, COUNT_OF(seconds));
        check(source_of(TIMESTAMP_EPOCH_MILLISECONDS, NULL), milliseconds, COUNT_OF(milliseconds));
}

static void the_size_of_a_number_says_what_it_counts(void **state UNUSED)
{
        static const Case cases[] = {
                { "1795161600", "2026-11-20T08:00:00.000Z" },
                { "1795161600123", "2026-11-20T08:00:00.123Z" },
                { "1795161600123456", "2026-11-20T08:00:00.123Z" },
                { "1795161600123456789", "2026-11-20T08:00:00.123Z" },
                { "\"1795161600123456789\"", "2026-11-20T08:00:00.123Z" },
                { "1.795161600123456e15", "2026-11-20T08:00:00.123Z" },
                { "17951616000", "unreadable" }, /* tenths of a second: nobody writes that */
                { "999999999", "unreadable" },   /* nines that stand for "none" */
                { "9999999999", "unreadable" },
                { "999999999999", "unreadable" },
                { "9999999999999", "unreadable" },
                { "999999999999999", "unreadable" },
                { "9999999999999999", "unreadable" },
                { "999999999999999999", "unreadable" },
        };
        check(source_of(TIMESTAMP_EPOCH_SECONDS, NULL), cases, COUNT_OF(cases));
        check(source_of(TIMESTAMP_EPOCH_MILLISECONDS, NULL), cases, COUNT_OF(cases));
}

static void a_records_time_that_cannot_be_is_none(void **state UNUSED)
{
        static const WallTime now = { INT64_C(1795161600000000) };
        static const struct {
                int64_t count, expected_us; /* 0: none */
        } cases[] = {
                { INT64_C(1795161600123), INT64_C(1795161600123000) },
                { INT64_C(1795161600123456), INT64_C(1795161600123456) },
                { INT64_C(1795161600123456789), INT64_C(1795161600123456) },
                { INT64_C(1795161600), INT64_C(1795161600000000) },
                { INT64_C(1795248000000), INT64_C(1795248000000000) }, /* a day ahead */
                { INT64_C(1795248000001), 0 },
                { -1, 0 },
                { 0, 0 },
                { 20261120, 0 },
                { INT64_MAX, 0 },
                { INT64_MIN, 0 },
        };
        for (size_t i = 0; i < COUNT_OF(cases); i++) {
                WallTime t = { 0 };
                assert_int_equal(timestamp_of_record(cases[i].count, now, &t), cases[i].expected_us != 0);
                assert_int_equal(t.us, cases[i].expected_us);
        }
}

static void patterns_read_what_they_say(void **state UNUSED)
{
        static const struct {
                const char *pattern, *text, *expected;
        } cases[] = {
                { "%d.%m.%Y %H:%M:%S", "20.11.2026 08:30:15", "2026-11-20T07:30:15.000Z" },
                { "%d.%m.%Y %H:%M:%S", "1.7.2026   8:30:15", "2026-07-01T06:30:15.000Z" },
                { "%m/%d/%y %I:%M %p", "11/20/26 12:05 AM", "2026-11-19T23:05:00.000Z" },
                { "%m/%d/%y %I:%M %p", "11/20/26 12:05 pm", "2026-11-20T11:05:00.000Z" },
                { "%m/%d/%y %I:%M%p", "1/2/70 1:05pm", "1970-01-02T12:05:00.000Z" },
                { "%Y%m%d%H%M%S", "20261120083015", "2026-11-20T07:30:15.000Z" },
                { "%Y-%m-%dT%H:%M:%S.%f%z", "2026-11-20T08:30:15.25+0200", "2026-11-20T06:30:15.250Z" },
                { "%Y-%m-%dT%H:%M:%S.%f%z", "2026-11-20T08:30:15.123456789Z", "2026-11-20T08:30:15.123Z" },
                { "%Y-%m-%d %H:%M %z", "2026-11-20 08:30 -03:30", "2026-11-20T12:00:00.000Z" },
                { "%Y-%m-%d %H:%M %z", "2026-11-20 08:30 +05", "2026-11-20T03:30:00.000Z" },
                { "%d %b %Y %H:%M", "20 Nov 2026 08:30", "2026-11-20T07:30:00.000Z" },
                { "%b %d, %Y %H:%M", "september 3, 2026 08:30", "2026-09-03T06:30:00.000Z" },
                { "%Y-%m-%d %H:%M:%S", "2026-12-31 23:59:60", "2026-12-31T22:59:59.000Z" },
                { "100%% %Y-%m-%d %H", "100% 2026-11-20 08", "2026-11-20T07:00:00.000Z" },
                { "%d.%m.%Y %H:%M", "20.11.2026 08:30 Uhr", NULL }, /* more than the pattern */
                { "%d.%m.%Y %H:%M Uhr", "20.11.2026 08:30", NULL }, /* less */
                { "%d.%m.%Y %H:%M", "31.02.2026 08:30", NULL },
                { "%d.%m.%Y %H:%M", "20.13.2026 08:30", NULL },
                { "%d.%m.%Y %H:%M", "20.11.2026 24:30", NULL },
                { "%d.%m.%Y %H:%M", "20.11.2026 08:60", NULL },
                { "%d.%m.%Y %H:%M", "20.11.26 08:30", NULL },
                { "%d.%m.%Y %H:%M", "20.11.1969 08:30", NULL },
                { "%d.%m.%Y %H:%M", "20.11.2201 08:30", NULL },
                { "%d.%m.%Y %H:%M", "20.11.2026", NULL },
                { "%d.%m.%Y %H:%M", "", NULL },
                { "%m/%d/%y %I:%M %p", "11/20/26 13:05 PM", NULL },
                { "%m/%d/%y %I:%M %p", "11/20/26 00:05 AM", NULL },
                { "%m/%d/%y %I:%M %p", "11/20/26 01:05 xM", NULL },
                { "%d %b %Y %H:%M", "20 Nox 2026 08:30", NULL },
                { "%Y-%m-%d %H:%M %z", "2026-11-20 08:30 CET", NULL },
                { "%Y-%m-%d %H:%M %z", "2026-11-20 08:30 +15:00", NULL },
                { "%Y-%m-%d %H:%M:%S.%f", "2026-11-20 08:30:15.", NULL },
        };
        for (size_t i = 0; i < COUNT_OF(cases); i++) {
                char buffer[ISO8601_BYTES];
                WallTime t = WALL_NONE;
                bool is_read =
                        timestamp_pattern_read(text_from(cases[i].pattern), &BERLIN, text_from(cases[i].text), &t);
                if (is_read != (cases[i].expected != NULL) ||
                    (is_read && !text_is(wall_format(t, buffer), cases[i].expected)))
                        fail_msg("%s by %s", cases[i].text, cases[i].pattern);
        }
        static const Case json[] = {
                { "\" 20.11.2026 08:30 \"", "2026-11-20T07:30:00.000Z" },
                { "20", "unreadable" },
                { "null", "unreadable" },
        };
        check(source_of(TIMESTAMP_PATTERN, "%d.%m.%Y %H:%M"), json, COUNT_OF(json));
}

static void a_pattern_that_cannot_name_a_moment_is_refused(void **state UNUSED)
{
        static const struct {
                const char *pattern;
                size_t offset;
                const char *message;
        } cases[] = {
                { "%d.%m.%Y %Q", 9, "% must be followed by one of Y y m b d H I p M S f z %" },
                { "%d.%m.%Y %H%", 11, "% must be followed by one of Y y m b d H I p M S f z %" },
                { "%d.%m. %H:%M", 12, "the pattern has no year; add %Y or %y" },
                { "%d.%Y %H:%M", 11, "the pattern has no month; add %m or %b" },
                { "%m.%Y %H:%M", 11, "the pattern has no day; add %d" },
                { "%d.%m.%Y", 8,
                  "the pattern has no hour; add %H or %I. If the survey records only the date, do not map \"submitted\"" },
                { "%d.%m.%Y %I:%M", 14, "%I (12-hour clock) and %p (AM or PM) must be used together" },
                { "%d.%m.%Y %H:%M %p", 17, "%I (12-hour clock) and %p (AM or PM) must be used together" },
                { "", 0, "the pattern has no year; add %Y or %y" },
        };
        TextFault fault;
        for (size_t i = 0; i < COUNT_OF(cases); i++) {
                assert_int_equal(timestamp_pattern_check(text_from(cases[i].pattern), &fault), -EINVAL);
                assert_text(fault.message, cases[i].message);
                assert_int_equal(fault.offset, cases[i].offset);
        }
        assert_int_equal(timestamp_pattern_check(TEXT("%d.%m.%Y %H:%M"), &fault), 0);
        assert_int_equal(timestamp_pattern_check(TEXT("%y%b%d %I%p %% %S %f %z"), &fault), 0);
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(iso_times_without_a_zone_are_in_the_sources_zone),
                cmocka_unit_test(people_say_a_time_and_mean_the_one_that_is_near),
                cmocka_unit_test(epoch_times_are_numbers_or_texts_that_are_numbers),
                cmocka_unit_test(the_size_of_a_number_says_what_it_counts),
                cmocka_unit_test(a_records_time_that_cannot_be_is_none),
                cmocka_unit_test(patterns_read_what_they_say),
                cmocka_unit_test(a_pattern_that_cannot_name_a_moment_is_refused),
        };
        return cmocka_run_group_tests_name("timestamp", tests, make_arena, free_arena);
}
