/* measuring.c - what figures will need of the roster, the calendars and the answer is written down while it is true. */
#include "case/deadline.h"
#include "case/measure.h"
#include "case/resolution_history.h"
#include "case/substitute.h"
#include "cases/events.h"
#include "store/cases.h"
#include "store/reporting.h"
#include "txn/colleagues.h"
#include "txn/contact_details.h"

/* Whole seconds. An answer that is read at once asks no calendar. */
static Span working_time(const Txn *tx, const Subject *s, Text owner, WallTime from, WallTime until)
{
        if (wall_since(until, from).us < SPAN_SECOND.us)
                return SPAN_ZERO;
        const Party party = roster_party(&tx->config->roster, owner, tx->now);
        const Span span = party_is_somebody(party) ? ladder_working_time(&s->scene, party, from, until) : wall_since(until, from);
        return span_times(SPAN_SECOND, span.us / SPAN_SECOND.us);
}

static void answer_measure(const Config *config, Response *r, Measure *m)
{
        m->score = measure_score(r);
        if (measure_may_keep(r, FIELD_DEPARTMENT))
                m->department = text_cut(response_text(r, FIELD_DEPARTMENT), TALLY_NAME_BYTES_MAX);
        m->value = measure_value(r, config->reports.value);
}

/* Reports count the account and value that the case shows. Only an edit replaces an account. Any event may supply a missing
 * one, because releases up to 0.5.0 took it only from the first response. */
static void account_measure(const Txn *tx, const Subject *s, CaseEvent *event)
{
        const bool has_response = event->kind == EVENT_FLAGGED || event->kind == EVENT_CHANGED;
        const int64_t account = s->c.account == 0 || event->kind == EVENT_CHANGED ? response_account(s->response, tx->arena) : 0;
        event->new_account = account != s->c.account ? account : 0;
        if (has_response && (!tx->config->reports.is_value_per_case || (event->kind == EVENT_CHANGED && s->c.responses == 1)))
                event->measure.value = measure_value(s->response, tx->config->reports.value);
}

/* Not when the alert is accepted, which would write each case a second time, but with whatever happens next. */
static int delay_measure(Txn *tx, const Subject *s, CaseEvent *event)
{
        const Case *c = &s->c;
        AlertState alert = event->alert;
        WallTime told_at = event->told_at, until = case_event_done_at(event);
        int r = event->kind == EVENT_DUE ? 0 : case_alert_state(tx, c, &alert, &told_at);
        if (r < 0)
                return r;
        if (alert == ALERT_ACCEPTED)
                until = wall_earlier(until, told_at);
        event->measure.is_told =
                alert == ALERT_ACCEPTED || event->kind == EVENT_CONTACT || event_kind_is_attempt(event->kind);
        event->measure.our_delay = working_time(tx, s, c->owner, c->measure.asked_at, until);
        return 0;
}

static bool lacks_time(const Txn *tx, const Subject *s, Text owner, WallTime from, WallTime until, bool is_inherited)
{
        LadderScene theirs = s->scene;
        theirs.policy = s->policy;
        theirs.owner = roster_party(&tx->config->roster, owner, tx->now);
        return party_is_somebody(theirs.owner) && wall_before(until, ladder_accountable_at(&theirs, from, is_inherited));
}

/* It was assumed that the owner is alerted at once. That is checked when it matters: at a miss or a hand-over. */
static int owner_time_check(Txn *tx, const Subject *s, const Deadline *d, CaseEvent *event)
{
        const Case *c = &s->c;
        AlertState alert = event->alert;
        WallTime told_at = event->told_at, from = wall_is_set(d->since) ? d->since : d->asked_at;
        const int r = event->kind == EVENT_DUE ? 0 : case_alert_state(tx, c, &alert, &told_at);
        if (c->epoch == d->epoch && c->attempts == 0)
                from = alert == ALERT_ACCEPTED ? wall_later(from, told_at) : tx->now;
        const WallTime until = event->kind == EVENT_ASSIGN ? case_event_done_at(event) : tx->now;
        event->had_no_time = lacks_time(tx, s, c->owner, from, wall_earlier(until, d->due_at), wall_is_set(d->since));
        return r;
}

/* What deadlines_step() needs to know of calendars and alerts. */
static int deadline_measure(Txn *tx, const Subject *s, Text owner, CaseEvent *event)
{
        const Case *c = &s->c;
        const Deadline d = deadline_current(c);
        const bool is_new = wall_is_set(event->window_ends_at) && (event->has_steps || event->changes_policy);
        const bool changes_hands = !text_equal(owner, c->owner);
        const WallTime held_since = wall_is_set(d.since) ? d.since : d.asked_at;
        event->is_brief_return = event->kind == EVENT_ASSIGN && wall_is_set(event->notice_from) &&
                                 lacks_time(tx, s, c->owner, held_since, tx->now, true);
        if (is_new && event->mode != MODE_UNIT)
                event->measure.lacks_time = lacks_time(tx, s, owner, tx->now, event->window_ends_at, false);
        else if (changes_hands && wall_is_set(d.due_at))
                event->measure.lacks_time =
                        lacks_time(tx, s, owner, event->is_brief_return ? held_since : tx->now, d.due_at, event->kind == EVENT_ASSIGN);
        if (!wall_is_set(d.due_at) || (!event->backdates && (c->state != CASE_OPEN || wall_is_set(d.met_at))))
                return 0;

        const bool is_first = c->measure.deadlines.count <= 1 && !wall_is_set(d.since);
        if (event->kind == EVENT_APPOINTMENT || (event->kind == EVENT_CONTACT && !is_first)) {
                const Span worked = working_time(tx, s, d.rep, wall_later(d.since, d.asked_at), case_event_done_at(event));
                const int64_t delay = is_first ? c->measure.our_delay.us : 0;
                event->worked = (Real){ (double)MAX_OF(worked.us - delay, INT64_C(0)) / 1e6, true };
        }
        const bool is_missed = wall_before(d.due_at, case_event_done_at(event));
        const bool is_checked = !event->backdates && (is_missed ? c->epoch == d.epoch : changes_hands);
        return is_checked && !d.lacks_time && c->mode == MODE_LIVE && text_equal(d.rep, c->owner)
                       ? owner_time_check(tx, s, &d, event)
                       : 0;
}

/* The last of those who had the case before the deadline, and for long enough. A contacted case stays with an owner who is
 * away, so whoever stands in for them counts as having it. */
static Text miss_accountable(Txn *tx, const Subject *s, const Resolution *r, const EventRow *newest, int count)
{
        Staff staff = txn_staff(tx);
        staff.now = r->due_at;
        const Absence *absence = absence_at(staff.absences, s->c.owner, r->due_at);
        const Party stand_in = absence ? substitute_find(&staff, s->scene.owner, COVERING_CURRENT_WORK, TEXT_NONE, tx->arena).party : (Party){ 0 };
        if (party_is_somebody(stand_in) &&
            !lacks_time(tx, s, party_id(stand_in), wall_later(absence->from, r->began_at), r->due_at, true))
                return party_id(stand_in);

        Text owner = s->c.owner;
        WallTime until = r->due_at, since = r->due_at;
        for (int i = 0; i < count && wall_before(r->began_at, since); i++) {
                const CaseEvent *e = &newest[i].event;
                if (!e->owner.data)
                        continue;
                if (!text_equal(e->owner, owner)) {
                        if (!lacks_time(tx, s, owner, since, until, true))
                                return owner;
                        owner = e->owner;
                        until = since;
                }
                since = wall_earlier(since, e->at);
        }
        return lacks_time(tx, s, owner, r->began_at, until, false) ? TEXT_NONE : owner;
}

/* What resolutions_step() needs to know of calendars and earlier events. */
static int resolution_measure(Txn *tx, const Subject *s, CaseEvent *event)
{
        const Roster *roster = &tx->config->roster;
        const Channel *channel = tx->config->customers.channel;
        const ContactDetail address = !channel || channel_addresses_by_email(channel) ? DETAIL_EMAIL : DETAIL_PHONE;
        const Resolution *r = resolution_last(s->c.resolutions);
        const bool is_missed = resolution_is_missed_by(r, event);
        const bool needs_address = s->c.is_corrected && event->kind == EVENT_CLOSE;
        EventRow *events = NULL;
        const int count = is_missed || needs_address ? store_events(tx->store, s->c.number, PAGE_ALL, tx->arena, &events) : 0;
        if (count < 0)
                return count;
        event->has_corrected_address = event->kind == EVENT_CORRECT ? event->correction.value[address].data != NULL
                                                                    : needs_address && correction_latest(events, count, address);
        if (!is_missed)
                return 0;
        const Text accountable = miss_accountable(tx, s, r, events, count);
        event->spares_rep = !accountable.data;
        if (accountable.data && !text_equal(accountable, r->rep)) {
                event->missed_by = accountable;
                event->missed_unit = party_unit(roster, roster_party(roster, accountable, tx->now), tx->now);
        }
        return 0;
}

int case_measure(Txn *tx, const Subject *s, CaseEvent *event)
{
        const Roster *roster = &tx->config->roster;
        const Case *c = &s->c;
        const Text owner = event->owner.data ? event->owner : c->owner;
        const bool begins = measure_begins(c, event);
        Measure *m = &event->measure;
        const bool may_begin_attempt = event->kind == EVENT_CONTACT || event->kind == EVENT_CLOSE || event->kind == EVENT_AMEND;
        if (begins || !text_equal(owner, c->owner) || wall_is_set(event->window_ends_at) ||
            (may_begin_attempt && !text_equal(owner, deadline_current(c).rep)))
                m->unit = party_unit(roster, roster_party(roster, owner, tx->now), tx->now);
        if (begins && event->kind == EVENT_FLAGGED && s->response)
                answer_measure(tx->config, s->response, m);
        if (c->state != CASE_NEW && s->response && !c->is_drill && event->kind != EVENT_FORGET)
                account_measure(tx, s, event);
        if (begins && (event->mode == MODE_LIVE || event->mode == MODE_TOO_OLD))
                m->our_delay = working_time(tx, s, owner, event->submitted_at, tx->now);
        int r = event->kind == EVENT_UNDO ? 0 : deadline_measure(tx, s, owner, event);
        if (r >= 0)
                r = resolution_measure(tx, s, event);
        if (r < 0 || begins || !wall_is_set(c->measure.asked_at))
                return r;
        if (event->kind == EVENT_CONTACT) {
                Span worked = working_time(tx, s, c->measure.rep.data ? c->measure.rep : owner, c->measure.asked_at,
                                           case_event_done_at(event));
                m->worked = (Real){ (double)worked.us / 1e6, true };
        }
        bool is_unknown = c->mode == MODE_LIVE && c->state == CASE_OPEN && !c->measure.is_told &&
                          !wall_is_set(c->first_contact_at);
        return is_unknown && event->kind != EVENT_FLAGGED ? delay_measure(tx, s, event) : 0;
}

int second_score_record(Txn *tx, Response *r)
{
        const SecondScore second = { measure_score(r), r->submitted };
        if (!second.score.is_known)
                return 0;

        Case *cases;
        const int count = store_cases_of_customer(tx->store, response_text(r, FIELD_CUSTOMER), tx->arena, &cases);
        if (count < 0)
                return count;
        const WallTime since = wall_sub(r->submitted, tx->config->reports.second_score);
        for (int i = 0; i < count; i++) {
                if (!text_equal(cases[i].source, r->source->name))
                        continue;
                const int is_colleague = case_is_of_colleague(tx, &cases[i], r);
                if (is_colleague < 0)
                        return is_colleague;
                const int error = is_colleague ? 0 : store_second_score(tx->store, cases[i].number, since, &second);
                if (error < 0)
                        return error;
        }
        return 0;
}
