/* outcome_triggers.c - decides when a manager is asked to check an outcome, if quiet.daily_summary is off.
 * These triggers are kept for existing configurations. Do not add any: outcome_check.h has the rule that replaces
 * them. */
#include "case/follow_up.h"
#include "case/resolution_history.h"
#include "cases/actions.h"
#include "cases/events.h"
#include "rules/threat.h"
#include "store/case_scan.h"
#include "store/cases.h"
#include "store/events.h"
#include "text/phrase.h"

enum {
        /* A contact in another case up to this long before the response justifies closing as a duplicate. */
        RECENT_DAYS = 14,
        EARLIER_CASES_MAX = 16,
};

/* Returns 1 if the customer has threatened to leave, 0 if not, or a negative errno. Searches their comments and
 * messages since the case was last opened, or since the last contact if that was earlier. */
static int has_recent_threat(Txn *tx, const Case *c)
{
        ResponseRow *rows;
        EventRow *newest;
        const ThreatFinder *threats = threat_finder_new(tx->arena);
        const int events = store_events(tx->store, c->number, PAGE_ALL, tx->arena, &newest);
        bool has_contact = false;
        for (int i = 0; i < events && !(has_contact && wall_before(newest[i].event.at, c->submitted_at)); i++) {
                const CaseEvent *e = &newest[i].event;
                has_contact |= e->kind == EVENT_CONTACT && !events_is_undone(newest, i);
                if (e->wants_answer && e->note.data && threat_find(threats, e->note, tx->arena).data)
                        return 1;
        }
        const int count =
                events < 0 ? events : store_responses_of_case(tx->store, c->number, PAGE_ALL, tx->arena, &rows);
        for (int i = 0; i < count; i++) {
                Response r;
                response_restore(tx, &rows[i], tx->arena, &r);
                const Text comment = response_text(&r, FIELD_COMMENT);
                const bool is_answered = wall_is_set(c->first_contact_at) && wall_before(r.submitted, c->submitted_at);
                if (comment.data && !is_answered && threat_find(threats, comment, tx->arena).data)
                        return 1;
        }
        return MIN_OF(count, 0);
}

/* Returns 1 if no other case of the customer awaits a call or had a recent contact, 0 if one does, or a negative
 * errno. */
static int customer_has_no_other_active_case(Txn *tx, const Case *c)
{
        Case *others;
        const InTouch which = { wall_sub(c->submitted_at, span_times(SPAN_DAY, RECENT_DAYS)), 2, c->number };
        const int count = store_customer_in_touch(tx->store, c->customer, which, tx->arena, &others);
        return count < 0 ? count : count == 0 || (count == 1 && others->number == c->number);
}

/* Returns 1 if a commitment was declined since the case was last closed as resolved, 0 if not, or a negative errno. */
static int case_has_recently_declined_commitment(Txn *tx, const Case *c)
{
        EventRow *newest;
        const int count = store_acts(tx->store, c->number, PAGE_ALL, tx->arena, &newest);
        for (int i = 0; i < count; i++) {
                const CaseEvent *e = &newest[i].event;
                const bool is_claim =
                        (e->kind == EVENT_CLOSE || e->kind == EVENT_AMEND) && outcome_claims_resolution(e->outcome);
                if ((is_claim || e->kind == EVENT_DECLINE) && !events_is_undone(newest, i))
                        return !is_claim;
        }
        return MIN_OF(count, 0);
}

/* Returns 1 if an earlier case of the same account (or customer, without an account) was lost, and none was
 * recovered since. Otherwise returns 0 or a negative errno. */
static int case_follows_lost_case(Txn *tx, const Case *c)
{
        Case *earlier = NULL;
        const CaseFilter filter = { .account = c->account,
                                    .customer = c->account == 0 ? c->customer : TEXT_NONE,
                                    .before = c->number,
                                    .limit = EARLIER_CASES_MAX };
        const int count =
                c->account != 0 || c->customer.data ? store_cases(tx->store, &filter, tx->arena, &earlier) : 0;
        for (int i = 0; i < count && !text_is(earlier[i].outcome, outcome_text(OUTCOME_RECOVERED)); i++)
                if (case_is_lost(&earlier[i]))
                        return 1;
        return MIN_OF(count, 0);
}

/* Returns whether the outcome says that there was no real complaint. Such a case is left out of the recovery rate
 * and the revenue, and its customer is not asked to confirm. */
static bool outcome_denies_complaint(Outcome outcome)
{
        return outcome == OUTCOME_WRONG_PERSON || outcome == OUTCOME_DUPLICATE || outcome == OUTCOME_NOT_A_COMPLAINT;
}

/* Returns 1 and sets *ret to the reason if the manager should check the new outcome; otherwise 0 or a negative
 * errno. */
static int outcome_review_reason_find(Txn *tx, const Case *c, const CaseEvent *event, const char **ret)
{
        const Resolution *attempt = resolution_last(c->resolutions);
        const bool is_uncalled = !wall_is_set(c->contacted_at), is_closing = event->kind == EVENT_CLOSE;
        int r;
        if (event->overrides_no && is_closing) {
                *ret = PHRASE("The customer said the problem was not resolved. %who% closed the case without "
                              "contacting them again.");
                return 1;
        }
        if (attempt && attempt->outcome == OUTCOME_LOST && (is_closing || case_is_lost(c))) {
                *ret = PHRASE("The customer was recorded as lost, but %who% changed the outcome.");
                return 1;
        }
        const bool is_under_a_tenth =
                event->has_amount && c->measure.value.is_known && event->amount * 10 < c->measure.value.number;
        if (is_closing && event->outcome == OUTCOME_LOST && is_under_a_tenth) {
                *ret = PHRASE("%who% recorded a loss of less than a tenth of the customer's value.");
                return 1;
        }
        const bool is_unchecked = is_closing || text_is(c->outcome, outcome_text(OUTCOME_UNREACHABLE));
        if (is_uncalled && is_unchecked && event->outcome != OUTCOME_UNREACHABLE && (r = has_recent_threat(tx, c))) {
                *ret = PHRASE("The customer threatened to leave. %who% closed the case without contacting them.");
                return r;
        }
        if (!is_uncalled && outcome_denies_complaint(event->outcome) && (r = has_recent_threat(tx, c))) {
                *ret = PHRASE("The customer threatened to leave. %who% closed the case as not needing a call.");
                return r;
        }
        if (event->outcome == OUTCOME_RECOVERED && source_is_manual(c->source) && (r = case_follows_lost_case(tx, c))) {
                *ret = PHRASE(
                        "The account was recorded as lost, but %who% closed a manually entered case as recovered.");
                return r;
        }
        if (event->outcome == OUTCOME_DUPLICATE && c->customer.data) {
                *ret = PHRASE("%who% closed the case as a duplicate, but no other current case has this customer ID.");
                return customer_has_no_other_active_case(tx, c);
        }
        *ret = PHRASE("%who% closed the case as resolved, although a commitment to the customer was declined.");
        return outcome_claims_resolution(event->outcome) && !case_claims_resolution(c)
                       ? case_has_recently_declined_commitment(tx, c)
                       : 0;
}

int outcome_doubt_report(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        const Case *c = &s->c;
        const char *doubt = NULL;
        if (tx->config->quiet.has_daily_summary)
                return 0;
        const bool sets_outcome = event->kind == (c->state == CASE_CLOSED ? EVENT_AMEND : EVENT_CLOSE) &&
                                  !text_is(c->outcome, outcome_text(event->outcome));
        const int r = sets_outcome && c->mode == MODE_LIVE && !c->is_drill
                              ? outcome_review_reason_find(tx, c, event, &doubt)
                              : 0;
        if (r <= 0)
                return r;
        s->doubt = doubt;
        s->doubted = act->by;
        const StepList above =
                steps_without(ladder_tell_above(&s->scene, MESSAGE_OUTCOME_QUESTIONED, tx->arena), act->by);
        for (size_t i = 0; i < above.count; i++)
                event->tells = steps_without(event->tells, above.items[i].recipient);
        steps_append(&event->tells, above, tx->arena);
        if (above.count > 0 && event->overrides_no)
                act->warning = PHRASE("the customer said the problem was not resolved and has not been contacted "
                                      "since, so the manager will be notified");
        else if (above.count > 0 && !act->warning)
                act->warning = PHRASE("the manager will be asked to check this outcome");
        return 0;
}

/* Notifies the manager of a suspicious reopening. A reopened case gets a new resolution deadline and count of
 * appointments, so repeated reopening could avoid escalation, and a single one removes a loss from the reports. A
 * complaint is also reported if the case was closed without a contact, because unlike `reopen` it does not resume
 * the excused deadline. */
int reopening_report(Txn *tx, Subject *s, const char *phrase, CaseEvent *event)
{
        EventRow *newest;
        if (tx->config->quiet.has_daily_summary || s->c.state != CASE_CLOSED || event->mode != MODE_LIVE ||
            case_event_is_nobodys(event))
                return 0;
        const int count = store_acts(tx->store, s->c.number, PAGE_ALL, tx->arena, &newest);
        int closings = 0;
        for (int i = 0; i < count; i++)
                closings += newest[i].event.kind == EVENT_CLOSE && !case_event_is_nobodys(&newest[i].event) &&
                            !events_is_undone(newest, i);
        const bool keeps_excuse = case_event_is_complaint(event) && !wall_is_set(s->c.contacted_at);
        if (closings < 2 && !keeps_excuse && !case_is_lost(&s->c))
                return MIN_OF(count, 0);
        event_notify_above(event, &s->scene, MESSAGE_OUTCOME_QUESTIONED, tx->arena);
        s->doubt = phrase;
        s->doubted = event->by;
        return 0;
}

void outcome_question(Txn *tx, const Subject *s, CaseEvent *event)
{
        const Case *c = &s->c;
        if (tx->config->quiet.has_daily_summary || !case_claims_resolution(c))
                return;
        const FollowUp *earlier = follow_up_last(c->follow_ups, FOLLOW_UP_OUTCOME);
        const FollowUp question = { c->sequence + 1, FOLLOW_UP_OUTCOME, c->owner, .due_at = tx->now };
        if (earlier)
                follow_up_end(earlier, tx->arena, event);
        follow_up_add(event, question, tx->arena);

        StepList tells = ladder_tell_owner(&s->scene, MESSAGE_OUTCOME_QUESTIONED, tx->arena);
        steps_append(&tells,
                     steps_without(ladder_tell_above(&s->scene, MESSAGE_OUTCOME_QUESTIONED, tx->arena), event->by),
                     tx->arena);
        for (size_t i = 0; i < tells.count; i++) { /* This replaces the notification about the declined commitment. */
                tells.items[i].occurrence = question.number;
                event->tells = steps_without(event->tells, tells.items[i].recipient);
        }
        steps_append(&event->tells, tells, tx->arena);
}
