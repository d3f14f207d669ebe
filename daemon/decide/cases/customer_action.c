/* customer_action.c - what the customer says: when to call, whether it is resolved, or something else by mail. */
#include <errno.h>

#include "cases/events.h"
#include "cases/inputs.h"
#include "store/cases.h"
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

static void no_say(Subject *s, Text words)
{
        subject_say(s,
                    words.data ? PHRASE("The customer says that it is not resolved: %what%")
                               : PHRASE("The customer says that it is not resolved."),
                    TEXT_NONE, words);
}

/* As for a reopening by staff, a customer who was never contacted has waited since their response. */
static void no_resolve(Txn *tx, Subject *s, Text words, CaseEvent *event)
{
        no_say(s, words);
        if (s->c.state == CASE_OPEN)
                event->tells = ladder_tell_owner(&s->scene, MESSAGE_NOTE, tx->arena);
        else
                reopening_resolve(tx, s, wall_is_set(s->c.contacted_at) ? tx->now : s->c.submitted_at, event);
        event_notify_above(event, &s->scene, MESSAGE_OUTCOME_QUESTIONED, tx->arena);
}

/* Like a new response, a no joins the customer's unclosed case from the same source. Returns 1 if there is one. */
static int no_join(Txn *tx, const Subject *s, Text words, CaseEvent *event)
{
        Case found;
        Subject other;
        int r = s->c.customer.data && s->policy->joins
                        ? store_case_not_closed_of_customer(tx->store, s->c.source, s->c.customer, tx->arena, &found)
                        : -ENOENT;
        if (r < 0 || found.mode != MODE_LIVE || (r = subject_load(tx, found.number, true, &other)) < 0)
                return r == -ENOENT ? 0 : MIN_OF(r, 0);

        CaseEvent joined = *event;
        CaseOutcome outcome;
        joined.key = TEXT_NONE;
        joined.is_joined_no = event->is_joined_no = true;
        no_resolve(tx, &other, words, &joined);
        r = case_apply(tx, &other, &joined, &outcome);
        subject_done(&other);
        return r < 0 ? r : 1;
}

int resolve_customer(Txn *tx, Subject *s, Act *act, CaseEvent *event)
{
        const Text note = text_trim(act->note);
        const Text words = note.len > 0 ? outside_words(tx->arena, note, QUOTED_CHARACTERS) : TEXT_NONE;
        const bool is_answer = act->kind == EVENT_CONFIRM || act->kind == EVENT_REJECT;
        if (is_answer && !case_takes_customer_view(&s->c))
                return act_refuse(tx->batch, act, PHRASE("the case is not closed"));
        if (act->kind == EVENT_REJECT) {
                const int is_joined = no_join(tx, s, words, event);
                if (is_joined == 0)
                        no_resolve(tx, s, words, event);
                return MIN_OF(is_joined, 0);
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
