/* A group's cases are divided into rounds. A round ends when the first of its losses is recorded, so every round but
 * the last has a loss. Each round's losses take their part of the value that earlier rounds have left. The other
 * cases get their closing amounts, and share the rest. If a round leaves nothing, the cases up to its end get no
 * share. */
#include "stats/group_revenue.h"

#include <math.h>

enum {
        /* For this long, a case that was erased while unclosed outweighs recoveries in its group. */
        ERASED_RISK_DAYS = 90
};

typedef struct CaseRange {
        RevenueCase *first, *end;
} CaseRange;

#define EACH_CASE(c, range) for (RevenueCase *c = (range).first; c < (range).end; c++)

static double number_or_nan(Real real)
{
        return real.is_known ? real.number : NAN;
}

RevenueCase revenue_case_of(const Fact *f, RevenueRole role)
{
        const ValueClass class = fact_value_class(f);
        const bool is_reopened_loss = class == VALUE_LOST && f->outcome != OUTCOME_LOST;
        RevenueCase c = {
                .group = f->revenue_group,
                .asked_at = f->asked_at,
                .lost_at = class == VALUE_LOST ? fact_lost_at(f) : WALL_NONE,
                .amount = number_or_nan(is_reopened_loss ? f->lost_amount : f->amount),
                .value = number_or_nan(f->value),
                .number = (uint32_t)f->number,
                .class = (uint8_t) class,
                .role = (uint8_t)role,
                .is_unclosed = f->outcome == OUTCOME_MAX,
                .is_disputed = class == VALUE_AT_RISK && fact_customer_says_unresolved(f),
                .was_erased_unclosed = f->outcome == OUTCOME_FORGOTTEN,
                .is_erased = wall_is_set(f->forgotten_at),
        };
        /* Erasures by releases up to 0.6.0 fixed the value that a case may count, or passed it on to another case of
         * the group. */
        const bool is_fixed = f->mark == MARK_RELEASED || f->mark == MARK_OVERRULED;
        const bool inherits_value = f->erasure_value.is_known && !(c.value > 0);
        if (!f->has_own_value && (is_fixed || inherits_value)) {
                c.value = f->erasure_value.number;
                if (is_fixed && f->erasure_value.is_known && !(c.value > 0))
                        c.amount = 0;
        }
        return c;
}

static bool is_counted_loss(const RevenueCase *c)
{
        return c->class == VALUE_LOST && c->role != REVENUE_VALUE_ONLY;
}

/* Returns whether the case is in the period, is kept or at risk, and began no earlier than `since`. */
static bool is_kept_or_at_risk_since(const RevenueCase *c, WallTime since)
{
        return c->class < VALUE_LOST && c->role == REVENUE_IN_PERIOD && !wall_before(c->asked_at, since);
}

/* Returns the latest positive value, or `otherwise`. Cases that say nothing about revenue, such as duplicates, count
 * only if `with_all`. */
static double value_latest(CaseRange cases, bool with_all, double otherwise)
{
        EACH_CASE (c, cases)
                if (c->value > 0 && (with_all || c->class < VALUE_CLASS_MAX))
                        otherwise = c->value;
        return otherwise;
}

/* Returns what the losses among these cases leave of the value, for a case that began at `at`; infinity if the value
 * is unknown. A value that has fallen since a loss may already reflect it, so the loss is then taken from the former
 * value. */
static double value_left_after_losses(CaseRange cases, double value, WallTime at)
{
        double left = value > 0 ? value : INFINITY, taken = 0;
        for (const RevenueCase *c = cases.end; c > cases.first && left > 0;) {
                if (!is_counted_loss(--c) || !wall_before(at, loss_expires_at(c->lost_at)))
                        continue;
                if (isnan(c->amount))
                        return 0;
                taken += fmax(c->amount, 0);
                left = value > 0 ? fmin(left, fmax(value, c->value) - taken) : left;
        }
        return fmax(left, 0);
}

/* Amounts that together exceed what is left are reduced in proportion. */
static double amount_capped_pro_rata(double amount, double sum, double left)
{
        if (!(left > 0))
                return 0;
        return sum > left ? amount * left / sum : amount;
}

/* Prior losses all come first, because those from store_unlinked_erased_losses() are known only to the day. */
static WallTime loss_order_time(const RevenueCase *c)
{
        return c->role == REVENUE_PRIOR_LOSS ? (WallTime){ 0 } : c->lost_at;
}

/* Sets the worth of the round's losses that were recorded at this time, and returns what is left. Losses without an amount share what
 * those with one leave. */
static double losses_allocate_value(CaseRange round, WallTime at, double left)
{
        double sum = 0, wholes = 0;
        EACH_CASE (c, round)
                if (is_counted_loss(c) && loss_order_time(c).us == at.us) {
                        sum += fmax(c->amount, 0);
                        wholes += isnan(c->amount) ? 1 : 0;
                }
        const double rest = fmax(left - sum, 0);
        EACH_CASE (c, round) {
                if (!is_counted_loss(c) || loss_order_time(c).us != at.us || isnan(c->worth))
                        continue;
                if (isnan(c->amount))
                        c->worth = isinf(rest) ? 0 : rest / wholes;
                else
                        c->worth = amount_capped_pro_rata(c->amount, sum, left);
        }
        return wholes > 0 ? 0 : rest;
}

/* Losses take the value in the order in which they were recorded, so that a later one never changes an earlier period.
 * Returns WALL_NEVER if there is no further loss. */
static WallTime next_loss_time(CaseRange round, WallTime after)
{
        WallTime next = WALL_NEVER;
        EACH_CASE (c, round)
                if (is_counted_loss(c) && loss_order_time(c).us > after.us)
                        next.us = MIN_OF(next.us, loss_order_time(c).us);
        return next;
}

/* The group is at risk while a case is unclosed or disputed. Otherwise its latest case decides. */
static ValueClass status_of(CaseRange cases, WallTime since, bool with_losses)
{
        const RevenueCase *latest = NULL;
        WallTime risk_until = WALL_NONE;
        bool has_unclosed = false;
        EACH_CASE (c, cases) {
                if (!is_kept_or_at_risk_since(c, since) && !(with_losses && is_counted_loss(c)))
                        continue;
                latest = c;
                has_unclosed |= c->is_unclosed;
                if (c->is_disputed)
                        risk_until = WALL_NEVER;
                else if (c->was_erased_unclosed)
                        risk_until =
                                wall_later(risk_until, wall_add(c->asked_at, span_times(SPAN_DAY, ERASED_RISK_DAYS)));
        }
        if (!latest)
                return VALUE_CLASS_MAX;
        const bool is_outweighed = latest->class == VALUE_KEPT && wall_before(latest->asked_at, risk_until);
        return has_unclosed || is_outweighed ? VALUE_AT_RISK : latest->class;
}

/* Settles the cases that are not lost, of which only those in `tail` get a share. Returns the group's status. */
static ValueClass unlost_cases_allocate_value(CaseRange all, CaseRange tail, double value)
{
        WallTime since = WALL_NONE; /* when the last loss of the whole value expires */
        WallTime latest_at = WALL_NONE;
        bool has_loss = false;
        EACH_CASE (c, all) {
                has_loss |= is_counted_loss(c);
                if (is_counted_loss(c) && isnan(c->amount))
                        since = wall_later(since, loss_expires_at(c->lost_at));
                if (is_counted_loss(c) || is_kept_or_at_risk_since(c, WALL_NONE))
                        latest_at = c->asked_at;
        }
        const double left = value_left_after_losses(all, value, latest_at);
        const ValueClass status = left > 0 ? status_of(tail, since, false) : VALUE_CLASS_MAX;
        double sum = 0, deciding = 0, sharing = 0;
        EACH_CASE (c, all)
                if (is_kept_or_at_risk_since(c, since)) {
                        const bool decides = c >= tail.first && c->class == status;
                        sum += fmax(c->amount, 0);
                        deciding += decides;
                        sharing += decides && isnan(c->amount);
                }
        EACH_CASE (c, all) {
                if (!is_kept_or_at_risk_since(c, since))
                        continue;
                const bool decides = c >= tail.first && c->class == status;
                if (!isnan(c->amount))
                        c->worth = amount_capped_pro_rata(c->amount, sum, left);
                else if (decides && !isinf(left))
                        c->worth = fmin(left / deciding, fmax(left - sum, 0) / sharing);
        }
        return status == VALUE_CLASS_MAX && has_loss ? VALUE_LOST : status;
}

/* Returns the round that begins with the first of these cases. *ret_last_loss is NULL if it has no loss. */
static CaseRange first_loss_round_find(CaseRange cases, const RevenueCase **ret_last_loss)
{
        CaseRange round = { cases.first, cases.first };
        *ret_last_loss = NULL;
        for (WallTime ends_at = WALL_NEVER; round.end < cases.end && !wall_before(ends_at, round.end->asked_at);
             round.end++)
                if (is_counted_loss(round.end)) {
                        ends_at = wall_earlier(ends_at, round.end->lost_at);
                        *ret_last_loss = round.end;
                }
        return round;
}

GroupRevenue group_revenue(RevenueCase *cases, size_t count, bool is_value_per_case)
{
        const CaseRange all = { cases, cases + count };
        if (is_value_per_case) {
                EACH_CASE (c, all)
                        c->worth = isnan(c->amount) ? c->value : c->amount;
                return (GroupRevenue){ 0, status_of(all, WALL_NONE, true) };
        }
        /* A loss counts the value that the account had at that time. A later value, or a duplicate's, is used only
         * if there is no other. */
        double value = value_latest(all, false, value_latest(all, true, 0));
        CaseRange tail = all;
        for (CaseRange round = { cases, cases }; round.end < all.end;) {
                const RevenueCase *loss;
                round = first_loss_round_find((CaseRange){ round.end, all.end }, &loss);
                value = value_latest(round, false, value);
                EACH_CASE (c, round) {
                        c->value = value > 0 ? value : c->value;
                        c->worth = isnan(c->value) && isnan(c->amount) ? NAN : 0;
                }
                if (!loss)
                        break;
                double left = value_left_after_losses((CaseRange){ cases, round.first }, value, loss->asked_at);
                WallTime at = next_loss_time(round, (WallTime){ -1 });
                for (; left > 0 && at.us != WALL_NEVER.us; at = next_loss_time(round, at))
                        left = losses_allocate_value(round, at, left);
                if (!(left > 0))
                        tail.first = round.end;
        }
        const ValueClass status = unlost_cases_allocate_value(all, tail, value);
        double lost_value = 0;
        EACH_CASE (c, all)
                if (status == VALUE_LOST && is_counted_loss(c) && c->worth > 0)
                        lost_value = fmax(lost_value, c->value);
        return (GroupRevenue){ lost_value > 0 ? lost_value : value, status };
}
