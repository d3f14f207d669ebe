#include "report/scores.h"

#include <math.h>

#include "report/plot.h"
#include "report/summary.h"

static const struct {
        const char *key, *title;
        Quantity quantity, change;
} KINDS[SCORE_KIND_MAX] = {
        [SCORE_NPS] = { "nps", "NPS", QUANTITY_POINTS, QUANTITY_POINTS },
        [SCORE_CSAT] = { "csat", "CSAT", QUANTITY_PERCENT, QUANTITY_POINTS },
        [SCORE_CES] = { "ces", "CES", QUANTITY_SCORE, QUANTITY_CHANGE },
};

typedef struct ScoreReport {
        const ReportRequest *request;
        const ScoreSelection *selection;
        ScoreTable table;
        const ScoreCounts *hidden_current[SCORE_KIND_MAX], *hidden_previous[SCORE_KIND_MAX]; /* see second_row_find() */
} ScoreReport;

static int table_load(ScoreReport *p)
{
        const ReportRequest *request = p->request;
        const ReportPeriod *period = &request->period;
        const ScoreQuery query = { period->previous_from, period->from,   period->until,
                                   *p->selection,         request->under, request->now };
        return scores_sum(request->store, request->config, &query, request->arena, &p->table);
}

/* Returns the scale on which means are shown: that of the selected source, or else of the first source that has the
 * score. */
static FieldRange display_scale_find(const ScoreReport *p, ScoreKind kind)
{
        const Config *config = p->request->config;
        FieldRange scale = { false, 1, kind == SCORE_CES ? 7 : 5 };
        for (const Source *s = config->sources; s < config->sources + config->source_count; s++) {
                const FieldPlace *place = s->place_of[FIELD_NPS + kind];
                const bool is_selected =
                        p->selection->scope == SCORES_BY_SOURCE && text_equal(p->selection->name, s->name);
                if (place && place->has_scale && (!scale.is_known || is_selected))
                        scale = (FieldRange){ true, place->scale_min, place->scale_max };
        }
        return scale;
}

/* If exactly one person's score is hidden, the total minus the others would give it. Returns the smallest other row,
 * which must then be hidden too, or NULL. */
static const ScoreCounts *second_row_find(const ScoreReport *p, ScoreKind kind, bool is_previous)
{
        const ScoreCounts *smallest = NULL;
        int64_t smallest_n = INT64_MAX;
        size_t hidden = 0;
        for (size_t i = 0; i < p->table.group_count; i++) {
                const ScoreCounts *row = is_previous ? &p->table.groups[i]->previous : &p->table.groups[i]->current;
                const int64_t n = score_count(&row->of[kind], 0, SCORE_BUCKETS);
                if (n == 0)
                        continue;
                if (n < p->request->config->reports.at_least) {
                        hidden++;
                } else if (n < smallest_n) {
                        smallest = row;
                        smallest_n = n;
                }
        }
        return hidden == 1 ? smallest : NULL;
}

static void second_rows_hide(ScoreReport *p)
{
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++) {
                p->hidden_current[kind] = second_row_find(p, kind, false);
                p->hidden_previous[kind] = second_row_find(p, kind, true);
        }
}

static Estimate estimate_hide_if_too_few(const ScoreReport *p, const ScoreCounts *counts, ScoreKind kind, Estimate e)
{
        const bool is_second_row = counts == p->hidden_current[kind] || counts == p->hidden_previous[kind];
        return e.n >= p->request->config->reports.at_least && !is_second_row ? e : (Estimate){ e.n, NAN, NAN, NAN };
}

static Estimate mean_estimate(const ScoreReport *p, const ScoreCounts *counts, ScoreKind kind)
{
        const FieldRange scale = display_scale_find(p, kind);
        return estimate_hide_if_too_few(p, counts, kind, score_mean(&counts->of[kind], scale.min, scale.max));
}

/* Rounding hides the last digits of floating-point sums, which vary with the order in which batches were stored. */
static double round_to_6_decimals(double value)
{
        return round(value * 1e6) / 1e6;
}

static Estimate score_estimate_compute(const ScoreReport *p, const ScoreCounts *counts, ScoreKind kind)
{
        const ScoreHistogram *h = &counts->of[kind];
        const Estimate e = kind == SCORE_CES ? mean_estimate(p, counts, kind)
                                             : estimate_hide_if_too_few(p, counts, kind,
                                                                        kind == SCORE_NPS ? score_nps(h)
                                                                                          : score_satisfied_percent(h));
        return (Estimate){ e.n, round_to_6_decimals(e.value), round_to_6_decimals(e.low), round_to_6_decimals(e.high) };
}

static Text value_text(const ScoreReport *p, Quantity quantity, double value)
{
        return quantity_text(quantity, value, &p->request->notation, p->request->arena);
}

/* Absent unless the score is a percentage. */
static Text counts_text(const ScoreReport *p, ScoreKind kind, Estimate e)
{
        return quantity_counts(KINDS[kind].quantity, e.value, e.n, &p->request->notation, p->request->arena);
}

static const char *json_key_join(const ScoreReport *p, const char *stem, const char *suffix)
{
        return arena_textf(p->request->arena, "%s%s", stem, suffix).data;
}

static void score_write(const ScoreReport *p, const ScoreCounts *counts, ScoreKind kind)
{
        JsonWriter *w = p->request->json;
        const Notation *notation = &p->request->notation;
        const Estimate e = score_estimate_compute(p, counts, kind);
        const char *key = KINDS[kind].key;
        const char *reason = notation->is_for_programs ? PHRASE("too few to say") : PHRASE("not enough data");
        const char *missing = phrase(notation->language, e.n == 0 ? PHRASE("no data") : reason);
        json_field_number(w, key, e.value);
        json_field_integer(w, json_key_join(p, key, "_responses"), e.n);
        json_field_number(w, json_key_join(p, key, "_low"), e.low);
        json_field_number(w, json_key_join(p, key, "_high"), e.high);
        json_field_text(w, json_key_join(p, key, "_text"),
                        isnan(e.value) ? text_from(missing) : value_text(p, KINDS[kind].quantity, e.value));
        json_field_text(w, json_key_join(p, key, "_range"),
                        quantity_range(KINDS[kind].quantity, e.low, e.high, notation, p->request->arena));
}

static void counts_write(const ScoreReport *p, const ScoreCounts *counts)
{
        static const struct {
                const char *key;
                int from, until;
        } CLASSES[] = {
                { "promoter", SCORE_PROMOTER, SCORE_BUCKETS },
                { "passive", SCORE_PASSIVE, SCORE_PROMOTER },
                { "detractor", 0, SCORE_PASSIVE },
        };
        JsonWriter *w = p->request->json;
        const Estimate nps = score_estimate_compute(p, counts, SCORE_NPS);
        json_field_integer(w, "responses", counts->responses);
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++)
                score_write(p, counts, kind);
        json_field_number(w, "csat_mean", round_to_6_decimals(mean_estimate(p, counts, SCORE_CSAT).value));
        for (size_t i = 0; i < COUNT_OF(CLASSES); i++) {
                const double count = isnan(nps.value) ? NAN
                                                      : (double)score_count(&counts->of[SCORE_NPS], CLASSES[i].from,
                                                                            CLASSES[i].until);
                const double share = count / (double)MAX_OF(nps.n, INT64_C(1));
                json_field_number(w, json_key_join(p, CLASSES[i].key, "s"), count);
                json_field_number(w, json_key_join(p, CLASSES[i].key, "_share"), round_to_6_decimals(share));
                json_field_text(w, json_key_join(p, CLASSES[i].key, "_text"), value_text(p, QUANTITY_SHARE, share));
        }
}

static void group_write(const ScoreReport *p, const ScoreGroup *group)
{
        JsonWriter *w = p->request->json;
        counts_write(p, &group->current);
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++) {
                const double change = round_to_6_decimals(score_estimate_compute(p, &group->current, kind).value -
                                                          score_estimate_compute(p, &group->previous, kind).value);
                json_field_number(w, json_key_join(p, KINDS[kind].key, "_change"), change);
                json_field_text(w, json_key_join(p, KINDS[kind].key, "_change_text"),
                                value_text(p, KINDS[kind].change, change));
        }
        json_field_open(w, "previous", '{');
        counts_write(p, &group->previous);
        json_close(w, '}');
}

/* Writes the plot of a score over time. It has a point for every step of the period up to today, including steps
 * without responses. */
static void trend_write(const ScoreReport *p, ScoreKind kind)
{
        const ReportRequest *request = p->request;
        const ScoreDay *next = p->table.days, *end = next + p->table.day_count;
        const int64_t from = request->period.from > 0 ? request->period.from : next->day;
        const int64_t until = MIN_OF(request->period.until, zone_day(request->zone, request->now) + 1),
                      days = until - from;
        const ScoreGrouping step = days <= 14     ? SCORES_BY_DAY
                                   : days <= 186  ? SCORES_BY_WEEK
                                   : days <= 1500 ? SCORES_BY_MONTH
                                                  : SCORES_BY_YEAR;
        Plot plot = { PLOT_LINE, text_from(KINDS[kind].title), KINDS[kind].quantity, .has_gaps = true };
        PlotPoint *points = NULL;
        size_t capacity = 0;
        for (int64_t day = from; day < until;) {
                const Text label = score_period_name(step, day, request->arena);
                ScoreCounts counts = { 0 };
                for (; day < until && text_equal(label, score_period_name(step, day, request->arena)); day++)
                        if (next < end && next->day == day)
                                score_counts_add(&counts, &next++->counts);
                const Estimate e = score_estimate_compute(p, &counts, kind);
                points = arena_grow(request->arena, points, plot.count, &capacity, sizeof(PlotPoint));
                points[plot.count++] = (PlotPoint){ label, e.value, e.low, e.high, e.n };
        }
        plot.points = points;
        plot_write(request->json, &plot, &request->notation);
}

static void cards_write(const ScoreReport *p)
{
        JsonWriter *w = p->request->json;
        const ScoreGroup *total = &p->table.total;
        json_field_integer(w, "responses", total->current.responses);
        json_field_open(w, "scores", '[');
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++) {
                const Estimate now = score_estimate_compute(p, &total->current, kind),
                               then = score_estimate_compute(p, &total->previous, kind);
                const Quantity quantity = KINDS[kind].quantity;
                if (!isnan(now.value))
                        json_object(w, J_WORD("title", KINDS[kind].title), J_INTEGER("n", now.n),
                                    J_TEXT("text", value_text(p, quantity, now.value)),
                                    J_TEXT("range", quantity_range(quantity, now.low, now.high, &p->request->notation,
                                                                   p->request->arena)),
                                    J_TEXT("before", value_text(p, quantity, then.value)),
                                    J_WORD("trend", isnan(then.value) ? NULL : estimate_trend(then, now)),
                                    J_TEXT("counts", counts_text(p, kind, now)),
                                    J_TEXT("counts_before", counts_text(p, kind, then)));
        }
        json_close(w, ']');
}

int scores_cards_write(const ReportRequest *request, const ScoreSelection *selection)
{
        ScoreReport p = { request, selection };
        const int r = table_load(&p);
        if (r >= 0)
                cards_write(&p);
        return r;
}

bool scores_page_may_show(const ScoreSelection *selection)
{
        if (!selection->name.data)
                return true;
        const bool is_few_days = selection->scope == SCORES_BY_DAY || selection->scope == SCORES_BY_WEEK;
        return !score_grouping_is_of_people(selection->scope) &&
               !(is_few_days && score_grouping_is_of_people(selection->by));
}

static Text grouping_name(const ScoreSelection *selection, ScoreGrouping by)
{
        return by == SCORES_BY_FIELD ? selection->field : text_from(score_grouping_text(by));
}

/* Writes a grouping that the reader can switch to, unless it does not go with the scope. */
static void grouping_write(const ScoreReport *p, ScoreGrouping by, Text name, Text label)
{
        ScoreSelection other = *p->selection;
        other.by = by;
        ScoreGrouping meant;
        if (!score_grouping_find(p->request->config, name, &meant) || meant != by)
                return;
        const bool has_field_scope = other.name.data && other.scope == SCORES_BY_FIELD;
        if (by == SCORES_BY_FIELD && has_field_scope && !text_equal(name, other.field))
                return;
        const bool is_allowed = !scores_page_may_show(p->selection) || scores_page_may_show(&other);
        if (is_allowed && score_selection_is_possible(&other))
                json_object(p->request->json, J_TEXT("name", name), J_TEXT("label", label));
}

static void groupings_write(const ScoreReport *p)
{
        static const struct {
                ScoreGrouping by;
                const char *label;
        } BUILT_IN[] = {
                { SCORES_BY_UNIT, PHRASE("Unit") },
                { SCORES_BY_MANAGER, PHRASE("Manager") },
                { SCORES_BY_REP, PHRASE("Rep") },
                { SCORES_BY_DEPARTMENT, PHRASE("Department") },
                { SCORES_BY_TERRITORY, PHRASE("Territory") },
                { SCORES_BY_SOURCE, PHRASE("Survey") },
                { SCORES_BY_MONTH, PHRASE("Month") },
        };
        const Config *config = p->request->config;
        const unsigned listed = p->table.varying | 1U << p->selection->by | 1U << SCORES_BY_MONTH;
        json_field_open(p->request->json, "groupings", '[');
        for (size_t i = 0; i < COUNT_OF(BUILT_IN); i++)
                if (listed >> BUILT_IN[i].by & 1)
                        grouping_write(p, BUILT_IN[i].by, text_from(score_grouping_text(BUILT_IN[i].by)),
                                       text_from(phrase(p->request->notation.language, BUILT_IN[i].label)));
        for (FieldId field = 0; field < config->fields.count; field++) {
                if (!score_field_is_counted(config, field))
                        continue;
                const Text name = config->fields.fields[field].name, label = groupable_field_label(config, field);
                grouping_write(p, SCORES_BY_FIELD, name, label.data ? label : name);
        }
        json_close(p->request->json, ']');
}

/* Writes which scores the company collects: those that a source maps, or that these periods still have. */
static void collected_write(const ScoreReport *p)
{
        const ScoreGroup *total = &p->table.total;
        json_field_open(p->request->json, "collected", '{');
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++) {
                const int64_t stored = score_count(&total->current.of[kind], 0, SCORE_BUCKETS) +
                                       score_count(&total->previous.of[kind], 0, SCORE_BUCKETS);
                json_field_bool(p->request->json, KINDS[kind].key,
                                stored > 0 || config_maps_field(p->request->config, (FieldId)(FIELD_NPS + kind)));
        }
        json_close(p->request->json, '}');
}

/* Returns the name of a person or group, or else the ID. */
static Text person_name(const ScoreReport *p, Text id)
{
        if (!id.data)
                return TEXT_NONE;
        const Party party = roster_party_or_leaver(&p->request->config->roster, id, p->request->now);
        return party_is_somebody(party) ? party_name(party) : id;
}

/* Writes the members of a group or of the total. They are the columns of the raw CSV, so new ones go last. */
static void row_write(const ScoreReport *p, const ScoreGroup *group)
{
        JsonWriter *w = p->request->json;
        const ScoreGrouping by = p->selection->by;
        const Text name = group->name.len > 0 ? group->name : TEXT_NONE;
        const Estimate csat = score_estimate_compute(p, &group->current, SCORE_CSAT);
        json_field_text(w, "name", name);
        group_write(p, group);
        json_field_text(w, "scope",
                        report_scope_url_parameter(grouping_name(p->selection, by), name, p->request->arena));
        json_field_number(w, "csat_satisfied", round(csat.value * (double)csat.n / 100));
        if (score_grouping_is_of_people(by))
                json_field_text(w, "person", person_name(p, name));
}

int scores_write(const ReportRequest *request, const ScoreSelection *selection, bool is_widened)
{
        JsonWriter *w = request->json;
        Arena *arena = request->arena;
        ScoreReport p = { request, selection };
        const Text by = grouping_name(selection, selection->by), scope = grouping_name(selection, selection->scope);
        const int r = table_load(&p);
        if (r < 0)
                return r;
        if (score_grouping_is_of_people(selection->by))
                second_rows_hide(&p);
        const Text only = p.table.scope_name;
        json_open(w, '{');
        if (is_widened)
                json_field_bool(w, "is_widened", true);
        report_head_write(request);
        json_members(w, J_TEXT("previous_from", report_day_text(arena, request->period.previous_from)),
                     J_TEXT("previous_until", report_day_text(arena, request->period.from - 1)), J_TEXT("by", by),
                     J_TEXT("only", only), J_TEXT("only_by", only.data ? scope : TEXT_NONE),
                     J_TEXT("same_scope", report_scope_url_parameter(scope, selection->name, arena)),
                     J_BOOL("is_by_person", score_grouping_is_of_people(selection->by)),
                     J_BOOL("is_only_person", only.data && score_grouping_is_of_people(selection->scope)));
        groupings_write(&p);
        collected_write(&p);
        /* The case list cannot filter by day or quarter. */
        if (selection->scope != SCORES_BY_DAY && selection->scope != SCORES_BY_QUARTER)
                report_links_write(request, scope, selection->name);
        cards_write(&p);
        json_field_open(w, "total", '{');
        row_write(&p, &p.table.total);
        json_close(w, '}');
        json_field_open(w, "groups", '[');
        for (size_t i = 0; i < p.table.group_count; i++) {
                json_open(w, '{');
                row_write(&p, p.table.groups[i]);
                json_close(w, '}');
        }
        json_close(w, ']');
        json_field_open(w, "trends", '[');
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++)
                if (score_estimate_compute(&p, &p.table.total.current, kind).n > 0)
                        trend_write(&p, kind);
        json_close(w, ']');
        json_close(w, '}');
        return 0;
}

static Text score_line_format(const ScoreReport *p, const ScoreCounts *counts)
{
        const ReportRequest *request = p->request;
        Buffer b = buffer_in(request->arena);
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++) {
                const Estimate e = score_estimate_compute(p, counts, kind);
                if (isnan(e.value))
                        continue;
                Text basis = counts_text(p, kind, e);
                if (!basis.data)
                        basis = localize_count(PHRASES("%n% response", "%n% responses"), e.n,
                                               request->notation.language, request->arena);
                buffer_putf(&b, "%s%s " TEXT_F " (" TEXT_F ")", b.len > 0 ? ", " : "", KINDS[kind].title,
                            TEXT_ARG(value_text(p, KINDS[kind].quantity, e.value)), TEXT_ARG(basis));
        }
        return b.len > 0 ? buffer_text(&b) : TEXT_NONE;
}

int scores_line(const ReportRequest *request, const ScoreSelection *selection, ScoreLine *ret)
{
        ScoreReport p = { request, selection };
        const ScoreGroup *total = &p.table.total;
        const int r = table_load(&p);
        if (r >= 0)
                *ret = (ScoreLine){ score_line_format(&p, &total->current), score_line_format(&p, &total->previous) };
        return r;
}
