/* undo.c - an act is taken back, or a case that was settled goes on.
 *
 * What an act has changed does not tell what would be without it: an answer may have come since, a second contact, an
 * owner who has left. So the case's events are gone through once more without the act, and what the ladder owes is
 * looked up: steps that waited then, and messages that the act has stopped on their way. What fell due meanwhile comes
 * late, but it comes. */
#include <errno.h>

#include "case/delivery_key.h"
#include "case/resolution_history.h"
#include "case/substitute.h"
#include "case/work.h"
#include "cases/actions.h"
#include "cases/events.h"
#include "cases/mark.h"
#include "cases/owners.h"
#include "cases/stranded.h"
#include "cases/transfer.h"
#include "outbox/state.h"
#include "store/events.h"
#include "store/outbox.h"

enum {
        MESSAGES_LOOKED_AT = 512, /* the newest of the case */
        EVENTS_MAX = 4096         /* of a case that can be gone through once more */
};

/* ---- which act -------------------------------------------------------------------------------------------------- */

typedef struct Past {
        const EventRow *events; /* the newest first */
        int32_t count;
} Past;

static const CaseEvent *past_event(const Past *p, int32_t sequence)
{
        return &p->events[p->count - sequence].event;
}

static bool is_of_a_person(const CaseEvent *e)
{
        return e->kind != EVENT_FLAGGED && e->kind != EVENT_CHANGED && e->kind != EVENT_DUE && e->kind != EVENT_UNDELIVERED &&
               !case_event_is_customers(e) && !text_is(e->by, AUTHOR_ROSTER) && !text_is(e->by, AUTHOR_POLICY);
}

/* The undo that has taken it back; 0: it stands. */
static int32_t undone_by(const Past *p, int32_t sequence)
{
        for (int32_t i = sequence + 1; i <= p->count; i++)
                if (past_event(p, i)->kind == EVENT_UNDO && past_event(p, i)->undoes == sequence)
                        return i;
        return 0;
}

/* Their last one up to there; an administrator's is anybody's. 0: none. */
static int32_t act_last(const Past *p, const Act *act, int32_t up_to)
{
        bool is_anybodys = text_is(act->by, AUTHOR_ADMINISTRATOR);
        int32_t i = up_to;
        while (i > 0 &&
               !(is_of_a_person(past_event(p, i)) && (is_anybodys || text_equal(past_event(p, i)->by, act->by))))
                i--;
        return i;
}

/* Said twice, undo does not take back another act unasked: that one has to be named. */
static int refuse_undone(const Txn *tx, const Past *p, Act *act, int32_t number)
{
        int32_t i = act_last(p, act, number - 1);
        while (i > 0 && (past_event(p, i)->kind == EVENT_UNDO || undone_by(p, i) > 0))
                i = act_last(p, act, i - 1);
        if (i == 0)
                return act_refuse(tx->batch, act, PHRASE("this has already been undone"));
        return act_refuse(tx->batch, act, "that was already undone. --event %d undoes the %s before it", i,
                          event_kind_text(past_event(p, i)->kind));
}

/* *ret 0: refused. */
static int act_choose(const Txn *tx, const Past *p, Act *act, int32_t *ret)
{
        bool is_administrator = text_is(act->by, AUTHOR_ADMINISTRATOR);
        int64_t number = act->event > 0 ? act->event : act_last(p, act, p->count);
        *ret = 0;
        if (number == 0)
                return act_refuse(tx->batch, act, "there is no action by " TEXT_F " to undo in this case",
                                  TEXT_ARG(act->by));
        if (number > p->count || !is_of_a_person(past_event(p, (int32_t)number)))
                return act_refuse(tx->batch, act, "event %lld is not a person's action, so it cannot be undone", (long long)number);
        const CaseEvent *e = past_event(p, (int32_t)number);
        if (e->kind == EVENT_UNDO || undone_by(p, (int32_t)number) > 0)
                return refuse_undone(tx, p, act, (int32_t)number);
        if (event_kind_is_final(e->kind))
                return act_refuse(tx->batch, act, "%s",
                                  e->kind == EVENT_MESSAGE ? PHRASE("a message to the customer cannot be undone")
                                                           : "this cannot be undone; unsubscribe and unblock reverse each other");
        WallTime until = wall_add(e->at, span_times(SPAN_MINUTE, UNDO_MINUTES));
        const WallTime asked_at = wall_before(e->at, act->told_at) ? wall_earlier(act->told_at, tx->now) : tx->now;
        if (!is_administrator && (!text_equal(e->by, act->by) || asked_at.us >= until.us)) {
                act->problem = PHRASE("you can only undo your own actions, and only within 10 minutes");
                return act_refuse(tx->batch, act,
                                  "the %s was recorded by " TEXT_F
                                  ", who can undo it within %d minutes; after that, only an administrator can",
                                  event_kind_text(e->kind), TEXT_ARG(e->by), UNDO_MINUTES);
        }
        if (e->is_mark && (act->reason = mark_undo_refusal(p->events, (int32_t)number)))
                return 0;
        *ret = (int32_t)number;
        return 0;
}

/* ---- the case without it ---------------------------------------------------------------------------------------- */

/* Behind the act, the ladder and the roster have gone by what it had changed: that is worked out anew. */
static bool is_left_out(const Past *p, int32_t sequence, int32_t undone)
{
        const CaseEvent *e = past_event(p, sequence);
        bool has_followed = (e->kind == EVENT_DUE && !e->reschedules) || e->kind == EVENT_UNDO || text_is(e->by, AUTHOR_ROSTER);
        return sequence == undone || undone_by(p, sequence) > undone || (sequence > undone && has_followed);
}

/* A hand-over stores whole copies of the follow-ups that it moved. Only their keeper is its own doing. */
static FollowUpList moves_replay(const Case *c, FollowUpList stored, int32_t sequence, Arena *arena)
{
        FollowUpList moves = { arena_array(arena, FollowUp, stored.count), 0 };
        for (size_t i = 0; i < stored.count; i++) {
                const FollowUp *f = &stored.items[i];
                const bool is_move = f->number != sequence && f->kind != FOLLOW_UP_RESOLUTION && wall_is_set(f->due_at);
                const FollowUp *was = is_move ? follow_up_find(c->follow_ups, f->number) : f;
                if (was) {
                        moves.items[moves.count] = *was;
                        moves.items[moves.count++].who = f->who;
                }
        }
        return moves;
}

/* *ret_before: as it was when the act was told. What somebody did because of it, such as closing a case whose customer
 * had not been reached after all, falls with it. If has_fallen is given, such an action is set in it, by sequence number. */
static void case_without(Arena *arena, const Past *p, int32_t undone, int64_t number, bool *has_fallen, Case *ret_before, Case *ret)
{
        Case c = { 0 };
        c.number = number;
        for (int32_t i = 1; i <= p->count; i++) {
                CaseEvent e = *past_event(p, i);
                CaseOutcome outcome;
                if (i == undone)
                        *ret_before = c;
                if (is_left_out(p, i, undone) || (e.kind == EVENT_RESCHEDULE && !follow_up_find(c.follow_ups, e.keeps)))
                        continue;
                if (i > undone && e.kind == EVENT_FLAGGED && e.reached_in != 0)
                        e.tells = (StepList){ 0 }; /* its owner has heard of it, and it starts no ladder */
                else if (i > undone && e.kind == EVENT_FLAGGED)
                        e.has_steps = case_starts_ladder(&c, EVENT_FLAGGED, e.mode, e.submitted_at);
                else if (i > undone && e.kind == EVENT_ASSIGN)
                        e.follow_ups = moves_replay(&c, e.follow_ups, i, arena);
                if (i > undone && e.reschedules) { /* only its corrected times; the job does the rest again */
                        e.has_steps &= c.mode == MODE_TOO_OLD;
                        e.follow_ups = (FollowUpList){ 0 };
                }
                case_step(&c, &e, arena, &outcome);
                if (has_fallen && i > undone && outcome.refusal && is_of_a_person(&e))
                        has_fallen[i] = true;
                c = outcome.next;
        }
        *ret = c;
}

static bool has_standing_action_after(const Past *p, const bool *is_undone, int32_t sequence)
{
        for (int32_t i = sequence + 1; i <= p->count; i++)
                if (!is_undone[i] && past_event(p, i)->kind != EVENT_UNDO && is_of_a_person(past_event(p, i)))
                        return true;
        return false;
}

const bool *events_find_undone(const EventRow *newest, int count, Arena *arena)
{
        bool *is_undone = arena_array(arena, bool, (size_t)count + 1);
        for (int32_t i = 1; i <= count; i++) {
                const CaseEvent *undo = &newest[count - i].event;
                const Past earlier = { newest + (count - i + 1), i - 1 };
                Case before, after;
                if (undo->kind != EVENT_UNDO || undo->undoes < 1 || undo->undoes >= i)
                        continue;
                is_undone[undo->undoes] = true;
                if (has_standing_action_after(&earlier, is_undone, undo->undoes))
                        case_without(arena, &earlier, undo->undoes, 0, is_undone, &before, &after);
        }
        return is_undone;
}

/* ---- what the ladder owes --------------------------------------------------------------------------------------- */

typedef struct Messages {
        const Delivery *rows;
        size_t count;
} Messages;

static bool has_arrived(const Messages *m, const Delivery *row)
{
        for (size_t i = 0; i < m->count; i++) {
                const Delivery *o = &m->rows[i];
                if (o->state == DELIVERY_ACCEPTED && o->epoch == row->epoch && o->rung == row->rung &&
                    o->occurrence == row->occurrence && text_equal(o->recipient, row->recipient))
                        return true;
        }
        return false;
}

/* Decided, and stopped by the act on its way, or still waiting for its channel. */
static StepList steps_stopped(const Messages *m, int32_t epoch, WallTime since, Arena *arena)
{
        StepList list = { arena_array(arena, Step, m->count + 1), 0 };
        for (size_t i = 0; i < m->count; i++) {
                const Delivery *row = &m->rows[i];
                bool is_stopped = row->state == DELIVERY_PENDING ||
                                  (row->state == DELIVERY_DROPPED && row->ended_at.us >= since.us);
                if (!is_stopped || !delivery_is_of_step(row) || row->epoch != epoch || has_arrived(m, row))
                        continue;
                list.items[list.count++] = (Step){ .rung = (uint8_t)row->rung,
                                                   .occurrence = (uint16_t)row->occurrence,
                                                   .why = row->why,
                                                   .message = row->message,
                                                   .recipient = row->recipient,
                                                   .due_at = row->due_at };
        }
        return list;
}

static void owner_alert_leave_out(StepList *list)
{
        size_t kept = 0;
        for (size_t i = 0; i < list->count; i++)
                if (!is_owner_alert(list->items[i].message, list->items[i].why))
                        list->items[kept++] = list->items[i];
        list->count = kept;
}

/* Has the ladder gone on since, so that what waits now says more than what waited then? */
static bool ladder_has_moved(const Past *p, int32_t undone)
{
        EventKind kind = past_event(p, undone)->kind;
        bool has_run = kind != EVENT_CONTACT && kind != EVENT_CLOSE && kind != EVENT_REOPEN;
        for (int32_t i = undone + 1; i <= p->count && has_run; i++)
                if (past_event(p, i)->kind != EVENT_FLAGGED && past_event(p, i)->kind != EVENT_CHANGED)
                        return true;
        return false;
}

/* Chooses who has an open case after the undo. An absent owner keeps it if it waits for their return. An owner who
 * keeps it also keeps the shift that they had, whatever the rota says by now. */
static int restored_owner_choose(Txn *tx, Subject *s, CaseTransfer *transfer, CaseEvent *event)
{
        const Case *back = event->back;
        event->cover = back->cover;
        if (party_is_somebody(transfer->to) && case_waits_for_absent_owner(back, s->scene.absences, tx->now))
                return 0;
        if (!owner_is_gone(tx, back->owner) && text_equal(party_id(party_or_substitute(tx, transfer->to)), back->owner))
                return 0;
        event->shift = transfer->shift = (IntervalList){ 0 };
        transfer->to = owner_or_successor(tx, s, back->owner);
        Subject restored = *s; /* The deadline that counts is the one without the action. */
        restored.c = *back;
        return transfer_choose(tx, &restored, transfer, event);
}

/* Returns the time until which a planned call has snoozed the owner's reminders; unset if none has. A second plan does
 * not snooze them further, so the limit is the time that the first reminder has in the case. */
static WallTime reminders_snoozed_until(const Case *c)
{
        WallTime until = WALL_NONE;
        for (size_t i = 0; i < c->follow_ups.count; i++)
                if (work_kind_of(c, &c->follow_ups.items[i]) == WORK_PLANNED_CALL)
                        until = wall_earlier(c->follow_ups.items[i].due_at, c->window_ends_at);
        for (size_t i = 0; i < c->steps.count && wall_is_set(until); i++)
                if (c->steps.items[i].message == MESSAGE_REMINDER)
                        until = wall_earlier(until, c->steps.items[i].due_at);
        return until;
}

static int ladder_resume(Txn *tx, Subject *s, const Past *p, const Messages *m, const Case *before, CaseTransfer *transfer,
                         CaseEvent *event)
{
        const Case *back = event->back;
        AlertState alert;
        Text had = s->c.owner;
        int r = restored_owner_choose(tx, s, transfer, event);
        if (r < 0)
                return r;
        r = case_alert_state(tx, before, &alert, &event->told_at);
        if (r < 0)
                return r;
        if (back->mode != MODE_LIVE)
                return 0;
        Case waiting = ladder_has_moved(p, event->undoes) ? s->c : *back;
        waiting.paused_until = back->paused_until;
        steps_append(&waiting.steps, steps_stopped(m, waiting.epoch, past_event(p, event->undoes)->at, tx->arena),
                     tx->arena);
        transfer_scene(tx, s, transfer);
        s->scene.submitted_at = back->submitted_at;
        s->scene.window_ends_at = back->window_ends_at;
        StepList steps = waiting.steps.count > 0 ? ladder_retarget(&s->scene, &waiting, true, tx->arena)
                                                 : ladder_plan(&s->scene, tx->arena);
        const WallTime snoozed_until = reminders_snoozed_until(back);
        if (wall_before(tx->now, snoozed_until) && text_equal(event->owner, back->owner))
                steps = ladder_hold_reminders(&s->scene, &(Case){ .steps = steps }, snoozed_until, tx->arena);
        if (wall_before(back->retry_at, back->paused_until))
                ladder_add_retry_reminder(&s->scene, back, back->retry_at, &steps, tx->arena);
        bool knows =
                alert == ALERT_ACCEPTED && text_equal(event->owner, before->owner) && text_equal(event->owner, had);
        if (past_event(p, event->undoes)->kind == EVENT_ASSIGN && text_equal(event->owner, before->owner))
                event->notice_from = wall_is_set(before->notice_from) ? before->notice_from : event->told_at;
        if (knows)
                owner_alert_leave_out(&steps);
        else
                event->told_at = WALL_NONE;
        event_steps(event, steps);
        return 0;
}

/* ---- who hears of it -------------------------------------------------------------------------------------------- */

static bool is_told(const StepList *list, Text recipient, WallTime by)
{
        for (size_t i = 0; i < list->count; i++)
                if (list->items[i].due_at.us <= by.us && text_equal(list->items[i].recipient, recipient))
                        return true;
        return false;
}

static bool has_heard(Txn *tx, const Delivery *row, int32_t sequence)
{
        bool is_out = row->state == DELIVERY_PENDING && outbox_is_in_flight(tx, row->row);
        bool is_of_it = delivery_is_of_event(row, sequence) || (is_of_commitment(row->message) && delivery_follow_up_number(row) == sequence);
        return is_of_it && (row->state == DELIVERY_ACCEPTED || is_out);
}

/* Notifications of the event that have not left yet, as when they wait for working hours. */
static int unsent_drop(Txn *tx, const Messages *m, int32_t sequence)
{
        int r = 0;
        for (const Delivery *row = m->rows; row < m->rows + m->count && r >= 0; row++)
                if (delivery_is_of_event(row, sequence) && row->state == DELIVERY_PENDING && !outbox_is_in_flight(tx, row->row) &&
                    row->message != MESSAGE_SYNC && !is_for_customer(row->message))
                        r = store_delivery_drop(tx->store, row->row, tx->now);
        return r;
}

/* No part of the ladder: only those hear of it who were told because of it. */
static bool is_beside_ladder(const CaseEvent *undone)
{
        static const bool AFFECTS_LADDER[EVENT_KIND_MAX] = {
                [EVENT_ATTEMPT] = true, [EVENT_CONTACT] = true, [EVENT_CLAIM] = true,
                [EVENT_ASSIGN] = true,  [EVENT_CLOSE] = true,   [EVENT_REOPEN] = true,
        };
        return !AFFECTS_LADDER[undone->kind];
}

static Message message_of_undo(const CaseEvent *undone, const Case *back)
{
        if (undone->is_mark || undone->kind == EVENT_CANCEL)
                return MESSAGE_NOTE;
        if (is_beside_ladder(undone) && undone->kind != EVENT_AMEND)
                return undone->kind == EVENT_NOTE ? MESSAGE_NOTE : MESSAGE_COMMITMENT_SETTLED;
        return back->state == CASE_OPEN        ? MESSAGE_REOPENED
               : back->state == CASE_CONTACTED ? MESSAGE_CONTACTED
                                               : MESSAGE_CLOSED;
}

/* The owner, and whoever has heard of the act, hear that it was not so; but not who takes it back, nor whom the ladder
 * tells something now anyway. */
static StepList tells_of_undo(Txn *tx, const Subject *s, const Messages *m, const Act *act, const CaseEvent *event,
                              const CaseEvent *undone)
{
        if (undone->kind == EVENT_ESCALATE)
                return (StepList){ 0 }; /* See help_end.c. */
        const FollowUp *appointment = follow_up_appointment(event->back->follow_ups, tx->now);
        if (undone->kind == EVENT_CANCEL && (!appointment || appointment->due_at.us != undone->due_at.us))
                return (StepList){ 0 }; /* it has passed, or was replaced since */
        Message message = message_of_undo(undone, event->back);
        StepList tells = { 0 }, /* the owner was notified of a note, and of whatever settles a commitment */
                 all = is_beside_ladder(undone) && undone->keeps == 0 && message != MESSAGE_NOTE ? tells : ladder_tell_owner(&s->scene, message, tx->arena);
        for (const Delivery *row = m->rows; row < m->rows + m->count; row++)
                if (has_heard(tx, row, event->undoes) && !(undone->is_mark && row->why == RECIPIENT_CHANNEL))
                        steps_append(&all, ladder_tell(&s->scene, row->recipient, row->why, message, tx->arena),
                                     tx->arena);
        tells.items = arena_array(tx->arena, Step, all.count + 1);
        for (size_t i = 0; i < all.count; i++)
                if (!text_equal(all.items[i].recipient, act->by) &&
                    !is_told(&event->steps, all.items[i].recipient, tx->now) &&
                    !is_told(&tells, all.items[i].recipient, WALL_NEVER))
                        tells.items[tells.count++] = all.items[i];
        return tells;
}

/* A contacted case has no alert, so an owner who has heard of losing it is told that it is theirs again. */
static StepList tells_of_return(Txn *tx, const Subject *s, const Messages *m, const Act *act, const CaseEvent *event)
{
        for (const Delivery *row = m->rows; row < m->rows + m->count; row++)
                if (has_heard(tx, row, event->undoes) && text_equal(row->recipient, event->owner))
                        return steps_without(ladder_tell(&s->scene, event->owner, RECIPIENT_OWNER, MESSAGE_HANDED_OVER, tx->arena), act->by);
        return (StepList){ 0 };
}

static void undo_say(Subject *s, const Act *act, const CaseEvent *undone, const Case *back)
{
        const FollowUp *kept = follow_up_find(back->follow_ups, undone->keeps);
        if (undone->kind == EVENT_RESCHEDULE || undone->kind == EVENT_DECLINE) {
                subject_say(s, kept && !wall_before(s->scene.now, kept->due_at) ? PHRASE("%who% undid the change. This commitment was due %when% and is overdue: %what%")
                                                                                : PHRASE("%who% undid the change. This commitment is due %when%: %what%"),
                            act->by, kept ? kept->what : TEXT(""));
                s->when = kept ? kept->due_at : WALL_NONE;
        } else if (undone->kind == EVENT_CANCEL) {
                subject_say(s, PHRASE("%who% undid the cancellation. The appointment %when% is going ahead."), act->by, TEXT_NONE);
                s->when = undone->due_at;
        } else if (undone->kind == EVENT_KEPT)
                subject_say(s, PHRASE("%who% marked this commitment as not done yet: %what%"), act->by, kept ? kept->what : TEXT(""));
        else if (undone->is_mark)
                subject_say(s, PHRASE("%who% recorded the customer's answer by mistake and has removed it. The case is closed again."),
                            act->by, TEXT_NONE);
        else if (undone->kind != EVENT_AMEND && is_beside_ladder(undone))
                subject_say(s, PHRASE("Undone by %who%: %what%"), act->by, undone->note);
        else if (back->state != CASE_OPEN)
                s->note = back->state == CASE_CLOSED ? back->outcome : TEXT_NONE;
        else if (undone->kind == EVENT_CLAIM || undone->kind == EVENT_ASSIGN)
                s->note = party_name(s->scene.owner);
        else
                subject_say(s,
                            undone->kind == EVENT_CLOSE ? PHRASE("%who% closed the case by mistake, so it is open again.")
                                                        : PHRASE("%who% recorded a contact by mistake and has removed it."),
                            act->by, TEXT_NONE);
}

/* Who has told a contact twice, or was not the only one, hears that the case is still settled. */
static void standing_find(const Past *p, const Case *back, int32_t undone, Arena *arena, Act *act)
{
        EventKind kind = back->state == CASE_CLOSED ? EVENT_CLOSE : EVENT_CONTACT;
        for (int32_t i = p->count; i > 0 && back->state != CASE_OPEN && act->stands == 0; i--)
                if (i != undone && past_event(p, i)->kind == kind && undone_by(p, i) == 0) {
                        act->stands = i;
                        act->stands_by = arena_text(arena, past_event(p, i)->by);
                }
}

/* A reopened case keeps its resolution deadline for the reports, and a second contact may have recalculated that.
 * Returns the earlier deadline; unset if it is the same. */
static WallTime resolution_due_time_to_restore(const Case *c, const Case *back)
{
        const Resolution *current = resolution_last(c->resolutions);
        const Resolution *earlier = resolution_last(back->resolutions);
        if (!current || !earlier || current->sequence != earlier->sequence)
                return WALL_NONE;
        return current->due_at.us == earlier->due_at.us ? WALL_NONE : earlier->due_at;
}

int resolve_undo(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        if (s->c.sequence > EVENTS_MAX)
                return act_refuse(tx->batch, act, "cannot undo in a case with more than %d events; use reopen",
                                  EVENTS_MAX);
        Case before, *back = arena_new_of(tx->arena, Case);
        EventRow *events;
        Delivery *messages;
        const DeliveryFilter filter = { .case_number = act->case_number, .limit = MESSAGES_LOOKED_AT };
        int event_count = store_events(tx->store, act->case_number, PAGE_ALL, tx->arena, &events);
        int message_count = event_count < 0 ? event_count : store_deliveries(tx->store, &filter, tx->arena, &messages);
        if (message_count < 0)
                return message_count;
        must(event_count == s->c.sequence);
        const Past past = { events, event_count };
        const Messages m = { messages, (size_t)message_count };
        int r = act_choose(tx, &past, act, &event->undoes);
        if (r < 0 || act->reason)
                return r;
        for (int32_t i = event->undoes; i <= past.count && r >= 0; i++)
                if (past_event(&past, i)->reschedules)
                        r = stranded_request_job(tx, true);
        if (r < 0)
                return r;
        case_without(tx->arena, &past, event->undoes, act->case_number, NULL, &before, back);
        const CaseEvent *undone = past_event(&past, event->undoes);
        standing_find(&past, back, event->undoes, tx->batch->arena, act);
        bool was_open = s->c.state == CASE_OPEN;
        event->back = back;
        event->undone_at = undone->at;
        event->is_mark = undone->is_mark;
        follow_ups_restore(s->c.follow_ups, back->follow_ups, tx->arena, event);
        event->owner = back->owner;
        event->owner_is_group = back->owner_is_group;
        const Party owner = roster_party(&tx->config->roster, back->owner, tx->now);
        CaseTransfer transfer = { undone->kind == EVENT_ASSIGN ? TRANSFER_UNDO_OF_ASSIGNMENT : TRANSFER_UNDO, owner };
        event->shift = transfer.shift = back->shift;
        if (back->state == CASE_OPEN)
                event->resolve_by_policy = resolution_due_time_to_restore(&s->c, back);
        if (back->state == CASE_OPEN)
                r = ladder_resume(tx, s, &past, &m, &before, &transfer, event);
        else if (undone->is_mark)
                r = unsent_drop(tx, &m, event->undoes);
        if (r < 0 || back->mode != MODE_LIVE)
                return r;
        if (undone->kind == EVENT_CLAIM || undone->kind == EVENT_ASSIGN)
                event->tells = back->state == CASE_CONTACTED ? tells_of_return(tx, s, &m, act, event) : (StepList){ 0 };
        else if (is_beside_ladder(undone) || back->state == CASE_OPEN || was_open)
                event->tells = tells_of_undo(tx, s, &m, act, event, undone);
        undo_say(s, act, undone, back);
        r = transfer_plan(tx, s, &transfer, event);
        /* The resolution deadline counts in the hours of whoever has the case again. */
        if (back->state == CASE_CONTACTED && party_is_somebody(owner))
                transfer_scene(tx, s, &transfer);
        return r;
}

/* ---- open again ------------------------------------------------------------------------------------------------- */

/* Who was reached was promised a call and got it: a new promise begins now. Who was not still waits since their answer.
 * The owner is told by the event itself, which has the reason, in place of the ladder's alert. */
int resolve_reopen(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        if (text_trim(act->note).len == 0)
                return act_refuse(tx->batch, act, "a reason is required: say what has happened since");
        if (s->c.state == CASE_OPEN)
                return 0; /* the table knows what to say */
        subject_say(s, PHRASE("Reopened by %who%: %what%"), act->by, text_trim(act->note));
        return reopening_resolve(tx, s, wall_is_set(s->c.contacted_at) ? tx->now : s->c.submitted_at, event);
}

int reopening_resolve(Txn *tx, Subject *s, WallTime asked_at, CaseEvent *event)
{
        CaseTransfer transfer = { TRANSFER_REOPENING, owner_or_successor(tx, s, s->c.owner) };
        event->mode = s->c.mode == MODE_TOO_OLD ? MODE_LIVE : s->c.mode;
        event->submitted_at = asked_at;
        const int r = transfer_choose(tx, s, &transfer, event);
        if (r < 0)
                return r;
        transfer_scene(tx, s, &transfer);
        event_start_escalation(tx, s, event->mode, asked_at, event);
        if (event->mode != MODE_LIVE)
                return 0;
        owner_alert_leave_out(&event->steps);
        event->tells = (event->kind == EVENT_REJECT ? ladder_alert_owner : ladder_tell_owner)(&s->scene, MESSAGE_REOPENED, tx->arena);
        event->alert = event->tells.count > 0 ? ALERT_PENDING : ALERT_NONE;
        return transfer_plan(tx, s, &transfer, event);
}
