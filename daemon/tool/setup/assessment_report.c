#include "assessment_writer.h"

#include <math.h>
#include <stdlib.h>

#include "message/wording.h"
#include "stats/pilot.h"

enum {
        GROUP_MIN = 5, /* The fewest responses that a unit or a period needs to be shown. */
        UNITS_SHOWN = 8,
        QUOTES_SHOWN = 3,
        PILOT_WEEKS_MAX = 52,
};

static Text quantity_format(const Writer *x, Quantity quantity, double value)
{
        return quantity_text(quantity, value, &x->notation, x->arena);
}

/* Formats an estimate with about `digits` significant digits. A small fractional value keeps its decimals. */
static Text estimate_format(const Writer *x, double value, int digits)
{
        const double step = fmax(1, pow(10, ceil(log10(fabs(value) + 1)) - digits));
        return fabs(value) < 9.5 && fabs(value - round(value)) >= 0.05
                       ? quantity_format(x, QUANTITY_SCORE, value)
                       : quantity_format(x, QUANTITY_COUNT, round(value / step) * step);
}

static double flagged_share(const GroupCount *g)
{
        return (double)g->flagged / (double)g->scored;
}

static void group_add_counts(GroupCount *to, const GroupCount *more)
{
        ScoreCounts sum = { .of = { to->scores } };
        score_counts_add(&sum, &(ScoreCounts){ .of = { more->scores } });
        to->scores = sum.of[0];
        to->scored += more->scored;
        to->flagged += more->flagged;
        to->value += more->value;
}

/* ---- Scores ---- */

static const struct {
        const char *name;
        Quantity quantity;
} MEASURES[] = { { "NPS", QUANTITY_POINTS }, { "CSAT", QUANTITY_PERCENT }, { "CES", QUANTITY_SCORE } };
#define MEASURE(score) (MEASURES[(score)->field - FIELD_NPS])

/* Returns the NPS, the share of satisfied customers or the mean CES, with its confidence interval. A mean is on the
 * file's own scale, not mirrored. */
static Estimate score_metric_estimate(const ScoreChoice *score, const ScoreHistogram *h)
{
        if (score->field != FIELD_CES)
                return score->field == FIELD_NPS ? score_nps(h) : score_satisfied_percent(h);
        const Estimate e = score_mean(h, (double)score->min, (double)score->max);
        return score->is_reversed
                       ? (Estimate){ e.n, score_mirror_if_reversed(score, e.value),
                                     score_mirror_if_reversed(score, e.high), score_mirror_if_reversed(score, e.low) }
                       : e;
}

static void score_metrics_write(const Writer *x)
{
        const ScoreHistogram *histograms[] = { &x->a->all.scores, &x->a->second_scores };
        for (FieldId field = FIELD_NPS; field <= (FieldId)FIELD_CES; field++) {
                double value = NAN;
                for (size_t i = 0; i < COUNT_OF(histograms); i++)
                        if (x->plan->scores[i].leaf && x->plan->scores[i].field == field)
                                value = score_metric_estimate(&x->plan->scores[i], histograms[i]).value;
                json_key(x->w, field_known(field)->name);
                if (field == FIELD_CES || isnan(value))
                        json_put_number(x->w, round(10 * value) / 10);
                else
                        json_put_integer(x->w, lround(value));
        }
}

/* Returns a sentence that compares the earlier half of the responses with the later half. Returns TEXT_NONE if there
 * are too few, or if must_be_clear is set and the change is not significant. */
static Text score_change_text(const Writer *x, bool must_be_clear)
{
        const ScoreChoice *score = x->plan->scores;
        const GroupList *days = &x->a->days;
        GroupCount halves[2] = { 0 };
        for (size_t i = 0; i < days->count; i++)
                group_add_counts(&halves[2 * halves[0].scored >= x->a->all.scored - x->a->undated], &days->items[i]);
        const Estimate early = score_metric_estimate(score, &halves[0].scores),
                       late = score_metric_estimate(score, &halves[1].scores);
        if (MIN_OF(early.n, late.n) < GROUP_MIN)
                return TEXT_NONE;
        /* Newcombe's method: of each interval, only the side towards the other value counts. */
        const double change = late.value - early.value,
                     margin = change > 0 ? hypot(early.high - early.value, late.value - late.low)
                                         : hypot(early.value - early.low, late.high - late.value);
        if (must_be_clear && !(fabs(change) > margin))
                return TEXT_NONE;
        const char *english =
                change > margin    ? PHRASE("Up from %early% in the first half of the period to %late% in the second")
                : change < -margin ? PHRASE("Down from %early% in the first half of the period to %late% in the second")
                                   : PHRASE("No significant change between the first and second half of the period");
        return phrase_format(x, english, { "early", quantity_format(x, MEASURE(score).quantity, early.value) },
                             { "late", quantity_format(x, MEASURE(score).quantity, late.value) });
}

typedef struct TrendStep {
        int64_t span_days_max;
        int days, months; /* The length of a step, in days or in months; the other is 0. */
        const char *title;
} TrendStep;

static int64_t trend_step_index(const TrendStep *step, int64_t day)
{
        const Civil c = civil_from_days(day);
        /* Adding 3 makes weeks start on Monday, because day 0 was a Thursday. */
        return step->days > 0 ? (day + 3) / step->days : (c.year * 12 + c.month - 1) / step->months;
}

static Text trend_step_label(const Writer *x, const TrendStep *step, int64_t index)
{
        if (step->days > 0)
                return wording_date(x->arena, x->notation.language, civil_from_days(index * step->days - 3));
        if (step->months > 1)
                return arena_textf(x->arena, "%d", (int)index);
        return arena_textf(x->arena, "%s %d", localize_month_abbreviation(x->notation.language, (int)(index % 12) + 1),
                           (int)(index / 12));
}

static void trend_write(const Writer *x)
{
        static const TrendStep STEPS[] = {
                { 21, 1, 0, PHRASE("%score% by day") },
                { 140, 7, 0, PHRASE("%score% by week") },
                { 1500, 0, 1, PHRASE("%score% by month") },
                { INT64_MAX, 0, 12, PHRASE("%score% by year") },
        };
        const ScoreChoice *score = x->plan->scores;
        const GroupCount *day = x->a->days.items, *end = day + x->a->days.count;
        const TrendStep *step = STEPS;
        while (end[-1].key - day->key > step->span_days_max)
                step++;
        const int64_t first = trend_step_index(step, day->key);
        const size_t steps = (size_t)(trend_step_index(step, end[-1].key) - first + 1);
        PlotPoint *points = arena_array(x->arena, PlotPoint, steps);
        bool has_points = false;
        for (size_t i = 0; i < steps; i++) {
                GroupCount sum = { 0 };
                for (; day < end && trend_step_index(step, day->key) == first + (int64_t)i; day++)
                        group_add_counts(&sum, day);
                const Estimate e = score_metric_estimate(score, &sum.scores);
                has_points |= e.n >= GROUP_MIN;
                points[i] = (PlotPoint){ trend_step_label(x, step, first + (int64_t)i), e.n < GROUP_MIN ? NAN : e.value,
                                         e.low, e.high, e.n };
        }
        json_field_bool(x->w, "has_trend", has_points);
        json_key(x->w, "trend");
        plot_write(x->w,
                   &(Plot){ PLOT_LINE, phrase_format(x, step->title, { "score", text_from(MEASURE(score).name) }),
                            MEASURE(score).quantity, points, steps, .has_gaps = true },
                   &x->notation);
        json_field_text(x->w, "change", score_change_text(x, false));
}

/* ---- Workload and pilot ---- */

/* Returns the number of calls in the busiest calendar week. Returns NAN if the dates only name months, or if no week
 * reaches `usual`, as in a file with only partial weeks. */
static double busiest_week_calls(const Assessment *a, double usual)
{
        const TrendStep week = { .days = 7 };
        int64_t most = 0, sum = 0;
        bool has_days = a->days.count == 1;
        for (const GroupCount *day = a->days.items; day < a->days.items + a->days.count; day++) {
                if (day > a->days.items && trend_step_index(&week, day->key) != trend_step_index(&week, day[-1].key))
                        sum = 0;
                sum += day->flagged;
                most = MAX_OF(most, sum);
                has_days |= civil_from_days(day->key).day != 1;
        }
        const double calls = most == 0 ? 0 : (double)most * a->cases / (double)a->all.flagged;
        return !has_days || round(calls) < round(usual) ? NAN : calls;
}

static void workload_write(const Writer *x, int64_t minutes)
{
        const Volume *v = &x->volume;
        const double calls = x->a->cases * v->weekly_share, average = x->a->cases / v->weeks,
                     busiest = busiest_week_calls(x->a, calls);
        json_field_open(x->w, "workload", '{');
        json_members(x->w, J_INTEGER("calls", lround(x->a->cases)), J_INTEGER("minutes", minutes),
                     J_INTEGER("react", ASSESS_REACT_PERCENT), J_INTEGER("within_hours", ASSESS_REACT_HOURS),
                     J_TEXT("calls_text", estimate_format(x, round(x->a->cases), 3)),
                     J_TEXT("weeks_text", estimate_format(x, v->weeks, 3)),
                     J_TEXT("busiest_text", estimate_format(x, round(busiest), 2)));
        json_field_text(
                x->w, "rate_note",
                v->recent_weeks == 0
                        ? TEXT_NONE
                        : phrase_format(x,
                                        PHRASE("Weekly figures are based on the last %weeks% weeks. Across the whole "
                                               "file, the weekly average is %average%."),
                                        { "weeks", count_format(x, v->recent_weeks) },
                                        { "average", estimate_format(x, average, 2) }));
        json_field_number(x->w, "weeks", v->weeks);
        json_field_number(x->w, "average_calls_per_week", average);
        json_field_number(x->w, "calls_per_week", calls);
        json_field_number(x->w, "hours_per_week", calls * (double)minutes / 60);
        json_field_number(x->w, "busiest_week", busiest);
        json_close(x->w, '}');
}

/* Writes how many customers and weeks a pilot needs to detect a gain in retention. It uses the method of the
 * `baseline` command: the detectable effect falls with the square root of the number of customers. */
static void pilot_sizes_write(const Writer *x)
{
        /* Assume that four in five customers stay without a call. */
        static const Moments ASSUMED = { 100000, 80000, 80000 };
        static const int GAINS[] = { 10, 5 };
        bool is_feasible = false;
        json_field_open(x->w, "pilot", '[');
        for (size_t i = 0; i < COUNT_OF(GAINS); i++) {
                const double customers =
                        ceil((double)ASSUMED.n * pow(100 * pilot_can_see(GAUGE_KEPT, ASSUMED) / GAINS[i], 2));
                const double callable = (double)(x->a->customers - x->a->anonymous),
                             weeks = ceil(customers / (callable * x->volume.weekly_share));
                json_open(x->w, '{');
                json_members(x->w, J_INTEGER("gain", GAINS[i]), J_INTEGER("customers", customers),
                             J_TEXT("customers_text", estimate_format(x, customers, 2)),
                             J_TEXT("weeks_text", weeks > PILOT_WEEKS_MAX ? arena_join(x->arena, TEXT("> "),
                                                                                       count_format(x, PILOT_WEEKS_MAX))
                                                                          : estimate_format(x, weeks, 2)));
                json_field_number(x->w, "weeks", weeks);
                json_close(x->w, '}');
                is_feasible |= isnan(x->volume.weeks) || weeks <= PILOT_WEEKS_MAX;
        }
        json_close(x->w, ']');
        json_field_text(
                x->w, "pilot_advice",
                is_feasible
                        ? TEXT_NONE
                        : phrase_translate(x, PHRASE("There are too few responses to measure retention within a year. "
                                                     "Instead, measure how many customers are contacted on time and "
                                                     "whether their next score rises.")));
}

/* ---- The finding ---- */

static void card_write(const Writer *x, Text title, Text text, Text note, Text change)
{
        json_object(x->w, J_TEXT("title", title), J_TEXT("text", text), J_TEXT("note", note), J_TEXT("change", change));
}

static Text revenue_note(const Writer *x)
{
        const ValueColumn *column = &x->a->columns->value;
        if (column->account)
                return plural_phrase_format(x,
                                            PHRASES("from %n% dissatisfied account", "from %n% dissatisfied accounts"),
                                            x->revenue.accounts);
        return !column->is_per_case && source_plan_leaf(x->plan, FIELD_CUSTOMER)
                       ? plural_phrase_format(
                                 x, PHRASES("from %n% dissatisfied customer", "from %n% dissatisfied customers"),
                                 x->revenue.accounts)
                       : plural_phrase_format(x,
                                              PHRASES("from %n% dissatisfied response with a revenue figure",
                                                      "from %n% dissatisfied responses with a revenue figure"),
                                              x->revenue.accounts);
}

static void revenue_write(const Writer *x)
{
        const Revenue *r = &x->a->revenue;
        json_members(x->w, J_BOOL("has_value", x->has_revenue),
                     J_WORD("value_per", x->a->columns->value.is_per_case ? "case" : "account"));
        json_field_number(x->w, "revenue_at_risk", x->has_revenue ? x->revenue.value : NAN);
        json_field_open(x->w, "revenue_by_currency", '[');
        for (const CurrencySum *sum = r->sums; sum < r->sums + r->sum_count; sum++) {
                if (sum->accounts == 0)
                        continue;
                json_open(x->w, '{');
                json_field_text(x->w, "currency", sum->currency);
                json_field_number(x->w, "revenue_at_risk", sum->value);
                json_close(x->w, '}');
        }
        json_close(x->w, ']');
}

static void cards_write(const Writer *x, Text hours)
{
        const Assessment *a = x->a;
        const ScoreHistogram *histograms[] = { &a->all.scores, &a->second_scores };
        json_field_open(x->w, "figures", '[');
        for (size_t i = 0; i < COUNT_OF(histograms) && x->plan->scores[i].leaf; i++) {
                const ScoreChoice *score = &x->plan->scores[i];
                const Estimate e = score_metric_estimate(score, histograms[i]);
                const Text range = quantity_range(MEASURE(score).quantity, e.low, e.high, &x->notation, x->arena);
                if (e.n > 0)
                        card_write(x, text_from(MEASURE(score).name),
                                   quantity_format(x, MEASURE(score).quantity, e.value),
                                   range.data ? phrase_format(x, PHRASE("likely range: %range%"), { "range", range })
                                              : range,
                                   i == 0 ? score_change_text(x, true) : TEXT_NONE);
        }
        card_write(x, phrase_translate(x, PHRASE("Dissatisfied")), count_format(x, a->all.flagged),
                   plural_phrase_format(
                           x, PHRASES("out of %n% response with a score", "out of %n% responses with a score"),
                           a->all.scored),
                   TEXT_NONE);
        if (!isnan(x->volume.weeks))
                card_write(x, phrase_translate(x, PHRASE("Calls per week")),
                           estimate_format(x, a->cases * x->volume.weekly_share, 2),
                           phrase_format(x, PHRASE("%n% h of work"), { "n", hours }), TEXT_NONE);
        if (x->has_revenue)
                card_write(x, phrase_translate(x, PHRASE("Revenue at risk")),
                           money_format(x, x->revenue.value, x->notation.currency), revenue_note(x), TEXT_NONE);
        json_close(x->w, ']');
}

/* Returns the English template of the report's headline. */
static const char *headline_template(const Writer *x)
{
        const Assessment *a = x->a;
        if (a->all.flagged == 0 && a->tallies[0].unknown_count > 0)
                return PHRASE("No dissatisfied responses were found, but some answers are not on the scale");
        if (a->all.flagged == 0)
                return PHRASE("No dissatisfied responses were found");
        if (isnan(x->volume.weeks))
                return PHRASE("%share% are dissatisfied; calling them back would take about %hours% h");
        return PHRASE("%share% are dissatisfied; calling them back would take about %hours% h a week");
}

static void headline_and_cards_write(const Writer *x, int64_t minutes)
{
        const Assessment *a = x->a;
        const double share = flagged_share(&a->all), weekly = isnan(x->volume.weeks) ? 1 : x->volume.weekly_share;
        const Text hours = estimate_format(x, a->cases * (double)minutes / 60 * weekly, 2);
        const char *english = headline_template(x);
        const Text percent = share < 0.005 ? TEXT("< 1 %") : quantity_format(x, QUANTITY_SHARE, share);
        json_field_text(x->w, "finding", phrase_format(x, english, { "share", percent }, { "hours", hours }));
        cards_write(x, hours);
}

/* ---- Units and topics ---- */

static int unit_order(const void *left, const void *right)
{
        const GroupCount *a = left, *b = right;
        return a->flagged != b->flagged ? (a->flagged > b->flagged ? -1 : 1) : text_compare(a->name, b->name);
}

/* Writes the JSON members for one row of a bar chart. `most` is the count that fills the bar, or 0 for no bar. */
static void bar_row_members_write(const Writer *x, Text name, int64_t n, int64_t most)
{
        json_members(x->w, J_TEXT("name", name), J_TEXT("count_text", count_format(x, n)),
                     J_INTEGER("bar", most > 0 ? (100 * n + most - 1) / most : 0));
}

static void unit_write(const Writer *x, const GroupCount *unit, int64_t most)
{
        const ScoreChoice *score = x->plan->scores;
        const Estimate e = score_metric_estimate(score, &unit->scores);
        json_open(x->w, '{');
        bar_row_members_write(x, unit->name, unit->flagged, most);
        json_members(x->w, J_INTEGER("scored", unit->scored), J_INTEGER("flagged", unit->flagged),
                     J_TEXT("share_text", quantity_format(x, QUANTITY_SHARE, flagged_share(unit))),
                     J_TEXT("score_text", quantity_format(x, MEASURE(score).quantity, e.value)));
        json_field_number(x->w, "score", e.value);
        if (x->has_revenue) {
                json_field_number(x->w, "revenue_at_risk", unit->value);
                json_field_text(x->w, "revenue_text", money_format(x, unit->value, x->notation.currency));
        }
        json_close(x->w, '}');
}

static void units_write(const Writer *x)
{
        const size_t total = x->a->units.count;
        GroupCount *units = arena_array(x->arena, GroupCount, total + 1), others = x->a->other_units;
        size_t shown = 0;
        for (size_t i = 0; i < total; i++)
                units[i] = x->a->units.items[i];
        qsort(units, total, sizeof(GroupCount), unit_order);
        json_field_open(x->w, "units", '[');
        for (size_t i = 0; i < total; i++)
                unit_write(x, &units[i], units->flagged);
        json_close(x->w, ']');
        json_field_open(x->w, "top_units", '[');
        for (size_t i = 0; i < total; i++)
                if (units[i].scored >= GROUP_MIN && shown++ < UNITS_SHOWN)
                        unit_write(x, &units[i], units->flagged);
                else
                        group_add_counts(&others, &units[i]);
        others.name = phrase_translate(x, PHRASE("Other or none"));
        if (shown > 0 && others.scored > 0)
                unit_write(x, &others, 0);
        json_close(x->w, ']');
}

static int topic_order(const void *left, const void *right)
{
        const AssessedTopic *a = left, *b = right;
        return a->count != b->count ? (a->count > b->count ? -1 : 1) : text_compare(a->topic->name, b->topic->name);
}

static Text keyword_most_frequent(const GroupList *keywords)
{
        const GroupCount *most = NULL;
        for (size_t i = 0; i < keywords->count; i++)
                if (!most || keywords->items[i].scored > most->scored)
                        most = &keywords->items[i];
        return most ? most->name : TEXT_NONE;
}

static void topics_write(const Writer *x)
{
        const Assessment *a = x->a;
        AssessedTopic *topics = a->topics;
        qsort(topics, a->topic_count, sizeof(AssessedTopic), topic_order);
        json_members(x->w, J_INTEGER("comments", a->comments), J_TEXT("comments_text", count_format(x, a->comments)),
                     J_INTEGER("unmatched", a->unmatched), J_TEXT("unmatched_text", count_format(x, a->unmatched)));
        json_field_open(x->w, "topics", '[');
        for (size_t i = 0; i < a->topic_count && topics[i].count > 0; i++) {
                json_open(x->w, '{');
                bar_row_members_write(x, arena_capital(x->arena, topic_label(topics[i].topic, x->notation.language)),
                                      topics[i].count, topics->count);
                json_members(x->w, J_TEXT("topic", topics[i].topic->name), J_INTEGER("count", topics[i].count),
                             J_TEXT("word", keyword_most_frequent(&topics[i].keywords)),
                             J_TEXT("quote", i < QUOTES_SHOWN && !a->omits_quotes ? topics[i].quote : TEXT_NONE));
                json_close(x->w, '}');
        }
        json_close(x->w, ']');
}

void assessment_write(JsonWriter *w, const Assessment *a, int64_t minutes, Notation notation)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(16384);
        const ValueColumn *value = &a->columns->value;
        Writer x = { w, arena, a, &a->columns->plan, notation, weekly_volume_estimate(&a->days) };
        x.has_revenue = value->leaf && revenue_total(&a->revenue, &x.revenue);
        x.notation.currency = value->label.data ? value->label : x.revenue.currency;
        json_members(w, J_INTEGER("responses", a->responses), J_INTEGER("flagged", a->all.flagged));
        score_metrics_write(&x);
        json_members(
                w, J_INTEGER("scored", a->all.scored), J_INTEGER("customers", a->customers),
                J_INTEGER("anonymous", a->anonymous), J_INTEGER("undated", a->undated),
                J_INTEGER("duplicates", a->duplicates), J_INTEGER("ignored", a->ignored),
                J_INTEGER("unreadable", a->unreadable), J_TEXT("rule", a->columns->rule),
                J_WORD("language", language_tag(notation.language)), J_WORD("score_name", MEASURE(x.plan->scores).name),
                J_TEXT("responses_text", count_format(&x, a->responses)), J_INTEGER("other_answers", a->other_answers));
        revenue_write(&x);
        headline_and_cards_write(&x, minutes);
        if (a->days.count > 0) {
                json_members(w, J_TEXT("from_text", date_format(&x, a->days.items->key)),
                             J_TEXT("until_text", date_format(&x, a->days.items[a->days.count - 1].key)));
                trend_write(&x);
        }
        workload_write(&x, minutes);
        pilot_sizes_write(&x);
        units_write(&x);
        topics_write(&x);
        file_interpretation_write(&x);
}
