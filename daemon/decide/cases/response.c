/* response.c - a flagged response becomes a case, joins one, or opens one again. */
#include <errno.h>

#include "cases/customer_match.h"
#include "cases/erasure.h"
#include "cases/events.h"
#include "cases/manual_case.h"
#include "cases/owners.h"
#include "cases/response.h"
#include "classify/judge.h"
#include "outbox/customer.h"
#include "store/cases.h"
#include "store/id.h"
#include "store/responses.h"
#include "store/retention.h"
#include "text/phrase.h"
#include "txn/case_view.h"
#include "txn/contact_details.h"

static bool is_joinable(const Txn *tx, const Case *c, const Policy *of_case)
{
        if (c->state != CASE_CLOSED)
                return true;
        return of_case && tx->now.us < wall_add(c->closed_at, of_case->reopens).us;
}

/* A case that was settled opens again only to alert. An answer that is too old for that would vanish in it, and gets a
 * case of its own instead. So does a complaint after a partial loss, whose amount the next closing would replace. */
static bool needs_own_case(const Txn *tx, const Answer *answer, const Case *c)
{
        const Measure *m = &c->measure;
        const bool is_partial_loss = case_is_lost(c) && !tx->config->reports.is_value_per_case && m->amount.is_known &&
                                     !(m->value.number > 0 && m->amount.number >= m->value.number);
        return (answer->is_too_old || is_partial_loss) && c->state != CASE_OPEN &&
               case_starts_ladder(c, EVENT_FLAGGED, MODE_LIVE, answer->response->submitted);
}

/* The customer's newest case and its policy. One that joins nothing was opened beside whatever there was: behind it an
 * older case may still be open. */
static int case_of_customer(Txn *tx, Text source, Text customer, Case *ret, const Policy **ret_policy)
{
        int r = store_case_of_customer(tx->store, source, customer, tx->arena, ret);
        if (r < 0)
                return r;
        *ret_policy = txn_policy(tx, ret->policy_name, ret->policy_version);
        if (ret->state == CASE_OPEN || !*ret_policy || (*ret_policy)->joins)
                return 0;
        Case older;
        r = store_case_not_closed_of_customer(tx->store, source, customer, tx->arena, &older);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        *ret = older;
        *ret_policy = txn_policy(tx, older.policy_name, older.policy_version);
        return 0;
}

/* Replaces a closed case, or none, with that of a manual complaint or the other way round. 1: replaced. */
static int case_of_other_source(Txn *tx, const Answer *answer, Case *c, const Policy **policy)
{
        Case other;
        const int r = manual_case_find_joined(tx, answer, &other);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        const Policy *of_other = txn_policy(tx, other.policy_name, other.policy_version);
        if (of_other && !of_other->joins)
                return 0;
        *c = other;
        *policy = of_other;
        return 1;
}

/* The customer's case that this answer belongs to; else a new one. *ret_last: their last case, if any. */
static int case_find(Txn *tx, const Answer *answer, bool is_shadow, Subject *s, Case *ret_last)
{
        Response *r = answer->response;
        Text customer = response_text(r, FIELD_CUSTOMER);
        s->c = (Case){ 0 };
        s->policy = answer->rule->policy;
        if (!customer.data || answer->is_drill || !answer->rule->policy->joins)
                return 0;
        Case found;
        const Policy *of_case = NULL;
        int error = case_of_customer(tx, r->source->name, customer, &found, &of_case);
        if (!is_shadow && (error == -ENOENT || (error >= 0 && (found.state == CASE_CLOSED || answer->matched)))) {
                const int replaced = case_of_other_source(tx, answer, &found, &of_case);
                error = replaced != 0 ? replaced : error;
        }
        if (error < 0)
                return error == -ENOENT ? 0 : error;
        *ret_last = found;
        if (!is_joinable(tx, &found, of_case) || needs_own_case(tx, answer, &found))
                return 0;
        s->c = found;
        if (of_case)
                s->policy = of_case;
        return 0;
}

int case_find_joined(Txn *tx, const Answer *answer, Case *ret)
{
        Subject s;
        const int r = case_find(tx, answer, false, &s, ret);
        return r < 0 ? r : s.c.state != CASE_NEW;
}

static void trail_write(const Answer *answer, const Routed *routed, const Policy *policy, Buffer *b)
{
        JsonWriter w = json_writer(b);
        json_open(&w, '{');
        json_field_text(&w, "rule", answer->rule->name);
        json_key(&w, "rules");
        json_put_raw(&w, answer->rules_trail);
        json_key(&w, "routes");
        json_put_raw(&w, routed->trail);
        json_field_text(&w, "policy", policy->name);
        json_field_integer(&w, "version", policy->version);
        json_field_text(&w, "submitted", text_from(submitted_note_text(answer->response->submitted_note)));
        json_close(&w, '}');
}

/* 1: it is stored now; 0: it is a repetition. */
static int response_store(Txn *tx, const Answer *answer, const Routed *routed, Subject *s)
{
        ResponseRow row = answer->waited ? *answer->waited : response_to_row(tx, answer->response);
        Buffer trail = buffer_in(tx->arena);
        if (!tx->batch->is_played)
                trail_write(answer, routed, s->policy, &trail);
        row.case_number = s->c.number;
        row.trail = buffer_text(&trail);
        return store_response_add(tx->store, &row);
}

static CaseMode answer_mode(const Answer *answer, const Routed *routed)
{
        if (routed->is_shadow)
                return routed->is_control ? MODE_CONTROL : MODE_SHADOW;
        return answer->is_too_old ? MODE_TOO_OLD : MODE_LIVE;
}

/* The action by which staff open the case; NULL: a rule does. */
static const Act *opened_by(const Answer *answer)
{
        return answer->entry ? answer->entry : answer->reviewed;
}

static Text owner_named(const Answer *answer)
{
        return answer->entry ? answer->entry->complaint->values[COMPLAINT_OWNER] : TEXT_NONE;
}

/* Staff may name the owner. A complaint is live also on a shadow route, where nobody would ever see it. */
static void route_override(const Txn *tx, const Answer *answer, Routed *routed)
{
        const bool is_claimed = answer->reviewed && group_has(routed->owner.group, answer->reviewed->by);
        const Text named = is_claimed ? answer->reviewed->by : owner_named(answer);
        const Party owner = named.data ? roster_owner(&tx->config->roster, named, tx->now) : (Party){ 0 };
        routed->is_shadow = routed->is_control = false;
        if (party_is_somebody(owner))
                routed->owner = owner;
}

static bool may_reroute(const Answer *answer, const Case *c)
{
        return answer->rule->severity > c->severity && !answer->is_too_old && !owner_named(answer).data &&
               (!answer->entry || complaint_may_change(answer->entry->complaint, c));
}

/* Who has the case keeps it when it opens again, as long as they are there and no route tests for its new severity. */
static Party owner_choose(const Txn *tx, const Answer *answer, const Subject *s, const Routed *routed)
{
        const Case *c = &s->c;
        if (c->state == CASE_NEW ||
            (c->state != CASE_OPEN && may_reroute(answer, c) && case_starts_ladder(c, EVENT_FLAGGED, MODE_LIVE, answer->response->submitted) &&
             severity_changes_owner(tx, c, answer->response, c->severity, routed)))
                return routed->owner;
        Party before = roster_owner(&tx->config->roster, c->owner, tx->now);
        return party_is_somebody(before) ? before : routed->owner;
}

/* A response that is too old, or is routed to a shadow while its case is live, does not speed the case up. */
static bool may_tighten(const Case *c, CaseMode mode)
{
        return c->state != CASE_NEW && mode != MODE_TOO_OLD && (mode == MODE_LIVE || mode == c->mode);
}

static CaseEvent flagged_event(Txn *tx, const Answer *answer, Subject *s, CaseMode mode, Party owner)
{
        Response *r = answer->response;
        CaseEvent e = { .kind = EVENT_FLAGGED, .engine = CASE_ENGINE, .at = tx->now, .by = TEXT("survey") };
        const Act *act = opened_by(answer);
        if (act) {
                e.by = act->by;
                e.door = act->door;
                e.caller = act->caller;
        }
        e.response_id = r->id;
        e.source = r->source->name;
        e.is_drill = answer->is_drill;
        e.customer = e.is_drill ? TEXT_NONE : response_text(r, FIELD_CUSTOMER); /* no real answer finds it */
        e.territory = response_text(r, FIELD_TERRITORY);
        e.account = e.is_drill ? 0 : response_account(r, tx->arena);
        e.rule = answer->rule->name;
        e.case_id = s->c.state == CASE_NEW ? id_of_case(r->submitted, r->source->name, r->id) : s->c.id;
        e.mode = mode;
        e.severity = answer->rule->severity;
        if (may_tighten(&s->c, mode)) {
                subject_scene(tx, s, owner);
                policy_tighten(s, answer->rule, &e);
        }
        e.policy_name = s->policy->name;
        e.policy_version = s->policy->version;
        e.submitted_at = act ? tx->now : r->submitted;
        e.owner = party_id(owner);
        e.owner_is_group = owner.group != NULL;
        e.holds = txn_clock_in_doubt(tx);
        return e;
}

/* What was given before the contact is told once an hour at most, or not at all: after it nothing waits. */
static StepList news_resolve(Txn *tx, const Subject *s, CaseMode mode, Severity severity)
{
        if (s->c.mode != MODE_LIVE || case_mode_tells_nobody(mode) || s->c.state == CASE_CLOSED)
                return (StepList){ 0 };
        StepList news = ladder_tell_news(&s->scene, &s->c, severity, tx->arena);
        bool is_too_late = s->c.state != CASE_OPEN && news.count > 0 && news.items[0].due_at.us > tx->now.us;
        return is_too_late || (s->c.state != CASE_OPEN && mode == MODE_TOO_OLD) ? (StepList){ 0 } : news;
}

static int event_resolve(Txn *tx, Subject *s, CaseMode mode, CaseEvent *event)
{
        bool starts = case_starts_ladder(&s->c, EVENT_FLAGGED, mode, event->submitted_at);
        event->has_steps = starts;
        if (starts && mode == MODE_LIVE)
                event->steps = ladder_plan(&s->scene, tx->arena);
        if (starts)
                return 0;
        event->owner = TEXT_NONE;
        if (event->changes_policy && s->c.state == CASE_OPEN)
                return escalation_replan(tx, s, event->submitted_at, event);
        event->tells = news_resolve(tx, s, mode, event->severity);
        return 0;
}

/* An alert is not late by the time for which it was meant to wait. */
static void alerts_excuse(const Txn *tx, const Answer *answer, StepList steps)
{
        Span waited = wall_since(tx->now, answer->waited->recorded_at);
        waited.us = MIN_OF(waited.us, answer->source->settle_at_most.us);
        for (size_t i = 0; i < steps.count; i++)
                if (steps.items[i].message == MESSAGE_ALERT && wall_before(steps.items[i].due_at, tx->now))
                        steps.items[i].due_at = wall_earlier(wall_add(steps.items[i].due_at, waited), tx->now);
}

/* In quarantine no ladder starts. A case that is settled stays so, and its owner hears of the answer; a new one is
 * closed at once, which tells them, too. */
static int quarantine_resolve(Txn *tx, const Subject *s, CaseEvent *event)
{
        if (event->reached_in == 0)
                return 0;
        event->steps = (StepList){ 0 };
        if (s->c.state == CASE_NEW || s->c.state == CASE_OPEN)
                return 0;
        event->has_steps = false;
        event->owner = TEXT_NONE;
        int r = case_postscript(tx, s, MESSAGE_NO_SECOND_CALL, false, &event->tells);
        for (size_t i = 0; i < event->tells.count; i++)
                event->tells.items[i].occurrence = 1;
        return r;
}

static void answer_count(BatchCounts *figures, CaseState before, bool starts, const CaseOutcome *outcome,
                         bool is_too_old)
{
        if (before == CASE_NEW)
                figures->opened++;
        else if (starts && before != CASE_OPEN)
                figures->reopened++;
        else
                figures->joined++;
        if (is_too_old)
                figures->too_old++;
        must(outcome->is_recorded); /* a flagged response always changes its case */
}

/* Of `corrected`, only the correction counts. */
static int answer_case(Txn *tx, Answer *answer, const Routed *routed, const CaseEvent *corrected, Subject *s)
{
        CaseState before = s->c.state;
        const Severity severity_before = s->c.severity;
        const bool reroutes = before == CASE_OPEN && may_reroute(answer, &s->c);
        CaseMode mode = answer_mode(answer, routed);
        Party owner = owner_choose(tx, answer, s, routed);
        CaseEvent event = flagged_event(tx, answer, s, mode, owner);
        if (before == CASE_NEW && owner_named(answer).data && text_equal(owner_named(answer), event.owner))
                event.choice = arena_join(tx->arena, event.by, TEXT(" named "), event.owner);
        event.correction = corrected->correction;
        event.resets_attempts = corrected->resets_attempts;
        for (ContactDetail d = 0; d < DETAIL_MAX; d++)
                event.is_corrected |= event.correction.value[d].data != NULL;
        bool waits = false,
             alerts = mode == MODE_LIVE && case_starts_ladder(&s->c, EVENT_FLAGGED, mode, event.submitted_at);
        /* A customer who gets in touch expects a call, however recent the last one was. */
        int r = alerts && !opened_by(answer) ? cooldown_find_contact(tx, event.customer, event.severity, &event.reached_in) : 0;
        alerts &= event.reached_in == 0;
        event.informs_customer = alerts && customer_may_be_informed(tx, answer);
        if (r >= 0 && alerts)
                r = owner_choose_member(tx, s, &owner, &event);
        if (alerts && !text_equal(owner_named(answer), event.owner) && !text_equal(event.by, event.owner))
                owner = owner_cover_day_off(tx, s, owner, &event);
        if (r >= 0 && alerts && before == CASE_NEW && !event.is_drill && !owner_named(answer).data)
                r = owner_apply_budget(tx, s, &owner, &event, &waits);
        if (r < 0)
                return r;
        subject_scene(tx, s, owner);
        s->scene.inform = routed->inform;
        s->scene.inform_count = routed->inform_count;
        event.window_ends_at = ladder_deadline(&s->scene, event.submitted_at);
        if (case_starts_ladder(&s->c, EVENT_FLAGGED, mode, event.submitted_at)) {
                s->scene.submitted_at = event.submitted_at;
                s->scene.window_ends_at = event.window_ends_at;
        }
        r = event_resolve(tx, s, mode, &event);
        if (r >= 0 && answer->entry && event.has_steps)
                r = reopening_report(tx, s, PHRASE("%who% reopened the case with another complaint."), &event);
        if (r < 0)
                return r;
        if (waits)
                ladder_delay_alert(&s->scene, event.steps,
                                   zone_day_begins(party_zone(owner), zone_day(party_zone(owner), tx->now) + 1));
        if (answer->waited)
                alerts_excuse(tx, answer, event.steps);
        CaseOutcome outcome;
        r = quarantine_resolve(tx, s, &event);
        if (r >= 0)
                r = case_apply(tx, s, &event, &outcome);
        if (r >= 0 && event.reached_in != 0 && event.has_steps)
                r = cooldown_close(tx, s, event.reached_in);
        if (r >= 0 && !opened_by(answer))
                r = cohort_add(tx, s, &event, routed->owner);
        if (r >= 0 && reroutes)
                r = case_reroute(tx, s, s->response, severity_before);
        answer->case_number = s->c.number;
        answer->opened = before == CASE_NEW;
        if (r >= 0 && !answer->is_drill)
                answer_count(&tx->batch->result.figures, before, event.has_steps, &outcome, answer->is_too_old);
        return r;
}

/* Nobody can be called. Neither words nor name are kept, nor that it was read: once it is seen where the customer
 * stands in the message, the same answer is judged anew. */
static int anonymous_count(Txn *tx, Answer *answer)
{
        const Territory *row =
                roster_territory(&tx->config->roster, response_text(answer->response, FIELD_TERRITORY), tx->now);
        answer->is_anonymous = true;
        if (answer->is_again) /* counted when it was read */
                return 0;
        if (answer_is_complete(answer->response, tx->arena) == TRUTH_FALSE) /* not once a page */
                return 0;
        tx->batch->result.figures.anonymous++;
        return store_anonymous_add(tx->store, answer->source->name, row ? row->pattern : TEXT_NONE, tx->now);
}

int response_skip_duplicate(Txn *tx, Answer *answer)
{
        answer->is_repeated = true;
        tx->batch->result.figures.repeated++;
        return 0;
}

static int joined_view_load(Txn *tx, const Answer *answer, Subject *s, CaseEvent *corrected)
{
        Case joined = s->c;
        joined.responses++;
        s->response = arena_new_of(s->memory, Response);
        int r = manual_case_identify(tx, &joined, response_text(answer->response, FIELD_CUSTOMER));
        if (r >= 0)
                r = case_view_load(tx, &joined, s->memory, s->response);
        if (r >= 0 && answer->entry && complaint_may_change(answer->entry->complaint, &s->c))
                contact_details_correct(answer->response, s->response, corrected);
        return r;
}

/* On a copy, because a retried transaction stores the original again. */
static int corrections_inherit(Txn *tx, const Case *last, Subject *s, CaseEvent *corrected)
{
        Response *copy = arena_new_of(s->memory, Response);
        *copy = *s->response;
        s->response = copy;
        return contact_details_inherit(tx->store, last->number, copy, &corrected->correction);
}

/* A person who can identify the customer may learn the account, so that its revenue counts. An ID alone can be guessed. */
static bool knows_customer(Txn *tx, const StaffComplaint *complaint, Response *view)
{
        return complaint->author.kind == PRINCIPAL_PERSON &&
               (!complaint->values[COMPLAINT_CUSTOMER].data || customer_detail_matches(tx, complaint, view));
}

/* A complaint that opens a new case stores the last one's account and language, since retention erases that case first. */
static int last_case_inherit(Txn *tx, const Case *last, const Answer *answer, bool may_disclose, Response **ret_view)
{
        Response *r = answer->response;
        Response *view = *ret_view = arena_new_of(r->arena, Response);
        const int error = case_view_load(tx, last, r->arena, view);
        if (error < 0 || !(may_disclose || knows_customer(tx, answer->entry->complaint, view)))
                return error;
        if (!response_text(r, FIELD_ACCOUNT).data)
                r->values[FIELD_ACCOUNT] = view->values[FIELD_ACCOUNT];
        r->values[FIELD_LANGUAGE] = view->values[FIELD_LANGUAGE];
        return 0;
}

/* A new case takes over details of the customer's last one. An author who can open only the new case would learn them. */
static bool would_disclose(const Answer *answer, const Routed *routed, const Case *last)
{
        const StaffComplaint *complaint = answer->entry->complaint;
        const Case next = { .owner = party_id(routed->owner), .territory = complaint->values[COMPLAINT_TERRITORY] };
        return !complaint_may_change(complaint, last) && complaint_may_change(complaint, &next);
}

int case_on_response(Txn *tx, Answer *answer)
{
        Response *r = answer->response;
        Subject s = { .memory = answer->memory, .response = r };
        Routed routed;
        if (answer_is_anonymous(r))
                return anonymous_count(tx, answer);
        int forgotten = answer->entry ? 0 : response_is_erased(tx, r);
        if (forgotten != 0)
                return forgotten < 0 ? forgotten : response_skip_duplicate(tx, answer);
        answer->is_too_old &= !txn_clock_in_doubt(tx); /* by a clock that may be wrong nobody is left unalerted */
        route_resolve(&tx->config->routes, &tx->config->roster, r, answer->rule->severity, tx->now, tx->arena, &routed);
        if (opened_by(answer))
                route_override(tx, answer, &routed);
        Case last = { 0 };
        Response *earlier = NULL; /* only for a complaint that staff have entered */
        CaseEvent corrected = { 0 };
        int error = case_find(tx, answer, routed.is_shadow, &s, &last);
        if (error < 0)
                return error;
        const bool opens = s.c.state == CASE_NEW;
        const bool inherits = opens && last.number != 0 && !(answer->entry && would_disclose(answer, &routed, &last));
        if (opens)
                error = store_case_next(tx->store, &s.c.number);
        if (error >= 0 && opens && last.number != 0 && answer->entry)
                error = last_case_inherit(tx, &last, answer, inherits, &earlier);
        int is_new = error < 0 ? error : response_store(tx, answer, &routed, &s);
        if (is_new <= 0)
                return is_new < 0 ? is_new : response_skip_duplicate(tx, answer);
        if (!opens)
                error = joined_view_load(tx, answer, &s, &corrected);
        else if (inherits && last.is_corrected)
                error = corrections_inherit(tx, &last, &s, &corrected);
        if (earlier && inherits) /* so that an address changed by staff shows */
                contact_details_correct(s.response, earlier, &corrected);
        return error < 0 ? error : answer_case(tx, answer, &routed, &corrected, &s);
}
