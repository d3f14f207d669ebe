#include "store/digests.h"
#include "case/delivery_key.h"
#include "store/internal.h"

STATEMENT(SQL_DIGEST_ADD, KEYED, "INSERT INTO digest ({digest}) VALUES ({digest?}) ON CONFLICT DO NOTHING");

int store_digest_add(Store *store, Digest *row)
{
        return row_add(store->db, &SQL_DIGEST_ADD, row);
}

STATEMENT(SQL_DIGEST_LOAD, KEYED, "SELECT {digest} FROM digest WHERE number = ?");

int store_digest_load(Store *store, int64_t row, Arena *arena, Digest *ret)
{
        return row_find(store->db, &SQL_DIGEST_LOAD, VALUES(V_INTEGER(row)), arena, ret);
}

STATEMENT(SQL_DIGEST_RATE, KEYED,
          "UPDATE digest SET rating = ? WHERE rating <= ? AND number = ? AND " NOT_BY("reader") " = ?");

int store_digest_rate(Store *store, int64_t row, Text reader, Rating rating)
{
        const Rating replaces = rating == RATING_OPENED ? RATING_NONE : RATING_MAX;
        return statement_run(store->db, &SQL_DIGEST_RATE, NULL,
                             VALUES(V_INTEGER(rating), V_INTEGER(replaces), V_INTEGER(row), V_TEXT(reader)));
}

STATEMENT(SQL_DIGESTS_GOT, SCAN,
          "SELECT {digest} FROM digest WHERE reader = ? AND EXISTS (SELECT 1 FROM delivery WHERE case_number = 0 "
          "AND epoch = 0 AND rung = " N_RUNG_OF_DIGESTS " AND occurrence = digest.number "
          "AND state = " N_DELIVERY_ACCEPTED ") "
          "ORDER BY number DESC LIMIT ?");

int store_digests_got(Store *store, Text reader, size_t limit, Arena *arena, Digest **ret_rows)
{
        return rows_find(store->db, &SQL_DIGESTS_GOT, VALUES(V_TEXT(reader), V_LIMIT(limit)), arena, ret_rows);
}
