#include "stats/shifts.h"

#include <math.h>
#include <stdlib.h>

#include "config/taxonomy.h"
#include "math/rhythm.h"
#include "store/reporting.h"

Text series_name(Text unit, Text cause, Arena *arena)
{
        return arena_join(arena, unit, TEXT(": "), cause);
}

bool series_of_name(const Config *config, Text name, ChartSeries *ret)
{
        for (size_t i = 0; i + 2 < name.len; i++) {
                *ret = (ChartSeries){ { name.data, i }, text_from_offset(name, i + 2) };
                if (memcmp(name.data + i, ": ", 2) == 0 && roster_has_unit(&config->roster, ret->unit) &&
                    text_is_among(ret->cause, config->causes, config->cause_count))
                        return true;
        }
        return false;
}

/* Days before the unit's first cause of any kind are not days without this one. Where a survey is exported once a week, a
 * case belongs to the next day on which answers came. */
static TallyList causes_merge(TallyList answers, TallyList cases, int64_t first_day, Arena *arena)
{
        Tally *days = arena_array(arena, Tally, answers.count);
        size_t count = 0;
        for (; count < answers.count && answers.items[count].day >= first_day; count++) {
                Tally *t = &days[count];
                *t = (Tally){ .day = answers.items[count].day, .answers = answers.items[count].answers };
                const int64_t before = count + 1 < answers.count ? answers.items[count + 1].day : t->day - 1;
                cases = tallies_until(cases, t->day);
                for (size_t i = 0; i < cases.count && cases.items[i].day > before; i++)
                        t->unhappy += MAX_OF(cases.items[i].unhappy, INT64_C(0));
        }
        return (TallyList){ days, count };
}

int series_load(Store *store, ChartSeries *s, Arena *arena)
{
        TallyList any, cases;
        int r = store_tallies(store, TALLY_UNIT, s->unit, RHYTHM_DAYS, arena, &s->days);
        if (r < 0 || !s->cause.data)
                return r;
        r = store_tallies(store, TALLY_CAUSE, series_name(s->unit, TEXT(""), arena), RHYTHM_DAYS, arena, &any);
        if (r >= 0)
                r = store_tallies(store, TALLY_CAUSE, series_name(s->unit, s->cause, arena), RHYTHM_DAYS, arena,
                                  &cases);
        if (r >= 0)
                s->days = causes_merge(s->days, cases, any.count > 0 ? any.items[any.count - 1].day : INT64_MAX, arena);
        return r;
}

int64_t series_last_day(const ChartSeries *s, int64_t today)
{
        return today - 1 - (s->cause.data ? CHART_CAUSE_DAYS : 0);
}

void series_chart(const ChartSeries *s, const Config *config, int64_t today, Chart *ret)
{
        chart_make(tallies_until(s->days, series_last_day(s, today)), s->cause.data != NULL, config->reports.at_least,
                   ret);
}

int series_variation(Store *store, const Config *config, ChartSeries s, int64_t from, int64_t until, Variation *ret)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        int r = series_load(store, &s, arena);
        bool has_any = false;
        for (size_t i = 0; i < s.days.count; i++)
                has_any |= s.days.items[i].unhappy > 0;
        *ret = VARIATION_UNKNOWN;
        for (int64_t day = from + 1; day <= until && r >= 0 && *ret != VARIATION_SPECIAL; day++) {
                Chart chart;
                series_chart(&s, config, day, &chart);
                if (chart.has_line && has_any && chart.points[0].last_day == series_last_day(&s, day))
                        *ret = chart_is_above(&chart, 0) ? VARIATION_SPECIAL : VARIATION_COMMON;
        }
        return r;
}

Text *units_under(const Config *config, const Leaders *under, WallTime now, Arena *arena, size_t *ret_count)
{
        const Roster *roster = &config->roster;
        Text *units = arena_array(arena, Text, roster->person_count + 1);
        size_t all = 0, count = 0;
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count; p++)
                if (p->unit.len > 0 &&
                    (!under->count || text_is_among(config_unit(config, p->unit)->leader, under->ids, under->count) ||
                     (roster_person(roster, p->id, now) == p && roster_is_under_any(roster, p->id, under, now))))
                        units[all++] = p->unit;
        qsort(units, all, sizeof(Text), text_order);
        for (size_t i = 0; i < all; i++)
                if (count == 0 || !text_equal(units[i], units[count - 1]))
                        units[count++] = units[i];
        *ret_count = count;
        return units;
}

/* ---- one shift -------------------------------------------------------------------------------------------------- */

enum {
        SHIFT_AROUND_DAYS = 28,
        SHIFT_CASES_MAX = 50
};

typedef struct ShiftSight {
        ChartPoint before, during, after;
        int64_t cases[SHIFT_CASES_MAX]; /* the first of the customers' */
        size_t case_count;              /* all of them */
} ShiftSight;

static ChartPoint point_of(TallyList days, int64_t first, int64_t last)
{
        ChartPoint p = { first, last };
        days = tallies_until(days, last);
        for (size_t i = 0; i < days.count && days.items[i].day >= first; i++) {
                p.answers += days.items[i].answers;
                p.unhappy += days.items[i].unhappy;
        }
        return p;
}

typedef struct ShiftWalk {
        const Shift *shift;
        ShiftSight *sight;
} ShiftWalk;

static int case_link(const Fact *f, void *userdata)
{
        const ShiftWalk *k = userdata;
        if (source_is_manual(f->source) || !text_equal(f->unit, k->shift->unit) ||
            (k->shift->cause.data && !text_equal(f->cause, k->shift->cause)))
                return 0;
        if (k->sight->case_count < SHIFT_CASES_MAX)
                k->sight->cases[k->sight->case_count] = f->number;
        k->sight->case_count++;
        return 0;
}

static int shift_see(Store *store, const Config *config, const Shift *shift, WallTime now, ShiftSight *ret)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        ChartSeries s = { shift->unit, shift->cause };
        int r = series_load(store, &s, arena);
        if (r < 0)
                return r;
        const int64_t first = shift->first_day, last = shift->last_day;
        const int64_t known = series_last_day(&s, zone_day(config->zone, now));
        *ret = (ShiftSight){ point_of(s.days, first - SHIFT_AROUND_DAYS, first - 1), point_of(s.days, first, last),
                             point_of(s.days, last + 1, MIN_OF(last + SHIFT_AROUND_DAYS, known)) };
        return store_facts(store, zone_day_begins(config->zone, first), zone_day_begins(config->zone, last + 1),
                           case_link, &(ShiftWalk){ shift, ret });
}

static Text share_write(JsonWriter *w, const char *key, const ChartPoint *p, int64_t at_least, const Notation *notation,
                        Arena *arena)
{
        const double share = p->answers >= MAX_OF(at_least, (int64_t)CHART_POINT_ANSWERS) ? chart_share(p) : NAN;
        json_field_number(w, key, share);
        return isnan(share) ? text_from(phrase(notation->language, PHRASE("not enough data")))
                            : quantity_text(QUANTITY_SHARE, share, notation, arena);
}

static void sight_write(JsonWriter *w, const Shift *shift, const ShiftSight *sight, const ShiftReader *reader,
                        Arena *arena)
{
        const Notation *notation = &(Notation){ reader->language };
        const int64_t at_least = reader->config->reports.at_least;
        const Text before = share_write(w, "before", &sight->before, at_least, notation, arena);
        const Text during = share_write(w, "during", &sight->during, at_least, notation, arena);
        const Text after = share_write(w, "after", &sight->after, at_least, notation, arena);
        const Text words = phrase_with(
                arena, notation->language,
                PHRASE("Rate of these complaints in the four weeks before the increase: %before%. During the increase: %during%. Afterwards: %after%."),
                { "before", before }, { "during", during }, { "after", after });
        json_members(w, J_INTEGER("case", shift->case_number), J_TEXT("cause", shift->cause),
                     J_TEXT("from", tally_day_text(arena, shift->first_day)),
                     J_TEXT("to", tally_day_text(arena, shift->last_day)), J_TEXT("words", words),
                     J_TEXT("cause_label", shift->cause.data ? cause_label(reader->config, shift->cause, reader->language) : TEXT_NONE),
                     J_INTEGER("case_count", sight->case_count));
}

int shift_write(JsonWriter *w, const Shift *shift, const ShiftReader *reader)
{
        CLEANUP(arena_freep) Arena *words = arena_new(1024);
        ShiftSight sight;
        int r = shift_see(reader->store, reader->config, shift, reader->now, &sight);
        if (r < 0)
                return r;
        json_open(w, '{');
        sight_write(w, shift, &sight, reader, words);
        json_field_open(w, "cases", '[');
        for (size_t i = 0; i < MIN_OF(sight.case_count, (size_t)SHIFT_CASES_MAX); i++)
                json_object(
                        w, J_INTEGER("number", sight.cases[i]),
                        J_TEXT("token", reader->token ? reader->token(reader->userdata, sight.cases[i]) : TEXT_NONE));
        json_close(w, ']');
        json_close(w, '}');
        return 0;
}

int case_shift_write(JsonWriter *w, const Case *c, const ShiftReader *reader)
{
        if (c->mode != MODE_UNIT)
                return 0;
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        Shift *shift;
        int r = store_shifts(reader->store, c->unit, c->number, 1, arena, &shift);
        if (r <= 0 || shift->case_number != c->number)
                return MIN_OF(r, 0);
        json_key(w, "shift");
        return shift_write(w, shift, reader);
}
