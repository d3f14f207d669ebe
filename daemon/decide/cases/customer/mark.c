#include "cases/mark.h"

#include "cases/conversation.h"
#include "cases/events.h"
#include "outbox/customer.h"
#include "text/outside.h"
#include "text/phrase.h"
#include "txn/situation.h"

bool mark_parse(Text meaning, Act *act)
{
        act->kind = text_is(meaning, "yes") ? EVENT_CONFIRM : text_is(meaning, "no") ? EVENT_REJECT : EVENT_UNSUBSCRIBE;
        act->is_mark = act->kind != EVENT_UNSUBSCRIBE || text_is(meaning, "stop");
        return act->is_mark;
}

/* Returns the customer's latest message that can take this kind of mark, or NULL. A mail that looks automatic is
 * chosen only if there is no other. A yes or a no refers to the current closing, so its message must be newer than
 * that or still await a reply, and no rejection may have followed. */
static const CaseEvent *markable_message_find(const Case *c, const EventRow *newest, int count, EventKind kind)
{
        const FollowUp *reply = follow_up_last(c->follow_ups, FOLLOW_UP_REPLY);
        const CaseEvent *automatic = NULL;
        bool precedes_closing = false;
        for (int i = 0; i < count; i++) {
                const CaseEvent *e = &newest[i].event;
                if (events_is_undone(newest, i))
                        continue;
                precedes_closing |= e->kind == EVENT_CLOSE;
                const bool waits = reply && newest[i].sequence >= reply->number;
                if (kind != EVENT_UNSUBSCRIBE && (e->kind == EVENT_REJECT || (precedes_closing && !waits)))
                        break;
                if (!case_event_is_customers(e) || e->note.len == 0)
                        continue;
                if (e->wants_answer || !text_is(e->channel, CHANNEL_AUTOMATIC))
                        return e;
                automatic = automatic ?: e;
        }
        return automatic;
}

bool case_has_message_markable_as_no(const Case *c, const EventRow *newest, int count)
{
        return markable_message_find(c, newest, count, EVENT_REJECT) != NULL;
}

const char *mark_refusal(const Case *c, const EventRow *newest, int count, EventKind kind)
{
        if (case_is_forgotten(c))
                return PHRASE("the customer's data was erased");
        if (kind != EVENT_UNSUBSCRIBE && c->state != CASE_CLOSED)
                return PHRASE("the case is not closed");
        if (!markable_message_find(c, newest, count, kind) && !(kind == EVENT_REJECT && case_claims_resolution(c)))
                return PHRASE("there is no message from the customer to mark");
        if (kind != EVENT_UNSUBSCRIBE &&
            (!case_takes_customer_view(c) || (kind == EVENT_CONFIRM && !case_claims_resolution(c))))
                return PHRASE("the case is not closed as resolved");
        return NULL;
}

/* Undo only corrects a slip. Once the case has moved on, a no stays in the reports, like one from the customer. */
const char *mark_undo_refusal(const EventRow *newest, int32_t sequence)
{
        const EventRow *row = newest;
        for (; row->sequence > sequence; row++)
                if (row->event.kind != EVENT_DUE && row->event.kind != EVENT_NOTE)
                        return PHRASE("the case has changed since the message was marked");
        return row->event.is_joined_no ? PHRASE("this cannot be undone because it also changed another case") : NULL;
}

static bool mark_is_repeated(const Case *c, const EventRow *newest, int count, EventKind kind)
{
        if (case_is_forgotten(c) || follow_up_last(c->follow_ups, FOLLOW_UP_REPLY))
                return false;
        int i = 0;
        while (i < count - 1 && newest[i].event.kind == EVENT_DUE)
                i++;
        return (newest[i].event.is_mark && newest[i].event.kind == kind) ||
               (kind == EVENT_CONFIRM && c->customer_view == CUSTOMER_CONFIRMS);
}

/* Notifies the manager of a threat to leave in the waiting messages, since a yes or a stop ends them without a
 * reply. */
static void threat_to_leave_notify_manager(Txn *tx, Subject *s, Act *act, Text threat, CaseEvent *event)
{
        const size_t notified = event->tells.count;
        event_notify_above(event, &s->scene, MESSAGE_NOTE, tx->arena);
        subject_say(s, PHRASE("%who% marked this message as not needing a reply: %what%"), act->by,
                    outside_words(tx->arena, threat, NOTE_QUOTE_CHARACTERS));
        if (event->tells.count > notified)
                act->customer_warning = PHRASE("the customer is threatening to leave, so the manager will be notified");
}

int resolve_mark(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        EventRow *newest;
        const int count = store_events(tx->store, s->c.number, PAGE_ALL, tx->arena, &newest);
        if (count <= 0)
                return count;
        act->is_done = act->is_repeated = mark_is_repeated(&s->c, newest, count, act->kind);
        if (act->is_done || (act->reason = mark_refusal(&s->c, newest, count, act->kind)))
                return 0;

        const bool is_stop = act->kind == EVENT_UNSUBSCRIBE;
        /* NULL for a no that came by phone or letter. */
        const CaseEvent *marked = markable_message_find(&s->c, newest, count, act->kind);
        const Text message = marked ? text_trim(marked->note) : TEXT_NONE;
        const Text words = outside_words(tx->arena, message, NOTE_QUOTE_CHARACTERS);
        event->is_mark = event->answers = true;
        event->note = is_stop ? TEXT_NONE : message;
        if (act->kind == EVENT_REJECT)
                return not_resolved_event_prepare(tx, s, words, event);

        subject_say(s,
                    is_stop ? PHRASE("%who% stopped messages to the customer, who wrote: %what%")
                            : PHRASE("%who% marked the customer's message as “resolved”: %what%"),
                    act->by, words);
        if (s->c.mode == MODE_LIVE && !owner_is_gone(tx, s->c.owner))
                event->tells = steps_without(ladder_tell_owner(&s->scene, MESSAGE_NOTE, tx->arena), act->by);
        const Text threat = unanswered_threat(newest, count, tx->arena);
        if (threat.data)
                threat_to_leave_notify_manager(tx, s, act, threat, event);
        if (s->c.state != CASE_CLOSED)
                act->warning = MARK_UNCLOSED_WARNING;
        return subject_answer(tx, s); /* Load the response, which has the customer's address. */
}
