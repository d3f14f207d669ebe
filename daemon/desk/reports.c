/* reports.c - the verb `report`: the figures of a period beside those of the one before, by group, by cause and over time. */
#include <errno.h>
#include <math.h>
#include <sysexits.h>

#include "answers.h"
#include "desk/sheet.h"
#include "report/plot.h"
#include "report/shifts.h"

enum {
        OF_GROUPS,
        OF_CAUSES,
        OF_TIME
};
enum {
        CAUSES_PLOTTED_MAX = 6
};

typedef struct Reporting {
        Ask *q;
        const Config *config;
        SheetReader reader;
        Text period; /* absent: it was given by its days */
        FigureQuery query;
        FigureTable table, before;
        Text added; /* desk_return_words() */
} Reporting;

/* ---- what is asked ---------------------------------------------------------------------------------------------- */

/* month: since January of the year 0. */
static int64_t month_begins(int month)
{
        return civil_days(month / 12, month % 12 + 1, 1);
}

static bool period_take(Reporting *p)
{
        const Zone *zone = p->reader.zone;
        const int64_t today = zone_day(zone, p->query.now);
        const Civil c = civil_from_days(today);
        const int january = c.year * 12, month = january + c.month - 1;
        const struct {
                const char *name;
                int64_t from, until;
        } periods[] = {
                { "30-days", today + 1 - RECENT_DAYS, today + 1 },
                { "week", today - c.weekday, today - c.weekday + 7 },
                { "month", month_begins(month), month_begins(month + 1) },
                { "last-month", month_begins(month - 1), month_begins(month) },
                { "year", month_begins(january), month_begins(january + 12) },
                { "last-year", month_begins(january - 12), month_begins(january) },
        };
        p->query.until = zone_day_begins(zone, today + 1);
        if (ask_option(p->q, "from").data || ask_option(p->q, "until").data)
                return ask_option(p->q, "period").data
                               ? ask_misused(p->q, TEXT("either --period, or --from and --until"))
                               : sheet_period(p->q, zone, &p->query.from, &p->query.until);
        if (!ask_choice(p->q, "period", &p->period))
                return false;
        for (size_t i = 0; i < COUNT_OF(periods); i++)
                if (text_is(p->period, periods[i].name)) {
                        p->query.from = zone_day_begins(zone, periods[i].from);
                        p->query.until = zone_day_begins(zone, periods[i].until);
                }
        return true;
}

static bool grouping_take(Ask *q, Text said, Grouping *ret)
{
        return !said.data || (grouping_parse(said, ret) && *ret != BY_NOTHING) ||
               ask_fail(
                       q, EX_USAGE,
                       "a grouping is one of rep, unit, department, territory, rule, source, cause, week, month, year");
}

/* What is hidden is safe beside one scope, and the digest has that already. A manager's share in it would be another. */
static bool is_scope_allowed(const Reporting *p)
{
        Text own;
        return !p->query.scope || !text_is(p->q->door, "page") ||
               (!p->query.under.data && digest_scope(p->config, p->q->caller, &own) == p->query.scope &&
                text_equal(own, p->query.name)) ||
               ask_fail(p->q, EX_USAGE, "this page is not for you: go back to your digest, or to your board");
}

static bool query_take(Reporting *p, WallTime now)
{
        Text name = ask_option(p->q, "only"), scope = TEXT_NONE;
        if (name.data && (!text_split(&name, '=', &scope) || name.len == 0))
                return ask_fail(p->q, EX_USAGE, "--only takes a grouping and a name, such as unit=South");
        p->query = (FigureQuery){ .now = now,
                                  .zone = p->reader.zone,
                                  .under = p->reader.under,
                                  .name = name,
                                  .sees_others = true,
                                  .others_under = p->reader.under,
                                  .with_all_waiting = true,
                                  .by = { BY_UNIT, BY_CAUSE } };
        if (!period_take(p))
                return false;
        p->query.by[OF_TIME] = wall_since(p->query.until, p->query.from).us > 93 * SPAN_DAY.us ? BY_MONTH : BY_WEEK;
        return grouping_take(p->q, ask_option(p->q, "by"), &p->query.by[OF_GROUPS]) &&
               grouping_take(p->q, scope, &p->query.scope) && is_scope_allowed(p);
}

/* As many whole months before it, or else as many days; of a period that still runs only as many as it has had. */
static FigureQuery query_before(FigureQuery query)
{
        const int64_t from = zone_day(query.zone, query.from), until = zone_day(query.zone, query.until);
        const Civil a = civil_from_days(from), b = civil_from_days(until);
        const int month = MAX_OF(2 * (a.year * 12 + a.month) - (b.year * 12 + b.month) - 1, 1970 * 12);
        const int64_t first = a.day == 1 && b.day == 1 ? month_begins(month) : 2 * from - until;
        const int64_t tomorrow = zone_day(query.zone, query.now) + 1;
        const int64_t end = tomorrow < until ? MIN_OF(first + tomorrow - from, from) : from;
        query.by[0] = BY_NOTHING;
        return figures_before(query, zone_day_begins(query.zone, MAX_OF(first, INT64_C(1))),
                              zone_day_begins(query.zone, MAX_OF(end, INT64_C(1))));
}

/* ---- the answer ------------------------------------------------------------------------------------------------- */

static void object_write(const Reporting *p, const char *key, const Figures *f)
{
        json_field_open(&p->q->json, key, '{');
        figures_write(&p->q->json, f, &p->reader.notation);
        json_close(&p->q->json, '}');
}

static void list_write(const Reporting *p, const char *key, FigureGroups groups, bool is_of_people)
{
        JsonWriter *w = &p->q->json;
        json_field_open(w, key, '[');
        for (size_t i = 0; i < groups.count; i++) {
                json_open(w, '{');
                figures_write(w, &groups.items[i], &p->reader.notation);
                if (is_of_people) {
                        const Person *person =
                                roster_person_last(&p->config->roster, groups.items[i].name, p->query.now);
                        json_field_text(w, "person", person ? person->name : TEXT_NONE);
                }
                json_close(w, '}');
        }
        json_close(w, ']');
}

static void groups_plot(const Reporting *p, const char *key, PlotKind kind, const char *title, FigureGroups groups,
                        FigureId id)
{
        PlotPoint *points = arena_array(p->q->arena, PlotPoint, groups.count);
        for (size_t i = 0; i < groups.count; i++) {
                const Figure *f = &groups.items[i].of[id];
                const Estimate e = f->estimate;
                points[i] = (PlotPoint){ groups.items[i].name, f->is_enough ? e.value : NAN, e.low, e.high, e.n };
        }
        const Plot plot = { kind, text_from(phrase(p->reader.notation.language, title)), FIGURE_KINDS[id].quantity,
                            points, groups.count };
        json_key(&p->q->json, key);
        plot_write(&p->q->json, &plot, &p->reader.notation);
}

/* What the page's links keep of the question. */
static void links_write(const Reporting *p)
{
        Arena *arena = p->q->arena;
        json_members(
                &p->q->json,
                J_TEXT("same_days", arena_join(arena, TEXT("period="), p->period.data ? p->period : TEXT("digest"))),
                J_TEXT("same_scope", sheet_scope(&p->query, arena)));
}

static void answer_write(const Reporting *p)
{
        JsonWriter *w = &p->q->json;
        const FigureQuery *query = &p->query;
        FigureGroups causes = p->table.by[OF_CAUSES];
        size_t units = 0;
        if (p->config->signals.reader_count > 0)
                (void)units_under(p->config, query->under, query->now, p->q->arena, &units);
        const int64_t last = MIN_OF(zone_day(query->zone, query->until) - 1, zone_day(query->zone, query->now));
        const Text from =
                wall_is_set(query->from) ? tally_day_text(p->q->arena, zone_day(query->zone, query->from)) : TEXT_NONE;
        const Text until = tally_day_text(p->q->arena, last);
        json_open(w, '{');
        json_members(w, J_TIME("at", query->now), J_INTEGER("at_us", query->now.us), J_TEXT("period", p->period),
                     J_TEXT("from", from), J_TEXT("until", until), J_WORD("by", grouping_text(query->by[OF_GROUPS])),
                     J_TEXT("only", query->name),
                     J_TEXT("reader", p->reader.person ? p->reader.person->name : TEXT_NONE),
                     J_WORD("language", language_tag(p->reader.notation.language)),
                     J_BOOL("has_pilot", p->config->pilot.is_on && !query->under.data), J_BOOL("has_charts", units > 0),
                     J_INTEGER("at_least", p->config->reports.at_least), J_INTEGER("untold", p->table.all.untold),
                     J_TEXT("added", p->added));
        links_write(p);
        object_write(p, "all", &p->table.all);
        list_write(p, "groups", p->table.by[OF_GROUPS], query->by[OF_GROUPS] == BY_REP);
        causes.count -= causes.count > 0 && !causes.items[causes.count - 1].name.data;
        list_write(p, "causes", causes, false);
        causes.count = MIN_OF(causes.count, (size_t)CAUSES_PLOTTED_MAX);
        groups_plot(p, "costs", PLOT_BARS, PHRASE("What the causes cost"), causes, FIGURE_COST);
        groups_plot(p, "course", PLOT_LINE, PHRASE("Reached in time"), p->table.by[OF_TIME], FIGURE_IN_TIME);
        definitions_write(w, &p->table.all, &p->before.all, &p->reader.notation);
        json_close(w, '}');
}

void desk_report(Ask *q, Turn *turn, WallTime now)
{
        Reporting p = { .q = q, .config = turn_config(turn) };
        if (!sheet_reader(q, p.config, now, &p.reader) || !query_take(&p, now))
                return;
        int r = figures_make(turn_store(turn), p.config, &p.query, q->arena, &p.table);
        if (r >= 0 && p.table.is_unchecked)
                r = -E2BIG;
        if (r >= 0 && wall_is_set(p.query.from)) {
                const FigureQuery before = query_before(p.query);
                r = figures_make(turn_store(turn), p.config, &before, q->arena, &p.before);
        }
        if (r >= 0 && p.table.all.of[FIGURE_KEPT].is_enough)
                r = desk_return_words(turn, &p.query, &p.reader.notation, q->arena, &p.added);
        if (r == -E2BIG)
                (void)ask_fail(q, EX_USAGE,
                               "this period has more cases than there is memory for: ask for a shorter one");
        else if (store_answered(q, turn, r))
                answer_write(&p);
}
