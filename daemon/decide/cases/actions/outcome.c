/* outcome.c - checks the outcome with which a case is closed, and later amendments of it. */
#include "access/link.h"
#include "case/follow_up.h"
#include "case/resolution_history.h"
#include "cases/actions.h"
#include "cases/outcome_check.h"
#include "outbox/customer.h"
#include "store/events.h"
#include "text/phrase.h"
#include "txn/contact_details.h"

static bool cause_is_allowed(const Txn *tx, Text cause)
{
        return tx->config->cause_count == 0 || !cause.data ||
               text_is_among(cause, tx->config->causes, tx->config->cause_count);
}

const char *outcome_warning(const Case *c, Outcome outcome)
{
        if (follow_up_last(c->follow_ups, FOLLOW_UP_COMMITMENT))
                return outcome == OUTCOME_PARTLY ? NULL
                                                 : PHRASE("a commitment is still open and needs to be completed");
        return outcome == OUTCOME_PARTLY ? PHRASE("add a commitment to record what still needs to be done, and by when")
                                         : NULL;
}

static const char *closing_warning_phrase(const Txn *tx, const Case *c, const CustomerHistory *h)
{
        if (case_has_announceable_appointment(tx, c))
                return PHRASE("closing the case cancels the customer's appointment");
        if (follow_up_appointment(c->follow_ups, tx->now))
                return PHRASE("closing the case cancels the appointment; please tell the customer");
        if (follow_up_last(c->follow_ups, FOLLOW_UP_REPLY))
                return PHRASE("the customer is still waiting for a reply");
        if (customer_awaits_promised_contact(h, c))
                return PHRASE("we told the customer that someone would be in touch, and no one has tried yet");
        return NULL;
}

int closing_warning(const Txn *tx, const Case *c, const char **ret)
{
        CustomerHistory h = { 0 };
        const int r = c->informs_customer && c->state == CASE_OPEN ? customer_history_load(tx, c->number, &h) : 0;
        *ret = closing_warning_phrase(tx, c, &h);
        return r;
}

/* Returns 1 if the customer has said "not resolved" and has not been contacted since, 0 if not, or a negative errno. */
static int rejection_awaits_contact(Txn *tx, const Case *c)
{
        EventRow *newest = NULL;
        const bool may_be =
                !wall_is_set(c->contacted_at) && (c->resolutions.count > 0 || c->customer_view == CUSTOMER_REJECTS);
        const int count = may_be ? store_acts(tx->store, c->number, PAGE_ALL, tx->arena, &newest) : 0;
        for (int i = 0; i < count; i++)
                if ((newest[i].event.kind == EVENT_REJECT || newest[i].event.kind == EVENT_CONTACT) &&
                    !events_is_undone(newest, i))
                        return newest[i].event.kind == EVENT_REJECT;
        return MIN_OF(count, 0);
}

void outcome_delay_report(Txn *tx, Subject *s, CaseEvent *event)
{
        const Case *c = &s->c;
        const bool sets_outcome =
                event->kind == EVENT_CLOSE || (event->kind == EVENT_AMEND && !case_claims_resolution(c));
        const bool sets_time =
                event->kind == EVENT_COMMIT || event->kind == EVENT_REFER || event->kind == EVENT_RESCHEDULE;
        const bool is_claim =
                sets_outcome ? outcome_claims_resolution(event->outcome) : sets_time && case_claims_resolution(c);
        if (!is_claim || !s->policy->has_resolution || c->mode != MODE_LIVE)
                return;
        if (c->customer_view == CUSTOMER_CONFIRMS)
                return;
        const Resolution *attempt = resolution_last(c->resolutions);
        const FollowUp *last = follow_up_last(c->follow_ups, FOLLOW_UP_COMMITMENT);
        const WallTime due_at = sets_time ? event->due_at : last ? last->due_at : WALL_NONE;
        const WallTime began_at = attempt && !wall_is_set(attempt->ended_at) ? attempt->began_at : tx->now;
        if (!wall_before(ladder_delay_from(&s->scene, s->policy->resolve_at_most, began_at), due_at))
                return;
        s->doubt = PHRASE("The case was closed as resolved, but a commitment to the customer is still due %when%.");
        s->when = due_at;
        event_notify_above(event, &s->scene, MESSAGE_OUTCOME_CHECK, tx->arena);
}

int outcome_check(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        EventRow *events = NULL;
        int count = 0;
        if (event->outcome == OUTCOME_UNREACHABLE) {
                const int r = subject_answer(tx, s);
                if (r < 0)
                        return r;
                count = store_events(tx->store, s->c.number, PAGE_ALL, tx->arena, &events);
                if (count < 0)
                        return count;
        }

        const int is_after_no =
                act->kind == EVENT_CLOSE || act->kind == EVENT_AMEND ? rejection_awaits_contact(tx, &s->c) : 0;
        if (is_after_no < 0)
                return is_after_no;
        event->overrides_no = is_after_no > 0;
        event->attempts_needed = phone_or_fallback_email_has_bounced(events, count, s->response, tx->arena)
                                         ? 0
                                         : s->policy->unreachable_after;
        const bool has_talked =
                wall_is_set(s->c.contacted_at) && (act->kind == EVENT_AMEND || s->c.state != CASE_CLOSED);
        if (has_talked && s->policy->requires_cause && event->outcome <= OUTCOME_LOST &&
            text_trim(event->cause).len == 0)
                return act_reject(act, "cause", PHRASE("choose a cause before you close this case"));
        if (!text_equal(event->cause, s->c.cause) && !cause_is_allowed(tx, event->cause))
                return act_refuse(tx->batch, act, "this root cause is not in the configuration (outcomes.causes)");
        if (act->kind == EVENT_CLOSE && !s->c.is_drill)
                act->warning = outcome_warning(&s->c, event->outcome);
        const double value = tx->config->reports.is_value_per_case ? 0 : s->c.measure.value.number;
        if (event->outcome == OUTCOME_LOST && act->has_amount && value > 0 && act->amount > value)
                act->warning = PHRASE("the amount is more than the account's value, so reports count only that value");
        return 0;
}

int resolve_amend(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        const Case *c = &s->c;
        if (c->state != CASE_CLOSED)
                return 0; /* The state machine refuses the event, and gives the reason. */
        if (act->omits_outcome)
                must(outcome_parse(c->outcome, &event->outcome));
        event->cause = c->cause;
        if (act->cause.data)
                event->cause = text_trim(act->cause).len > 0 ? act->cause : TEXT_NONE;
        const bool keeps_amount =
                !act->has_amount || (c->measure.amount.is_known && c->measure.amount.number == act->amount);
        const bool changes_nothing =
                text_is(c->outcome, outcome_text(event->outcome)) && keeps_amount && text_equal(c->cause, event->cause);
        act->is_done = act->is_repeated =
                changes_nothing && text_trim(act->note).len == 0 && !case_outcome_is_questioned(c);
        const Principal author = principal_at_work(tx->session, act->by, tx->now);
        if (outcome_may_be_checked_by(&author, c)) /* Their correction needs no further check. */
                event->checks = c->sequence + 1;
        return act->is_done ? 0 : outcome_check(tx, s, act, event);
}
