#include "backend.h"

_Static_assert(RUNG_OF_DIGESTS == -3, "as the statements have it");

int store_digest_add(Store *store, Digest *row)
{
        return row_add(store, STATEMENT_DIGEST_ADD, row);
}

int store_digest_load(Store *store, int64_t row, Arena *arena, Digest *ret)
{
        return row_find(store, STATEMENT_DIGEST_LOAD, VALUES(V_INTEGER(row)), arena, ret);
}

int store_digest_rate(Store *store, int64_t row, Text reader, Rating rating)
{
        const Rating replaces = rating == RATING_OPENED ? RATING_NONE : RATING_MAX;
        return statement_run(store, STATEMENT_DIGEST_RATE, NULL,
                             VALUES(V_INTEGER(rating), V_INTEGER(replaces), V_INTEGER(row), V_TEXT(reader)));
}

int store_digests_got(Store *store, Text reader, size_t limit, Arena *arena, Digest **ret_rows)
{
        return rows_find(store, STATEMENT_DIGESTS_GOT, VALUES(V_TEXT(reader), V_LIMIT(limit)), arena, ret_rows);
}
