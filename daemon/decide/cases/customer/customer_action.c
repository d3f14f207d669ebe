/* customer_action.c - prepares the events for the customer's own actions: a preferred time for the call, a yes or a
 * no to "Is it resolved?", or a message. */
#include <errno.h>

#include "case/delivery_key.h"
#include "cases/actions.h"
#include "cases/conversation.h"
#include "cases/events.h"
#include "note_hold.h"
#include "outbox/outbox.h"
#include "outbox/unanswered.h"
#include "rules/threat.h"
#include "store/cases.h"
#include "store/events.h"
#include "text/outside.h"
#include "txn/colleagues.h"
#include "txn/situation.h"

enum {
        /* So many messages in a row notify the owner singly. Further ones are grouped, so that nobody can flood them. */
        UNGROUPED_MAX = 3,
        UNANSWERED_MAX = 50,        /* Further unanswered messages are refused. */
        AUTOMATIC_EVENTS_MAX = 200, /* A case with this many events refuses automatic mail. */
};

static const Span WISH_AHEAD_MAX = { 90 * INT64_C(86400) * 1000000 };

/* Returns the steps that notify the owner of a customer's message. */
static StepList owner_note_steps(Txn *tx, const Subject *s)
{
        const StepList tells = ladder_alert_owner(&s->scene, MESSAGE_NOTE, tx->arena);
        for (size_t i = 0; i < tells.count; i++)
                tells.items[i].occurrence = OCCURRENCE_CUSTOMER_NOTE;
        return tells;
}

static const char *rejection_phrase(bool is_mark, bool has_words)
{
        if (is_mark)
                return has_words ? PHRASE("%who% marked the customer's message as “not resolved”: %what%")
                                 : PHRASE("The customer told %who% that the problem is not resolved.");
        return has_words ? PHRASE("The customer says the problem is not resolved: %what%")
                         : PHRASE("The customer says the problem is not resolved.");
}

static void rejection_note_set(Subject *s, const CaseEvent *event, Text words)
{
        subject_say(s, rejection_phrase(event->is_mark, words.data != NULL), event->is_mark ? event->by : TEXT_NONE,
                    words);
}

static bool goes_to_team_channel(const Txn *tx, Text recipient, Message kind)
{
        const Channel *channel = outbox_first_channel(tx, &(Delivery){ .recipient = recipient, .message = kind });
        return channel && channel->is_team;
}

/* Turns the event's notes into grouped ones, which replace any that still waits. An urgent one is not held. A team
 * channel gets each message singly: its link shows only what the channel was sent. */
static int notes_group(Txn *tx, const Subject *s, bool is_urgent, CaseEvent *event)
{
        WallTime until = tx->now;
        const int r = is_urgent ? 0 : note_hold_find(tx, s->c.number, &until);
        if (r < 0)
                return r;
        for (Step *note = event->tells.items; note < event->tells.items + event->tells.count; note++) {
                if (goes_to_team_channel(tx, note->recipient, MESSAGE_NOTE))
                        continue;
                note->occurrence = OCCURRENCE_GROUPED_NOTE;
                note->due_at = note_hold_fit_to_hours(tx, s, note, until);
        }
        return 0;
}

/* Adds a private notification with the customer's words for each recipient whose alert goes to a team channel, which
 * must not quote the customer. */
static void team_alert_private_copies_add(Txn *tx, const Subject *s, CaseEvent *event)
{
        const StepList notes = owner_note_steps(tx, s);
        for (size_t i = 0; i < notes.count; i++) {
                const Text recipient = notes.items[i].recipient;
                if (goes_to_team_channel(tx, recipient, MESSAGE_REOPENED) && outbox_private_channel(tx, recipient))
                        steps_append(&event->tells, (StepList){ &notes.items[i], 1 }, tx->arena);
        }
}

/* Prepares the event for a "not resolved". An open case treats it as a message that needs a reply; any other case
 * reopens. If the customer was never contacted, the deadline counts from their response, as when staff reopen a
 * case. */
static int rejection_prepare(Txn *tx, Subject *s, Text words, CaseEvent *event)
{
        rejection_note_set(s, event, words);
        if (s->c.state == CASE_OPEN) { /* Its escalation may be paused or over, so the owner is notified here. */
                event->wants_answer = true;
                reply_deadline_start(tx, s, s->c.sequence + 1, tx->now, event);
                event->tells = owner_note_steps(tx, s);
        } else {
                const int r =
                        reopening_resolve(tx, s, wall_is_set(s->c.contacted_at) ? tx->now : s->c.submitted_at, event);
                if (r < 0)
                        return r;
                if (words.data && !event->is_mark && event->tells.count > 0)
                        team_alert_private_copies_add(tx, s, event);
        }
        event_notify_above(event, &s->scene, MESSAGE_OUTCOME_QUESTIONED, tx->arena);
        return 0;
}

/* Applies a "not resolved" to the customer's unclosed case from the same source, which it joins as a new response
 * would. Returns 1 if there is such a case, 0 if not, or a negative errno. */
static int rejection_join_unclosed_case(Txn *tx, const Subject *s, Text words, CaseEvent *event)
{
        Case found;
        Subject other;
        if (!s->c.customer.data || !s->policy->joins)
                return 0;
        int r = case_find_unclosed_of_person(tx, s->c.source, s->c.customer, s->response, &found);
        if (r <= 0)
                return r;
        if (found.mode != MODE_LIVE)
                return 0;
        r = subject_load(tx, found.number, true, &other);
        if (r < 0)
                return r == -ENOENT ? 0 : r;

        CaseEvent joined = *event;
        CaseOutcome outcome;
        joined.key = TEXT_NONE;
        joined.answers = false;
        joined.is_joined_no = event->is_joined_no = true;
        event->mode = s->c.mode; /* the closed case does not become live */
        r = rejection_prepare(tx, &other, words, &joined);
        if (r >= 0)
                r = case_apply(tx, &other, &joined, &outcome);
        subject_done(&other);
        return r < 0 ? r : 1;
}

int not_resolved_event_prepare(Txn *tx, Subject *s, Text words, CaseEvent *event)
{
        const int is_joined = rejection_join_unclosed_case(tx, s, words, event);
        return is_joined == 0 ? rejection_prepare(tx, s, words, event) : MIN_OF(is_joined, 0);
}

static const char *action_note_phrase(const Act *act, Text words)
{
        if (act->kind == EVENT_CONFIRM)
                return words.data ? PHRASE("The customer confirmed that the problem is resolved: %what%")
                                  : PHRASE("The customer confirmed that the problem is resolved.");
        if (act->kind == EVENT_NOTE || !wall_is_set(act->due))
                return PHRASE("The customer wrote: %what%");
        return words.data ? PHRASE("The customer asked for a call %when%: %what%")
                          : PHRASE("The customer asked for a call %when%.");
}

/* Prepares the event for a mail that looks automatic. A person may have written it after all, so the owner is
 * notified, but no reply is due. */
static int automatic_mail_prepare(Txn *tx, Subject *s, Act *act, const EventRow *newest, int count, CaseEvent *event)
{
        int in_a_row = 0;
        if (count >= AUTOMATIC_EVENTS_MAX)
                return act_reject(act, "comment", "the case has too many events");
        while (in_a_row < count && text_is(newest[in_a_row].event.channel, CHANNEL_AUTOMATIC))
                in_a_row++;
        subject_say(s, PHRASE("This email from the customer may be an automatic reply: %what%"), TEXT_NONE,
                    outside_words(tx->arena, text_trim(act->note), NOTE_QUOTE_CHARACTERS));
        event->tells = ladder_tell_owner(&s->scene, MESSAGE_NOTE, tx->arena);
        return in_a_row < UNGROUPED_MAX ? 0 : notes_group(tx, s, false, event);
}

static bool is_first_confirmation(const Case *c, const Act *act)
{
        return act->kind == EVENT_CONFIRM && c->customer_view != CUSTOMER_CONFIRMS && case_claims_resolution(c);
}

/* Prepares the event for the customer's "resolved". The owner is notified, but no reply is due. Repeats are limited
 * like messages. It also settles the customer's earlier written reply to the same question, unless that threatens to
 * leave. */
static int confirmation_prepare(Txn *tx, Subject *s, Act *act, const EventRow *newest, int count, CaseEvent *event)
{
        const bool has_words = text_trim(act->note).len > 0;
        int earlier = 0;
        for (int i = 0; i < count && newest[i].event.kind != EVENT_CLOSE && !is_first_confirmation(&s->c, act); i++)
                earlier += newest[i].event.kind == EVENT_CONFIRM && !newest[i].event.is_mark;
        act->is_done = act->is_repeated = !has_words && earlier > 0;
        if (has_words && earlier >= UNANSWERED_MAX)
                return act_reject(act, "comment", "the customer has sent too many unanswered messages");
        event->answers = events_await_mark(&s->c, newest, count) && !unanswered_threat(newest, count, tx->arena).data;
        if (has_words)
                subject_use_successor_if_owner_left(tx, s);
        if (has_words || !owner_is_gone(tx, s->c.owner))
                event->tells = ladder_tell_owner(&s->scene, MESSAGE_NOTE, tx->arena);
        return earlier < UNGROUPED_MAX ? 0 : notes_group(tx, s, false, event);
}

/* Prepares the event for a message that staff must answer by a deadline. The customer's first "resolved" is accepted
 * even beyond UNANSWERED_MAX. */
static int message_needing_reply_prepare(Txn *tx, Subject *s, Act *act, const EventRow *newest, int count,
                                         CaseEvent *event)
{
        const EventRow *first;
        const int unanswered = unanswered_messages_count(newest, count, 0, &first);
        if (unanswered >= UNANSWERED_MAX && !is_first_confirmation(&s->c, act))
                return act_reject(act, "comment", "the customer has sent too many unanswered messages");

        event->wants_answer = true;
        reply_deadline_start(tx, s, s->c.sequence + 1, tx->now, event);
        const bool is_last = unanswered == UNANSWERED_MAX - 1;
        if (is_last)
                subject_say(
                        s,
                        PHRASE("The customer has sent %what% messages and cannot send any more until someone replies."),
                        TEXT_NONE, arena_textf(tx->arena, "%d", (int)UNANSWERED_MAX));
        event->tells = owner_note_steps(tx, s);

        /* Only a note that quotes the customer can carry the messages that wait. */
        const bool has_quotation = !is_last && text_trim(act->note).len > 0;
        if (unanswered < UNGROUPED_MAX || !has_quotation)
                return 0;
        const bool is_urgent = wall_is_set(act->due) || is_first_confirmation(&s->c, act);
        return notes_group(tx, s, is_urgent, event);
}

/* Prepares the event for any action by the customer except a "not resolved". A "resolved" and an automatic mail need
 * a reply only if they threaten to leave. */
static int customer_event_prepare(Txn *tx, Subject *s, Act *act, Text words, CaseEvent *event)
{
        EventRow *newest;
        const int count = store_events(tx->store, s->c.number, PAGE_ALL, tx->arena, &newest);
        if (count < 0)
                return count;
        subject_say(s, action_note_phrase(act, words), TEXT_NONE, words);
        s->when = act->due;
        const bool is_yes = act->kind == EVENT_CONFIRM;
        if ((!is_yes && !text_is(act->channel, CHANNEL_AUTOMATIC)) ||
            (words.data && threat_find(threat_finder_new(tx->arena), act->note, tx->arena).data))
                return message_needing_reply_prepare(tx, s, act, newest, count, event);
        return (is_yes ? confirmation_prepare : automatic_mail_prepare)(tx, s, act, newest, count, event);
}

int resolve_customer(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        const Text note = text_trim(act->note);
        const Text words = note.len > 0 ? outside_words(tx->arena, note, NOTE_QUOTE_CHARACTERS) : TEXT_NONE;
        const bool is_answer = act->kind == EVENT_CONFIRM || act->kind == EVENT_REJECT;
        if (is_answer && !case_takes_customer_view(&s->c))
                return act_refuse(tx->batch, act, PHRASE("the case is not closed"));
        if (act->kind == EVENT_REJECT)
                return not_resolved_event_prepare(tx, s, words, event);
        if (wall_is_set(act->due) &&
            (!wall_before(tx->now, act->due) || wall_before(wall_add(tx->now, WISH_AHEAD_MAX), act->due)))
                return act_reject(act, "due", PHRASE("choose a time in the next three months"));
        return customer_event_prepare(tx, s, act, words, event);
}
