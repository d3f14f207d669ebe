#include "report/summary.h"

#include <math.h>

#include "config/taxonomy.h"
#include "report/pilot_report.h"
#include "report/plot.h"
#include "roster/person_label.h"
#include "stats/figure_labels.h"
#include "stats/shifts.h"

enum {
        OF_GROUPS,
        OF_CAUSES,
        OF_TIME
};
enum {
        CAUSES_PLOTTED_MAX = 6,
        ACCOUNTS_SHOWN_MAX = 200,
        WEEKLY_DAYS_MAX = 93 /* A longer period is plotted by month. */
};

typedef struct Reporting {
        const ReportRequest *request;
        const Config *config;
        FigureQuery query;
        FigureTable table, before;
        Text added; /* The caveat from pilot_return_words(). */
} Reporting;

static bool field_is_personal(const Config *config, FieldId field)
{
        for (size_t i = 0; i < config->source_count; i++) {
                const FieldPlace *place = config->sources[i].place_of[field];
                if (place && place->erased_with != ERASURE_NONE)
                        return true;
        }
        return false;
}

Text groupable_field_label(const Config *config, FieldId field)
{
        bool is_mapped = false;
        if (field < FIELD_KNOWN_MAX && field != FIELD_TOUCHPOINT && field != FIELD_LANGUAGE)
                return TEXT_NONE;
        for (size_t i = 0; i < config->source_count; i++) {
                const FieldPlace *place = config->sources[i].place_of[field];
                if (place && place->label.data)
                        return place->label;
                is_mapped |= place != NULL;
        }
        const bool is_category = is_mapped && config->fields.fields[field].type != FIELD_TYPE_NUMBER;
        return is_category && !field_is_personal(config, field) ? config->fields.fields[field].name : TEXT_NONE;
}

bool summary_grouping_parse(const Config *config, Text name, Grouping *ret)
{
        FieldId field;
        const bool is_field = field_find(&config->fields, name, &field) && groupable_field_label(config, field).data;
        const bool is_built_in = grouping_parse(name, ret) && *ret != BY_NOTHING && *ret != BY_FIELD;
        /* A survey may well have a field "manager" of its own. */
        if (is_built_in && !(is_field && *ret == BY_MANAGER))
                return true;
        *ret = BY_FIELD;
        return is_field;
}

static Text grouping_name(const FigureQuery *query, Grouping by)
{
        return by == BY_FIELD ? query->field : text_from(grouping_text(by));
}

Text summary_scope_query(const FigureQuery *query, Arena *arena)
{
        return report_scope_url_parameter(grouping_name(query, query->scope), query->name, arena);
}

/* Removes the groups with few cases when grouping by a personal field, and returns how many cases they had. A rare
 * value, such as an order number, would identify a customer to a reader who may not see cases. */
static int64_t rare_personal_groups_drop_count_cases(const Reporting *p, FigureGroups *groups)
{
        FieldId field;
        int64_t dropped = 0;
        size_t kept = 0;
        if (!p->request->reader || p->query.by[OF_GROUPS] != BY_FIELD ||
            !field_find(&p->config->fields, p->query.field, &field) || !field_is_personal(p->config, field))
                return 0;
        for (size_t i = 0; i < groups->count; i++)
                if (groups->items[i].name.data && groups->items[i].has_unreadable &&
                    groups->items[i].cases < p->config->reports.at_least)
                        dropped += groups->items[i].cases;
                else
                        groups->items[kept++] = groups->items[i];
        groups->count = kept;
        return dropped;
}

static void groupable_fields_write(const Reporting *p)
{
        JsonWriter *w = p->request->json;
        json_field_open(w, "fields", '[');
        for (FieldId field = 0; field < p->config->fields.count; field++) {
                const Text label = groupable_field_label(p->config, field);
                if (label.data)
                        json_object(w, J_TEXT("name", p->config->fields.fields[field].name), J_TEXT("label", label));
        }
        json_close(w, ']');
}

static void figures_object_write(const Reporting *p, const char *key, const Figures *f)
{
        json_field_open(p->request->json, key, '{');
        figures_write(p->request->json, f, &p->request->notation);
        if (f == &p->table.all)
                json_field_bool(p->request->json, "is_total", true);
        json_close(p->request->json, '}');
}

static void figure_groups_write(const Reporting *p, const char *key, FigureGroups groups, Grouping by)
{
        JsonWriter *w = p->request->json;
        json_field_open(w, key, '[');
        for (size_t i = 0; i < groups.count; i++) {
                const Text name = groups.items[i].name;
                const bool is_person = grouping_is_of_people(by);
                const Person *person = is_person ? roster_person_last(&p->config->roster, name, p->query.now) : NULL;
                Text label = TEXT_NONE;
                if (person)
                        label = person->name;
                else if (by == BY_CAUSE && name.data)
                        label = cause_label(p->config, name, p->request->notation.language);
                const char *label_key = NULL;
                if (by == BY_CAUSE)
                        label_key = "label";
                else if (is_person)
                        label_key = "person";
                json_open(w, '{');
                figures_write_labelled(w, &groups.items[i], label_key, label, &p->request->notation);
                if (is_person && !person && roster_named(&p->config->roster, name))
                        json_field_text(w, "label", person_label(&p->config->roster, name, p->request->arena));
                json_close(w, '}');
        }
        json_close(w, ']');
}

static void groups_plot(const Reporting *p, const char *key, PlotKind kind, const char *title, FigureGroups groups,
                        FigureId id)
{
        PlotPoint *points = arena_array(p->request->arena, PlotPoint, groups.count);
        for (size_t i = 0; i < groups.count; i++) {
                const Figure *f = &groups.items[i].of[id];
                const Estimate e = f->estimate;
                const Text name = groups.items[i].name;
                const Text label =
                        id == FIGURE_COST ? cause_label(p->config, name, p->request->notation.language) : name;
                points[i] = (PlotPoint){ label, f->is_enough ? e.value : NAN, e.low, e.high, e.n };
        }
        const Plot plot = { kind, text_from(phrase(p->request->notation.language, title)), FIGURE_KINDS[id].quantity,
                            points, groups.count };
        json_key(p->request->json, key);
        plot_write(p->request->json, &plot, &p->request->notation);
}

bool summary_ranks_by_cost(FigureGroups causes)
{
        if (causes.count == 0)
                return false;
        const Figure *top = &causes.items[0].of[FIGURE_COST];
        bool is_costliest = top->is_enough && top->moments.sum > 0;
        for (size_t i = 1; i < causes.count && causes.items[i].name.data && is_costliest; i++)
                is_costliest = causes.items[i].of[FIGURE_COST].moments.sum <= top->moments.sum;
        return is_costliest;
}

Text summary_cause_coverage(const Figures *all, FigureGroups causes, const Notation *notation, Arena *arena)
{
        const Figures *rest = causes.count > 1 ? &causes.items[causes.count - 1] : NULL;
        if (!rest || rest->name.data || rest->cases == 0)
                return TEXT_NONE;
        const Figure *cost = &all->of[FIGURE_COST], *unexplained = &rest->of[FIGURE_COST];
        const bool has_cost = cost->is_enough && unexplained->is_enough && cost->moments.sum > 0;
        const double explained = cost->moments.sum - unexplained->moments.sum;
        return phrase_with(arena, notation->language,
                           has_cost ? PHRASE("Causes are known for %n% of %all% cases, and for %amount% of the %total% "
                                             "lost or at risk in these cases.")
                                    : PHRASE("Causes are known for %n% of %all% cases."),
                           { "n", quantity_text(QUANTITY_COUNT, (double)(all->cases - rest->cases), notation, arena) },
                           { "all", quantity_text(QUANTITY_COUNT, (double)all->cases, notation, arena) },
                           { "amount", quantity_text(QUANTITY_MONEY, explained, notation, arena) },
                           { "total", quantity_text(QUANTITY_MONEY, cost->moments.sum, notation, arena) });
}

static bool has_unreadable_accounts(const Reporting *p)
{
        return p->query.by[OF_GROUPS] == BY_ACCOUNT && p->table.all.has_unreadable;
}

static void summary_members_write(const Reporting *p, FigureGroups causes, const Figures *no_cause)
{
        JsonWriter *w = p->request->json;
        const FigureQuery *query = &p->query;
        size_t units = 0;
        if (p->config->signals.reader_count > 0)
                (void)units_under(p->config, &query->under, query->now, p->request->arena, &units);
        FigureGroups groups = p->table.by[OF_GROUPS];
        report_head_write(p->request);
        json_members(w, J_TEXT("by", grouping_name(query, query->by[OF_GROUPS])), J_TEXT("only", query->name),
                     J_TEXT("only_by", query->scope ? grouping_name(query, query->scope) : TEXT_NONE),
                     J_TEXT("same_scope", summary_scope_query(query, p->request->arena)),
                     J_BOOL("has_pilot", p->config->pilot.is_on && !query->under.count),
                     J_BOOL("has_charts", units > 0), J_INTEGER("untold", p->table.all.untold),
                     J_TEXT("added", p->added));
        json_field_integer(w, "unvalued_losses", p->table.all.unvalued_losses);
        json_field_integer(w, "rare", rare_personal_groups_drop_count_cases(p, &groups));
        if (!query->reader.reads_all && (query->scope == BY_ACCOUNT || has_unreadable_accounts(p)))
                json_field_bool(w, "is_restricted", true);
        json_field_bool(w, "counts_accounts", !p->config->reports.is_value_per_case);
        if (query->by[OF_GROUPS] == BY_ACCOUNT && p->request->is_shown && groups.count > ACCOUNTS_SHOWN_MAX) {
                json_field_integer(w, "more_accounts", (int64_t)(groups.count - ACCOUNTS_SHOWN_MAX));
                groups.count = ACCOUNTS_SHOWN_MAX;
        }
        groupable_fields_write(p);
        figures_object_write(p, "all", &p->table.all);
        figures_funnel_write(w, &p->table, p->config->reports.at_least, &p->request->notation);
        figure_groups_write(p, "groups", groups, query->by[OF_GROUPS]);
        figure_groups_write(p, "causes", causes, BY_CAUSE);
        if (no_cause)
                figures_object_write(p, "no_cause", no_cause);
        json_field_text(w, "cause_coverage",
                        summary_cause_coverage(&p->table.all, p->table.by[OF_CAUSES], &p->request->notation,
                                               p->request->arena));
        causes.count = MIN_OF(causes.count, (size_t)CAUSES_PLOTTED_MAX);
        groups_plot(p, "costs", PLOT_BARS, PHRASE("Causes by revenue lost or at risk"), causes, FIGURE_COST);
        const char *course = query->by[OF_TIME] == BY_WEEK ? PHRASE("Contacted on time by week")
                                                           : PHRASE("Contacted on time by month");
        groups_plot(p, "course", PLOT_LINE, course, p->table.by[OF_TIME], FIGURE_IN_TIME);
        if (query->scope == BY_REP)
                groups_plot(p, "own_course", PLOT_LINE, course, p->table.by[OF_TIME], FIGURE_IN_TIME_OWN);
        definitions_write(w, p->config, &p->table.all, &p->before.all, &p->request->notation);
        figure_labels_write(w, p->request->notation.language);
        json_field_bool(w, "has_kept", !figure_is_off(p->config, &p->table.all, FIGURE_KEPT));
}

/* Causes are ranked by the period's own cases, so a row that has only earlier cases' losses or deadlines is left out. */
static void causes_without_cases_drop(FigureGroups *causes)
{
        size_t kept = 0;
        for (size_t i = 0; i < causes->count; i++)
                if (causes->items[i].cases > 0)
                        causes->items[kept++] = causes->items[i];
        causes->count = kept;
}

int summary_write(const ReportRequest *request, const FigureQuery *selection, Summary *ret)
{
        const ReportPeriod *period = &request->period;
        const Zone *zone = request->zone;
        Reporting p = { request, request->config };
        p.query = (FigureQuery){
                .from = report_day_begins(zone, period->from),
                .until = zone_day_begins(zone, period->until),
                .now = request->now,
                .zone = zone,
                .under = request->under,
                .scope = selection->scope,
                .name = selection->name,
                .field = selection->field,
                .with_all_waiting = true,
                .with_numbers = selection->with_numbers,
                .with_varying = selection->with_varying,
                .reader = selection->reader,
                .by = { selection->by[0], BY_CAUSE,
                        period->until - period->from > WEEKLY_DAYS_MAX ? BY_MONTH : BY_WEEK },
        };
        int r = figures_make(request->store, p.config, &p.query, request->arena, &p.table);
        if (r < 0)
                return r;
        if (period->from > 0) {
                FigureQuery before = figures_before(p.query, zone_day_begins(zone, period->previous_from),
                                                    zone_day_begins(zone, period->previous_until));
                before.by[0] = BY_NOTHING;
                r = figures_make(request->store, p.config, &before, request->arena, &p.before);
                if (r < 0)
                        return r;
        }
        if (p.table.all.of[FIGURE_KEPT].is_enough && p.query.scope != BY_ACCOUNT) {
                r = pilot_return_words(request->store, p.config, &p.query, &request->notation, request->arena,
                                       &p.added);
                if (r < 0)
                        return r;
        }
        causes_without_cases_drop(&p.table.by[OF_CAUSES]);
        FigureGroups causes = p.table.by[OF_CAUSES];
        const Figures *rest =
                causes.count > 0 && !causes.items[causes.count - 1].name.data ? &causes.items[--causes.count] : NULL;
        *ret = (Summary){ p.query, p.table, causes, rest };
        summary_members_write(&p, causes, ret->no_cause);
        return 0;
}
