/* Who is away, and who has how much to do. */
#include "store/people.h"
#include "store/internal.h"
#include "store/meta.h"

STATEMENT(SQL_ABSENCES, SCAN, "SELECT {absence} FROM absence");

int store_absences(Store *store, Arena *arena, Absence **ret_rows)
{
        return rows_find(store->db, &SQL_ABSENCES, NULL, arena, ret_rows);
}

int store_absences_version(Store *store, int64_t *ret)
{
        return number_find(store->db, &SQL_META_GET, VALUES(V_TEXT(TEXT("absences"))), 0, ret);
}

STATEMENT(SQL_ABSENCE_ADD, KEYED, "INSERT INTO absence ({absence}, number) VALUES ({absence?}, ?)");
STATEMENT(SQL_ABSENCES_CLEAR, SCAN, "DELETE FROM absence");

int store_absences_save(Store *store, AbsenceList all)
{
        int64_t version;
        int r = statement_run(store->db, &SQL_ABSENCES_CLEAR, NULL, NULL);
        for (size_t i = 0; i < all.count && r >= 0; i++)
                r = statement_run(store->db, &SQL_ABSENCE_ADD, &all.items[i], VALUES(V_INTEGER(i + 1)));
        if (r >= 0)
                r = store_absences_version(store, &version);
        arena_reset(store->db->scratch);
        return r < 0 ? r
                     : store_meta_set(store, "absences",
                                      arena_textf(store->db->scratch, "%lld", (long long)version + 1));
}

#define OWNER_AFTER_IN(n) "(SELECT owner FROM cases WHERE " LIVE_IN(#n) " AND owner > ?1 ORDER BY state, owner LIMIT 1)"
STATEMENT(SQL_OWNER_AFTER, SCAN,
          "SELECT {text} FROM (SELECT " OWNER_AFTER_IN(1) " AS text UNION ALL SELECT " OWNER_AFTER_IN(2) ") AS owners "
          "WHERE text IS NOT NULL ORDER BY text LIMIT 1");

int store_owner_after(Store *store, Text owner, Arena *arena, Text *ret)
{
        return row_find(store->db, &SQL_OWNER_AFTER, VALUES(V_TEXT(owner)), arena, ret);
}

STATEMENT(SQL_OWNER_LOAD, SCAN,
          "SELECT count(*) FROM "
          "(SELECT 1 FROM cases WHERE " LIVE_IN("1") " AND owner = ? LIMIT ?) AS theirs");

int store_owner_load(Store *store, Text owner, int64_t max, int64_t *ret)
{
        return number_find(store->db, &SQL_OWNER_LOAD, VALUES(V_TEXT(owner), V_INTEGER(max)), 0, ret);
}
