#include "report/pilot_report.h"

#include <math.h>

#include "math/tally.h"
#include "report/plot.h"
#include "stats/pilot.h"
#include "store/pilots.h"
#include "text/localize.h"

/* clang-format off */
static const FigureKind GAUGES[GAUGE_MAX] = {
        [GAUGE_IN_TIME] = { "in_time", QUANTITY_SHARE, PHRASE("contacted on time"),
                PHRASE("Share of all dissatisfied customers, including those who needed no call.") },
        [GAUGE_WAIT] = { "wait", QUANTITY_SECONDS, PHRASE("average time to first contact"),
                PHRASE("Waits longer than a week count as one week, as do customers who were never contacted.") },
        [GAUGE_SECOND_SCORE] = { "second_score", QUANTITY_SCORE, PHRASE("second score"),
                PHRASE("The customer's next score (0 to 10) within %days% days. Calling customers may affect which of them respond.") },
        [GAUGE_KEPT] = { "kept", QUANTITY_SHARE, PHRASE("customers retained"),
                PHRASE("Share of customers with no churn recorded within %days% days. Outcomes reported by reps are not used here.") },
};

static const struct {
        const char *key, *words;
} ARMS[ARM_MAX] = {
        [ARM_CONTROL] = { "control", PHRASE("control") },
        [ARM_SHADOW] = { "shadow", PHRASE("not live yet") },
        [ARM_LIVE] = { "live", PHRASE("live") },
        [ARM_MIXED] = { "mixed", PHRASE("partly live (excluded)") },
}, FINDINGS[FINDING_MAX] = {
        [FINDING_UNRECORDED] = { "unrecorded", PHRASE("unknown") },
        [FINDING_NO_CONTROL] = { "no-control", PHRASE("no control unit to compare with") },
        [FINDING_NO_BEFORE] = { "no-before", PHRASE("not enough baseline data") },
        [FINDING_TOO_FEW] = { "too-few", PHRASE("not enough data") },
        [FINDING_TOO_EARLY] = { "too-early", PHRASE("too early to say") },
        [FINDING_SAME] = { "same", PHRASE("no meaningful difference") },
        [FINDING_BETTER] = { "better", PHRASE("better by %range%") },
        [FINDING_WORSE] = { "worse", PHRASE("worse by %range%") },
};
/* clang-format on */

#define SAY(s, ...) phrase_with((s)->arena, (s)->notation.language, __VA_ARGS__)
#define WORDS(s, english) text_from(phrase((s)->notation.language, english))

/* A pilot's amounts are estimates, so cents would claim too much. */
static double estimate_rounded(Quantity quantity, double value)
{
        return quantity == QUANTITY_MONEY ? round(value) : value;
}

static Text amount_text(const PilotSheet *s, Quantity quantity, double value)
{
        return quantity_text(quantity, estimate_rounded(quantity, value), &s->notation, s->arena);
}

static Text count_text(const PilotSheet *s, int64_t count)
{
        return amount_text(s, QUANTITY_COUNT, (double)count);
}

/* Formats the range of a difference, or only `low` if `high` is NAN. Differences of shares are given in percentage
 * points. */
static Text difference_text(const PilotSheet *s, Quantity quantity, double low, double high)
{
        const bool is_share = quantity == QUANTITY_SHARE;
        const double times = is_share ? 100 : 1;
        if (is_share)
                quantity = fmin(fabs(low), fabs(high)) < 0.01 ? QUANTITY_SCORE : QUANTITY_COUNT;
        const Text text = isnan(high) ? amount_text(s, quantity, low * times)
                                      : quantity_range(quantity, low * times, high * times, &s->notation, s->arena);
        return is_share && text.data ? SAY(s, PHRASE("%n% points"), { "n", text }) : text;
}

static void estimate_write(const PilotSheet *s, const char *key, Quantity quantity, Estimate e, bool is_difference)
{
        json_field_open(s->w, key, '{');
        json_field_integer(s->w, "n", e.n);
        json_field_number(s->w, "value", e.value);
        json_field_number(s->w, "low", e.low);
        json_field_number(s->w, "high", e.high);
        if (is_difference)
                json_members(s->w, J_TEXT("text", difference_text(s, quantity, e.value, NAN)),
                             J_TEXT("range", difference_text(s, quantity, e.low, e.high)));
        else
                json_members(
                        s->w, J_TEXT("text", amount_text(s, quantity, e.value)),
                        J_TEXT("range", quantity_range(quantity, estimate_rounded(quantity, e.low),
                                                       estimate_rounded(quantity, e.high), &s->notation, s->arena)),
                        J_TEXT("counts", quantity_counts(quantity, e.value, e.n, &s->notation, s->arena)));
        json_close(s->w, '}');
}

static void amount_write(const PilotSheet *s, const char *key, Quantity quantity, int64_t n, double value)
{
        json_field_open(s->w, key, '{');
        json_members(s->w, J_INTEGER("n", n), J_TEXT("text", amount_text(s, quantity, value)));
        json_field_number(s->w, "value", value);
        json_field_text(s->w, "counts", quantity_counts(quantity, value, n, &s->notation, s->arena));
        json_close(s->w, '}');
}

static void gauge_description_write(const PilotSheet *s, Gauge g)
{
        const Text days = count_text(s, s->config->reports.second_score.us / SPAN_DAY.us);
        json_members(s->w, J_WORD("key", GAUGES[g].key), J_TEXT("title", WORDS(s, GAUGES[g].title)),
                     J_TEXT("definition", SAY(s, GAUGES[g].definition, { "days", days })));
}

/* clang-format off */
static void header_and_cautions_write(const PilotSheet *s)
{
        json_members(s->w, J_WORD("language", language_tag(s->notation.language)),
                     J_TEXT("currency", s->notation.currency), J_BOOL("has_links", s->has_links),
                     J_TEXT("from", tally_day_text(s->arena, MIN_OF(s->pilot.from, s->pilot.until - 1))),
                     J_TEXT("until", tally_day_text(s->arena, s->pilot.until - 1)));
        json_field_open(s->w, "cautions", '[');
        if (s->pilot.has_ended)
                json_put_text(s->w, WORDS(s, PHRASE("The comparison ends on the day before a control unit went live.")));
        if (!s->pilot.is_recorded[GAUGE_IN_TIME])
                json_put_text(s->w, WORDS(s, PHRASE("Units without alerts do not record calls, although they may make some.")));
        if (!s->pilot.is_recorded[GAUGE_KEPT])
                json_put_text(s->w, WORDS(s, PHRASE("No churn data is available.")));
        if (s->pilot.has_churn_gap)
                json_put_text(s->w, WORDS(s, PHRASE("Churn data is missing for part of the period, so those days are excluded from retention.")));
        for (Gauge g = 0; g < GAUGE_MAX; g++)
                if (s->pilot.effects[g].drift.low > 0 || s->pilot.effects[g].drift.high < 0)
                        json_put_text(s->w, SAY(s, PHRASE("Treat “%figure%” with caution: the units were already diverging before the pilot began."),
                                                { "figure", WORDS(s, GAUGES[g].title) }));
        json_close(s->w, ']');
}

static void method_notes_write(const PilotSheet *s)
{
        const PilotPlan *plan = &s->config->pilot;
        const PilotReturn *r = &s->pilot.roi;
        json_field_open(s->w, "method", '[');
        json_put_text(s->w, WORDS(s, PHRASE("The difference is the change in the live units minus the change in the control units over the same days. This assumes that both would have changed in the same way without the pilot.")));
        json_put_text(s->w, SAY(s, PHRASE("Ranges are 95%% confidence intervals, valid if the decision date was fixed in advance. They cover random variation among customers, not events that affected only one unit."), { 0 }));
        if (!isnan(r->gain.value))
                json_put_text(s->w, SAY(s, PHRASE("The gain is the difference in retention, multiplied by the value of %n% customers (%value%) and a margin of %margin%. This assumes that large and small customers respond in the same way, and that customers are not just leaving later. Later years are not counted."),
                                        { "value", amount_text(s, QUANTITY_MONEY, r->value) }, { "n", count_text(s, r->customers) },
                                        { "margin", amount_text(s, QUANTITY_SHARE, (double)plan->margin / 100) }));
        if (!isnan(r->gain.value + r->won))
                json_put_text(s->w, SAY(s, PHRASE("Reps reported %won% of new business with %n% of these customers. Some or all of it might have been won anyway, so it only raises the upper end of the range."),
                                        { "won", amount_text(s, QUANTITY_MONEY, r->won) }, { "n", count_text(s, r->buyers) }));
        if (!isnan(r->cost))
                json_put_text(s->w, SAY(s, PHRASE("The cost covers %recorded% recorded minutes, plus %minutes% for each of the %calls% calls with no recorded duration, at %rate% an hour. Refunds and the cost of running the service are not included."),
                                        { "recorded", count_text(s, r->minutes) }, { "minutes", count_text(s, plan->minutes) },
                                        { "calls", count_text(s, r->untimed) },
                                        { "rate", amount_text(s, QUANTITY_MONEY, (double)plan->hourly_rate) }));
        if (r->finding == FINDING_UNRECORDED && s->pilot.effects[GAUGE_KEPT].finding != FINDING_UNRECORDED)
                json_put_text(s->w, WORDS(s, PHRASE("To calculate the return, you need customer values and an hourly cost.")));
        json_close(s->w, ']');
}
/* clang-format on */

/* ---- pilot ------------------------------------------------------------------------------------------------------ */

static Text finding_text(const PilotSheet *s, const char *words, Quantity quantity, Estimate e)
{
        return SAY(s, words,
                   { "range", difference_text(s, quantity, e.low > 0 ? e.low : -e.high, e.low > 0 ? e.high : -e.low) });
}

static void effect_write(const PilotSheet *s, Gauge g)
{
        const PilotEffect *e = &s->pilot.effects[g];
        const Quantity quantity = GAUGES[g].quantity;
        json_open(s->w, '{');
        gauge_description_write(s, g);
        json_members(s->w, J_WORD("finding", FINDINGS[e->finding].key),
                     J_TEXT("words", finding_text(s, FINDINGS[e->finding].words, quantity, e->difference)));
        estimate_write(s, "difference", quantity, e->difference, true);
        estimate_write(s, "drift", quantity, e->drift, true);
        for (Arm arm = 0; arm <= ARM_LIVE; arm++) {
                json_field_open(s->w, ARMS[arm].key, '{');
                amount_write(s, "before", quantity, e->cells[arm][0].n, e->cells[arm][0].mean);
                amount_write(s, "since", quantity, e->cells[arm][1].n, e->cells[arm][1].mean);
                json_close(s->w, '}');
        }
        json_close(s->w, '}');
}

/* Plots the last figure that can be compared, which is the one closest to revenue. It deliberately does not pick the
 * figure that looks best. */
static void effect_plot(const PilotSheet *s)
{
        int g = GAUGE_MAX - 1;
        while (g >= 0 && isnan(s->pilot.effects[g].difference.value))
                g--;
        if (g < 0)
                return;
        const PilotEffect *e = &s->pilot.effects[g];
        const double since = e->cells[ARM_LIVE][1].mean, most = GAUGES[g].quantity == QUANTITY_SHARE ? 1 : INFINITY;
        double without[] = { e->difference.value, e->difference.high, e->difference.low };
        for (size_t i = 0; i < COUNT_OF(without); i++)
                without[i] = fmin(fmax(since - without[i], 0), most);
        const PlotPoint points[] = {
                { WORDS(s, PHRASE("with the pilot")), since },
                { WORDS(s, PHRASE("without the pilot (estimated)")), without[0], without[1], without[2] },
        };
        json_key(s->w, "plot");
        plot_write(s->w, &(Plot){ PLOT_BARS, WORDS(s, GAUGES[g].title), GAUGES[g].quantity, points, COUNT_OF(points) },
                   &s->notation);
}

/* Estimates are rounded so that they do not look like exact amounts. */
static double round_to_2_significant_digits(double amount)
{
        const double step = pow(10, floor(log10(fmax(fabs(amount), 10))) - 1);
        return round(amount / step) * step;
}

/* If it is too early for retention results, returns a sentence that says when they will be available; otherwise
 * TEXT_NONE. */
static Text retention_too_early_sentence(const PilotSheet *s)
{
        const Pilot *p = &s->pilot;
        const Text day = tally_day_text(s->arena, p->live_day + s->config->reports.second_score.us / SPAN_DAY.us);
        if (p->live_day == p->until || p->roi.customers > 0 || p->effects[GAUGE_KEPT].finding != FINDING_TOO_EARLY)
                return TEXT_NONE;
        return SAY(s, PHRASE("Retention results won't be available until %day%."),
                   { "day", localize_date(day, true, s->notation.language, s->arena) });
}

static Text roi_finding_text(const PilotSheet *s)
{
        const PilotReturn *r = &s->pilot.roi;
        const char *words = FINDINGS[r->finding].words;
        if (r->finding == FINDING_BETTER)
                words = PHRASE("a gain of %range%");
        else if (r->finding == FINDING_WORSE)
                words = PHRASE("a loss of %range%");
        return finding_text(s, words, QUANTITY_MONEY,
                            (Estimate){ .low = round_to_2_significant_digits(r->net.low),
                                        .high = round_to_2_significant_digits(r->net.high) });
}

int pilot_return_words(Store *store, const Config *config, const FigureQuery *query, const Notation *notation,
                       Arena *arena, Text *ret)
{
        PilotSheet s = { arena, NULL, config, *notation };
        const Zone *zone = s.config->zone;
        *ret = TEXT_NONE;
        if (config->reports.hides_kept) /* Both sentences qualify that figure. */
                return 0;
        *ret = WORDS(&s, PHRASE("Some of the revenue kept would have been kept even without a call."));
        if (!s.config->pilot.is_on || query->under.count || query->scope ||
            wall_since(query->until, query->from).us < 27 * SPAN_DAY.us)
                return 0;
        const int64_t until = zone_day(zone, wall_earlier(wall_sub(query->until, SPAN_SECOND), query->now)) + 1;
        int r = pilot_make(store, s.config, 0, until, query->now, arena, &s.pilot);
        if (r < 0)
                return r;
        const bool is_comparable = s.pilot.roi.finding >= FINDING_TOO_EARLY;
        if (is_comparable && s.pilot.live_day < s.pilot.until)
                *ret = SAY(&s,
                           PHRASE("Much of the revenue kept might have been kept anyway. Net result of the calls in "
                                  "the pilot: %finding%."),
                           { "finding", roi_finding_text(&s) });
        return r;
}

static void roi_write(const PilotSheet *s)
{
        const PilotReturn *r = &s->pilot.roi;
        const double stayed = s->pilot.effects[GAUGE_KEPT].difference.value * (double)r->customers;
        json_field_open(s->w, "roi", '{');
        json_members(s->w, J_WORD("finding", FINDINGS[r->finding].key), J_TEXT("words", roi_finding_text(s)));
        amount_write(s, "kept", QUANTITY_MONEY, r->customers, r->kept);
        amount_write(s, "anyway", QUANTITY_MONEY, r->customers, r->anyway);
        amount_write(s, "rest", QUANTITY_MONEY, r->customers, r->kept - r->anyway);
        amount_write(s, "stayed", QUANTITY_COUNT, r->customers,
                     r->finding == FINDING_BETTER ? round_to_2_significant_digits(stayed) : NAN);
        amount_write(s, "won", QUANTITY_MONEY, r->buyers, r->won);
        estimate_write(s, "gain", QUANTITY_MONEY, r->gain, false);
        amount_write(s, "cost", QUANTITY_MONEY, r->customers, r->cost);
        estimate_write(s, "net", QUANTITY_MONEY, r->net, false);
        amount_write(s, "break_even", QUANTITY_COUNT, r->customers, r->break_even);
        json_field_integer(s->w, "margin", s->config->pilot.margin);
        json_close(s->w, '}');
}

void pilot_report_write(const PilotSheet *s)
{
        bool has_shadow = false;
        json_open(s->w, '{');
        header_and_cautions_write(s);
        json_field_open(s->w, "units", '[');
        for (size_t i = 0; i < s->pilot.unit_count; i++) {
                const PilotUnit *u = &s->pilot.units[i];
                has_shadow |= u->arm == ARM_SHADOW;
                json_object(s->w, J_TEXT("name", u->name), J_WORD("mode", ARMS[u->arm].key),
                            J_TEXT("words", WORDS(s, ARMS[u->arm].words)), J_INTEGER("customers", u->customers),
                            J_TEXT("since", u->arm == ARM_LIVE ? tally_day_text(s->arena, u->live_day) : TEXT_NONE));
        }
        json_close(s->w, ']');
        json_members(s->w, J_BOOL("has_shadow", has_shadow), J_TEXT("outlook", retention_too_early_sentence(s)));
        json_field_integer(s->w, "unit_count", (int64_t)s->pilot.unit_count);
        json_field_open(s->w, "figures", '[');
        for (Gauge g = 0; g < GAUGE_MAX; g++)
                effect_write(s, g);
        json_close(s->w, ']');
        effect_plot(s);
        roi_write(s);
        method_notes_write(s);
        json_close(s->w, '}');
}

/* ---- baseline --------------------------------------------------------------------------------------------------- */

static void baseline_estimate_write(const PilotSheet *s, const char *key, Gauge g, Moments m, bool is_shown)
{
        const Quantity quantity = GAUGES[g].quantity;
        const Estimate e = quantity == QUANTITY_SHARE ? estimate_share((int64_t)m.sum, m.n) : estimate_mean(m);
        estimate_write(s, key, quantity, is_shown ? e : (Estimate){ m.n, NAN, NAN, NAN }, false);
}

static void baseline_gauge_write(const PilotSheet *s, Gauge g)
{
        const Moments all = s->pilot.before[g];
        json_open(s->w, '{');
        gauge_description_write(s, g);
        json_field_bool(s->w, "is_recorded", s->pilot.is_recorded[g]);
        baseline_estimate_write(s, "all", g, all, all.n > 0);
        estimate_write(s, "can_see", GAUGES[g].quantity, (Estimate){ all.n, pilot_can_see(g, all), NAN, NAN }, true);
        json_close(s->w, '}');
}

void pilot_baseline_write(const PilotSheet *s)
{
        const Pilot *p = &s->pilot;
        json_open(s->w, '{');
        header_and_cautions_write(s);
        json_field_open(s->w, "figures", '[');
        for (Gauge g = 0; g < GAUGE_MAX; g++)
                baseline_gauge_write(s, g);
        json_close(s->w, ']');
        json_field_open(s->w, "units", '[');
        for (size_t i = 0; i < p->unit_count; i++) {
                json_open(s->w, '{');
                json_members(s->w, J_TEXT("name", p->units[i].name),
                             J_INTEGER("customers", p->units[i].customers_before));
                for (Gauge g = 0; g < GAUGE_MAX; g++)
                        baseline_estimate_write(s, GAUGES[g].key, g, p->units[i].sides[g][0], p->units[i].is_shown[g]);
                json_close(s->w, '}');
        }
        json_close(s->w, ']');
        json_close(s->w, '}');
}
