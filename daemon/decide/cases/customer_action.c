/* customer_action.c - what the customer says: when to call, whether it is resolved, or something else by mail. */
#include "cases/inputs.h"
#include "store/events.h"
#include "text/outside.h"

enum {
        IN_A_ROW_MAX = 3, /* so that nobody floods a rep through the page */
        EVENTS_MAX = 64,
        QUOTED_CHARACTERS = 200,
};

/* Of the customer's events since a member of staff last acted. */
static int unanswered_count(Txn *tx, const Case *c)
{
        EventRow *newest;
        const int count = store_acts(tx->store, c->number, (Page){ .limit = EVENTS_MAX }, tx->arena, &newest);
        int i = 0;
        while (i < count && case_event_is_customers(&newest[i].event))
                i++;
        return count < 0 ? count : i;
}

static void reject(Txn *tx, Subject *s, Text words, CaseEvent *event)
{
        subject_say(s,
                    words.data ? PHRASE("The customer says that it is not resolved: %what%")
                               : PHRASE("The customer says that it is not resolved."),
                    TEXT_NONE, words);
        reopening_resolve(tx, s, tx->now, event);
        StepList above = ladder_tell_above(&s->scene, MESSAGE_OUTCOME_QUESTIONED, tx->arena);
        for (size_t i = 0; i < event->tells.count; i++)
                above = steps_without(above, event->tells.items[i].recipient);
        steps_append(&event->tells, above, tx->arena);
}

int resolve_customer(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        const Text note = text_trim(act->note);
        const Text words = note.len > 0 ? outside_words(tx->arena, note, QUOTED_CHARACTERS) : TEXT_NONE;
        const bool is_answer = act->kind == EVENT_CONFIRM || act->kind == EVENT_REJECT;
        if (is_answer && !case_takes_customer_view(&s->c))
                return act_refuse(tx->batch, act, PHRASE("the case is not closed"));
        if (act->kind == EVENT_REJECT) {
                reject(tx, s, words, event);
                return 0;
        }

        const int count = unanswered_count(tx, &s->c);
        if (count < 0 || count >= IN_A_ROW_MAX)
                return count < 0 ? count : act_reject(act, "comment", "the customer has written too often");
        act->is_done = act->is_repeated =
                act->kind == EVENT_CONFIRM && s->c.customer_view == CUSTOMER_CONFIRMS && note.len == 0;
        const char *saying = act->kind == EVENT_PREFER ? PHRASE("The customer asks: %what%")
                             : act->kind == EVENT_NOTE ? PHRASE("The customer writes: %what%")
                             : words.data              ? PHRASE("The customer confirms that it is resolved: %what%")
                                                       : PHRASE("The customer confirms that it is resolved.");
        subject_say(s, saying, TEXT_NONE, words);
        if (!owner_is_gone(tx, s->c.owner))
                event->tells = ladder_tell_owner(&s->scene, MESSAGE_NOTE, tx->arena);
        return 0;
}
