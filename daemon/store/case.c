/* Cases and what happened to them. */
#include "backend.h"

#include <errno.h>

/* ---- writing ---------------------------------------------------------------------------------------------------- */

int store_case_next(Store *store, int64_t *ret)
{
        int r = store->case_next != 0 ? 0 : number_find(store, STATEMENT_CASE_NEXT, NULL, 1, &store->case_next);
        *ret = store->case_next;
        return r;
}

int store_case_add(Store *store, const Case *c)
{
        int r = statement_change_one(store, STATEMENT_CASE_ADD, c, NULL);
        if (r < 0)
                return r;
        if (store->ahead) {
                ahead_note(store, STATEMENT_CASE_ADD, VALUES(V_INTEGER(c->number)));
                ahead_learn(store, STATEMENT_ENTRIES_OF_CASE, VALUES(V_INTEGER(c->number)));
        }
        if (store->case_next > 0)
                store->case_next = MAX_OF(store->case_next, c->number + 1);
        figures_count_case(&store->figures, 1, c);
        return 0;
}

static int case_change(Store *store, const Case *before, const Case *c)
{
        bool is_in_place = before->state == c->state && before->mode == c->mode && before->silence == c->silence &&
                           before->window_ends_at.us == c->window_ends_at.us && text_equal(before->owner, c->owner);
        return statement_change_one(store, is_in_place ? STATEMENT_CASE_SAVE_IN_PLACE : STATEMENT_CASE_SAVE, c,
                                    VALUES(V_INTEGER(before->number), V_INTEGER(before->sequence)));
}

int store_case_save(Store *store, const Case *before, const Case *c)
{
        int r = case_change(store, before, c);
        if (r == 0)
                return store_refuse(store, -ESTALE, "case %lld has been changed by somebody else",
                                    (long long)c->number);
        if (r > 0 && case_is_forgotten(c)) /* the one change of what is fixed */
                r = statement_run(store, STATEMENT_CASE_FORGET, NULL,
                                  VALUES(V_TIME(c->forgotten_at), V_INTEGER(c->number)));
        if (r < 0)
                return r;
        figures_count_case(&store->figures, -1, before);
        figures_count_case(&store->figures, 1, c);
        return 0;
}

int store_event_add(Store *store, const EventRow *row)
{
        return statement_run(store, STATEMENT_EVENT_ADD, row, NULL);
}

/* No number is used again, though its transaction was rolled back or nothing is left in the table: who publishes goes by
 * them. */
static int event_out_last_load(Store *store)
{
        int64_t *last = &store->event_out_last;
        return *last != 0 ? 0 : number_find(store, STATEMENT_KAFKA_EVENT_LAST, NULL, 0, last);
}

int store_event_out_add(Store *store, EventOut *row)
{
        int r = event_out_last_load(store);
        if (r < 0)
                return r;
        row->row = ++store->event_out_last;
        return statement_run(store, STATEMENT_KAFKA_EVENT_ADD, row, NULL);
}

int store_events_out_trim(Store *store, int64_t up_to)
{
        int r = event_out_last_load(store);
        if (r < 0)
                return r;
        store->event_out_last = MAX_OF(store->event_out_last, up_to);
        return statement_run(store, STATEMENT_KAFKA_EVENTS_TRIM, NULL, VALUES(V_INTEGER(up_to)));
}

/* ---- reading ---------------------------------------------------------------------------------------------------- */

int store_case_load(Store *store, int64_t number, Arena *arena, Case *ret)
{
        const Case *held = store->hurry ? hurry_case(store, number) : NULL;
        if (!held)
                return row_find(store, STATEMENT_CASE_LOAD, VALUES(V_INTEGER(number)), arena, ret);
        *ret = case_copy(arena, held);
        return 0;
}

static int case_of_customer(Store *store, StatementId id, Text source, Text customer, Arena *arena, Case *ret)
{
        int64_t number;
        int r = number_of_name(store, source, &number);
        return r < 0 ? r : row_find(store, id, VALUES(V_TEXT(customer), V_INTEGER(number)), arena, ret);
}

int store_case_of_customer(Store *store, Text source, Text customer, Arena *arena, Case *ret)
{
        return case_of_customer(store, STATEMENT_CASE_OF_CUSTOMER, source, customer, arena, ret);
}

int store_case_not_closed_of_customer(Store *store, Text source, Text customer, Arena *arena, Case *ret)
{
        return case_of_customer(store, STATEMENT_CASE_NOT_CLOSED_OF_CUSTOMER, source, customer, arena, ret);
}

static int in_touch(Store *store, StatementId id, BoundValue whose, InTouch which, Arena *arena, Case **ret_rows)
{
        const BoundValue *values = VALUES(whose, V_INTEGER(which.since.us), V_INTEGER(which.limit));
        return ahead_finds_only(store, id, values, which.beside) ? 0 : rows_find(store, id, values, arena, ret_rows);
}

int store_customer_in_touch(Store *store, Text customer, InTouch which, Arena *arena, Case **ret_rows)
{
        return in_touch(store, STATEMENT_CUSTOMER_IN_TOUCH, (BoundValue)V_TEXT(customer), which, arena, ret_rows);
}

int store_account_in_touch(Store *store, int64_t account, InTouch which, Arena *arena, Case **ret_rows)
{
        return in_touch(store, STATEMENT_ACCOUNT_IN_TOUCH, (BoundValue)V_INTEGER(account), which, arena, ret_rows);
}

int store_event_of_key(Store *store, Text key, int64_t case_number, Arena *arena, EventRow *ret)
{
        return row_find(store, STATEMENT_EVENT_OF_KEY, VALUES(V_TEXT(key), V_INTEGER(case_number)), arena, ret);
}

int store_next_due(Store *store, WallTime after, WallTime *ret)
{
        return number_find(store, STATEMENT_CASE_NEXT_DUE, VALUES(V_INTEGER(after.us)), WALL_NEVER.us, &ret->us);
}

int store_count_due(Store *store, WallTime now, int64_t *ret)
{
        return number_find(store, STATEMENT_CASES_COUNT_DUE, VALUES(V_INTEGER(now.us)), 0, ret);
}

/* ---- lists ------------------------------------------------------------------------------------------------------ */

int store_events(Store *store, int64_t case_number, Page page, Arena *arena, EventRow **ret_rows)
{
        return rows_find(store, STATEMENT_EVENTS, VALUES(V_INTEGER(case_number), V_PAGE(page)), arena, ret_rows);
}

_Static_assert(EVENT_FLAGGED == 0 && EVENT_DUE == 1 && EVENT_CHANGED == 16, "all others are what people did");

int store_acts(Store *store, int64_t case_number, Page page, Arena *arena, EventRow **ret_rows)
{
        return rows_find(store, STATEMENT_ACTS, VALUES(V_INTEGER(case_number), V_PAGE(page)), arena, ret_rows);
}

int store_events_out(Store *store, int64_t after, size_t limit, Arena *arena, EventOut **ret_rows)
{
        return rows_find(store, STATEMENT_KAFKA_EVENTS, VALUES(V_INTEGER(after), V_INTEGER(limit)), arena, ret_rows);
}

/* Of most cases the last event is asked for; else they are worked out from their events, as far as that is no work. */
int store_case_then(Store *store, int64_t number, int32_t sequence, Arena *arena, CaseEvent *ret_event, Case *ret)
{
        enum {
                EVENTS_MAX = 100
        };
        EventRow *events;
        int r = store_case_load(store, number, arena, ret);
        if (r < 0)
                return r;
        bool is_now = ret->sequence == sequence || sequence > EVENTS_MAX;
        r = rows_find(store, STATEMENT_EVENTS_UP_TO,
                      VALUES(V_INTEGER(number), V_INTEGER(sequence), V_INTEGER(is_now ? 1 : sequence)), arena, &events);
        if (r <= 0)
                return r < 0 ? r : store_refuse(store, -EUCLEAN, "an event to be published is missing");
        *ret_event = events[0].event;
        ret->sequence = sequence;
        if (is_now)
                return 0;
        *ret = (Case){ .number = number };
        while (r-- > 0) {
                CaseOutcome outcome;
                case_step(ret, &events[r].event, arena, &outcome);
                *ret = outcome.next;
        }
        return 0;
}

int store_cases_due(Store *store, CasePlace after, WallTime now, size_t limit, Arena *arena, CasePlace **ret_rows)
{
        return rows_find(store, STATEMENT_CASES_DUE,
                         VALUES(V_INTEGER(after.at.us), V_INTEGER(after.number), V_INTEGER(now.us), V_INTEGER(limit)),
                         arena, ret_rows);
}

int store_case_owners(Store *store, CasePlace after, size_t limit, Arena *arena, CaseOwner **ret_rows)
{
        return rows_find(store, STATEMENT_CASE_OWNERS,
                         VALUES(V_INTEGER(after.at.us), V_INTEGER(after.number), V_INTEGER(limit)), arena, ret_rows);
}

int store_cases_of_owner(Store *store, Text owner, size_t limit, Arena *arena, Case **ret_rows)
{
        return rows_find(store, STATEMENT_CASES_OF_OWNER, VALUES(V_TEXT(owner), V_INTEGER(limit)), arena, ret_rows);
}

/* What no index finds is looked for among the newest only: a list must not hold up the turns (100 ms at the most). */
enum {
        CASES_WALKED_MAX = 100000
};

int store_cases(Store *store, const CaseFilter *filter, Arena *arena, Case **ret_rows)
{
        StatementId id = filter->customer.data  ? STATEMENT_CASES_OF_CUSTOMER
                         : filter->only_overdue ? STATEMENT_CASES_OVERDUE
                         : filter->only_open    ? STATEMENT_CASES_OPEN
                                                : STATEMENT_CASES_ALL;
        const int64_t *cases = store->figures.cases;
        int r = id == STATEMENT_CASES_OPEN && store->is_reader ? figures_load(store) : 0;
        if (r < 0)
                return r;
        if (id == STATEMENT_CASES_OPEN && cases[CASE_CLOSED] > cases[CASE_OPEN] + cases[CASE_CONTACTED])
                id = STATEMENT_CASES_OPEN_FEW;
        size_t limit = filter->limit > 0 ? MIN_OF(filter->limit, STORE_LIST_MAX) : STORE_LIST_MAX;
        bool may_skip = filter->owner.data || filter->territory.data || filter->customer.data;
        return rows_find(store, id,
                         VALUES(V_INTEGER(may_skip ? CASES_WALKED_MAX : limit), V_TEXT(filter->owner),
                                V_TEXT(filter->territory), V_TEXT(filter->customer), V_INTEGER(filter->only_open),
                                V_INTEGER(filter->only_overdue), V_INTEGER(filter->now.us), V_INTEGER(limit),
                                V_INTEGER(filter->before > 0 ? filter->before : INT64_MAX)),
                         arena, ret_rows);
}
