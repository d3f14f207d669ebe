/* action.c - what a person did becomes an event of the case, or is answered with the reason why not. */
#include <errno.h>

#include "cases/actions.h"
#include "cases/conversation.h"
#include "cases/events.h"
#include "cases/mark.h"
#include "cases/outcome_check.h"
#include "cases/owners.h"
#include "cases/transfer.h"
#include "outbox/customer.h"
#include "outbox/state.h"
#include "store/cases.h"
#include "store/discontinuities.h"
#include "store/events.h"
#include "store/id.h"
#include "store/outbox.h"
#include "store/responses.h"
#include "store/retention.h"
#include "text/fold.h"
#include "text/mask.h"
#include "text/outside.h"
#include "txn/contact_details.h"
#include "txn/reassignment.h"

/* Whoever acts is a person of the roster, or the administrator at the machine. */
static bool by_is_known(const Txn *tx, Text by)
{
        return text_is(by, AUTHOR_ADMINISTRATOR) || roster_person(&tx->config->roster, by, tx->now) != NULL;
}

static CaseEvent act_event(const Txn *tx, const Subject *s, const Act *act)
{
        CaseEvent event = { .kind = act->kind, .engine = CASE_ENGINE, .at = tx->now, .by = act->by };
        if (act->kind == EVENT_CONTACT && !policy_counts_as_reached(s->policy, act->result))
                event.kind = EVENT_ATTEMPT; /* anything that the policy does not count is an attempt */
        event.happened_at = act->at;
        event.door = act->door;
        event.caller = act->caller;
        event.key = act->key;
        event.channel = act->channel;
        event.result = act->result;
        event.note = act->note;
        event.choice = act->is_bulk ? TEXT(CHOICE_BULK) : TEXT_NONE;
        event.outcome = act->outcome;
        event.cause = act->cause;
        event.reference = act->reference;
        event.credit = act->credit;
        event.amount = act->amount;
        event.has_amount = act->has_amount;
        event.minutes = act->minutes;
        event.may_quote = act->may_quote;
        event.due_at = act->due;
        event.undoes = (int32_t)MIN_OF(act->event, (int64_t)INT32_MAX);
        event.holds = txn_clock_in_doubt(tx);
        event.keeps_appointment = follow_up_appointment(s->c.follow_ups, tx->now);
        return event;
}

/* By the clock of who acts, as --at reads it. */
static Text time_words(const Txn *tx, const Act *act, WallTime t)
{
        const Person *by = roster_person(&tx->config->roster, act->by, tx->now);
        Civil c = zone_local(by ? by->zone : &ZONE_UTC, t);
        return arena_textf(tx->arena, "%04d-%02d-%02d %02d:%02d%s", c.year, c.month, c.day, c.hour, c.minute,
                           by ? "" : "Z");
}

enum {
        ASKED_ROWS_MAX = 512 /* newest messages of a case that are looked through */
};

/* A member of the owning group who tries or reaches the customer has taken the case. */
static bool act_takes(Txn *tx, Subject *s, const Act *act, CaseEvent *event)
{
        if (s->c.state != CASE_OPEN || !s->c.owner_is_group || !group_has(s->scene.owner.group, act->by))
                return false;
        if (event->kind == EVENT_ATTEMPT && absence_at(session_absences(tx->session), act->by, tx->now))
                return false; /* they will not try again */
        Party owner = roster_party(&tx->config->roster, act->by, tx->now);
        event_owner(event, owner);
        event_inherit_shift(tx, &s->c, event);
        s->scene.owner = owner;
        return true;
}

/* The owner, or the members of the group, but for the one who has acted; and the rooms. */
static StepList news(Txn *tx, const Subject *s, const Act *act, Message message)
{
        StepList tells = steps_without(ladder_tell_owner(&s->scene, message, tx->arena), act->by);
        steps_append(&tells, ladder_tell_channels(&s->scene, message, tx->arena), tx->arena);
        return tells;
}

static bool asks(Message message)
{
        return message == MESSAGE_HELP_NEEDED || message == MESSAGE_WINDOW_MISSED || message == MESSAGE_REOPENED ||
               message == MESSAGE_ALERT_FAILED;
}

static void asked_add(Txn *tx, Subject *s, StepList told)
{
        for (size_t i = 0; i < s->asked.count; i++)
                if (told.count > 0 && text_equal(s->asked.items[i].recipient, told.items[0].recipient))
                        return;
        steps_append(&s->asked, told, tx->arena);
}

/* A pager goes on paging until the incident is over; it is told itself, whoever of its readers has acted. Also those of
 * former owners: it is one incident a case. */
static bool rings(const Txn *tx, const Delivery *row)
{
        const Channel *channel = config_channel(tx->config, row->channel);
        bool is_end = row->message == MESSAGE_CONTACTED || row->message == MESSAGE_CLOSED;
        return channel && channel->driver->has_incidents && !channel->is_shared && !is_end;
}

/* message: what they hear now. */
static void asked_look(Txn *tx, Subject *s, const Delivery *row, Message message)
{
        bool has_heard = row->state == DELIVERY_ACCEPTED ||
                         (row->state == DELIVERY_PENDING && outbox_is_in_flight(tx, row->row));
        if (has_heard && rings(tx, row))
                asked_add(tx, s,
                          ladder_tell(&s->scene, arena_textf(tx->arena, "channel:" TEXT_F, TEXT_ARG(row->channel)),
                                      RECIPIENT_CHANNEL, message, tx->arena));
        if (message != MESSAGE_CLAIMED && has_heard && asks(row->message) && row->why != RECIPIENT_OWNER &&
            row->why != RECIPIENT_CHANNEL && row->epoch == s->c.epoch)
                asked_add(tx, s, ladder_tell(&s->scene, row->recipient, row->why, message, tx->arena));
}

static void unsent_look(Txn *tx, Subject *s, const Delivery *row, Message message)
{
        if (row->message != MESSAGE_CONTACTED || row->state != DELIVERY_PENDING || row->changes.data)
                return;
        asked_add(tx, s,
                  text_equal(row->recipient, s->c.owner) ? ladder_tell_owner(&s->scene, message, tx->arena)
                                                         : ladder_tell(&s->scene, row->recipient, row->why, message, tx->arena));
}

/* Who was asked to help, or heard that the promise was missed, since the ladder was started, and the pagers: they need
 * not ask any more whether somebody has called. A close drops the unsent news of the contact, so it takes their place. */
static int asked_find(Txn *tx, Subject *s, const CaseEvent *event)
{
        Message message = event->kind == EVENT_CONTACT ? MESSAGE_CONTACTED
                          : event->kind == EVENT_CLOSE ? MESSAGE_CLOSED
                                                       : MESSAGE_CLAIMED;
        const bool drops_news = event->kind == EVENT_CLOSE && s->c.state == CASE_CONTACTED;
        if (event->kind == EVENT_ASSIGN || event->kind == EVENT_UNDO || (s->c.state != CASE_OPEN && !drops_news) ||
            s->c.mode != MODE_LIVE)
                return 0;
        if (!drops_news && s->c.sequence == 1 && s->c.level == 0 && !tx->config->has_pager) /* only the owner was asked */
                return 0;
        Delivery *rows;
        const DeliveryFilter filter = { .case_number = s->c.number, .limit = ASKED_ROWS_MAX };
        int count = store_deliveries(tx->store, &filter, tx->arena, &rows);
        for (int i = 0; i < count; i++)
                (drops_news ? unsent_look : asked_look)(tx, s, &rows[i], message);
        return MIN_OF(count, 0);
}

int resolve_attempt(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        StepList tells = news(tx, s, act, MESSAGE_CLAIMED);
        steps_append(&tells, s->asked, tx->arena);
        bool takes = act_takes(tx, s, act, event);
        LadderScene from = s->scene;
        from.now = case_event_done_at(event);
        event->apart_until = ladder_pause_end(&from);
        const int r = bounce_record(tx, s, event);
        if (r < 0 || s->c.state != CASE_OPEN)
                return r;
        const bool has_bounced = text_is(event->result, "bounced"); /* A dead number or address leaves nothing to wait for. */
        event->retry_at = has_bounced ? tx->now : ladder_early_retry_time(&s->scene, &s->c, case_event_done_at(event));
        Case waiting = s->c;
        if (takes && s->c.mode == MODE_LIVE) /* as if the steps had waited for them all along */
                waiting.steps = ladder_retarget(&s->scene, &s->c, false, tx->arena);
        if (s->c.attempts < s->policy->attempts_max) {
                from.now = txn_trusted_now(tx);
                event->paused_until = ladder_pause_end(&from);
                if (s->c.appointments > 0) /* the wait for one may be longer */
                        event->paused_until = wall_later(event->paused_until, s->c.paused_until);
                event_steps(event, ladder_pause(&s->scene, &waiting, event->paused_until, tx->arena));
                ladder_add_retry_reminder(&s->scene, &s->c, event->retry_at, &event->steps, tx->arena);
        } else {
                if (tx->now.us < s->c.paused_until.us) /* the last pause is not over yet */
                        event->paused_until = s->c.paused_until;
                if (takes)
                        event_steps(event, waiting.steps);
        }
        if (takes && s->c.mode == MODE_LIVE)
                event->tells = tells;
        return 0;
}

/* A contact would contradict "unreachable" and the outcomes that the daemon sets itself. */
static bool contact_is_earliest(const Case *c, const CaseEvent *event)
{
        Outcome outcome;
        if (c->state == CASE_OPEN || !wall_is_set(event->happened_at))
                return false;
        if (wall_is_set(c->contacted_at))
                return wall_before(event->happened_at, c->contacted_at);
        return wall_before(event->happened_at, c->closed_at) && outcome_parse(c->outcome, &outcome) &&
               outcome < OUTCOME_UNREACHABLE;
}

static int resolve_contact(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        event->backdates = contact_is_earliest(&s->c, event);
        if (event->backdates)
                return 0;
        StepList tells = news(tx, s, act, MESSAGE_CONTACTED);
        steps_append(&tells, steps_without(s->asked, act->by), tx->arena);
        (void)act_takes(tx, s, act, event);
        if ((s->c.state != CASE_OPEN || event->keeps_appointment) && !text_is(act->door, DOOR_REPLY))
                follow_up_call_made(&s->c, tx->arena, event);
        if (event->keeps_appointment &&
            !follow_up_find(event->follow_ups, follow_up_appointment(s->c.follow_ups, tx->now)->number))
                act->customer_warning =
                        PHRASE("the customer still expects the appointment; cancel it if it is no longer needed");
        if (s->c.state != CASE_OPEN)
                return 0;
        WallTime again = WALL_NEVER; /* the first answer that this contact cannot have been about */
        WallTime after = wall_later(event->happened_at, wall_add(s->c.submitted_at, (Span){ 1 }));
        int r = wall_is_set(event->happened_at) ? store_response_after(tx->store, s->c.number, after, &again) : 0;
        if (wall_since(again, tx->now).us > SPAN_HOUR.us) /* dated by a clock that was ahead */
                again = WALL_NEVER;
        if (wall_is_set(event->happened_at) && wall_before(event->happened_at, s->c.submitted_at))
                again = s->c.submitted_at;
        if (r >= 0 && again.us != WALL_NEVER.us)
                event_start_escalation(tx, s, s->c.mode, again, event);
        else if (s->c.mode == MODE_LIVE)
                event->tells = tells;
        if (!event->has_steps && !case_mode_tells_nobody(s->c.mode))
                follow_up_outcome(&s->scene, &s->c, tx->arena, event);
        return r;
}

static int resolve_claim(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        Party owner = roster_party(&tx->config->roster, act->by, tx->now);
        if (!owner.person)
                return act_refuse(tx->batch, act, "only a person can claim a case");
        if (absence_at(session_absences(tx->session), act->by, tx->now))
                return act_refuse(tx->batch, act, PHRASE("you are marked as away; end your absence first"));
        if (!s->c.owner_is_group || s->c.state != CASE_OPEN)
                return 0; /* the table knows what to say */
        StepList tells = news(tx, s, act, MESSAGE_CLAIMED);
        steps_append(&tells, s->asked, tx->arena);
        if (s->c.mode == MODE_LIVE)
                event->tells = tells;
        return transfer_plan(tx, s, &(CaseTransfer){ TRANSFER_CLAIM, owner }, event);
}

/* "Not mine" is for who has it; it ends with whoever has the catch-all. */
static int not_mine(Txn *tx, Subject *s, Act *act, Party *ret)
{
        bool is_theirs = text_equal(act->by, s->c.owner) || text_is(act->by, AUTHOR_ADMINISTRATOR) ||
                         group_has(s->scene.owner.group, act->by);
        if (!is_theirs)
                return act_refuse(tx->batch, act, "this is not their case: it belongs to " TEXT_F, TEXT_ARG(s->c.owner));
        int r = owner_next(tx, s, ret);
        if (r >= 0 && text_equal(party_id(*ret), s->c.owner))
                return act_refuse(tx->batch, act,
                                  "no other route matches this case; use assign to choose an owner");
        return r;
}

/* Reps who pass a case back and forth get no new least_notice, or their manager would never hear of it. */
static int return_check(Txn *tx, const Subject *s, Party to, CaseEvent *event)
{
        EventRow *events;
        AlertState alert;
        const bool is_among_reps = text_equal(event->by, s->c.owner) || text_equal(event->by, party_id(to));
        if (!is_among_reps || s->c.state != CASE_OPEN || !to.person || text_equal(party_manager(to), s->c.owner))
                return 0;
        const int count = store_events(tx->store, s->c.number, PAGE_ALL, tx->arena, &events);
        int recent = 0;
        while (recent < count && !wall_before(events[recent].event.at, s->c.submitted_at))
                recent++;
        if (count < 0 || !events_name_owner(events, recent, party_id(to)))
                return MIN_OF(count, 0);
        event->notice_from = s->c.notice_from;
        return wall_is_set(event->notice_from) ? 0 : case_alert_state(tx, &s->c, &alert, &event->notice_from);
}

static TransferReason assignment_reason(const Act *act)
{
        if (!act->to.data)
                return TRANSFER_NOT_MINE;
        return act->is_bulk ? TRANSFER_BULK : TRANSFER_ASSIGNMENT;
}

static int resolve_assign(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        Party owner = roster_party(&tx->config->roster, act->to, tx->now);
        int r = act->to.data ? 0 : not_mine(tx, s, act, &owner);
        if (r < 0 || act->reason)
                return r;
        if (!party_is_somebody(owner))
                return act_refuse_stranger(tx, act, act->to);
        const Staff staff = txn_staff(tx);
        if (act->to.data && staff_is_away(&staff, owner))
                return act_reject(act, "to", PHRASE("this person is away; choose someone else"));

        CaseTransfer transfer = { assignment_reason(act), owner };
        r = transfer_choose(tx, s, &transfer, event);
        if (r < 0)
                return r;
        if (event->cover.why == COVER_DAY_OFF) {
                if (text_equal(event->owner, s->c.owner))
                        return act_reject(act, "to", PHRASE("this person has a day off, and their delegate already has the case"));
                act->warning = CASE_COVERED_WARNING;
        }
        r = return_check(tx, s, transfer.to, event);
        if (r < 0)
                return r;
        return transfer_plan(tx, s, &transfer, event);
}

static int resolve_close(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        int r = outcome_check(tx, s, act, event);
        if (r >= 0 && act->kind == EVENT_CLOSE)
                r = closing_warning(tx, &s->c, &act->customer_warning);
        if (r < 0 || act->reason || s->c.mode != MODE_LIVE)
                return r;

        StepList tells = ladder_tell_channels(&s->scene, MESSAGE_CLOSED, tx->arena);
        if (s->c.state == CASE_OPEN && !s->c.is_drill) /* who was asked to call need not call any more */
                steps_append(&tells, steps_without(ladder_tell_owner(&s->scene, MESSAGE_CLOSED, tx->arena), act->by),
                             tx->arena);
        steps_append(&tells, steps_without(s->asked, act->by), tx->arena);
        event->tells = tells;
        return 0;
}

int case_close(Txn *tx, Subject *s, CaseEvent *event, Message why)
{
        Act nobodys = { .by = event->by };
        CaseOutcome outcome;
        event->kind = EVENT_CLOSE;
        event->engine = CASE_ENGINE;
        event->at = tx->now;
        subject_say(s, NULL, TEXT_NONE, TEXT_NONE);
        int r = asked_find(tx, s, event);
        if (r >= 0)
                r = resolve_close(tx, s, &nobodys, event);
        if (s->c.mode == MODE_LIVE && s->c.steps.count == 0) /* it never had a ladder: no room knows of it */
                event->tells = ladder_tell_owner(&s->scene, why, tx->arena);
        for (size_t i = 0; i < event->tells.count; i++)
                if (event->tells.items[i].why == RECIPIENT_OWNER)
                        event->tells.items[i].message = why;
        return r < 0 ? r : case_apply(tx, s, event, &outcome);
}

int case_notify_end(Txn *tx, Subject *s, CaseEvent *event)
{
        Act act = { .by = event->by };
        CaseEvent close = { .kind = EVENT_CLOSE };
        int r = asked_find(tx, s, &close);
        if (r >= 0 && s->c.state == CASE_OPEN)
                r = resolve_close(tx, s, &act, &close);
        event->tells = close.tells;
        return r;
}

/* Fill the event from the circumstances, or refuse the act for a reason that the table cannot know. */
static int (*const resolvers[EVENT_KIND_MAX])(Txn *, Subject *, Act *, CaseEvent *) = {
        [EVENT_ATTEMPT] = resolve_attempt,
        [EVENT_CONTACT] = resolve_contact,
        [EVENT_CLAIM] = resolve_claim,
        [EVENT_ASSIGN] = resolve_assign,
        [EVENT_CLOSE] = resolve_close,
        [EVENT_UNDO] = resolve_undo,
        [EVENT_REOPEN] = resolve_reopen,
        [EVENT_PLAN] = resolve_plan,
        [EVENT_APPOINTMENT] = resolve_appointment,
        [EVENT_COMMIT] = resolve_commit,
        [EVENT_REFER] = resolve_refer,
        [EVENT_KEPT] = resolve_kept,
        [EVENT_ESCALATE] = resolve_escalate,
        [EVENT_CORRECT] = resolve_correct,
        [EVENT_RESCHEDULE] = resolve_reschedule,
        [EVENT_DECLINE] = resolve_decline,
        [EVENT_AMEND] = resolve_amend,
        [EVENT_NOTE] = resolve_note,
        [EVENT_MESSAGE] = resolve_message,
        [EVENT_DISMISS] = resolve_dismiss,
        [EVENT_CANCEL] = resolve_cancel,
        [EVENT_UNSUBSCRIBE] = resolve_consent,
        [EVENT_UNBLOCK] = resolve_consent,
};

/* The table refuses what comes too late: who was faster? */
static int settled_say(Txn *tx, const Case *c, Act *act)
{
        const CaseEvent *e;
        int r = case_settled_by(tx, c, &e);
        if (r < 0 || !e || case_event_is_nobodys(e))
                return r;
        return act_refuse(tx->batch, act, "%s: " TEXT_F " %s " TEXT_F " ago", act->reason,
                          TEXT_ARG(txn_actor_name(tx, e->by)),
                          c->state == CASE_CLOSED ? "closed it" : "recorded a contact",
                          TEXT_ARG(span_text(tx->arena, wall_since(tx->now, e->at))));
}

static int act_decide(Txn *tx, Subject *s, CaseEvent event, Act *act)
{
        s->note = act->kind == EVENT_CLOSE ? text_from(outcome_text(act->outcome)) : txn_actor_name(tx, act->by);
        int r = asked_find(tx, s, &event);
        if (r >= 0 && act->is_customers)
                r = resolve_customer(tx, s, act, &event);
        else if (r >= 0 && act->is_mark)
                r = resolve_mark(tx, s, act, &event);
        else if (r >= 0 && act->checks > 0)
                r = resolve_outcome_check(tx, s, act, &event);
        else if (r >= 0 && resolvers[event.kind])
                r = resolvers[event.kind](tx, s, act, &event);
        if (r >= 0 && !act->reason)
                r = unanswered_settle(tx, s, act, &event);
        if (r >= 0 && !act->reason)
                r = appointment_change_warn(tx, s, act, &event);
        if (r >= 0 && !act->reason)
                r = win_announce(tx, s, &event);
        if (r >= 0 && !act->reason && act->checks == 0)
                r = help_answer(tx, s, act, &event);
        if (r >= 0 && !act->reason)
                outcome_delay_report(tx, s, &event);
        if (r < 0 || act->reason || act->is_done)
                return r;
        CaseOutcome outcome;
        Case before = s->c;
        r = case_apply(tx, s, &event, &outcome);
        act->is_done = r >= 0 && !outcome.refusal;
        act->reason = outcome.refusal;
        if (r >= 0 && act->reason && !act->record && event.kind != EVENT_AMEND)
                r = settled_say(tx, &s->c, act);
        if (act->is_done && event.kind == EVENT_CORRECT)
                r = correction_resume_call(tx, s, &before, &event, act);
        if (act->is_done && event.kind == EVENT_UNDO) /* It may have brought back an item of somebody who has left. */
                r = leavers_work_transfer(tx, &s->c);
        act->is_first_contact = !wall_is_set(before.first_contact_at) && wall_is_set(s->c.first_contact_at);
        if (act->is_first_contact)
                act->contact_took = wall_since(s->c.first_contact_at, s->c.measure.asked_at);
        act->pauses_used = act->is_done && event.kind == EVENT_ATTEMPT && s->c.state == CASE_OPEN &&
                                           s->c.attempts > s->policy->attempts_max
                                   ? s->policy->attempts_max
                                   : -1;
        return r;
}

/* The customer's reply to a message is its writer's contact. That comes first, so that the reply still awaits an answer. */
static int reply_decide(Txn *tx, Subject *s, CaseEvent event, Act *act)
{
        const CaseEvent *message;
        int r = replied_message_find(tx, s, act, &message);
        if (r <= 0)
                return r < 0 ? r : act_decide(tx, s, event, act);
        Act contact = { EVENT_CONTACT, act->case_number, message->by, .door = TEXT(DOOR_REPLY), .channel = message->channel,
                        .result = TEXT("customer-replied"), .at = event.happened_at, .unread_from = 1 };
        r = act_decide(tx, s, act_event(tx, s, &contact), &contact);
        event.kind = act->kind = EVENT_NOTE; /* it is no wish for a call any more */
        if (r >= 0)
                r = act_decide(tx, s, event, act);
        act->is_first_contact = contact.is_first_contact;
        act->contact_took = contact.contact_took;
        return r;
}

/* Returns whom the recorded assignment or referral named. */
static Text event_named_assignee(const CaseEvent *event)
{
        if (event->cover.why == COVER_DAY_OFF)
                return event->cover.of;
        return event->kind == EVENT_REFER ? event->keeper : event->owner;
}

/* Everything that the repetition states must agree with the recorded event. It may leave fields out. */
static bool is_same_act(const Act *act, EventKind kind, const CaseEvent *known)
{
        const bool is_mail = act->is_customers && act->channel.data; /* what is read from it depends on the case */
        const Text pairs[][2] = {
                { text_is(act->by, AUTHOR_ADMINISTRATOR) ? TEXT_NONE : act->by, known->by },
                { act->omits_channel || is_mail ? TEXT_NONE : act->channel, known->channel },
                { act->omits_result ? TEXT_NONE : act->result, known->result },
                { text_is(known->note, WORDS_ERASED) || is_mail ? TEXT_NONE : act->note, known->note },
                { act->reference, known->reference },
                { act->credit, known->credit },
                { act->cause, known->cause },
                { act->to, event_named_assignee(known) },
        };
        for (size_t i = 0; i < COUNT_OF(pairs); i++)
                if (pairs[i][0].len > 0 && !text_equal(pairs[i][0], pairs[i][1]))
                        return false;
        const int64_t numbers[][2] = {
                { act->at.us, known->happened_at.us }, { act->is_due_relative ? 0 : act->due.us, known->due_at.us },
                { act->minutes, known->minutes },      { act->may_quote, known->may_quote },
                { act->event, known->kind == EVENT_UNDO ? known->undoes : known->keeps },
        };
        for (size_t i = 0; i < COUNT_OF(numbers); i++)
                if (numbers[i][0] != 0 && numbers[i][0] != numbers[i][1])
                        return false;
        if (act->has_amount && (!known->has_amount || act->amount < known->amount || act->amount > known->amount))
                return false;
        /* "I take it" claims a group's case, so a repetition of that reply finds a personal owner and assigns. */
        const bool repeats_claim = known->kind == EVENT_CLAIM && kind == EVENT_ASSIGN && text_equal(act->to, known->by);
        const bool repeats_reply = known->kind == EVENT_NOTE && kind == EVENT_PREFER;
        return (kind == known->kind || act->kind == known->kind || repeats_claim || repeats_reply) &&
               (act->omits_outcome || act->outcome == known->outcome);
}

/* Who sends an act again, because its answer was lost, gives it the same key: it is done once. */
static int key_look(Txn *tx, const CaseEvent *event, Act *act)
{
        EventRow known;
        if (!act->key.data)
                return 0;
        int r = store_event_of_key(tx->store, act->key, act->case_number, tx->arena, &known);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        if (known.case_number == act->case_number && is_same_act(act, event->kind, &known.event) &&
            correction_is_repeated(tx, act, &known.event)) {
                act->is_done = act->is_repeated = true;
                act->due = act->is_due_relative ? known.event.due_at : act->due;
                return 0;
        }
        return act_refuse(tx->batch, act,
                          "this key was already used for another action: %s of case %lld by " TEXT_F ", recorded at " TEXT_F
                          ". Use a new key for each action",
                          event_kind_text(known.event.kind), (long long)known.case_number, TEXT_ARG(known.event.by),
                          TEXT_ARG(time_words(tx, act, known.event.at)));
}

/* What has not happened yet is a plan, and nobody has called about an answer that was not given yet. Clocks of people's
 * machines differ a little. What was told some time ago, and is read only now, was done by then. */
static int time_look(const Txn *tx, const Subject *s, Act *act, CaseEvent *event)
{
        const Span little = span_times(SPAN_MINUTE, 5);
        bool is_said = wall_is_set(act->at);
        /* A stricter policy moves submitted_at, but the first response still waits for its call. */
        bool first_waits = s->c.state == CASE_OPEN && !wall_is_set(s->c.first_contact_at) && wall_is_set(s->c.measure.asked_at);
        WallTime asked_at = first_waits ? s->c.measure.asked_at : s->c.submitted_at;
        WallTime at = is_said ? act->at : wall_add(act->told_at, little);
        if (!is_said && !wall_is_set(act->told_at))
                return 0;
        if (is_said && at.us > wall_add(tx->now, little).us)
                return act_reject(act, "at", PHRASE("the time cannot be in the future"));
        if (is_said && at.us < asked_at.us)
                (void)act_reject(act, "at", PHRASE("the time cannot be before the customer's response"));
        if (at.us < asked_at.us && (is_said || act->kind != EVENT_NOTE))
                return act_refuse(tx->batch, act,
                                  "%s before the case's response or latest reopening, at " TEXT_F,
                                  is_said ? "this time is" : "this action was sent", TEXT_ARG(time_words(tx, act, asked_at)));
        if (!is_said)
                event->happened_at = wall_later(act->told_at, asked_at);
        if (!is_said && act->kind == EVENT_CLOSE)
                event->happened_at = wall_later(event->happened_at, s->c.contacted_at);
        return 0;
}

static bool is_about_a_call(EventKind kind)
{
        static const bool NEEDS_CUSTOMER[EVENT_KIND_MAX] = {
                [EVENT_ATTEMPT] = true,  [EVENT_CONTACT] = true, [EVENT_PLAN] = true,        [EVENT_APPOINTMENT] = true,
                [EVENT_ESCALATE] = true, [EVENT_CORRECT] = true, [EVENT_MESSAGE] = true,     [EVENT_UNDELIVERED] = true,
                [EVENT_DISMISS] = true,  [EVENT_CANCEL] = true,  [EVENT_UNSUBSCRIBE] = true, [EVENT_UNBLOCK] = true,
        };
        return NEEDS_CUSTOMER[kind];
}

/* Submitting a selection twice is harmless, and reminders sent since it was made are no conflict. */
static int bulk_check(Txn *tx, const Case *c, Act *act)
{
        enum {
                EVENTS_MAX = 256
        };
        EventRow *events;
        const bool is_covered = c->cover.why == COVER_DAY_OFF && text_equal(c->cover.of, act->to);
        act->is_done = act->is_repeated = text_equal(c->owner, act->to) || (is_covered && act->is_outdated);
        act->is_outdated &= !act->is_done;
        if (!act->is_outdated)
                return 0;
        int count = store_events_after(tx->store, c->number, act->expected, EVENTS_MAX, tx->arena, &events);
        act->is_outdated = count != c->sequence - act->expected;
        for (int i = 0; i < count; i++)
                act->is_outdated |= events[i].event.kind != EVENT_DUE;
        return MIN_OF(count, 0);
}

/* A restored database gives the case numbers that it has lost to other cases, and reads Kafka's actions again. */
static int identity_check(Txn *tx, const Case *c, Act *act)
{
        if (id_is_set(act->case_id)) {
                act->is_outdated = memcmp(&act->case_id, &c->id, sizeof(c->id)) != 0;
                return act->is_outdated ? act_refuse(tx->batch, act, "the case with this number has a different ID") : 0;
        }
        if (act->is_customers || !wall_is_set(act->told_at) || !wall_before(act->told_at, c->opened_at))
                return 0;
        Discontinuity restore;
        const int r = store_last_restore(tx->store, c->opened_at, &restore);
        if (r < 0 || !wall_before(act->told_at, restore.at))
                return r;
        return act_refuse(tx->batch, act, "the action predates a restore, and its case number has been reused");
}

/* Like act_decide(), but only the subject changes. */
static int act_try(Txn *tx, Subject *s, CaseEvent event, Act *act)
{
        CaseOutcome outcome;
        const int r = resolvers[event.kind](tx, s, act, &event);
        if (r < 0 || act->reason)
                return r;
        case_step(&s->c, &event, tx->arena, &outcome);
        act->reason = outcome.refusal;
        s->c = outcome.next;
        return 0;
}

static int act_perform(Txn *tx, Subject *s, Act *act, int (*decide)(Txn *, Subject *, CaseEvent, Act *))
{
        CaseEvent event = act_event(tx, s, act);
        int r = identity_check(tx, &s->c, act);
        if (r < 0 || act->reason)
                return r;
        if (case_is_forgotten(&s->c))
                return act_refuse(tx->batch, act, PHRASE("the customer's data was erased"));
        if (act->kind == EVENT_UNDELIVERED) {
                act->is_done = true;
                return messages_undelivered_record(tx, s);
        }
        if (act->from.data)
                return work_reassign(tx, s, act);
        r = key_look(tx, &event, act);
        if (r < 0 || act->is_done || act->reason)
                return r;
        act->is_outdated = act->expected != 0 && act->expected != s->c.sequence;
        r = act->is_bulk ? bulk_check(tx, &s->c, act) : 0;
        if (r < 0 || act->is_done)
                return r;
        if (act->is_outdated)
                return act_refuse(tx->batch, act, "the case has changed in the meantime");
        if (!act->is_customers && !by_is_known(tx, act->by))
                return act_refuse_unknown(tx, act, act->by, "nobody in people.csv has this ID");
        if (s->c.is_drill && s->c.state == CASE_CLOSED)
                return act_refuse(tx->batch, act, PHRASE("the case is closed"));
        if (s->c.mode == MODE_UNIT && (is_about_a_call(act->kind) || act->outcome == OUTCOME_LOST))
                return act_refuse(tx->batch, act,
                                  "this case is about a unit and has no customer to call; use note, commit, refer "
                                  "or assign, or "
                                  "close it as already-handled or not-a-complaint");
        r = time_look(tx, s, act, &event);
        if (r >= 0 && !act->reason)
                r = unread_check(tx, s, act);
        return r < 0 || act->reason ? r : decide(tx, s, event, act);
}

/* A report that does not count, or that the case refuses, is kept as a note. So its result reveals nothing about the case. */
static int former_owner_call_perform(Txn *tx, Subject *s, Act *act)
{
        int r = former_owner_call_counts(tx, &s->c, act);
        if (r > 0)
                r = act_perform(tx, s, act, act_decide);
        if (r < 0 || act->is_done || act->invalid)
                return r;
        Act note = former_owner_call_as_note(tx, act);
        r = act_perform(tx, s, &note, act_decide);
        act->is_done = note.is_done;
        act->is_repeated = note.is_repeated;
        act->reason = note.reason;
        return r;
}

/* Whom it is about, for whoever has mistyped a number. */
static Text customer_words(const Txn *tx, const Subject *s)
{
        enum {
                NAME_CHARACTERS = 40
        };
        Arena *arena = tx->batch->arena;
        if (s->c.unit.data)
                return arena_join(arena, TEXT("unit "), s->c.unit);
        Text name =
                s->response ? outside_name(arena, response_text(s->response, FIELD_NAME), NAME_CHARACTERS) : TEXT_NONE;
        Text account = s->response ? outside_name(arena, response_text(s->response, FIELD_ACCOUNT), NAME_CHARACTERS)
                                   : TEXT_NONE;
        if (name.data && account.data)
                return arena_textf(arena, TEXT_F ", " TEXT_F, TEXT_ARG(name), TEXT_ARG(account));
        if (name.data || account.data)
                return name.data ? name : account;
        Text id = outside_name(arena, s->c.customer, NAME_CHARACTERS);
        return id.data ? arena_textf(arena, "customer " TEXT_F, TEXT_ARG(id)) : TEXT("a customer without a name");
}

void act_clear(Act *act)
{
        act->is_done = act->is_repeated = act->is_outdated = act->is_first_contact = act->has_reopened = false;
        act->pauses_used = -1;
        act->reason = act->invalid = act->problem = act->warning = act->customer_warning = NULL;
        act->after = (Case){ 0 };
        act->next_at = WALL_NONE;
        act->customer = act->stands_by = act->passed_to = TEXT_NONE;
        act->stands = 0;
        if (act->next)
                act_clear(act->next);
}

int case_check_actions(Txn *tx, Act *first)
{
        Subject s;
        act_clear(first);
        int r = subject_load(tx, first->case_number, true, &s);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        first->after = case_copy(tx->batch->arena, &s.c);
        for (Act *act = first; act && r >= 0 && !first->reason; act = act->next) {
                r = act_perform(tx, &s, act, act_try);
                first->reason = act->reason;
        }
        first->is_done = first->is_repeated = false;
        subject_done(&s);
        return r;
}

int case_on_action(Txn *tx, Act *act)
{
        Subject s;
        act_clear(act);
        int r = act->record && id_is_set(act->case_id) ? store_case_number(tx->store, act->case_id, &act->case_number) : 0;
        if (r >= 0)
                r = subject_load(tx, act->case_number, !tx->batch->is_played, &s);
        if (r == -ENOENT) {
                act->reason = "there is no such case";
                return 0;
        }
        if (r < 0)
                return r;
        act->reached_before = case_reached_at(&s.c);
        r = act->is_by_former_owner ? former_owner_call_perform(tx, &s, act)
                                    : act_perform(tx, &s, act, act->is_customers ? reply_decide : act_decide);
        if (r >= 0 && act->is_done && s.c.is_corrected && (act->kind == EVENT_CORRECT || act->kind == EVENT_UNDO)) {
                s.response = NULL; /* the confirmation has the name as it is now */
                r = subject_answer(tx, &s);
        }
        if (r >= 0)
                act->after = case_copy(tx->batch->arena, &s.c);
        if (r >= 0 && !tx->batch->is_played) {
                act->customer = customer_words(tx, &s);
                CaseOutlook outlook;
                r = case_forecast(tx, &s, WALL_NEVER, 1, tx->arena, &outlook);
                if (r >= 0 && outlook.said.count > 0)
                        act->next_at = outlook.said.items[0].due_at;
        }
        subject_done(&s);
        return r;
}
