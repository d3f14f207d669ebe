#include "query/conversation.h"

#include <stdlib.h>

#include "case/delivery_key.h"
#include "cases/conversation.h"
#include "outbox/customer.h"

static const char *const conversation_kind_texts[CONVERSATION_KIND_MAX] = { "received", "written", "automatic",
                                                                            "unsubscribed" };
DEFINE_TEXT(ConversationKind, conversation_kind)

static void received_entries_add(const Case *c, Conversation *all)
{
        const FollowUp *reply = follow_up_last(c->follow_ups, FOLLOW_UP_REPLY);
        for (int i = 0; i < all->history.event_count; i++) {
                const EventRow *row = &all->history.events[i];
                if (case_event_is_customers(&row->event))
                        all->entries[all->count++] = (ConversationEntry){
                                CONVERSATION_RECEIVED,
                                row->event.at,
                                row->sequence,
                                &row->event,
                                .text = row->event.note,
                                .awaits_answer = reply && row->event.wants_answer && row->sequence >= reply->number
                        };
        }
        for (int i = 0; i < all->history.log_count; i++)
                if (all->history.log[i].kind == CUSTOMER_LOG_UNSUBSCRIBED)
                        all->entries[all->count++] =
                                (ConversationEntry){ CONVERSATION_UNSUBSCRIBED, all->history.log[i].at };
}

/* Returns true if the message became obsolete before it was sent. `problem` is the delivery's detail without the prefix
 * CUSTOMER_UNSENT, and is_unsent says whether it had that prefix. */
static bool message_became_obsolete_unsent(const Txn *tx, const Case *c, const Delivery *row, Text problem,
                                           bool is_unsent)
{
        if (row->state == DELIVERY_PENDING)
                return customer_message_is_obsolete(tx, c, row);
        if (row->state != DELIVERY_DROPPED || row->obstacle != OBSTACLE_NONE)
                return false;
        if (text_ends(problem, TEXT(CUSTOMER_UNSURE)))
                return false;
        return !is_unsent || text_is(problem, CUSTOMER_OBSOLETE);
}

static void sent_entry_add(const Txn *tx, const Case *c, const Delivery *row, Conversation *all)
{
        const CustomerLogRow *entry = customer_history_last_log_row(&all->history, row);
        const CaseEvent *written = row->message == MESSAGE_CUSTOMER_MESSAGE
                                           ? customer_history_event(&all->history, delivery_staff_message_event(row))
                                           : NULL;
        Text problem = delivery_has_ended_unsent(row) ? row->detail : TEXT_NONE;
        if (row->state == DELIVERY_PENDING && !address_is_usable(all->address_state))
                problem = text_from(address_state_problem(all->address_state));
        const bool is_unsent = text_scan(&problem, CUSTOMER_UNSENT);
        const bool is_overtaken = message_became_obsolete_unsent(tx, c, row, problem, is_unsent);
        if (written)
                all->entries[all->count++] = (ConversationEntry){
                        CONVERSATION_WRITTEN, written->at, delivery_staff_message_event(row), written, row,
                        written->note,        problem
                };
        else if (!is_overtaken)
                all->entries[all->count++] = (ConversationEntry){ CONVERSATION_AUTOMATIC,
                                                                  entry ? entry->at : row->due_at,
                                                                  row->sequence,
                                                                  .row = row,
                                                                  .text = entry ? entry->text : TEXT_NONE,
                                                                  .problem = problem };
}

static int entry_compare(const void *a, const void *b)
{
        const ConversationEntry *x = a, *y = b;
        if (x->at.us != y->at.us)
                return x->at.us < y->at.us ? -1 : 1;
        return x->sequence != y->sequence ? x->sequence - y->sequence : (int)x->kind - (int)y->kind;
}

int conversation_load(const Txn *tx, const Subject *s, Conversation *ret)
{
        Conversation all = { .address = customer_address(tx->config, s->response, tx->arena) };
        const CustomerHistory *h = &all.history;
        int r = customer_history_load(tx, s->c.number, &all.history);
        if (r < 0)
                return r;
        r = customer_address_state(tx, s, &all.address_state);
        if (r < 0)
                return r;
        all.refusal = message_refusal(tx, &s->c, h, all.address_state);
        all.entries = arena_array(tx->arena, ConversationEntry,
                                  (size_t)h->event_count + (size_t)h->row_count + (size_t)h->log_count);
        received_entries_add(&s->c, &all);
        for (int i = 0; i < h->row_count; i++)
                if (is_for_customer(h->rows[i].message))
                        sent_entry_add(tx, &s->c, &h->rows[i], &all);
        qsort(all.entries, all.count, sizeof(*all.entries), entry_compare);
        *ret = all;
        return 0;
}
