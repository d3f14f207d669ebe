/* prefetch.c - sends a transaction's queries to a shared database ahead of time, so that a batch of any size takes
 * only a few round trips. A query that is missing here only costs time. Errors are ignored, because the transaction
 * gets them again. */
#include "cases/prefetch.h"

#include "cases/corrections.h"
#include "cases/erasure.h"
#include "cluster/cluster.h"
#include "store/due.h"
#include "store/events.h"
#include "store/grouping.h"
#include "store/outbox.h"
#include "store/responses.h"
#include "store/revenue_groups.h"
#include "txn/subject.h"

static void linked_cases_prefetch(Txn *tx, const Case *c)
{
        (void)!subject_link(tx, &(Subject){ .memory = tx->arena }, c);
}

static void response_prefetch(Txn *tx, const KeptResponse *kept)
{
        Response *r = kept->response;
        store_response_prefetch(tx->store, r->source->name, r->id, &r->place);
        if (!kept->rule)
                return;
        (void)!response_is_erased(tx, r);
        Case c = { .customer = response_text(r, FIELD_CUSTOMER), .account = response_account(r, tx->arena) };
        (void)!store_group_choose(tx->store, &c, &(int64_t){ 0 });
        if (tx->config->links_cases)
                linked_cases_prefetch(tx, &c);
        (void)!cooldown_find_contact(tx, c.customer, NULL, kept->rule->severity, &c.number);
        if (c.customer.data)
                (void)!store_case_of_customer(tx->store, TEXT(MANUAL_SOURCE), c.customer, tx->arena, &(Case){ 0 });
        (void)!store_case_of_customer(tx->store, r->source->name, c.customer, tx->arena, &c);
}

static void delivery_result_prefetch(Txn *tx, const Delivery *sent)
{
        Delivery row;
        Case c;
        store_delivery_state_prefetch(tx->store, sent->row);
        if (is_owner_alert(sent->message, sent->why))
                (void)!store_case_has_held_steps(tx->store, sent->case_number, &(bool){ false });
        if (sent->was_kept && sent->case_number > 0)
                store_delivery_add_prefetch(tx->store, sent->case_number);
        if (sent->attempts > 0 || sent->fate.kind != FATE_ACCEPTED)
                (void)!store_delivery_load(tx->store, sent->row, tx->arena, &row);
        if (sent->fate.kind != FATE_ACCEPTED || sent->fate.receipt[0] || (sent->fate.said[0] && txn_has_erasures(tx)))
                (void)!store_case_load(tx->store, sent->case_number, tx->arena, &c);
}

static void case_prefetch(Txn *tx, int64_t number, bool with_answer)
{
        Case c;
        ResponseRow answer;
        (void)!store_case_load(tx->store, number, tx->arena, &c);
        if (with_answer)
                (void)!store_response_of_case(tx->store, number, tx->arena, &answer);
}

static void input_queries_prefetch(Txn *tx)
{
        score_versions_prefetch(tx);
        for (size_t i = 0; i < tx->batch->input_count; i++) {
                const Input *input = &tx->batch->inputs[i];
                if (input->kind == INPUT_RESPONSE)
                        response_prefetch(tx, &input->response.kept);
                else if (input->kind == INPUT_RESULT && !delivery_is_untried(input->sent))
                        delivery_result_prefetch(tx, input->sent);
                else if (input->kind == INPUT_DEAD)
                        dead_letter_prefetch(tx, &input->dead);
                else if (input->kind == INPUT_ACT)
                        case_prefetch(tx, input->act->case_number, true);
        }
}

static void prefetch_on_begin(void *userdata)
{
        Txn *tx = userdata;
        store_ask_ahead(tx->store, true);
        cluster_prefetch(tx);
        if (!tx->config->links_cases)
                input_queries_prefetch(tx);
        store_ask_ahead(tx->store, false);
}

void prefetch_begin(Txn *tx)
{
        if (store_is_shared(tx->store))
                store_prefetch_at_begin(tx->store, prefetch_on_begin, tx);
}

/* With linked cases, the inputs are prefetched here and not in prefetch_begin(). Those queries depend on the time,
 * which is not known before the transaction has begun. */
void prefetch_inputs_if_cases_linked(Txn *tx)
{
        if (!store_is_shared(tx->store) || !tx->config->links_cases)
                return;
        store_ask_ahead(tx->store, true);
        input_queries_prefetch(tx);
        store_ask_ahead(tx->store, false);
}

/* Prefetches the queries that need the case's own row: its linked cases, and the state of its alert. */
static void case_dependents_prefetch(Txn *tx, int64_t case_number, bool is_due, bool will_notify)
{
        ArenaMark start = arena_mark(tx->arena);
        Case c;
        AlertState alert;
        if (store_case_load(tx->store, case_number, tx->arena, &c) >= 0) {
                store_ask_ahead(tx->store, true);
                if (will_notify)
                        linked_cases_prefetch(tx, &c);
                if (is_due && will_notify) /* for latest_note_describe() */
                        (void)!store_case_has_event(tx->store, c.number, EVENT_NOTE);
                if (is_due && !wall_is_set(c.told_at))
                        (void)!store_alert_state(tx->store, c.number, c.epoch, &alert, &c.told_at);
                store_ask_ahead(tx->store, false);
        }
        arena_rewind(tx->arena, start);
}

void prefetch_due(Txn *tx, const CasePlace *due, int count)
{
        Delivery *entries;
        if (!store_is_shared(tx->store))
                return;
        store_ask_ahead(tx->store, true);
        for (int i = 0; i < count; i++) {
                case_prefetch(tx, due[i].number, (size_t)i < batch_room(tx->batch));
                store_delivery_add_prefetch(tx->store, due[i].number);
                if (quiet_is_on(&tx->config->quiet))
                        (void)!store_entries_of_case(tx->store, due[i].number, 0, tx->arena, &entries);
        }
        store_ask_ahead(tx->store, false);
        for (int i = 0; i < count; i++)
                case_dependents_prefetch(tx, due[i].number, true, (size_t)i < batch_room(tx->batch));
}

void prefetch_deliveries(Txn *tx, const int64_t *rows, size_t count, bool are_sent)
{
        Delivery row;
        if (!store_is_shared(tx->store))
                return;
        store_ask_ahead(tx->store, true);
        for (size_t i = 0; i < count; i++) {
                (void)!store_delivery_load(tx->store, rows[i], tx->arena, &row);
                if (!are_sent)
                        store_delivery_state_prefetch(tx->store, rows[i]);
        }
        store_ask_ahead(tx->store, false);
        for (size_t i = 0; i < count && store_delivery_load(tx->store, rows[i], tx->arena, &row) >= 0; i++) {
                store_ask_ahead(tx->store, true);
                case_prefetch(tx, row.case_number, are_sent);
                store_ask_ahead(tx->store, false);
        }
        const bool needs_links = are_sent && (tx->config->links_cases || tx->config->links_colleagues);
        for (size_t i = 0; i < count && needs_links; i++)
                if (store_delivery_load(tx->store, rows[i], tx->arena, &row) >= 0)
                        case_dependents_prefetch(tx, row.case_number, false, true);
}
