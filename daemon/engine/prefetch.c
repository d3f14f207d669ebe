/* foresight.c - tells a shared store what a turn is about to ask, so that a batch takes a few round trips however large it is.
 * What is forgotten here only costs time. No error is looked at: the turn meets it again. */
#include "cluster/cluster.h"
#include "jobs/retention.h"
#include "txn/subject.h"

static void linked_foresee(Work *w, const Case *c)
{
        (void)!subject_link(w, &(Subject){ .memory = w->arena }, c);
}

static void answer_foresee(Work *w, const Answer *answer)
{
        Response *r = answer->response;
        store_response_foresee(w->store, r->source->name, r->id, &r->place);
        if (!answer->rule)
                return;
        (void)!work_answer_is_forgotten(w, r);
        Case c = { .customer = response_text(r, FIELD_CUSTOMER),
                   .account = w->config->links_cases ? response_account(r, w->arena) : 0 };
        linked_foresee(w, &c);
        (void)!work_reached_in(w, c.customer, answer->rule->severity, &c.number);
        (void)!store_case_of_customer(w->store, r->source->name, c.customer, w->arena, &c);
}

static void result_foresee(Work *w, const Delivery *sent)
{
        Delivery row;
        Case c;
        store_delivery_foresee(w->store, sent->row);
        if (sent->was_kept && sent->case_number > 0)
                store_deliveries_foresee(w->store, sent->case_number);
        if (sent->attempts > 0 || sent->fate.kind != FATE_ACCEPTED)
                (void)!store_delivery_load(w->store, sent->row, w->arena, &row);
        if (sent->fate.kind != FATE_ACCEPTED || sent->fate.receipt[0] || (sent->fate.said[0] && work_forgets(w)))
                (void)!store_case_load(w->store, sent->case_number, w->arena, &c);
}

static void case_foresee(Work *w, int64_t number, bool with_answer)
{
        Case c;
        ResponseRow answer;
        (void)!store_case_load(w->store, number, w->arena, &c);
        if (with_answer)
                (void)!store_response_of_case(w->store, number, w->arena, &answer);
}

static void inputs_foresee(Work *w)
{
        for (size_t i = 0; i < w->batch->input_count; i++) {
                const Input *input = &w->batch->inputs[i];
                if (input->kind == INPUT_ANSWER)
                        answer_foresee(w, &input->answer);
                else if (input->kind == INPUT_RESULT && !delivery_is_untried(input->sent))
                        result_foresee(w, input->sent);
                else if (input->kind == INPUT_ACT)
                        case_foresee(w, input->act->case_number, true);
        }
}

static void first_foresee(void *userdata)
{
        Work *w = userdata;
        store_ask_ahead(w->store, true);
        news_foresee(w->turn);
        if (!w->config->links_cases)
                inputs_foresee(w);
        store_ask_ahead(w->store, false);
}

void work_foresee_begin(Work *w)
{
        if (store_is_shared(w->store))
                store_ask_first(w->store, first_foresee, w);
}

/* Who else is in touch depends on the time, which is not known before the turn has begun. */
void work_foresee_inputs(Work *w)
{
        if (!store_is_shared(w->store) || !w->config->links_cases)
                return;
        store_ask_ahead(w->store, true);
        inputs_foresee(w);
        store_ask_ahead(w->store, false);
}

/* What can be asked only when the case has come. */
static void around_foresee(Work *w, int64_t case_number, bool is_due, bool is_told)
{
        ArenaMark start = arena_mark(w->arena);
        Case c;
        AlertState alert;
        if (store_case_load(w->store, case_number, w->arena, &c) >= 0) {
                store_ask_ahead(w->store, true);
                if (is_told)
                        linked_foresee(w, &c);
                if (is_due && !wall_is_set(c.told_at))
                        (void)!store_alert_state(w->store, c.number, c.epoch, &alert, &c.told_at);
                store_ask_ahead(w->store, false);
        }
        arena_rewind(w->arena, start);
}

void work_foresee_due(Work *w, const CasePlace *due, int count)
{
        Delivery *entries;
        if (!store_is_shared(w->store))
                return;
        store_ask_ahead(w->store, true);
        for (int i = 0; i < count; i++) {
                case_foresee(w, due[i].number, (size_t)i < batch_room(w->batch));
                store_deliveries_foresee(w->store, due[i].number);
                if (quiet_is_on(&w->config->quiet))
                        (void)!store_entries_of_case(w->store, due[i].number, 0, w->arena, &entries);
        }
        store_ask_ahead(w->store, false);
        for (int i = 0; i < count; i++)
                around_foresee(w, due[i].number, true, (size_t)i < batch_room(w->batch));
}

void work_foresee_deliveries(Work *w, const int64_t *rows, size_t count, bool are_sent)
{
        Delivery row;
        if (!store_is_shared(w->store))
                return;
        store_ask_ahead(w->store, true);
        for (size_t i = 0; i < count; i++) {
                (void)!store_delivery_load(w->store, rows[i], w->arena, &row);
                if (!are_sent)
                        store_delivery_foresee(w->store, rows[i]);
        }
        store_ask_ahead(w->store, false);
        for (size_t i = 0; i < count && store_delivery_load(w->store, rows[i], w->arena, &row) >= 0; i++) {
                store_ask_ahead(w->store, true);
                case_foresee(w, row.case_number, are_sent);
                store_ask_ahead(w->store, false);
        }
        for (size_t i = 0; i < count && are_sent && w->config->links_cases; i++)
                if (store_delivery_load(w->store, rows[i], w->arena, &row) >= 0)
                        around_foresee(w, row.case_number, false, true);
}
