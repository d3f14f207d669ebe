#include "backend.h"

#include <errno.h>

int store_response_add(Store *store, ResponseRow *row)
{
        return row_add(store, STATEMENT_RESPONSE_ADD, row);
}

int store_response_find(Store *store, Text source, Text id, Arena *arena, ResponseRow *ret)
{
        int64_t number;
        int r = number_of_name(store, source, &number);
        return r < 0 ? r : row_find(store, STATEMENT_RESPONSE_FIND, VALUES(V_TEXT(id), V_INTEGER(number)), arena, ret);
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
