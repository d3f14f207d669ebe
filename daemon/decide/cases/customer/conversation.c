/* conversation.c - tracks the customer's messages that await a reply, and prepares the actions of staff: replying,
 * dismissing a message, cancelling an appointment, and stopping or allowing messages to the address. */
#include "cases/conversation.h"
#include "case/delivery_key.h"
#include "case/follow_up.h"
#include "case/overdue.h"
#include "case/substitute.h"
#include "cases/actions.h"
#include "cases/events.h"
#include "cases/owners.h"
#include "deliver/link.h"
#include "outbox/customer.h"
#include "outbox/unanswered.h"
#include "rules/threat.h"
#include "store/outbox.h"
#include "text/grapheme.h"
#include "text/outside.h"
#include "text/phrase.h"
#include "txn/history.h"

enum {
        QUOTED_CHARACTERS = 200,
        SMS_CHARACTERS_MAX = 1000, /* Gateways accept 1,600 characters, including the heading and the link. */
};

/* ---- messages that await a reply ---------------------------------------------------------------------------- */

Text unanswered_threat(const EventRow *newest, int count, Arena *arena)
{
        const ThreatFinder *threats = threat_finder_new(arena);
        Text threat = TEXT_NONE;
        for (int i = 0; i < count && !threat.data && !event_counts_as_reply(newest, i); i++)
                if (newest[i].event.wants_answer && newest[i].event.note.data)
                        threat = threat_find(threats, newest[i].event.note, arena);
        return threat;
}

/* This is needed because a closed case is not reassigned when its owner leaves. */
void subject_use_successor_if_owner_left(Txn *tx, Subject *s)
{
        if (owner_is_gone(tx, s->c.owner))
                subject_scene(tx, s, owner_successor(tx, s));
}

void reply_deadline_start(Txn *tx, Subject *s, int32_t number, WallTime written_at, CaseEvent *event)
{
        subject_use_successor_if_owner_left(tx, s);
        const FollowUp *waiting = follow_up_last(s->c.follow_ups, FOLLOW_UP_REPLY);
        if ((waiting && waiting->number <= number) || case_mode_tells_nobody(s->c.mode))
                return;
        if (waiting)
                follow_up_end(waiting, tx->arena, event);

        /* A delegate who covers a day off becomes the assignee, because no notice tells the owner of it afterwards.
         * During an absence the reply stays the owner's, and the substitute acts on it. */
        LadderScene scene = s->scene;
        const Staff staff = txn_staff(tx);
        const Person *delegate = ladder_day_off_owner(&scene, ladder_deadline(&scene, written_at));
        if (delegate && !staff_is_away(&staff, scene.owner))
                scene.owner = (Party){ delegate };
        follow_up_add(event, reply_follow_up_new(&scene, &s->c, number, written_at), tx->arena);
}

/* When an appointment is cancelled, the messages that it alone had answered await a reply again, with a new
 * deadline. */
static int appointment_cancel_restart_reply_due(Txn *tx, Subject *s, CaseEvent *event)
{
        EventRow *stored;
        const EventRow *first;
        const int count = store_events(tx->store, s->c.number, PAGE_ALL, tx->arena, &stored);
        if (count <= 0)
                return count;
        EventRow *newest = arena_array(tx->arena, EventRow, (size_t)count + 1);
        newest[0] = (EventRow){ .sequence = s->c.sequence + 1, .event = *event };
        memcpy(newest + 1, stored, (size_t)count * sizeof(EventRow));
        if (unanswered_messages_count(newest, count + 1, 0, &first) > 0)
                reply_deadline_start(tx, s, first->sequence, tx->now, event);
        return 0;
}

/* Returns whether the customer wrote the message after the call took place, but before it was recorded. It allows a
 * minute, because people give the time of a call to the minute. */
static bool is_written_between_call_and_logging(const CaseEvent *message, const CaseEvent *call)
{
        return message->wants_answer && wall_is_set(call->happened_at) && !wall_before(call->at, message->at) &&
               wall_before(wall_add(call->happened_at, SPAN_MINUTE), case_event_done_at(message));
}

static bool is_unread(const Act *act, const EventRow *row)
{
        const bool was_not_shown = act->unread_from > 0 && row->sequence >= act->unread_from;
        return was_not_shown && case_event_is_customers(&row->event) && (row->event.wants_answer || act->is_mark);
}

/* A reply, a dismissal or a mark covers everything that the customer has written, so its author must have seen all
 * of it. */
int unread_check(Txn *tx, const Subject *s, Act *act)
{
        EventRow *newest = NULL;
        const bool waits = follow_up_last(s->c.follow_ups, FOLLOW_UP_REPLY);
        const bool settles = act->is_mark || (waits && (act->kind == EVENT_MESSAGE || act->kind == EVENT_DISMISS));
        const int count = settles && act->unread_from > 0
                                  ? store_events(tx->store, s->c.number, PAGE_ALL, tx->arena, &newest)
                                  : 0;
        for (int i = 0; i < count; i++)
                if (is_unread(act, &newest[i]))
                        act->reason = PHRASE("the customer has written again; please read their message first");
        return MIN_OF(count, 0);
}

/* A contact does not answer messages that the customer wrote after it, or that the actor's page did not show. */
int unanswered_settle(Txn *tx, Subject *s, const Act *act, CaseEvent *event)
{
        EventRow *newest = NULL;
        if (event_cancels_appointments(event) && follow_up_appointment(s->c.follow_ups, tx->now) &&
            !follow_up_last(s->c.follow_ups, FOLLOW_UP_REPLY))
                return appointment_cancel_restart_reply_due(tx, s, event);
        if ((event->kind == EVENT_CONTACT || event->kind == EVENT_ATTEMPT) && s->c.state == CASE_CLOSED &&
            !follow_up_last(s->c.follow_ups, FOLLOW_UP_REPLY)) {
                const int r = store_events(tx->store, s->c.number, PAGE_ALL, tx->arena, &newest);
                event->answers = confirmation_comment_lacks_staff_reply(newest, r);
                return MIN_OF(r, 0);
        }
        if (event->kind != EVENT_CONTACT && event->kind != EVENT_APPOINTMENT && event->kind != EVENT_MESSAGE &&
            event->kind != EVENT_DISMISS)
                return 0;
        const bool waits = follow_up_last(s->c.follow_ups, FOLLOW_UP_REPLY);
        const int count = waits ? store_events(tx->store, s->c.number, PAGE_ALL, tx->arena, &newest) : 0;
        event->answers = s->c.informs_customer || event->kind == EVENT_MESSAGE || waits;
        for (int i = 0; i < count; i++)
                if (is_unread(act, &newest[i]) || is_written_between_call_and_logging(&newest[i].event, event))
                        event->answers = false;
        event->leaves_unmarked = event->answers && event->kind != EVENT_DISMISS && !act->has_meaning &&
                                 events_await_mark(&s->c, newest, count);
        return MIN_OF(count, 0);
}

/* Prepares the dismissal of the customer's messages. The manager is notified of a second dismissal in a row, and of
 * a threat to leave, since such a customer is not just saying thank you. */
int resolve_dismiss(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        EventRow *newest = NULL;
        const int count = store_events(tx->store, s->c.number, PAGE_ALL, tx->arena, &newest);
        if (count >= 0 && !follow_up_last(s->c.follow_ups, FOLLOW_UP_REPLY)) {
                act->is_done = act->is_repeated = confirmation_comment_lacks_staff_reply(newest, count);
                return act->is_done ? 0
                                    : act_refuse(tx->batch, act,
                                                 PHRASE("no message from the customer is waiting for a reply"));
        }
        Text words = unanswered_threat(newest, count, tx->arena);
        bool is_doubtful = words.data != NULL;
        for (int i = 0; i < count && !is_doubtful; i++) {
                const CaseEvent *e = &newest[i].event;
                words = e->wants_answer && !words.data ? e->note : words;
                if (event_counts_as_reply(newest, i)) {
                        is_doubtful = e->kind == EVENT_DISMISS;
                        break;
                }
        }
        if (is_doubtful)
                event_notify_above(event, &s->scene, MESSAGE_NOTE, tx->arena);
        if (event->tells.count > 0)
                act->customer_warning = PHRASE(
                        "the customer has written again or is threatening to leave, so the manager will be notified");
        subject_say(s, PHRASE("%who% marked this message as not needing a reply: %what%"), act->by,
                    outside_words(tx->arena, words, QUOTED_CHARACTERS));
        return MIN_OF(count, 0);
}

/* ---- writing to the customer ------------------------------------------------------------------------------------ */

/* Returns 1 if the customer could have read this message from staff before replying, 0 if not, or a negative errno.
 * Their page shows a message at once, but a reply by mail requires that their server had accepted it. */
static int message_could_be_read(Txn *tx, const Case *c, const Act *reply, const EventRow *message)
{
        if (!text_is(reply->channel, CHANNEL_EMAIL))
                return 1;
        /* An acceptance is recorded a little after it happens. */
        const WallTime latest = wall_is_set(reply->told_at) ? wall_add(reply->told_at, SPAN_MINUTE) : WALL_NEVER;
        return history_customer_had_message(tx, c, message->sequence, latest);
}

/* Returns whether the customer has personally written a message. A suggested time does not count, because the customer
 * then still waits for the call. */
static bool act_is_customers_message(const Act *act)
{
        if (!act->is_customers || text_is(act->channel, CHANNEL_AUTOMATIC) ||
            text_is(act->channel, CHANNEL_OTHER_SENDER))
                return false;
        return act->kind == EVENT_NOTE || (act->kind == EVENT_PREFER && !wall_is_set(act->due));
}

int replied_message_find(Txn *tx, const Subject *s, const Act *act, const CaseEvent **ret)
{
        if (!act_is_customers_message(act) || s->c.state != CASE_OPEN ||
            !policy_counts_as_reached(s->policy, TEXT("customer-replied")))
                return 0;
        EventRow *newest = NULL;
        const int count = store_events(tx->store, s->c.number, PAGE_ALL, tx->arena, &newest);
        for (int i = 0; i < count; i++) {
                const CaseEvent *e = &newest[i].event;
                if (wall_before(e->at, s->c.submitted_at) ||
                    ((e->kind == EVENT_REJECT || e->kind == EVENT_REOPEN) && e->has_steps))
                        break;
                /* Mail servers give whole seconds. */
                const bool is_later =
                        wall_is_set(act->told_at) && wall_before(wall_add(act->told_at, SPAN_SECOND), e->at);
                if (e->kind != EVENT_MESSAGE || is_later || event_is_reported_undelivered(newest, i))
                        continue;
                const int r = message_could_be_read(tx, &s->c, act, &newest[i]);
                if (r > 0)
                        *ret = e;
                if (r != 0)
                        return r;
        }
        return MIN_OF(count, 0);
}

const char *message_refusal(const Txn *tx, const Case *c, const CustomerHistory *h, AddressState state)
{
        if (!tx->config->customers.channel)
                return PHRASE("messages to customers are not set up");
        if (c->is_drill || (c->mode != MODE_LIVE && c->mode != MODE_TOO_OLD))
                return PHRASE("messages to the customer are turned off for this case");
        if (customer_silence(tx, c))
                return PHRASE("notifications are paused for this customer");
        if (state == ADDRESS_AT_LIMIT && event_answers_customer(h->events, h->event_count, c->sequence + 1))
                return NULL;
        return address_state_problem(state);
}

static int address_state_load(Txn *tx, Subject *s, AddressState *ret)
{
        const int r = subject_answer(tx, s);
        return r < 0 ? r : customer_address_state(tx, s, ret);
}

int resolve_message(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        AddressState state;
        CustomerHistory h;
        int r = address_state_load(tx, s, &state);
        if (r < 0)
                return r;
        r = customer_history_load(tx, s->c.number, &h);
        if (r < 0)
                return r;
        act->reason = message_refusal(tx, &s->c, &h, state);
        if (act->reason)
                return 0;
        if (text_trim(act->note).len == 0)
                return act_reject(act, "text", PHRASE("enter a message"));
        if (!customer_channel_is_email(tx->config) && grapheme_count(tx->arena, act->note) > SMS_CHARACTERS_MAX)
                return act_reject(act, "text", PHRASE("Please shorten your message."));
        if (link_is_in_text(tx->config, act->note, tx->arena))
                return act_reject(
                        act, "text",
                        PHRASE("remove the link to the staff pages, as the customer could use it to act in your name"));
        event->channel = customer_channel_is_email(tx->config) ? TEXT("email") : TEXT("sms");
        event->result = TEXT("written");
        return resolve_attempt(tx, s, act, event);
}

/* Returns the oldest message from staff that was not delivered and has no EVENT_UNDELIVERED yet, or NULL. */
static const Delivery *unrecorded_undelivered_message_find(const CustomerHistory *h)
{
        for (int i = h->row_count - 1; i >= 0; i--) {
                const Delivery *row = &h->rows[i];
                if (row->message == MESSAGE_CUSTOMER_MESSAGE && delivery_has_ended_unsent(row) &&
                    !event_is_reported_undelivered(h->events, h->event_count - delivery_staff_message_event(row)))
                        return row;
        }
        return NULL;
}

static int undelivered_record(Txn *tx, Subject *s, const CustomerHistory *h, const Delivery *row)
{
        CaseEvent event = { EVENT_UNDELIVERED, CASE_ENGINE, tx->now, .by = TEXT(AUTHOR_CLOCK),
                            .keeps = delivery_staff_message_event(row) };
        CaseOutcome outcome;
        const EventRow *first;
        const Text writer = customer_history_event(h, delivery_staff_message_event(row))->by;
        subject_use_successor_if_owner_left(tx, s);
        const bool waits =
                unanswered_messages_count(h->events, h->event_count, delivery_staff_message_event(row), &first) > 0;
        if (waits)
                reply_deadline_start(tx, s, first->sequence, first->event.at, &event);
        event.tells = ladder_tell_owner(&s->scene, MESSAGE_NOTE, tx->arena);
        if (!group_has(s->scene.owner.group, writer))
                steps_append(&event.tells, ladder_tell(&s->scene, writer, RECIPIENT_PERSON, MESSAGE_NOTE, tx->arena),
                             tx->arena);
        Text reason = row->detail.data ? row->detail : TEXT("?");
        const bool is_our_reason = text_scan(&reason, CUSTOMER_UNSENT);
        subject_say(s, PHRASE("%who%'s message to the customer was not delivered: %what%"), writer, reason);
        s->is_note_phrase = is_our_reason;
        return case_apply(tx, s, &event, &outcome);
}

int messages_undelivered_record(Txn *tx, Subject *s)
{
        CustomerHistory h;
        int r = 0;
        while (!case_is_forgotten(&s->c)) {
                r = customer_history_load(tx, s->c.number, &h);
                if (r < 0)
                        return r;
                const Delivery *row = unrecorded_undelivered_message_find(&h);
                if (!row)
                        break;
                r = undelivered_record(tx, s, &h, row);
                if (r < 0)
                        return r;
        }
        return r;
}

int appointment_change_warn(Txn *tx, Subject *s, Act *act, const CaseEvent *event)
{
        bool is_blocked = false;
        const FollowUp *f =
                case_has_announceable_appointment(tx, &s->c) ? follow_up_appointment(s->c.follow_ups, tx->now) : NULL;
        const FollowUp *change =
                f && event->kind != EVENT_CONTACT ? follow_up_find(event->follow_ups, f->number) : NULL;
        const bool ends = (change && !wall_is_set(change->due_at)) || (f && event->kind == EVENT_CLOSE);
        const bool begins = event->kind == EVENT_APPOINTMENT && s->c.informs_customer;
        if (!ends && !begins)
                return 0;
        int r = subject_answer(tx, s);
        if (r < 0)
                return r;
        r = appointment_confirmation_is_blocked(tx, s, &is_blocked);
        if (is_blocked)
                act->customer_warning = APPOINTMENT_BLOCKED_WARNING;
        return r;
}

/* ---- the address ------------------------------------------------------------------------------------------------ */

int resolve_consent(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        AddressState state;
        const int r = address_state_load(tx, s, &state);
        if (r < 0)
                return r;
        if (state >= ADDRESS_OF_STAFF)
                act->reason = address_state_problem(state);
        else if (event->kind == EVENT_UNBLOCK && state == ADDRESS_UNSUBSCRIBED)
                act->reason = PHRASE("the customer has unsubscribed, and only they can resubscribe");
        else
                act->is_done = act->is_repeated =
                        event->kind == EVENT_UNBLOCK ? state < ADDRESS_BOUNCED : state >= ADDRESS_STOPPED;
        return 0;
}
