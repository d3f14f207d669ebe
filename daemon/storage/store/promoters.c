#include "store/promoters.h"
#include "store/internal.h"

STATEMENT(SQL_PROMOTER_ADD, KEYED, "INSERT INTO promoter ({promoter}) VALUES ({promoter?}) ON CONFLICT DO NOTHING");
STATEMENT(SQL_PROMOTERS_TRIM, KEYED,
          "DELETE FROM promoter WHERE number"
          AMONG("SELECT number FROM promoter WHERE " THEIRS("?2") " AND " NOT_BY("submitted_at") " < ?1 "
                "UNION ALL SELECT number FROM promoter WHERE submitted_at < ?1 LIMIT 65"));

int store_promoter_add(Store *store, const PromoterRow *row, WallTime kept_from)
{
        int r = statement_run(store->db, &SQL_PROMOTERS_TRIM, NULL, VALUES(V_TIME(kept_from), V_TEXT(row->customer)));
        return r < 0 ? r : statement_change(store->db, &SQL_PROMOTER_ADD, row, NULL);
}

STATEMENT(SQL_PROMOTER_LOAD, KEYED, "SELECT {promoter} FROM promoter WHERE number = ?");

int store_promoter_load(Store *store, int64_t number, Arena *arena, PromoterRow *ret)
{
        return row_find(store->db, &SQL_PROMOTER_LOAD, VALUES(V_INTEGER(number)), arena, ret);
}

STATEMENT(SQL_PROMOTER_THANK, KEYED,
          "UPDATE promoter SET thanked_at = ?1 WHERE number = ?2 AND thanked_at IS NULL "
          "AND (SELECT recipient FROM delivery WHERE number = ?2) = ?3");

int store_promoter_mark_thanked(Store *store, int64_t number, Text by, WallTime now)
{
        return statement_run(store->db, &SQL_PROMOTER_THANK, NULL, VALUES(V_TIME(now), V_INTEGER(number), V_TEXT(by)));
}
