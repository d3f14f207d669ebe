/* Who is away, and who has how much to do. */
#include "backend.h"

int store_absences(Store *store, Arena *arena, Absence **ret_rows)
{
        return rows_find(store, STATEMENT_ABSENCES, NULL, arena, ret_rows);
}

int store_absences_version(Store *store, int64_t *ret)
{
        return number_find(store, STATEMENT_META_GET, VALUES(V_TEXT(TEXT("absences"))), 0, ret);
}

int store_absences_save(Store *store, AbsenceList all)
{
        int64_t version;
        int r = statement_run(store, STATEMENT_ABSENCES_CLEAR, NULL, NULL);
        for (size_t i = 0; i < all.count && r >= 0; i++)
                r = statement_run(store, STATEMENT_ABSENCE_ADD, &all.items[i], NULL);
        if (r >= 0)
                r = store_absences_version(store, &version);
        arena_reset(store->scratch);
        return r < 0 ? r
                     : store_meta_set(store, "absences", arena_textf(store->scratch, "%lld", (long long)version + 1));
}

int store_owner_after(Store *store, Text owner, Arena *arena, Text *ret)
{
        return row_find(store, STATEMENT_OWNER_AFTER, VALUES(V_TEXT(owner)), arena, ret);
}

int store_owner_load(Store *store, Text owner, int64_t max, int64_t *ret)
{
        return number_find(store, STATEMENT_OWNER_LOAD, VALUES(V_TEXT(owner), V_INTEGER(max)), 0, ret);
}
