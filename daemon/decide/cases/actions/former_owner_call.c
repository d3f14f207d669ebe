/* former_owner_call.c - decides what becomes of a call that a case's former owner reports. It counts as a contact if an
 * absence took the case from them, and the case has not reopened since. Otherwise it is a note for the new owner. */
#include "cases/actions.h"
#include "message/wording.h"
#include "reply/reply.h"
#include "store/events.h"

static bool event_reopens_case(const CaseEvent *e)
{
        /* A contact has steps if the customer had complained again before it was recorded. */
        if (e->kind == EVENT_CONTACT)
                return e->has_steps;
        /* Each of these names an owner only if it reopens the case. */
        return (e->kind == EVENT_FLAGGED || e->kind == EVENT_REOPEN || e->kind == EVENT_REJECT) && e->owner.data;
}

/* Returns the last event that took the case from this person, or NULL. */
static const EventRow *hand_over_find(const EventRow *newest, int count, Text person)
{
        const EventRow *next = NULL;
        for (const EventRow *row = newest; row < newest + count; row++) {
                if (!row->event.owner.data)
                        continue;
                if (text_equal(row->event.owner, person))
                        return next;
                next = row;
        }
        return NULL;
}

int former_owner_call_counts(Txn *tx, const Case *c, Act *act)
{
        EventRow *newest;
        const int count = store_events(tx->store, c->number, PAGE_ALL, tx->arena, &newest);
        if (count < 0)
                return count;
        const EventRow *hand_over = hand_over_find(newest, count, act->by);
        if (!hand_over)
                return text_equal(c->owner, act->by); /* The case may have returned since the form was checked. */

        /* They have not read what the customer wrote after the hand-over, so their call does not answer that. */
        act->unread_from = hand_over->sequence;

        /* The case was still theirs when they sent the report. Mail servers give whole seconds. */
        if (wall_is_set(act->told_at) &&
            wall_before(wall_add(act->told_at, SPAN_SECOND), case_event_done_at(&hand_over->event)))
                return 1;

        for (const EventRow *row = newest; row <= hand_over; row++)
                if (event_reopens_case(&row->event))
                        return 0;
        const CoverWhy why = hand_over->event.cover.why;
        return (why == COVER_AWAY || why == COVER_BACK) && text_is(hand_over->event.by, AUTHOR_ROSTER);
}

Act former_owner_call_as_note(const Txn *tx, const Act *call)
{
        const Person *author = roster_person(&tx->config->roster, call->by, tx->now);
        const Reader reader = { author ? author->zone : NULL, author ? language_find(author->language) : NULL,
                                .dates_past = true };
        Text text = text_from(phrase(reader.language, reply_ready(REPLY_SPOKE)));
        if (wall_is_set(call->at))
                text = arena_join(tx->arena, text, TEXT(" ("),
                                  wording_time(tx->arena, &reader, WALL_NONE, call->at, DAY_NAMED), TEXT(")"));
        if (call->note.len > 0)
                text = arena_join(tx->arena, text, TEXT(". "), call->note);
        return (Act){ .kind = EVENT_NOTE,
                      .case_number = call->case_number,
                      .case_id = call->case_id,
                      .by = call->by,
                      .door = call->door,
                      .caller = call->caller,
                      .key = call->key,
                      .note = text,
                      .told_at = call->told_at };
}
