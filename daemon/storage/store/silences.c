#include "store/silences.h"
#include "store/internal.h"

STATEMENT(SQL_SILENCE_ADD, KEYED, "INSERT INTO silence ({silence}) VALUES ({silence?})");

int store_silence_add(Store *store, Silence *s)
{
        return row_add(store->db, &SQL_SILENCE_ADD, s);
}

STATEMENT(SQL_SILENCE_SAVE, KEYED, "UPDATE silence SET {silence=} WHERE number = ?");

int store_silence_save(Store *store, const Silence *s)
{
        return statement_run(store->db, &SQL_SILENCE_SAVE, s, VALUES(V_INTEGER(s->number)));
}

STATEMENT(SQL_SILENCES, SCAN, "SELECT {silence} FROM silence WHERE state < " N_SILENCE_OVER " ORDER BY number DESC "
          "LIMIT ?");
STATEMENT(SQL_SILENCES_ALL, SCAN, "SELECT {silence} FROM silence ORDER BY number DESC LIMIT ?");

int store_silences(Store *store, bool with_over, Arena *arena, Silence **ret_rows)
{
        return rows_find(store->db, with_over ? &SQL_SILENCES_ALL : &SQL_SILENCES, VALUES(V_LIMIT(0)), arena, ret_rows);
}

STATEMENT(SQL_CASES_SILENCED, KEYED, "SELECT {number} FROM cases WHERE silence > 0 AND silence = ? LIMIT ?");

int store_cases_silenced(Store *store, int64_t silence, size_t limit, Arena *arena, int64_t **ret_rows)
{
        return rows_find(store->db, &SQL_CASES_SILENCED, VALUES(V_INTEGER(silence), V_INTEGER(limit)), arena, ret_rows);
}

STATEMENT(SQL_CASES_COUNT_SILENCED, KEYED, "SELECT count(*) FROM cases WHERE silence > 0 AND silence = ?");

int store_count_silenced(Store *store, int64_t silence, int64_t *ret)
{
        return number_find(store->db, &SQL_CASES_COUNT_SILENCED, VALUES(V_INTEGER(silence)), 0, ret);
}
