/* definitions.c - what each figure is: in words for its readers, and for one case. */
#include <math.h>

#include "base/beside.h"
#include "definitions.h"

#include "case/deadline.h"
#include "resolution_figures.h"
#include "stats/figure_labels.h"
#include "store/reporting.h"

/* clang-format off */
const FigureKind FIGURE_KINDS[FIGURE_MAX] = {
        [FIGURE_IN_TIME] = { "in_time", QUANTITY_SHARE, PHRASE("contacted on time"),
                PHRASE("Share of deadlines met by contacting the customer or agreeing an appointment. Deadlines that are still running are not counted. A reopened case gets a new deadline.") },
        [FIGURE_IN_TIME_OWN] = { "in_time_own", QUANTITY_SHARE, PHRASE("on time, excluding system delays"),
                PHRASE("Share of deadlines met, excluding those where the alert was late or no rep had enough working hours to make the call.") },
        [FIGURE_WAIT] = { "wait", QUANTITY_SECONDS, PHRASE("time to first contact"),
                PHRASE("Median time from the response to the first contact or agreed appointment, including nights and weekends. Customers who are still waiting are included.") },
        [FIGURE_WORKING_WAIT] = { "working_wait", QUANTITY_SECONDS, PHRASE("time to first contact (working hours)"),
                PHRASE("Median time from the alert to the first contact or agreed appointment, counting only the rep's working hours.") },
        [FIGURE_RECOVERY] = { "recovery", QUANTITY_SHARE, PHRASE("recovered"),
                PHRASE("Cases closed as recovered, as a share of those closed as recovered, partly recovered or lost.") },
        [FIGURE_SECOND_SCORE] = { "second_score", QUANTITY_SCORE, PHRASE("second score"),
                PHRASE("Average score (0 to 10) that customers gave in their next response after being contacted.") },
        [FIGURE_SCORE_CHANGE] = { "score_change", QUANTITY_CHANGE, PHRASE("change in score"),
                PHRASE("The second score minus the first. Low scores tend to rise anyway, and only a control unit can show by how much.") },
        [FIGURE_KEPT] = { "kept", QUANTITY_MONEY, PHRASE("revenue kept"),
                PHRASE("Value of accounts whose latest case was recovered, or partly recovered and confirmed. By default, an account counts once per period, so periods cannot be added together. Amounts entered at closing are capped at the account's value.") },
        [FIGURE_AT_RISK] = { "at_risk", QUANTITY_MONEY, PHRASE("revenue at risk"),
                PHRASE("Value of accounts with a case that is open, or was closed after the customer said it was not resolved. It also includes accounts whose latest case was partly recovered or has no known outcome. A reopened case stays in its original period.") },
        [FIGURE_LOST] = { "lost", QUANTITY_MONEY, PHRASE("revenue lost from new cases"),
                PHRASE("Revenue lost from cases opened in this period, even if the loss came later.") },
        [FIGURE_COST] = { "cost", QUANTITY_MONEY, PHRASE("revenue lost or at risk"),
                PHRASE("Revenue at risk plus revenue lost from new cases. Causes are ranked by this figure.") },
        /* in every grouping: a territory may be one person */
        [FIGURE_CONFIRMED] = { "confirmed", QUANTITY_SHARE, PHRASE("contacts verified by customer"),
                PHRASE("Of the customers who replied, the share who confirmed that they were contacted. Hidden if there are fewer than 20 replies."),
                .at_least = 20 },
        [FIGURE_RESOLUTION] = { "resolution", QUANTITY_SECONDS, PHRASE("time to resolve"),
                PHRASE("Median time from the response to closing the case, for customers who were contacted. Cases that are still open are included.") },
        [FIGURE_RESOLVED_IN_TIME] = { "resolved_in_time", QUANTITY_SHARE, PHRASE("resolved on time"),
                PHRASE("Share of cases closed without missing a resolution deadline. Every missed deadline counts, even if it was later extended or the case was reopened.") },
        [FIGURE_RECOVERY_CONFIRMED] = { "recovery_confirmed", QUANTITY_SHARE, PHRASE("confirmed by customer"),
                PHRASE("Of the customers we asked, the share who said their problem was resolved. Customers who did not reply count as unconfirmed.") },
        [FIGURE_ANSWERED] = { "answered", QUANTITY_SHARE, PHRASE("reply rate"),
                PHRASE("Of the customers we asked, the share who replied yes or no.") },
        [FIGURE_KEPT_CONFIRMED] = { "kept_confirmed", QUANTITY_MONEY, PHRASE("revenue kept (confirmed by customer)"),
                PHRASE("Revenue kept from customers who confirmed that their problem was resolved.") },
        [FIGURE_RESOLVED_FIRST_TIME] = { "resolved_first_time", QUANTITY_SHARE, PHRASE("resolved first time"),
                PHRASE("Of the customers who replied, the share who never said “not resolved”.") },
        [FIGURE_SAID_NO] = { "said_no", QUANTITY_SHARE, PHRASE("replied “not resolved”"),
                PHRASE("Of the customers we asked, the share who said “not resolved” at least once, even if they later said yes.") },
        [FIGURE_NOT_ASKED] = { "not_asked", QUANTITY_SHARE, PHRASE("not asked to confirm"),
                PHRASE("Share of cases marked resolved where the customer has not been asked to confirm.") },
        [FIGURE_LOST_EARLIER] = { "lost_earlier", QUANTITY_MONEY, PHRASE("revenue lost from earlier cases"),
                PHRASE("The part of “Revenue lost” that comes from cases opened before this period.") },
        [FIGURE_LOST_IN_PERIOD] = { "lost_in_period", QUANTITY_MONEY, PHRASE("revenue lost"),
                PHRASE("Value of accounts lost in this period, whenever their cases were opened. For the next 12 months, new cases only count the value that remains after the loss.") },
};
/* clang-format on */

bool fact_was_promised(const Fact *f)
{
        return f->mode == MODE_LIVE || f->mode == MODE_TOO_OLD;
}

static bool has_deadline(const Fact *f)
{
        return !f->is_history || f->is_reopening;
}

bool fact_is_met_by_appointment(const Fact *f)
{
        const WallTime met_at = f->deadline.met_at;
        return wall_is_set(met_at) && (!wall_is_set(f->reached_at) || wall_before(met_at, f->reached_at));
}

bool fact_is_excused(const Fact *f)
{
        return has_deadline(f) && wall_is_set(f->deadline.waived_at);
}

bool fact_is_delayed(const Fact *f)
{
        const bool was_late = f->mode == MODE_TOO_OLD || f->our_delay.us > 15 * SPAN_MINUTE.us;
        return was_late && has_deadline(f) && !f->is_reopening;
}

Fact fact_of_deadline(const Fact *f, size_t index)
{
        const Deadline *d = &f->deadlines.items[index];
        const bool is_formers = deadline_spares_rep(d) && d->former.data;
        Fact part = *f;
        part.deadline = *d;
        part.is_reopening = index > 0;
        part.asked_at = d->asked_at;
        part.rep = is_formers ? d->former : d->rep;
        part.unit = is_formers ? d->former_unit : d->unit;
        return part;
}

static double seconds_between(WallTime from, WallTime until)
{
        return (double)MAX_OF(wall_since(until, from).us / SPAN_SECOND.us, INT64_C(0));
}

static void times_value(const Fact *f, WallTime now, double *v)
{
        const Deadline *d = &f->deadline;
        const bool is_met = wall_is_set(d->met_at);
        v[FIGURE_WAIT] = seconds_between(d->asked_at, is_met ? d->met_at : now);
        if (!is_met && !wall_before(d->due_at, now))
                return;
        const bool is_own = !fact_is_delayed(f) && (!deadline_spares_rep(d) || d->former.data);
        v[FIGURE_IN_TIME] = deadline_is_met_in_time(d);
        if (is_own)
                v[FIGURE_IN_TIME_OWN] = v[FIGURE_IN_TIME];
        if (is_met && d->worked.is_known)
                v[FIGURE_WORKING_WAIT] = d->worked.number;
        else if (is_met && !f->is_reopening && f->worked.is_known)
                v[FIGURE_WORKING_WAIT] = MAX_OF(f->worked.number - (double)f->our_delay.us / 1e6, 0.0);
        else if (!is_met && is_own)
                v[FIGURE_WORKING_WAIT] = INFINITY;
}

static void resolution_value(const Fact *f, WallTime now, double *v)
{
        const WallTime end = wall_is_set(f->closed_at) ? f->closed_at : now;
        if (wall_is_set(f->reached_at) && !f->is_history)
                v[FIGURE_RESOLUTION] = seconds_between(f->asked_at, end);
}

Fact fact_of_attempt(const Fact *f, size_t index, FactPart part)
{
        const Resolution *r = &f->resolutions.items[index];
        const bool is_missers = part == PART_MISS && r->missed_by.data;
        Fact copy = *f;
        copy.attempt = index;
        copy.rep = is_missers ? r->missed_by : r->rep;
        copy.unit = is_missers ? r->missed_unit : r->unit;
        copy.spares_rep = is_missers && r->spares_rep;
        return copy;
}

bool fact_has_no(const Fact *f, WallTime now)
{
        return resolution_answer(&f->resolutions.items[f->attempt], now) == CUSTOMER_REJECTS;
}

ContactAge fact_contact_age(const Fact *f, WallTime now)
{
        const int64_t days = wall_since(now, f->contacted_since).us / SPAN_DAY.us;
        return days < 7 ? AGE_WEEK : days < 30 ? AGE_MONTH : AGE_OLDER;
}

bool fact_is_unresolved(const Fact *f, WallTime now)
{
        return wall_is_set(f->contacted_since) && wall_is_set(f->resolve_by) && wall_before(f->resolve_by, now);
}

RevenueCase fact_revenue(const Fact *f, RevenueRole role, WallTime now)
{
        RevenueCase c = revenue_case_of(f, role);
        if (f->resolutions.count > 0) {
                const CaseStage stage = case_stage(f, now);
                c.has_answer_figure = stage >= STAGE_SILENT || fact_first_no(f, now);
                c.is_confirmed = stage == STAGE_CONFIRMED;
        }
        return c;
}

double revenue_figure(const RevenueCase *c, FigureId id)
{
        if (id == FIGURE_LOST_IN_PERIOD)
                return c->is_lost_in_period && c->worth > 0 ? c->worth : NAN;
        if (c->role == REVENUE_EARLIER_LOSS)
                return id == FIGURE_LOST_EARLIER && c->worth > 0 ? c->worth : NAN;
        if (isnan(c->worth) || id == FIGURE_LOST_EARLIER ||
            (id == FIGURE_KEPT_CONFIRMED ? !c->has_answer_figure : c->class == VALUE_CLASS_MAX))
                return NAN;
        const bool adds = id == FIGURE_COST      ? c->class != VALUE_KEPT
                          : id == FIGURE_LOST    ? c->class == VALUE_LOST
                          : id == FIGURE_AT_RISK ? c->class == VALUE_AT_RISK
                                                 : c->class == VALUE_KEPT && (id == FIGURE_KEPT || c->is_confirmed);
        return adds ? c->worth : 0;
}

void fact_values(const Fact *f, FactPart parts, WallTime now, double ret[static FIGURE_MAX])
{
        for (int i = 0; i < FIGURE_MAX; i++)
                ret[i] = NAN;
        const bool deadline_counts = has_deadline(f) && !fact_is_excused(f);
        if ((parts & PART_DEADLINE) && deadline_counts)
                times_value(f, now, ret);
        if (parts & PART_ATTEMPT)
                resolution_values(f, now, ret);
        if (parts & PART_MISS)
                ret[FIGURE_RESOLVED_IN_TIME] = 0;
        if (!(parts & PART_CASE))
                return;
        resolution_value(f, now, ret);
        if (f->outcome <= OUTCOME_LOST)
                ret[FIGURE_RECOVERY] = f->outcome == OUTCOME_RECOVERED;
        if (f->second_score.is_known && wall_is_set(f->reached_at) && wall_before(f->reached_at, f->second_at)) {
                ret[FIGURE_SECOND_SCORE] = f->second_score.number;
                ret[FIGURE_SCORE_CHANGE] = f->score.is_known ? f->second_score.number - f->score.number : NAN;
        }
        if (f->confirmation > CONFIRMATION_ASKED && wall_is_set(f->reached_at))
                ret[FIGURE_CONFIRMED] = f->confirmation == CONFIRMATION_YES;
}

bool fact_value(const Fact *fact, FigureId id, WallTime now, double *ret)
{
        double values[FIGURE_MAX];
        fact_values(fact, PART_BOTH, now, values);
        *ret = values[id];
        return !isnan(*ret);
}

static FunnelView subset_funnel_view(Subset subset)
{
        return (FunnelView)((subset - SUBSET_FUNNEL) / FUNNEL_ITEM_MAX);
}

static FunnelItem subset_funnel_item(Subset subset)
{
        return (FunnelItem)((subset - SUBSET_FUNNEL) % FUNNEL_ITEM_MAX);
}

static FigureKind subset_kind(Subset subset)
{
        static const FigureKind COUNTS[SUBSET_MAX] = {
                [SUBSET_CASES] = { "cases", .title = PHRASE("Cases") },
                [SUBSET_MISSED] = { "missed", .title = PHRASE("Missed deadlines") },
                [SUBSET_DELAYED] = { "delayed", .title = PHRASE("Late alerts") },
                [SUBSET_EXCUSED] = { "excused", .title = PHRASE("No call needed") },
                [SUBSET_NOES] = { "noes", .title = PHRASE("“Not resolved” replies") },
                [SUBSET_RESOLUTIONS_MISSED] = { "resolutions-missed", .title = PHRASE("Missed resolution deadlines") },
                [SUBSET_WAITING] = { "waiting", .title = PHRASE("Waiting for a call") },
                [SUBSET_OVERDUE] = { "overdue", .title = PHRASE("Call overdue") },
                [SUBSET_CONTACTED] = { "contacted", .title = PHRASE("Contacted") },
                [SUBSET_UNRESOLVED] = { "unresolved", .title = PHRASE("Resolution overdue") },
                [SUBSET_CONTACTED_BY_AGE + AGE_WEEK] = { "contacted-week", .title = PHRASE("Still open, contacted in the last 7 days") },
                [SUBSET_CONTACTED_BY_AGE + AGE_MONTH] = { "contacted-month", .title = PHRASE("Still open, contacted 7 to 29 days ago") },
                [SUBSET_CONTACTED_OLDER] = { "contacted-older", .title = PHRASE("Still open, contacted 30 or more days ago") },
        };
        if (subset >= SUBSET_FUNNEL && subset < SUBSET_WAITING)
                return (FigureKind){ funnel_item_key(subset_funnel_view(subset), subset_funnel_item(subset)),
                                     .title = funnel_item_title(subset_funnel_item(subset)) };
        return subset < SUBSET_CASES ? FIGURE_KINDS[subset] : COUNTS[subset];
}

/* Staff must not learn which contacts were sampled for confirmation. */
bool subset_parse(Text key, Subset *ret)
{
        for (Subset subset = 0; subset < SUBSET_MAX; subset++)
                if (subset != (Subset)FIGURE_CONFIRMED && text_is(key, subset_kind(subset).key)) {
                        *ret = subset;
                        return true;
                }
        return false;
}

const char *subset_key(Subset subset)
{
        return subset_kind(subset).key;
}

const char *subset_title(Subset subset)
{
        return subset_kind(subset).title;
}

bool subset_is_money(Subset subset)
{
        return subset < SUBSET_CASES && FIGURE_KINDS[subset].quantity == QUANTITY_MONEY;
}

FactPart subset_part(Subset subset)
{
        const bool counts_deadlines = subset < SUBSET_CASES ? subset <= (Subset)FIGURE_WORKING_WAIT
                                                            : subset >= SUBSET_MISSED && subset <= SUBSET_EXCUSED;
        const bool counts_attempts = subset == (Subset)FIGURE_RECOVERY_CONFIRMED || subset == (Subset)FIGURE_ANSWERED ||
                                     (subset >= (Subset)FIGURE_RESOLVED_FIRST_TIME && subset < SUBSET_CASES) ||
                                     subset == SUBSET_NOES;
        if (subset == (Subset)FIGURE_RESOLVED_IN_TIME || subset == SUBSET_RESOLUTIONS_MISSED)
                return subset == SUBSET_RESOLUTIONS_MISSED ? PART_MISS : PART_ATTEMPT | PART_MISS;
        return counts_deadlines ? PART_DEADLINE : counts_attempts ? PART_ATTEMPT : PART_CASE;
}

bool fact_is_in(const Fact *f, FactPart parts, Subset subset, WallTime now)
{
        double values[FIGURE_MAX];
        if (subset == SUBSET_UNRESOLVED)
                return fact_is_unresolved(f, now);
        if (subset >= SUBSET_CONTACTED)
                return wall_is_set(f->contacted_since) &&
                       (subset == SUBSET_CONTACTED || subset == SUBSET_CONTACTED_BY_AGE + fact_contact_age(f, now));
        if (subset >= SUBSET_WAITING)
                return wall_is_set(f->waits_until) && (subset == SUBSET_WAITING || wall_before(f->waits_until, now));
        if (!fact_was_promised(f))
                return false;
        if (subset == SUBSET_CASES)
                return true;
        if (subset >= SUBSET_FUNNEL)
                return funnel_items(f, subset_funnel_view(subset), now) >> subset_funnel_item(subset) & 1;
        if (subset >= SUBSET_NOES)
                return subset == SUBSET_RESOLUTIONS_MISSED || fact_has_no(f, now);
        fact_values(f, parts, now, values);
        if (subset < SUBSET_CASES)
                return !isnan(values[subset]);
        if (subset == SUBSET_MISSED)
                return values[FIGURE_IN_TIME] < 1;
        return subset == SUBSET_DELAYED ? fact_is_delayed(f) : fact_is_excused(f);
}

bool figures_have_amounts(const Figures *figures)
{
        return figures->of[FIGURE_COST].moments.n + figures->of[FIGURE_LOST_IN_PERIOD].moments.n > 0;
}

void figure_write(JsonWriter *w, const Figures *figures, FigureId id, const Notation *notation)
{
        const Figure *f = &figures->of[id];
        const Quantity quantity = FIGURE_KINDS[id].quantity;
        const Estimate e = f->is_enough ? f->estimate : (Estimate){ f->estimate.n, NAN, NAN, NAN };
        CLEANUP(arena_freep) Arena *words = arena_new(256);
        json_open(w, '{');
        json_members(w, J_INTEGER("n", e.n), J_BOOL("is_enough", f->is_enough));
        json_field_number(w, "value", e.value);
        json_field_number(w, "low", e.low);
        json_field_number(w, "high", e.high);
        if (quantity == QUANTITY_SHARE)
                json_field_number(w, "part", f->is_enough || f->shows_part ? f->moments.sum : NAN);
        json_members(w, J_TEXT("text", quantity_text(quantity, e.value, notation, words)),
                     J_TEXT("range", quantity_range(quantity, e.low, e.high, notation, words)));
        json_close(w, '}');
}

Text figure_counts(const Figure *f, Quantity quantity, const Notation *notation, Arena *arena)
{
        if (!f->is_enough && !f->shows_part)
                return TEXT_NONE;
        return quantity_counts(quantity, f->estimate.value, f->estimate.n, notation, arena);
}

Text figure_basis(const Figures *figures, FigureId id, const Notation *notation, Arena *arena)
{
        const Figure *f = &figures->of[id];
        const Text counts = figure_counts(f, FIGURE_KINDS[id].quantity, notation, arena);
        if (!counts.data || !f->is_enough || subset_part((Subset)id) != PART_DEADLINE)
                return counts;
        return phrase_with(arena, notation->language, PHRASE("%part% of %n% deadlines"),
                           { "part", localize_whole(f->moments.sum, notation, arena) },
                           { "n", localize_whole((double)f->moments.n, notation, arena) });
}

void figures_write(JsonWriter *w, const Figures *figures, const Notation *notation)
{
        figures_write_labelled(w, figures, NULL, TEXT_NONE, notation);
}

void figures_write_labelled(JsonWriter *w, const Figures *figures, const char *key, Text label, const Notation *notation)
{
        give_way(); /* there may be thousands of groups */
        json_members(w, J_TEXT("name", figures->name), J_INTEGER("cases", figures->cases),
                     J_INTEGER("excused", figures->excused), J_INTEGER("delayed", figures->delayed),
                     J_INTEGER("waiting", figures->waiting), J_INTEGER("overdue", figures->overdue),
                     J_INTEGER("claimed", figures->claimed), J_INTEGER("sampled", figures->sampled));
        for (FigureId id = 0; id < FIGURE_MAX; id++) {
                json_key(w, FIGURE_KINDS[id].key);
                figure_write(w, figures, id, notation);
                if (key && id == FIGURE_CONFIRMED) /* its published place among the CSV columns */
                        json_field_text(w, key, label);
                if (id == FIGURE_KEPT_CONFIRMED) /* likewise */
                        json_members(w, J_INTEGER("contacted", figures->contacted), J_INTEGER("unresolved", figures->unresolved),
                                     J_INTEGER("contacted_week", figures->contacted_by_age[AGE_WEEK]),
                                     J_INTEGER("contacted_month", figures->contacted_by_age[AGE_MONTH]),
                                     J_INTEGER("contacted_older", figures->contacted_by_age[AGE_OLDER]));
                if (id == FIGURE_NOT_ASKED)
                        json_members(w, J_INTEGER("noes", figures->noes), J_INTEGER("resolutions_missed", figures->resolutions_missed));
        }
        const Figure *in_time = &figures->of[FIGURE_IN_TIME];
        const bool hides_missed = !in_time->is_enough && !in_time->shows_part && in_time->moments.n > 0;
        json_field_number(w, "missed", hides_missed ? NAN : (double)in_time->moments.n - in_time->moments.sum);
        const bool shows_losses = figures->of[FIGURE_LOST].is_enough && figures->of[FIGURE_LOST_IN_PERIOD].is_enough;
        json_field_number(w, "lost_later", shows_losses ? figures->lost_later : NAN);
}

void figures_funnel_write(JsonWriter *w, const FigureTable *table, int64_t at_least, const Notation *notation)
{
        CLEANUP(arena_freep) Arena *words = arena_new(256);
        const Figure *first = &table->all.of[FIGURE_RESOLVED_FIRST_TIME];
        const Text counts = figure_counts(first, QUANTITY_SHARE, notation, words);
        Text first_time = TEXT_NONE;
        if (counts.data)
                first_time = phrase_with(words, notation->language,
                                         PHRASE("Of the customers who replied, %counts% said yes the first time."), { "counts", counts });
        for (FunnelView view = 0; view < FUNNEL_VIEW_MAX; view++)
                funnel_write(w, &table->funnel, view, at_least, first_time, notation);
}

/* The figures about customers' replies need a question, and those about exceptions need an exception. */
static bool is_irrelevant(const Figures *figures, FigureId id)
{
        if (id == FIGURE_LOST) /* It usually equals all revenue lost. */
                return fabs(figures->of[id].moments.sum - figures->of[FIGURE_LOST_IN_PERIOD].moments.sum) < 0.005 &&
                       figures->of[FIGURE_LOST_EARLIER].moments.n == 0;
        if (id < FIGURE_RECOVERY_CONFIRMED || id == FIGURE_LOST_IN_PERIOD)
                return false;
        return figures->of[id >= FIGURE_NOT_ASKED ? id : FIGURE_ANSWERED].moments.n == 0;
}

void definitions_write(JsonWriter *w, const Config *config, const Figures *figures, const Figures *earlier,
                       const Notation *notation)
{
        CLEANUP(arena_freep) Arena *words = arena_new(1024);
        json_field_open(w, "definitions", '[');
        for (FigureId id = 0; id < FIGURE_MAX; id++) {
                const FigureKind *kind = &FIGURE_KINDS[id];
                json_open(w, '{');
                json_members(w, J_WORD("key", kind->key), J_WORD("title", phrase(notation->language, kind->title)),
                             J_WORD("definition", phrase(notation->language, kind->definition)));
                json_field_bool(w, "is_hidden", figure_is_off(config, figures, id) || is_irrelevant(figures, id));
                json_field_text(w, "basis", figure_basis(figures, id, notation, words));
                const Figure *now = &figures->of[id], *then = &earlier->of[id];
                const bool has_trend = now->is_enough && then->is_enough && kind->quantity != QUANTITY_MONEY;
                json_field_text(w, "trend", has_trend ? text_from(estimate_trend(then->estimate, now->estimate)) : TEXT_NONE);
                json_key(w, "figure");
                figure_write(w, figures, id, notation);
                json_key(w, "earlier");
                figure_write(w, earlier, id, notation);
                json_close(w, '}');
        }
        json_close(w, ']');
}
