#include "backend.h"

#include <errno.h>

#define BY_ID(id, source) VALUES(V_TEXT(id), V_INTEGER(source))
#define BY_PLACE(place, topic) \
        VALUES(V_INTEGER((place).offset), V_INTEGER((place).partition), V_INTEGER(topic), V_INTEGER((place).log))

void store_response_foresee(Store *store, Text source, Text id, const Place *place)
{
        int64_t number;
        if (number_of_name(store, source, &number) >= 0)
                (void)ahead_ask(store, STATEMENT_RESPONSE_FIND, BY_ID(id, number));
        if (number_of_name(store, place->topic, &number) >= 0)
                (void)ahead_ask(store, STATEMENT_RESPONSE_AT, BY_PLACE(*place, number));
        (void)ahead_ask(store, STATEMENT_CASE_NEXT, NULL);
        (void)ahead_ask(store, STATEMENT_RESPONSE_LAST, NULL);
        (void)ahead_ask(store, STATEMENT_DELIVERY_LAST, NULL);
}

/* The number of the row that it has found ahead; 0: none; -1: not known. */
static int64_t found_ahead(Store *store, StatementId id, const BoundValue *marks)
{
        int64_t number;
        return ahead_answer(store, id, marks) && number_find(store, id, marks, 0, &number) >= 0 ? number : -1;
}

int store_response_add(Store *store, ResponseRow *row)
{
        int64_t source, topic;
        if (!store->ahead || number_of_name(store, row->source, &source) < 0 ||
            number_of_name(store, row->place.topic, &topic) < 0)
                return row_add(store, STATEMENT_RESPONSE_ADD, row);
        const int64_t by_id = found_ahead(store, STATEMENT_RESPONSE_FIND, BY_ID(row->id, source));
        const int64_t by_place = found_ahead(store, STATEMENT_RESPONSE_AT, BY_PLACE(row->place, topic));
        if (by_id == 0 && by_place == 0)
                return row_add_new(store, STATEMENT_RESPONSE_ADD, STATEMENT_RESPONSE_LAST, row);
        return by_id > 0 || by_place > 0 ? 0 : row_add(store, STATEMENT_RESPONSE_ADD, row);
}

int store_response_find(Store *store, Text source, Text id, Arena *arena, ResponseRow *ret)
{
        int64_t number;
        int r = number_of_name(store, source, &number);
        return r < 0 ? r : row_find(store, STATEMENT_RESPONSE_FIND, BY_ID(id, number), arena, ret);
}

int store_response_remove(Store *store, int64_t row)
{
        return statement_run(store, STATEMENT_RESPONSE_REMOVE, NULL, VALUES(V_INTEGER(row)));
}

int store_response_waiting(Store *store, Arena *arena, ResponseRow *ret)
{
        return row_find(store, STATEMENT_RESPONSE_WAITING, NULL, arena, ret);
}

int store_responses_shift(Store *store, Span by)
{
        return statement_run(store, STATEMENT_RESPONSES_SHIFT, NULL, VALUES(V_INTEGER(by.us)));
}

int store_response_ids(Store *store, int64_t before, size_t limit, bool with_customers, Arena *arena,
                       ResponseKey **ret_rows)
{
        return rows_find(store, STATEMENT_RESPONSE_IDS,
                         VALUES(V_INTEGER(before), V_INTEGER(limit), V_INTEGER(with_customers)), arena, ret_rows);
}

int store_response_of_case(Store *store, int64_t case_number, Arena *arena, ResponseRow *ret)
{
        int r = row_find(store, STATEMENT_RESPONSE_STANDING, VALUES(V_INTEGER(case_number)), arena, ret);
        if (r != -ENOENT)
                return r;
        return row_find(store, STATEMENT_RESPONSES_OF_CASE,
                        VALUES(V_INTEGER(case_number), V_PAGE(((Page){ .limit = 1 }))), arena, ret);
}

int store_response_after(Store *store, int64_t case_number, WallTime t, WallTime *ret)
{
        return number_find(store, STATEMENT_RESPONSE_AFTER, VALUES(V_INTEGER(case_number), V_INTEGER(t.us)),
                           WALL_NEVER.us, &ret->us);
}

int store_responses_of_case(Store *store, int64_t case_number, Page page, Arena *arena, ResponseRow **ret_rows)
{
        return rows_find(store, STATEMENT_RESPONSES_OF_CASE, VALUES(V_INTEGER(case_number), V_PAGE(page)), arena,
                         ret_rows);
}

int store_responses_of_id(Store *store, Text id, Arena *arena, ResponseRow **ret_rows)
{
        return rows_find(store, STATEMENT_RESPONSES_OF_ID, VALUES(V_TEXT(id)), arena, ret_rows);
}

int store_anonymous_add(Store *store, Text source, Text territory, WallTime now)
{
        int64_t number;
        int r = number_for_name(store, source, &number);
        if (r < 0)
                return r;
        return statement_run(store, STATEMENT_ANONYMOUS_ADD, NULL,
                             VALUES(V_INTEGER(number), V_TEXT(territory.data ? territory : TEXT("")), V_TIME(now)));
}

int store_anonymous(Store *store, size_t limit, Arena *arena, AnonymousRow **ret_rows)
{
        return rows_find(store, STATEMENT_ANONYMOUS, VALUES(V_LIMIT(limit)), arena, ret_rows);
}
