/* The customers whom a pilot follows. */
#include "backend.h"

int store_followed(Store *store, Text customer, WallTime at, Arena *arena, Followed *ret)
{
        return row_find(store, STATEMENT_FOLLOWED, VALUES(V_TEXT(customer), V_INTEGER(at.us)), arena, ret);
}

int store_followed_put(Store *store, const Followed *row)
{
        return statement_run(store, STATEMENT_FOLLOWED_PUT, row, NULL);
}

int store_followed_lose(Store *store, int64_t case_number, WallTime now)
{
        return statement_run(store, STATEMENT_FOLLOWED_LOSE, NULL, VALUES(V_INTEGER(case_number), V_TIME(now)));
}

int store_followed_unit(Store *store, Text after, Arena *arena, Text *ret)
{
        return row_find(store, STATEMENT_FOLLOWED_UNIT, VALUES(V_TEXT(after)), arena, ret);
}

int store_followed_days(Store *store, Text unit, int64_t from, int64_t until, WallTime now, Arena *arena,
                        FollowedDay **ret_rows)
{
        return rows_find(store, STATEMENT_FOLLOWED_DAYS,
                         VALUES(V_TIME(now), V_TEXT(unit), V_INTEGER(from), V_INTEGER(until)), arena, ret_rows);
}
