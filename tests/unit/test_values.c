/* Values and names as people write them. Each table has the text and how it is read; "?" is "not at all". */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "calendar/zones.h"
#include "roster/people.h"
#include "rules/timestamp.h"
#include "values/datetime.h"
#include "values/number.h"
#include "values/spelling.h"

/* Friday, 2026-11-20 08:00 UTC. */
static const WallTime NOW = { INT64_C(1795161600000000) };

static void check_all(Text (*read)(Arena *, Text), const char *const (*cases)[2], size_t count)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        int wrong = 0;
        for (size_t i = 0; i < count; i++) {
                Text found = read(arena, text_from(cases[i][0]));
                if (text_is(found.data ? found : TEXT("?"), cases[i][1]))
                        continue;
                print_error("\"%s\" is read as \"" TEXT_F "\", not \"%s\"\n", cases[i][0], TEXT_ARG(found),
                            cases[i][1]);
                wrong++;
        }
        assert_int_equal(wrong, 0);
}
#define check(read, cases) check_all(read, cases, COUNT_OF(cases))

static Text amount(Arena *arena, Text text)
{
        double number;
        return amount_parse(text, &number) ? arena_textf(arena, "%.10g", number) : TEXT_NONE;
}

static void amounts_are_read_in_any_locale(void **state UNUSED)
{
        static const char *const cases[][2] = {
                { "1.200", "1200" },
                { "1,200.50", "1200.5" },
                { "1\u202f200,5 €", "1200.5" },
                { "CHF 1’200.-", "1200" },
                { "R$ 1.200,00", "1200" },
                { "١٬٢٠٠٫٥", "1200.5" },
                { "1,20,000", "120000" },
                { "0,125", "0.125" },
                { "1234.567", "1234.567" },
                { "-$5", "-5" },
                { "($300)", "-300" },
                { ".5", "0.5" },
                { "1,2,3", "?" },
                { "12.11.2026", "?" },
                { "5k", "?" },
                { "5 MIO", "?" },
                { "10-20", "?" },
                { "1 2", "?" },
                { "€", "?" },
                { "", "?" },
        };
        check(amount, cases);
}

static Text score(Arena *arena, Text text)
{
        double number;
        return score_parse(text, 10, &number) ? arena_textf(arena, "%g", number) : TEXT_NONE;
}

static void scores_are_read_with_labels_but_not_from_sentences(void **state UNUSED)
{
        static const char *const cases[][2] = {
                { "0 – Not at all likely", "0" },
                { "Extremely likely - 10", "10" },
                { "Poor (1)", "1" },
                { "1. schlecht", "1" },
                { "0\nnot at all", "0" },
                { "0 Not at all likely", "0" },
                { "2 out of 10", "2" },
                { "2,5 / 10", "2.5" },
                { "2 étoiles", "2" },
                { "★★", "2" },
                { "-1 (poor)", "-1" },
                { "2/5", "?" },
                { "★★☆☆☆", "?" },
                { "0-6", "?" },
                { "Promoter (9-10)", "?" },
                { "10 days late", "?" },
                { "not 10", "?" },
                { "<= 7", "?" },
                { "10%", "?" },
                { "C-7", "?" },
        };
        check(score, cases);
}

static Text flag(Arena *arena UNUSED, Text text)
{
        bool value;
        return flag_parse(text, &value) ? text_from(value ? "yes" : "no") : TEXT_NONE;
}

static void flags_are_read_in_six_languages(void **state UNUSED)
{
        static const char *const cases[][2] = {
                { "Y", "yes" },    { "SÍ", "yes" },   { "Não", "no" },       { "Oui, merci", "yes" },
                { "WAHR", "yes" }, { "لا", "no" },    { "No thanks", "no" }, { "No preference", "?" },
                { "N/A", "?" },    { "yes/no", "?" }, { "", "?" },
        };
        check(flag, cases);
}

static Text minute_text(Arena *arena, WallTime t)
{
        char buffer[ISO8601_BYTES];
        return arena_text(arena, text_cut(wall_format(t, buffer), 16));
}

static Text instant(Arena *arena, Text text)
{
        DateTime t;
        return datetime_parse(text, DATE_ORDER_UNKNOWN, &t) ? minute_text(arena, datetime_instant(&t, &ZONE_UTC))
                                                            : TEXT_NONE;
}

static void dates_are_read_unless_they_are_ambiguous(void **state UNUSED)
{
        static const char day[] = "2026-12-23T00:00", time[] = "2026-12-23T17:07";
        static const char *const cases[][2] = {
                { "23. Dezember 2026", day },
                { "23 de diciembre de 2026", day },
                { "23 déc. 2026", day },
                { "December 23rd, 2026", day },
                { "23-DEC-26", day },
                { "12/23/2026 12:00:00 AM", day },
                { "46379", day },
                { "20261223T170700Z", time },
                { "Wed, 23 Dec 2026 12:07:00 -0500", time },
                { "Wed Dec 23 17:07:00 UTC 2026", time },
                { "Wed Dec 23 2026 18:07:00 GMT+0100 (CET)", time },
                { "2026-12-23 17:07:00 +0000 UTC", time },
                { "2026-12-23T18:07+01:00[Europe/Berlin]", time },
                { "23/12/26 5:07\u202fp.m.", time },
                { "2026/12/23 12:07:00 p.\u00a0m. GMT-5", time },
                { "2026/12/23 5:07 م", time },
                { "15.03.98", "1998-03-15T00:00" },
                { "03/04/2026", "?" },
                { "2026-12-23 17:07 IST", "?" },
                { "30.02.2026", "?" },
                { "Dec 2026", "?" },
                { "2026-12-23 25:00", "?" },
        };
        check(instant, cases);
}

static Text time_ahead(Arena *arena, Text text)
{
        WallTime t;
        return timestamp_said(text, &ZONE_UTC, NOW, true, &t) ? minute_text(arena, t) : TEXT_NONE;
}

static void times_may_be_relative(void **state UNUSED)
{
        static const char *const cases[][2] = {
                { "3pm", "2026-11-20T15:00" },
                { "7:30", "2026-11-21T07:30" },
                { "tomorrow at 9am", "2026-11-21T09:00" },
                { "friday 07:00", "2026-11-27T07:00" },
                { "24.11.2026 14:00", "2026-11-24T14:00" },
                { "12.10", "?" },
                { "Mon 3", "?" },
        };
        check(time_ahead, cases);
}

static Text zone(Arena *arena, Text text)
{
        const Zone *found;
        return zone_find(zone_cache_new(arena, NULL), text, &found) < 0 ? TEXT_NONE : found->name;
}

static void zones_may_have_windows_names(void **state UNUSED)
{
        static const char *const cases[][2] = {
                { "gmt standard time", "Europe/London" },
                { "america/new york", "America/New_York" },
                { "utc", "UTC" },
                { "(UTC-05:00) Eastern Time (US & Canada)", "America/New_York" },
                { "(UTC+01:00) Brussels, Copenhagen, Madrid, Paris", "Europe/Brussels" },
                { "(GMT+01:00) Central European Standard Time (Europe/Berlin)", "Europe/Berlin" },
                { "UTC+1", "?" },
                { "(", "?" },
        };
        check(zone, cases);
}

static Text territory(Arena *arena, Text text)
{
        static const char *const patterns[] = { "*", "DE *", "FR-*", "FR-Nord", "São Paulo", "aB1", "ab1" };
        Territory rows[COUNT_OF(patterns)];
        Roster roster = { .territories = rows, .territory_count = COUNT_OF(rows) };
        for (size_t i = 0; i < COUNT_OF(rows); i++)
                rows[i] = (Territory){ text_from(patterns[i]), .until = WALL_NEVER };
        roster_index_territories(&roster, arena);
        return roster_territory(&roster, text, NOW)->pattern;
}

static void territories_match_exactly_first_and_loosely_if_unique(void **state UNUSED)
{
        static const char *const cases[][2] = {
                { "SA\u0303O  PAULO\u200b", "São Paulo" },
                { "FR-NORD", "FR-Nord" },
                { "fr – sud", "FR-*" },
                { "de west", "DE *" },
                { "Denmark", "*" },
                { "ab1", "ab1" },
                { "AB1", "*" },
        };
        check(territory, cases);
}

static Text json_string(Arena *arena, Text text)
{
        const JsonValue *root;
        return json_read_in(arena, text, &root) == JSON_FAULT_NONE ? json_text(root) : TEXT_NONE;
}

static void half_an_emoji_becomes_a_replacement_character(void **state UNUSED)
{
        static const char *const cases[][2] = {
                { "\"\\ud83d\\ude00\\uD83D\"", "😀\ufffd" },
                { "\"\\udc00\\ud800\\u0041\"", "\ufffd\ufffdA" },
                { "\"\\\\ud800\\ud800\\ud800\"", "\\ud800\ufffd\ufffd" },
        };
        check(json_string, cases);
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(amounts_are_read_in_any_locale),
                cmocka_unit_test(scores_are_read_with_labels_but_not_from_sentences),
                cmocka_unit_test(flags_are_read_in_six_languages),
                cmocka_unit_test(dates_are_read_unless_they_are_ambiguous),
                cmocka_unit_test(times_may_be_relative),
                cmocka_unit_test(zones_may_have_windows_names),
                cmocka_unit_test(territories_match_exactly_first_and_loosely_if_unique),
                cmocka_unit_test(half_an_emoji_becomes_a_replacement_character),
        };
        return cmocka_run_group_tests_name("values", tests, NULL, NULL);
}
