/* Working time against somebody who watches the clock on the wall for four weeks and ticks off each minute. They share
 * nothing with the calendar: their clock is the C library's, their week a table of minutes. SEED=N draws other weeks. */
#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <time.h>

#include "base/buffer.h"
#include "calendar/zones.h"
#include "survey.h"

enum {
        DAY = 1440,
        WEEK = 7 * DAY,
        WATCHED = 4 * WEEK,
        CLOSURES = 6,
        SHIFTS = 4,
        CASES = 1000000,
        CASES_A_WATCH = 1000
};
static const char FOLDER[] = "/usr/share/zoneinfo";
static const int64_t FROM_2020 = 1577836800 / 60, UNTIL_2041 = 2240611200 / 60;
static long cases, seed = 1;

static struct {
        int64_t start;           /* minutes since 1970 */
        int64_t shown[WATCHED];  /* the latest that the clock has shown by then: an hour does not begin twice */
        int worked[WATCHED + 1]; /* before this minute */
        int open[WATCHED];       /* the minutes of work, one after the other */
        bool is_duty[WEEK], is_night[WEEK]; /* the latter: of the day before */
        bool has_work[40], has_closure[40]; /* days from the one before the first */
} watch;

static int draw(int64_t below)
{
        return (int)(lrand48() % below);
}

static WallTime instant(int minute)
{
        return (WallTime){ (watch.start + minute) * SPAN_MINUTE.us };
}

static int64_t offset_at(int64_t minute)
{
        struct tm t;
        return localtime_r(&(time_t){ minute * 60 }, &t)->tm_gmtoff / 60;
}

static int in_week(int64_t shown)
{
        return (int)((shown + 3 * DAY) % WEEK);
}

static int day_of(int64_t shown)
{
        return (int)(shown / DAY - watch.shown[0] / DAY) + 1 - watch.is_night[in_week(shown)];
}

static Text week_draw(void)
{
        Buffer b = buffer_in(arena);
        for (int day = 0, at = 0; day < 7; day++, at = MAX_OF(at - DAY, 0))
                for (int spans = day == 2 ? 2 : draw(4); spans > 0 && at < DAY; spans--) {
                        int from = at + draw(DAY - at), end = from >= 900 && day < 6 ? DAY + 720 : DAY;
                        int until = draw(8) == 0 ? DAY : from + 1 + draw(end - from),
                            written = until > DAY ? until - DAY : until;
                        buffer_putf(&b, "%s%.2s %02d:%02d-%02d:%02d", b.len > 0 ? ", " : "", &"MoTuWeThFrSaSu"[2 * day],
                                    from / 60, from % 60, written / 60, written % 60);
                        for (int m = from; m < until; m++) {
                                watch.is_duty[day * DAY + m] = true;
                                watch.is_night[day * DAY + m] = m >= DAY;
                        }
                        at = until + 1;
                }
        return buffer_text(&b);
}

/* With the next change of the clock in its first week, if one comes within the year. */
static void start_draw(void)
{
        int64_t start = watch.start = (FROM_2020 + draw(UNTIL_2041 - FROM_2020)) / 15 * 15;
        for (int days = 366; days > 0; days--)
                if (offset_at(start + days * DAY) != offset_at(start))
                        watch.start = start + (days - 6) * DAY;
}

static void minutes_tick(const Closure *closures, IntervalList extra)
{
        int64_t offset = 0;
        for (int m = 0; m < WATCHED; m++) {
                offset = m % 15 == 0 ? offset_at(watch.start + m) : offset;
                int64_t shown = watch.shown[m] = MAX_OF(watch.start + m + offset, m > 0 ? watch.shown[m - 1] : 0);
                bool is_closed = false, is_duty = watch.is_duty[in_week(shown)];
                for (int i = 0; i < CLOSURES; i++)
                        is_closed |= closures[i].from.us <= instant(m).us && instant(m).us < closures[i].until.us;
                bool is_extra = false;
                for (size_t i = 0; i < extra.count; i++) {
                        is_extra |= extra.items[i].from.us <= instant(m).us && instant(m).us < extra.items[i].until.us;
                        if (extra.items[i].from.us == instant(m).us)
                                watch.has_work[(watch.start + m + offset) / DAY - watch.shown[0] / DAY + 1] = true;
                }
                watch.open[watch.worked[m]] = m;
                watch.worked[m + 1] = watch.worked[m] + ((is_duty && !is_closed) || is_extra);
                watch.has_work[day_of(shown)] |= is_duty && !is_closed;
                watch.has_closure[day_of(shown)] |= is_duty && is_closed;
        }
}

/* Also one whose few minutes of duty the clock has jumped over. */
static bool is_working_day(int day)
{
        int first = in_week((watch.shown[0] / DAY + day - 1) * DAY), m = first + DAY - 1;
        while (!watch.has_work[day] && m >= first && (!watch.is_duty[m] || watch.is_night[m]))
                m--;
        return watch.has_work[day] || (!watch.has_closure[day] && m >= first);
}

/* -1: beyond what was watched. */
static int a_working_day_later(int minute)
{
        int64_t shown = watch.start + minute + offset_at(watch.start + minute);
        int day = day_of(shown), next = day + 1;
        while (next < 26 && !is_working_day(next))
                next++;
        int64_t wanted = is_working_day(day) ? shown + (next - day) * DAY : (watch.shown[0] / DAY + next - 1) * DAY;
        while (next < 26 && watch.shown[minute] < wanted)
                minute++;
        return next < 26 && watch.worked[minute] < watch.worked[WATCHED] ? watch.open[watch.worked[minute]] : -1;
}

/* From work to its end, and from two instants to the work between them. NULL, or what differs. */
static const char *case_try(const Hours *hours, const Zone *zone, int from)
{
        int before = watch.worked[from], left = watch.worked[WATCHED] - before, until = from + draw(WEEK);
        if (left == 0)
                return NULL;
        int work = 1 + draw(MIN_OF(left, 3000)), later = ++cases % 20 == 0 ? a_working_day_later(from) : -1;
        if (hours_next_open(hours, zone, instant(from)).us != instant(watch.open[before]).us)
                return "the next working minute";
        if (hours_add(hours, zone, instant(from), span_times(SPAN_MINUTE, work)).us !=
            instant(watch.open[before + work - 1] + 1).us)
                return "the end of some work";
        if (later >= 0 && hours_add_days(hours, zone, instant(from), 1).us != instant(later).us)
                return "a working day later";
        WorkSpan spans[64];
        int64_t us = 0;
        for (size_t i = hours_spans(hours, zone, instant(from), instant(until), spans, COUNT_OF(spans)); i-- > 0;)
                us += spans[i].closure ? 0 : wall_since(spans[i].until, spans[i].from).us;
        if (hours_between(hours, zone, instant(from), instant(until)).us != us)
                return "the sum of the work between two instants";
        return us == (watch.worked[until] - before) * SPAN_MINUTE.us ? NULL : "the work between two instants";
}

static int zone_try(const char *path, const struct stat *info UNUSED, int kind, struct FTW *walk UNUSED)
{
        const Zone *zone;
        const char *fault;
        Closure closures[CLOSURES];
        Hours hours;
        arena_reset(arena);
        if (kind != FTW_F || zone_load(zone_cache_new(arena, NULL), text_from(path + sizeof(FOLDER)), &zone) < 0)
                return 0;
        assert_int_equal(setenv("TZ", path, 1), 0);
        tzset();
        memset(&watch, 0, sizeof(watch));
        start_draw();
        Text week = week_draw();
        assert_true(hours_parse(week, &hours, &(size_t){ 0 }, &fault));
        for (int i = 0; i < CLOSURES; i++) { /* days off, and pauses */
                int from = draw(2 * WEEK);
                closures[i] = (Closure){ instant(from), instant(from + draw(i % 2 ? 3 * DAY : 200)) };
        }
        Interval shifts[SHIFTS];
        hours.extra = (IntervalList){ shifts, (size_t)draw(2) * SHIFTS };
        for (int i = 0, at = DAY; i < SHIFTS; i++) {
                int from = at + 1 + draw(3 * DAY);
                at = from + 1 + draw(i % 2 ? 2 * DAY : 600);
                shifts[i] = (Interval){ instant(from), instant(at) };
        }
        minutes_tick(closures, hours.extra);
        hours.closures = closures;
        hours.closure_count = closures_sort(closures, CLOSURES);
        for (int i = 0; i < CASES_A_WATCH; i++) {
                int from = 2 * DAY + draw(WEEK);
                if ((fault = case_try(&hours, zone, from)))
                        fail_msg("SEED=%ld: %s, " TEXT_F ", from @%lld: %s", seed, path, TEXT_ARG(week),
                                 (long long)(watch.start + from) * 60, fault);
        }
        return 0;
}

static void complaints_1_5_14_working_time_is_right_in_every_zone_a_million_times(void **state UNUSED)
{
        const char *given = getenv("SEED");
        srand48(seed = given ? strtol(given, NULL, 10) : seed);
        while (cases < CASES) {
                assert_int_equal(nftw(FOLDER, zone_try, 16, 0), 0);
                assert_true(cases > 300 * CASES_A_WATCH);
        }
}

int main(void)
{
        const struct CMUnitTest tests[] = { cmocka_unit_test(
                complaints_1_5_14_working_time_is_right_in_every_zone_a_million_times) };
        return cmocka_run_group_tests(tests, make_arena, free_arena);
}
