#include "values/calendar.h"

#include <stdlib.h>

/* Two notions carry this file.
 *
 * A local time is kept as microseconds since 1970-01-01 00:00 on the wall clock of the zone, as if that were UTC.
 *
 * The instant of a local time is the first one at which the wall clock shows that time or a later one. That covers
 * gaps (the clock jumps over the time) and repeats (the clock shows it twice), and it never decreases when the local
 * time grows. So the spans of a week, taken in order, give instants in order, and one walk forwards serves all. */

static const int64_t DAY_US = 86400 * INT64_C(1000000);
static const int64_t MINUTE_US = 60 * INT64_C(1000000);

typedef struct LocalTime {
        int64_t us;
} LocalTime;

static const ZoneChange UTC_CHANGES[] = { { { INT64_MIN }, 0 } };
const Zone ZONE_UTC = { { "UTC", 3 }, UTC_CHANGES, 1 };

static int64_t floor_div(int64_t a, int64_t b)
{
        return a / b - (a % b < 0);
}

static int64_t offset_us(const Zone *zone, size_t change)
{
        return zone->changes[change].offset_seconds * INT64_C(1000000);
}

/* The change in force at t. */
static size_t change_at(const Zone *zone, WallTime t)
{
        size_t after = FIRST_INDEX(zone->count, i, wall_before(t, zone->changes[i].at));
        return after > 0 ? after - 1 : 0;
}

/* Whether the wall clock shows `local` only after the change that follows this one. */
static bool local_is_after(const Zone *zone, size_t change, LocalTime local)
{
        return change + 1 < zone->count && local.us >= zone->changes[change + 1].at.us + offset_us(zone, change);
}

/* In a gap, local minus offset lies before the change that made the gap. */
static WallTime instant_under(const Zone *zone, size_t change, LocalTime local)
{
        return wall_later(zone->changes[change].at, (WallTime){ local.us - offset_us(zone, change) });
}

static LocalTime local_of(const Zone *zone, size_t change, WallTime t)
{
        return (LocalTime){ t.us + offset_us(zone, change) };
}

static WallTime local_instant(const Zone *zone, LocalTime local)
{
        return instant_under(zone, FIRST_INDEX(zone->count - 1, i, !local_is_after(zone, i, local)), local);
}

int32_t zone_offset(const Zone *zone, WallTime t)
{
        return zone->changes[change_at(zone, t)].offset_seconds;
}

Civil zone_local(const Zone *zone, WallTime t)
{
        return civil_from_us(local_of(zone, change_at(zone, t), t).us);
}

WallTime zone_instant(const Zone *zone, const Civil *local)
{
        return local_instant(zone, (LocalTime){ civil_to_us(local) });
}

int64_t zone_day(const Zone *zone, WallTime t)
{
        return floor_div(local_of(zone, change_at(zone, t), t).us, DAY_US);
}

WallTime zone_day_begins(const Zone *zone, int64_t day)
{
        return local_instant(zone, (LocalTime){ day * DAY_US });
}

WallTime zone_day_minute(const Zone *zone, int64_t day, int minute)
{
        return local_instant(zone, (LocalTime){ day * DAY_US + minute * SPAN_MINUTE.us });
}

static int closure_order(const void *left, const void *right)
{
        const Closure *a = left, *b = right;
        return a->from.us != b->from.us ? (a->from.us < b->from.us ? -1 : 1) : text_compare(a->name, b->name);
}

size_t closures_sort(Closure *closures, size_t count)
{
        size_t kept = 0;
        if (count > 1)
                qsort(closures, count, sizeof(*closures), closure_order);
        for (size_t i = 0; i < count; i++) {
                Closure c = closures[i];
                if (kept > 0)
                        c.from = wall_later(c.from, closures[kept - 1].until);
                if (wall_before(c.from, c.until))
                        closures[kept++] = c;
        }
        return kept;
}

/* The working hours from an instant on, in order, in pieces that are all open or all closed; none is empty. The zone's
 * table is read forwards only, from the change before the one in force at the start. So a local time first shown before
 * the start may get a later instant than its own, but one under that earlier change, and so not after the start. */
typedef struct OpenWalk {
        const Hours *hours;
        const Zone *zone;
        size_t change, closure;
        int64_t day, last_day; /* local days since 1970-01-01 */
        int span;              /* of that day */
        WorkSpan found;        /* by walk_next(), which goes on at its end */
} OpenWalk;

static int weekday_of(int64_t day)
{
        return (int)((day % 7 + 10) % 7); /* 1970-01-01 was a Thursday, 3 */
}

/* NULL: the day has no more. */
static const DaySpan *span_of(const Hours *hours, int64_t day, int span)
{
        static const DaySpan whole = { 0, 1440 };
        if (hours->is_always)
                return span == 0 ? &whole : NULL;
        return span < hours->span_count[weekday_of(day)] ? &hours->spans[weekday_of(day)][span] : NULL;
}

static OpenWalk walk_from(const Hours *hours, const Zone *zone, WallTime start)
{
        must(wall_before(start, WALL_NEVER));
        size_t in_force = change_at(zone, start);
        OpenWalk w = { .hours = hours, .zone = zone, .found.until = start, .change = in_force > 0 ? in_force - 1 : 0 };
        w.closure = FIRST_INDEX(hours->closure_count, i, wall_before(start, hours->closures[i].until));
        w.day = floor_div(local_of(zone, in_force, start).us, DAY_US) - 1; /* whose night may go on */
        w.last_day = w.day + 1 + HOURS_HORIZON_DAYS;
        return w;
}

static WallTime walk_instant(const OpenWalk *w, int minute, size_t *change)
{
        LocalTime local = { w->day * DAY_US + minute * MINUTE_US };
        while (local_is_after(w->zone, *change, local))
                ++*change;
        return instant_under(w->zone, *change, local);
}

/* The first piece of a span. */
static WorkSpan walk_cut(OpenWalk *w, WallTime from, WallTime until)
{
        while (w->closure < w->hours->closure_count && !wall_before(from, w->hours->closures[w->closure].until))
                w->closure++;
        if (w->closure == w->hours->closure_count)
                return (WorkSpan){ from, until, NULL };
        const Closure *c = &w->hours->closures[w->closure];
        bool is_open = wall_before(from, c->from);
        return (WorkSpan){ from, wall_earlier(until, is_open ? c->from : c->until), is_open ? NULL : c };
}

static bool walk_next_of_week(OpenWalk *w)
{
        for (; w->day <= w->last_day; w->day++, w->span = 0)
                for (const DaySpan *span; (span = span_of(w->hours, w->day, w->span)); w->span++) {
                        WallTime from = wall_later(w->found.until, walk_instant(w, span->from_minute, &w->change));
                        WallTime until = walk_instant(w, span->until_minute, &(size_t){ w->change });
                        if (wall_before(from, until)) {
                                w->found = walk_cut(w, from, until);
                                return true;
                        }
                }
        return false;
}

/* The week's walk finds its piece again, or what is left of it, after extra hours have been put before it. */
static bool walk_next(OpenWalk *w)
{
        const IntervalList extra = w->hours->extra;
        const WallTime start = w->found.until;
        const bool has_piece = walk_next_of_week(w);
        const size_t next = FIRST_INDEX(extra.count, i, wall_before(start, extra.items[i].until));
        if (next == extra.count)
                return has_piece;

        const WallTime from = wall_later(start, extra.items[next].from);
        if (has_piece && wall_before(w->found.from, from))
                w->found.until = wall_earlier(w->found.until, from);
        else
                w->found = (WorkSpan){ from, extra.items[next].until, NULL };
        return true;
}

static bool walk_next_open(OpenWalk *w)
{
        while (walk_next(w))
                if (!w->found.closure)
                        return true;
        return false;
}

static bool is_never_closed(const Hours *hours)
{
        return hours->is_always && hours->closure_count == 0;
}

static WallTime horizon_of(WallTime t)
{
        return wall_add(t, span_times(SPAN_DAY, HOURS_HORIZON_DAYS));
}

WallTime hours_next_open(const Hours *hours, const Zone *zone, WallTime t)
{
        if (is_never_closed(hours))
                return t;
        OpenWalk w = walk_from(hours, zone, t);
        return walk_next_open(&w) ? w.found.from : horizon_of(t);
}

WallTime hours_add(const Hours *hours, const Zone *zone, WallTime t, Span work)
{
        if (work.us <= 0)
                return hours_next_open(hours, zone, t);
        WallTime horizon = horizon_of(t);
        if (is_never_closed(hours))
                return wall_since(horizon, t).us < work.us ? horizon : wall_add(t, work);

        OpenWalk w = walk_from(hours, zone, t);
        for (int64_t left_us = work.us; walk_next_open(&w) && wall_before(w.found.from, horizon);) {
                int64_t open_us = wall_since(w.found.until, w.found.from).us;
                if (left_us <= open_us)
                        return wall_earlier(wall_add(w.found.from, (Span){ left_us }), horizon);
                left_us -= open_us;
        }
        return horizon;
}

/* Scheduled working time from an arbitrary origin up to a local time, ignoring closures. */
static int64_t scheduled_before(const Hours *hours, int64_t local_us)
{
        if (hours->is_always)
                return local_us;
        const int64_t week_us = 7 * DAY_US, since_monday = local_us + 3 * DAY_US;
        const int64_t weeks = floor_div(since_monday, week_us), rest = since_monday - weeks * week_us;
        int64_t sum = 0;
        for (int day = 0; day < 7; day++)
                for (int i = 0; i < hours->span_count[day]; i++) {
                        const DaySpan span = hours->spans[day][i];
                        const int64_t length = (span.until_minute - span.from_minute) * MINUTE_US;
                        const int64_t into = rest - day * DAY_US - span.from_minute * MINUTE_US;
                        sum += weeks * length +
                               (into >= 0 ? MIN_OF(into, length) : MIN_OF(into + week_us, length) - length);
                }
        return sum;
}

/* One step per change of the zone's offset. A repeated hour is open if the moment before the change was. */
static int64_t scheduled_between(const Hours *hours, const Zone *zone, WallTime from, WallTime until)
{
        int64_t sum = 0;
        for (size_t i = change_at(zone, from); wall_before(from, until); i++) {
                const WallTime end = i + 1 < zone->count ? wall_earlier(zone->changes[i + 1].at, until) : until;
                const int64_t last = local_of(zone, i, end).us;
                int64_t first = local_of(zone, i, from).us;
                const int64_t shown = i > 0 ? local_of(zone, i - 1, zone->changes[i].at).us : first;
                if (first < shown) {
                        if (scheduled_before(hours, shown) > scheduled_before(hours, shown - 1))
                                sum += MIN_OF(shown, last) - first;
                        first = MIN_OF(shown, last);
                }
                sum += scheduled_before(hours, last) - scheduled_before(hours, first);
                from = end;
        }
        return sum;
}

/* Without the extra hours. */
static Span week_between(const Hours *hours, const Zone *zone, WallTime from, WallTime until)
{
        Span sum = { scheduled_between(hours, zone, from, until) };
        const Closure *closures = hours->closures;
        for (size_t c = FIRST_INDEX(hours->closure_count, i, wall_before(from, closures[i].until));
             c < hours->closure_count && wall_before(closures[c].from, until); c++)
                sum.us -= scheduled_between(hours, zone, wall_later(from, closures[c].from),
                                            wall_earlier(until, closures[c].until));
        return sum;
}

Span hours_between(const Hours *hours, const Zone *zone, WallTime from, WallTime until)
{
        until = wall_earlier(wall_later(from, until), horizon_of(from));
        if (is_never_closed(hours))
                return wall_since(until, from);
        Span sum = week_between(hours, zone, from, until);
        for (size_t i = 0; i < hours->extra.count; i++) {
                const WallTime start = wall_later(from, hours->extra.items[i].from);
                const WallTime end = wall_earlier(until, hours->extra.items[i].until);
                if (wall_before(start, end))
                        sum.us += wall_since(end, start).us - week_between(hours, zone, start, end).us;
        }
        return sum;
}

size_t hours_spans(const Hours *hours, const Zone *zone, WallTime from, WallTime until, WorkSpan *ret, size_t max)
{
        size_t count = 0;
        for (OpenWalk w = walk_from(hours, zone, from);
             count < max && walk_next(&w) && wall_before(w.found.from, until);)
                ret[count++] = (WorkSpan){ w.found.from, wall_earlier(w.found.until, until), w.found.closure };
        return count;
}

static bool is_working_day(const Hours *hours, const Zone *zone, int64_t day)
{
        for (size_t i = 0; i < hours->extra.count; i++)
                if (zone_day(zone, hours->extra.items[i].from) == day)
                        return true;
        if (!span_of(hours, day, 0) || hours->closure_count == 0)
                return span_of(hours, day, 0) != NULL;
        OpenWalk w = walk_from(hours, zone, zone_day_begins(zone, day));
        bool is_closed = false;
        for (w.day = w.last_day = day; walk_next_of_week(&w); is_closed = true)
                if (!w.found.closure)
                        return true;
        return !is_closed;
}

/* The small hours of a night belong to the day on which it began. */
static int64_t work_day_of(const Hours *hours, LocalTime local)
{
        int64_t before = floor_div(local.us, DAY_US) - 1;
        const DaySpan *span;
        for (int i = 0; (span = span_of(hours, before, i)); i++)
                if (local.us < before * DAY_US + span->until_minute * MINUTE_US)
                        return before;
        return before + 1;
}

WallTime hours_add_days(const Hours *hours, const Zone *zone, WallTime t, int days)
{
        if (days <= 0)
                return hours_next_open(hours, zone, t);
        must(wall_is_set(t) && wall_before(t, WALL_NEVER));
        LocalTime local = local_of(zone, change_at(zone, t), t);
        int64_t day = work_day_of(hours, local), last = day + HOURS_HORIZON_DAYS;
        int64_t time_of_day_us = is_working_day(hours, zone, day) ? local.us - day * DAY_US : 0;
        while (days > 0 && day < last)
                days -= is_working_day(hours, zone, ++day);
        WallTime then = local_instant(zone, (LocalTime){ day * DAY_US + time_of_day_us });
        return hours_next_open(hours, zone, wall_later(t, then));
}
