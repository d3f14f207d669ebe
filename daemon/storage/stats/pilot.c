#include "stats/pilot.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>

#include "stats/ledger.h"

enum {
        DAYS_MAX = 3660,
        STRAYS_IN_A_ROW = 2,
        STRAYS = 10 /* one in so many of a unit's customers may be in another mode than the unit */
};

/* Customers in each of the four groups: of fewer a mean has no bell curve. Few leave, so that takes more. */
static const int64_t LEAST[GAUGE_MAX] = {
        [GAUGE_IN_TIME] = 30, [GAUGE_WAIT] = 30, [GAUGE_SECOND_SCORE] = 30, [GAUGE_KEPT] = 100
};

/* A difference that is surely smaller is none worth a word. The sign says which way is better. */
static const double MATTERS[GAUGE_MAX] = {
        [GAUGE_IN_TIME] = 0.02, [GAUGE_WAIT] = -3600, [GAUGE_SECOND_SCORE] = 0.2, [GAUGE_KEPT] = 0.02
};

typedef struct DayRange {
        int64_t from, until;
} DayRange;

typedef struct Piloting {
        const Config *config;
        Pilot *pilot;
        int64_t from, ends; /* as asked; when the first control unit went live */
        size_t unit_capacity;
        Moments days[ARM_LIVE][GAUGE_MAX][DAYS_MAX]; /* from `from` on */
        int64_t control_customers[DAYS_MAX];         /* likewise */
        Moments kept[DAYS_MAX];                      /* likewise, of all units */
        DayRange churn;                              /* the days that have churn data */
        bool is_in_return[DAYS_MAX];                 /* the days of the unit at hand that count for the return */
        Ledger *ledger;                              /* of those days' customers */
} Piloting;

static double mean_of(Moments m)
{
        return m.n > 0 ? m.sum / (double)m.n : NAN;
}

double pilot_can_see(Gauge gauge, Moments before)
{
        const double normal_80 = 0.8416212335729143, variance = moments_variance(before);
        return before.n / 2 >= LEAST[gauge] && variance > 0
                       ? (NORMAL_95 + normal_80) * sqrt(8 * variance / (double)before.n)
                       : NAN;
}

/* ---- units ------------------------------------------------------------------------------------------------------ */

static int64_t middle_day(const PilotUnit *u)
{
        return (u->first_day + u->live_day) / 2;
}

/* The day with the most live customers from it on, less the others: a stray case of the catch-all makes no unit live. */
static int64_t live_day_of(const FollowedDay *days, int count, int64_t otherwise)
{
        int64_t lead = 0, most = STRAYS_IN_A_ROW, day = otherwise;
        for (int i = count - 1; i >= 0; i--) {
                lead += 2 * days[i].live - days[i].customers;
                if (lead > most) {
                        most = lead;
                        day = days[i].day;
                }
        }
        return day;
}

/* By what its routes said of its customers, not by what they say today. */
static void arm_find(Piloting *k, const FollowedDay *days, int count, PilotUnit *u)
{
        int64_t control = 0, live = 0; /* before it went live, if it did */
        u->first_day = days[0].day;
        u->live_day = live_day_of(days, count, k->pilot->until);
        for (int i = 0; i < count && days[i].day < u->live_day; i++) {
                control += days[i].control;
                live += days[i].live;
                u->customers_before += days[i].customers;
        }
        const bool is_live = u->live_day < k->pilot->until;
        u->arm = live * STRAYS > u->customers_before                                   ? ARM_MIXED
                 : control * STRAYS > u->customers_before || (control > 0 && !is_live) ? ARM_CONTROL
                 : is_live                                                             ? ARM_LIVE
                                                                                       : ARM_SHADOW;
        if (u->arm == ARM_CONTROL)
                k->ends = MIN_OF(k->ends, u->live_day);
}

/* All of a live unit's customers count, called or not: to pick those who were would pick the easy ones. */
static void day_add(Piloting *k, const FollowedDay *d, PilotUnit *u)
{
        const bool is_since = d->day >= u->live_day;
        const bool has_churn_data = d->day >= k->churn.from && d->day < k->churn.until;
        PilotReturn *roi = &k->pilot->roi;
        u->customers += d->customers;
        k->control_customers[d->day - k->from] += u->arm == ARM_CONTROL ? d->customers : 0;
        for (Gauge g = 0; g < GAUGE_MAX; g++) {
                const Moments m = { d->of[g].n, d->of[g].sum.number, d->of[g].squares.number };
                if (g == GAUGE_KEPT && !has_churn_data)
                        continue;
                if (g == GAUGE_KEPT)
                        moments_join(&k->kept[d->day - k->from], m);
                moments_join(&u->sides[g][is_since], m);
                if (!is_since)
                        moments_join(&u->halves[g][d->day >= middle_day(u)], m);
                if (u->arm < ARM_LIVE)
                        moments_join(&k->days[u->arm][g][d->day - k->from], m);
        }
        const bool is_watched = !k->pilot->is_recorded[GAUGE_KEPT] ||
                                (has_churn_data && d->of[GAUGE_KEPT].n == d->ended); /* pilot.left may be newer */
        if (u->arm != ARM_LIVE || !is_since || !is_watched)
                return;
        k->is_in_return[d->day - k->from] = true;
        roi->customers += d->ended;
        roi->minutes += d->minutes;
        roi->untimed += d->untimed;
        roi->value += d->value.number;
        roi->kept += d->value_kept.number;
        roi->buyers += d->buyers;
        roi->won += d->won.number;
}

static void unit_add(Piloting *k, Text name, const FollowedDay *days, int count, Arena *arena)
{
        Pilot *p = k->pilot;
        p->units = arena_grow(arena, p->units, p->unit_count, &k->unit_capacity, sizeof(PilotUnit));
        PilotUnit *u = &p->units[p->unit_count++];
        *u = (PilotUnit){ .name = name };
        arm_find(k, days, count, u);
        memset(k->is_in_return, 0, sizeof(k->is_in_return));
        for (int i = 0; i < count; i++)
                day_add(k, &days[i], u);
        p->from = MIN_OF(p->from, u->first_day);
        if (u->arm == ARM_LIVE && u->customers_before > 0)
                p->live_day = MIN_OF(p->live_day, u->live_day);
}

static int value_add(const void *row, void *userdata)
{
        const FollowedValue *followed = row;
        const Piloting *k = userdata;
        RevenueCase c = revenue_case_of(&followed->fact, REVENUE_IN_PERIOD);
        c.lost_at = (WallTime){ (k->pilot->until + 1) * SPAN_DAY.us }; /* churn data does not say when a customer left */
        return k->is_in_return[followed->day - k->from] ? ledger_add(k->ledger, c) : 0;
}

static void values_sum(Ledger *ledger, PilotReturn *roi)
{
        roi->value = roi->kept = 0;
        ledger_sort(ledger);
        for (size_t first = 0, size = 0; first < ledger->count; first += size) {
                size = ledger_group_size(ledger, first);
                const GroupRevenue account = group_revenue(ledger->cases + first, size, false);
                roi->value += account.value;
                roi->kept += account.status == VALUE_KEPT ? account.value : 0;
        }
}

static int units_read(Piloting *k, Store *store, WallTime now, Arena *arena)
{
        CLEANUP(arena_freep) Arena *rows = arena_new(1 << 16);
        CLEANUP(ledger_done) Ledger ledger = { 0 };
        Text name = TEXT("");
        int r = 0;
        k->ledger = &ledger;
        for (; r >= 0; arena_reset(rows)) {
                FollowedDay *days;
                r = store_followed_days(store, name, k->from, k->pilot->until, now, rows, &days);
                if (r > 0)
                        unit_add(k, name, days, r, arena);
                if (r > 0 && !k->config->reports.is_value_per_case && memchr(k->is_in_return, true, DAYS_MAX))
                        r = store_followed_values(store, name, k->from, k->pilot->until, now, value_add, k);
                if (r >= 0)
                        r = store_followed_unit(store, name, arena, &name);
        }
        if (!k->config->reports.is_value_per_case)
                values_sum(&ledger, &k->pilot->roi);
        k->ledger = NULL;
        return r == -ENOENT ? 0 : r;
}

/* ---- the difference in differences ------------------------------------------------------------------------------ */

static Moments days_sum(const Piloting *k, Arm arm, Gauge g, int64_t from, int64_t until)
{
        Moments sum = { 0 };
        for (int64_t day = from; day < until; day++)
                moments_join(&sum, k->days[arm][g][day - k->from]);
        return sum;
}

/* Sums over the units, each times its weight. */
typedef struct Contrast {
        PilotCell live[2], control[2];
        double variance;          /* of the live side */
        double weights[DAYS_MAX]; /* of one control customer of that day: units share them */
        int64_t from, first_cut, last_cut, until;
} Contrast;

/* A live unit before and since a day, and the control units on the same days. */
typedef struct Pairing {
        int64_t bounds[3];
        const Moments *own;
        Moments control[2];
} Pairing;

/* is_drift: the halves of the time before. False: either has too few on a side. */
static bool pairing_of(const Piloting *k, Gauge g, const PilotUnit *u, bool is_drift, Pairing *ret)
{
        const int64_t at_least = k->config->reports.at_least;
        bool is_enough = u->arm == ARM_LIVE;
        *ret = is_drift ? (Pairing){ { u->first_day, middle_day(u), u->live_day }, u->halves[g] }
                        : (Pairing){ { u->first_day, u->live_day, k->pilot->until }, u->sides[g] };
        for (int side = 0; side < 2 && is_enough; side++) {
                ret->control[side] = days_sum(k, ARM_CONTROL, g, ret->bounds[side], ret->bounds[side + 1]);
                is_enough = ret->own[side].n >= at_least && ret->control[side].n >= MAX_OF(at_least, LEAST[g]);
        }
        return is_enough;
}

static void contrast_add(const Piloting *k, const Pairing *unit, Contrast *c)
{
        const Moments *own = unit->own, *control = unit->control;
        const int64_t *bounds = unit->bounds;
        const double weight = (double)own[1].n;
        for (int side = 0; side < 2; side++) {
                c->live[side].n += own[side].n;
                c->live[side].mean += weight * mean_of(own[side]);
                c->control[side].mean += weight * mean_of(control[side]);
                c->variance += weight * weight * moments_variance(own[side]) / (double)own[side].n;
                for (int64_t day = bounds[side]; day < bounds[side + 1]; day++)
                        c->weights[day - k->from] += (side ? -weight : weight) / (double)control[side].n;
        }
        c->from = MIN_OF(c->from, bounds[0]);
        c->first_cut = MIN_OF(c->first_cut, bounds[1]);
        c->last_cut = MAX_OF(c->last_cut, bounds[1]);
        c->until = MAX_OF(c->until, bounds[2]);
}

static double control_variance(const Piloting *k, Gauge g, const Contrast *c, int64_t from, int64_t until)
{
        double squares = 0;
        for (int64_t i = from - k->from; i < until - k->from; i++)
                squares += (double)k->days[ARM_CONTROL][g][i].n * c->weights[i] * c->weights[i];
        return squares * moments_variance(days_sum(k, ARM_CONTROL, g, from, until));
}

/* cells: become the four means of which it is the difference; NULL: the drift is asked for. */
static Estimate difference_of(const Piloting *k, Gauge g, PilotCell (*cells)[2])
{
        const Pilot *p = k->pilot;
        Contrast c = { .from = p->until, .first_cut = p->until };
        Pairing unit;
        for (size_t i = 0; i < p->unit_count; i++)
                if (pairing_of(k, g, &p->units[i], !cells, &unit))
                        contrast_add(k, &unit, &c);
        if (c.live[0].n < LEAST[g] || c.live[1].n < LEAST[g] || !k->pilot->is_recorded[g])
                return (Estimate){ 0, NAN, NAN, NAN };
        const double weight = (double)c.live[1].n;
        c.control[0].n = days_sum(k, ARM_CONTROL, g, c.from, c.last_cut).n;
        c.control[1].n = days_sum(k, ARM_CONTROL, g, c.first_cut, c.until).n;
        c.variance +=
                control_variance(k, g, &c, c.from, c.first_cut) + control_variance(k, g, &c, c.first_cut, c.until);
        for (int side = 0; cells && side < 2; side++) {
                cells[ARM_LIVE][side] = (PilotCell){ c.live[side].n, c.live[side].mean / weight };
                cells[ARM_CONTROL][side] = (PilotCell){ c.control[side].n, c.control[side].mean / weight };
        }
        const double value = (c.live[1].mean - c.live[0].mean - c.control[1].mean + c.control[0].mean) / weight;
        /* That all were alike so far is no certainty. */
        const double half = c.variance > 0 ? NORMAL_95 * sqrt(c.variance) / weight : NAN;
        return (Estimate){ c.live[1].n, value, value - half, value + half };
}

/* As they are, for when there is no difference to be told. */
static void cells_fill(const Piloting *k, Gauge g, PilotCell (*cells)[2])
{
        const Pilot *p = k->pilot;
        const int64_t bounds[] = { p->from, p->live_day, p->until };
        for (int side = 0; side < 2; side++)
                for (Arm arm = 0; arm <= ARM_LIVE; arm++) {
                        Moments m =
                                arm < ARM_LIVE ? days_sum(k, arm, g, bounds[side], bounds[side + 1]) : (Moments){ 0 };
                        for (size_t i = 0; arm == ARM_LIVE && i < p->unit_count; i++)
                                if (p->units[i].arm == ARM_LIVE)
                                        moments_join(&m, p->units[i].sides[g][side]);
                        if (!k->pilot->is_recorded[g] && (g == GAUGE_KEPT || arm != ARM_LIVE || side == 0))
                                m.n = 0;
                        cells[arm][side] = (PilotCell){ m.n, m.n >= k->config->reports.at_least ? mean_of(m) : NAN };
                }
}

static PilotFinding finding_of(Estimate e, double matters)
{
        if (e.low > 0 || e.high < 0)
                return (e.value > 0) == (matters > 0) ? FINDING_BETTER : FINDING_WORSE;
        return -e.low < fabs(matters) && e.high < fabs(matters) ? FINDING_SAME : FINDING_TOO_EARLY;
}

/* What waiting does not mend is not called too early. */
static void effect_make(const Piloting *k, Gauge g, PilotEffect *e)
{
        int64_t units[ARM_MAX] = { 0 }, before = 0, control_before = 0, last_start = 0;
        for (const PilotUnit *u = k->pilot->units; u < k->pilot->units + k->pilot->unit_count; u++) {
                units[u->arm]++;
                before += u->arm == ARM_LIVE ? u->customers_before : 0;
                last_start = u->arm == ARM_LIVE ? MAX_OF(last_start, u->live_day) : last_start;
        }
        for (int64_t day = k->from; day < last_start; day++)
                control_before += k->control_customers[day - k->from];
        before = MIN_OF(before, control_before);
        cells_fill(k, g, e->cells);
        e->difference = difference_of(k, g, e->cells);
        e->drift = difference_of(k, g, NULL);
        for (PilotUnit *u = k->pilot->units; e->difference.n > 0 && u < k->pilot->units + k->pilot->unit_count; u++)
                u->is_left_out[g] = u->arm == ARM_LIVE && !pairing_of(k, g, u, false, &(Pairing){ 0 });
        const bool lacks_side = g == GAUGE_KEPT && k->pilot->has_churn_gap && units[ARM_LIVE] > 0 &&
                                (k->churn.from >= last_start || k->churn.until <= k->pilot->live_day);
        e->finding = !k->pilot->is_recorded[g] || lacks_side ? FINDING_UNRECORDED
                     : units[ARM_LIVE] == 0           ? FINDING_TOO_EARLY
                     : units[ARM_CONTROL] == 0        ? FINDING_NO_CONTROL
                     : before < LEAST[g]              ? FINDING_NO_BEFORE
                                                      : finding_of(e->difference, MATTERS[g]);
}

/* ---- what it is worth ------------------------------------------------------------------------------------------- */

static Estimate estimate_scaled(Estimate e, double times, double less)
{
        return (Estimate){ e.n, e.value * times - less, e.low * times - less, e.high * times - less };
}

/* From the share of customers kept, not from their money: one large account that leaves a control unit would decide that. */
static void return_make(const Config *config, const PilotEffect *kept, PilotReturn *r)
{
        const PilotPlan *plan = &config->pilot;
        const bool is_enough = r->customers >= config->reports.at_least, has_value = r->value > 0;
        const double margin = (double)plan->margin / 100,
                     hours = (double)(r->minutes + r->untimed * plan->minutes) / 60;
        r->value = is_enough && has_value ? r->value : NAN;
        r->kept = is_enough && has_value && kept->finding != FINDING_UNRECORDED ? r->kept : NAN;
        r->cost = is_enough && plan->hourly_rate > 0 ? hours * (double)plan->hourly_rate : NAN;
        r->break_even = ceil(r->cost / (margin * r->value / (double)r->customers));
        r->anyway = r->kept - kept->difference.value * r->value;
        r->gain = estimate_scaled(kept->difference, margin * r->value, 0);
        r->won = r->buyers >= config->reports.at_least ? r->won : NAN;
        r->gain.high += isnan(r->won) ? 0 : margin * r->won;
        r->net = estimate_scaled(r->gain, 1, r->cost);
        r->finding = kept->finding < FINDING_TOO_EARLY                     ? kept->finding
                     : plan->hourly_rate == 0 || (is_enough && !has_value) ? FINDING_UNRECORDED
                                                                           : finding_of(r->net, 1);
}

/* A customer counts as kept unless a record says otherwise, so missing churn data would look like perfect retention.
 * Returns no days if nobody left at all, and drops a run without churn at either end whose chance is below 1 in 10,000. */
static DayRange churn_days(const Piloting *k)
{
        const double limit = log(10000);
        int64_t first = 0, end = MAX_OF(k->pilot->until - k->from, INT64_C(0));
        Moments head = { 0 }, tail = { 0 }, rest = { 0 };
        while (first < end && (int64_t)k->kept[first].sum == k->kept[first].n)
                moments_join(&head, k->kept[first++]);
        if (first == end)
                return head.n > 0 ? (DayRange){ 0 } : k->churn;
        while ((int64_t)k->kept[end - 1].sum == k->kept[end - 1].n)
                moments_join(&tail, k->kept[--end]);
        for (int64_t i = first; i < end; i++)
                moments_join(&rest, k->kept[i]);
        const double left = (double)rest.n - rest.sum;
        /* The chance that all departures miss a run is (rest / (rest + run)) ^ left. */
        return (DayRange){ left * log1p((double)head.n / (double)rest.n) > limit ? k->from + first : k->churn.from,
                           left * log1p((double)tail.n / (double)rest.n) > limit ? k->from + end : k->churn.until };
}

static void piloting_reset(Piloting *k, const Config *config, DayRange days, DayRange churn, Pilot *pilot)
{
        const PilotPlan *plan = &config->pilot;
        *pilot = (Pilot){ .from = days.until,
                          .until = days.until,
                          .live_day = days.until,
                          .is_recorded = { [GAUGE_IN_TIME] = plan->has_all_contacts,
                                           [GAUGE_WAIT] = plan->has_all_contacts,
                                           [GAUGE_SECOND_SCORE] = true,
                                           [GAUGE_KEPT] = plan->left && churn.until > 0 } };
        memset(k, 0, sizeof(*k));
        k->config = config;
        k->pilot = pilot;
        k->from = days.from;
        k->ends = days.until;
        k->churn = churn;
}

int pilot_make(Store *store, const Config *config, int64_t from, int64_t until, WallTime now, Arena *arena, Pilot *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Piloting *k = arena_new_of(scratch, Piloting);
        DayRange days = { MAX_OF(from, until - DAYS_MAX), until };
        piloting_reset(k, config, days, days, ret);
        int r = units_read(k, store, now, arena);
        if (r >= 0 && k->ends < until) {
                days.until = k->ends;
                piloting_reset(k, config, days, days, ret);
                r = units_read(k, store, now, arena);
        }
        const DayRange churn = churn_days(k);
        if (r >= 0 && (churn.from != days.from || churn.until != days.until)) {
                piloting_reset(k, config, days, churn, ret);
                ret->has_churn_gap = ret->is_recorded[GAUGE_KEPT];
                r = units_read(k, store, now, arena);
        }
        if (r < 0)
                return r;
        ret->has_ended = days.until < until;
        for (Gauge g = 0; g < GAUGE_MAX; g++)
                effect_make(k, g, &ret->effects[g]);
        return_make(config, &ret->effects[GAUGE_KEPT], &ret->roi);
        return 0;
}

/* ---- beside a report -------------------------------------------------------------------------------------------- */

/* ---- before ----------------------------------------------------------------------------------------------------- */

/* The pilot shows an arm's sum, without those that it leaves out. */
static void part_show(Pilot *p, Arm arm, bool is_left_out, Gauge g, int64_t at_least)
{
        Moments all = { 0 };
        for (PilotUnit *u = p->units; u < p->units + p->unit_count; u++) {
                const Moments m = u->sides[g][0];
                if (u->arm != arm || u->is_left_out[g] != is_left_out)
                        continue;
                moments_join(&all, m);
                u->is_shown[g] = m.n >= at_least;
        }
        if (all.n >= at_least)
                moments_join(&p->before[g], all);
}

int pilot_baseline(Store *store, const Config *config, WallTime now, Arena *arena, Pilot *pilot)
{
        const Pilot later = *pilot;
        int r = later.live_day < later.until ? pilot_make(store, config, later.from, later.live_day, now, arena, pilot)
                                             : 0;
        if (r < 0)
                return r;
        for (size_t i = 0, j = 0; i < pilot->unit_count && j < later.unit_count; j++) /* both are in the same order */
                if (text_equal(pilot->units[i].name, later.units[j].name)) {
                        memcpy(pilot->units[i].is_left_out, later.units[j].is_left_out,
                               sizeof(later.units[j].is_left_out));
                        pilot->units[i++].arm = later.units[j].arm;
                }
        for (Gauge g = 0; g < GAUGE_MAX; g++)
                for (Arm arm = 0; arm < ARM_MAX && pilot->is_recorded[g]; arm++) {
                        part_show(pilot, arm, false, g, config->reports.at_least);
                        part_show(pilot, arm, true, g, config->reports.at_least);
                }
        return 0;
}
