#include "backend.h"

int store_silence_add(Store *store, Silence *s)
{
        return row_add(store, STATEMENT_SILENCE_ADD, s);
}

int store_silence_save(Store *store, const Silence *s)
{
        return statement_run(store, STATEMENT_SILENCE_SAVE, s, VALUES(V_INTEGER(s->number)));
}

int store_silences(Store *store, bool with_over, Arena *arena, Silence **ret_rows)
{
        return rows_find(store, with_over ? STATEMENT_SILENCES_ALL : STATEMENT_SILENCES, VALUES(V_LIMIT(0)), arena,
                         ret_rows);
}

int store_cases_silenced(Store *store, int64_t silence, size_t limit, Arena *arena, int64_t **ret_rows)
{
        return rows_find(store, STATEMENT_CASES_SILENCED, VALUES(V_INTEGER(silence), V_INTEGER(limit)), arena,
                         ret_rows);
}

int store_count_silenced(Store *store, int64_t silence, int64_t *ret)
{
        return number_find(store, STATEMENT_CASES_COUNT_SILENCED, VALUES(V_INTEGER(silence)), 0, ret);
}
