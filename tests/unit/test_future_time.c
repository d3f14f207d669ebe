#include "survey.h"

#include "calendar/future_time.h"

static const ZoneChange CHANGES[] = { { { INT64_MIN }, 3600 } };
static const Zone PARIS = { TEXT("Europe/Paris"), CHANGES, COUNT_OF(CHANGES) };
static const WallTime NOW = { INT64_C(1795158000000000) }; /* Friday 2026-11-20, 08:00 in Paris */

/* The local time, followed by "day" if it is one. */
static Text meaning(const char *text, TimeContext context)
{
        FutureTime t;
        if (future_time_read(text_from(text), &context, arena, &t))
                return TEXT("refused");
        const Civil c = zone_local(&PARIS, t.at);
        return arena_textf(arena, "%02d-%02d %02d:%02d%s", c.month, c.day, c.hour, c.minute, t.is_day ? " day" : "");
}

static void a_bare_number_of_hours_is_refused(void **state UNUSED)
{
        static const char *const cases[][2] = {
                { "2d", "11-22 08:00" },
                { "2 hours", "11-20 10:00" },
                { "in 2h", "11-20 10:00" },
                { " In 2 Hours ", "11-20 10:00" },
                { "90m", "11-20 09:30" },
                { "1h30m", "11-20 09:30" },
                { "in 1h30", "11-20 09:30" },
                { "48h", "11-22 08:00" },
                { "2h", "refused" },
                { "2 hrs", "refused" },
                { "14h", "refused" },
                { "14h30", "refused" },
                { "Mon 14h30", "11-23 14:30" },
                { "tomorrow 9h", "11-21 09:00" },
                { "02:00", "11-21 02:00" },
                { "3pm", "11-20 15:00" },
                { "2026-12-24T15:00:00Z", "12-24 16:00" },
                { "Friday", "11-20 00:00 day" },
                { "tomorrow", "11-21 00:00 day" },
                { "24.12.2026", "12-24 00:00 day" },
                { "Jan 15", "01-15 00:00 day" },
                { "24 Dec", "12-24 00:00 day" },
                { "24.12.", "12-24 00:00 day" },
                { "15 Feb 17:00", "02-15 17:00" },
                { "30 Feb", "refused" },
                { "03/04/2027", "refused" },
                { "2", "refused" },
                { "-2h", "refused" },
                { "in", "refused" },
                { "in 15:00", "refused" },
                { "2 working days", "refused" },
                { "99999999999d", "refused" },
                { "", "refused" },
        };
        for (size_t i = 0; i < COUNT_OF(cases); i++)
                assert_text(meaning(cases[i][0], (TimeContext){ &PARIS, NOW }), cases[i][1]);
}

static void an_end_on_a_weekday_follows_its_start(void **state UNUSED)
{
        const TimeContext context = { &PARIS, NOW, wall_add(NOW, span_times(SPAN_DAY, 5)) };
        assert_text(meaning("Monday", context), "11-30 00:00 day");
        assert_text(meaning("Mon 12:00", context), "11-30 12:00");
        assert_text(meaning("tomorrow 12:00", context), "11-21 12:00");
        assert_text(meaning("7d", context), "11-27 08:00");
}

int main(void)
{
        const struct CMUnitTest tests[] = {
                cmocka_unit_test(a_bare_number_of_hours_is_refused),
                cmocka_unit_test(an_end_on_a_weekday_follows_its_start),
        };
        return cmocka_run_group_tests_name("future_time", tests, make_arena, free_arena);
}
