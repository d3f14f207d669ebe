#include "backend.h"

int store_gate_load(Store *store, Arena *arena, GateRow *gate)
{
        GateRow *found;
        int count =
                rows_find(store, STATEMENT_GATE_LOAD,
                          VALUES(V_TEXT(gate->recipient), V_TEXT(gate->channel), V_INTEGER(gate->kind)), arena, &found);
        if (count > 0)
                *gate = *found;
        return MIN_OF(count, 0);
}

int store_gate_save(Store *store, const GateRow *gate)
{
        return statement_run(store, STATEMENT_GATE_SAVE, gate, NULL);
}

int store_passed_add(Store *store, Text recipient, WallTime now, WallTime kept_from)
{
        int r = statement_run(store, STATEMENT_PASSED_TRIM, NULL,
                              VALUES(V_TEXT(recipient), V_TIME(kept_from), V_TIME(now)));
        return r < 0 ? r : statement_run(store, STATEMENT_PASSED_ADD, NULL, VALUES(V_TEXT(recipient), V_TIME(now)));
}

int store_passed_at(Store *store, Text recipient, WallTime now, int back, WallTime *ret)
{
        return number_find(store, STATEMENT_PASSED_AT, VALUES(V_TEXT(recipient), V_TIME(now), V_INTEGER(back - 1)),
                           WALL_NONE.us, &ret->us);
}

/* ---- lists and their entries ------------------------------------------------------------------------------------ */

int store_list(Store *store, int64_t list, Arena *arena, Delivery **ret_rows)
{
        return rows_find(store, STATEMENT_LIST, VALUES(V_INTEGER(list)), arena, ret_rows);
}

int store_list_counts(Store *store, int64_t list, ListCounts *ret)
{
        return row_find(store, STATEMENT_LIST_COUNTS, VALUES(V_INTEGER(list)), store->scratch, ret);
}

int store_list_cases(Store *store, int64_t list, Arena *arena, int64_t **ret_rows)
{
        return rows_find(store, STATEMENT_LIST_CASES, VALUES(V_INTEGER(list), V_INTEGER(STORE_LIST_MAX)), arena,
                         ret_rows);
}

int store_entries(Store *store, int64_t list, bool only_pending, Page page, Arena *arena, Delivery **ret_rows)
{
        return rows_find(store, STATEMENT_ENTRIES,
                         VALUES(V_INTEGER(list), V_INTEGER(only_pending), V_LIMIT(page.limit), V_INTEGER(page.skip)),
                         arena, ret_rows);
}

int store_entries_of_case(Store *store, int64_t case_number, int64_t beside, Arena *arena, Delivery **ret_rows)
{
        const BoundValue *marks = VALUES(V_INTEGER(case_number));
        return ahead_finds_only(store, STATEMENT_ENTRIES_OF_CASE, marks, beside)
                       ? 0
                       : rows_find(store, STATEMENT_ENTRIES_OF_CASE, marks, arena, ret_rows);
}

int store_sweep_save(Store *store, const SweepRow *sweep)
{
        return statement_run(store, STATEMENT_SWEEP_SAVE, sweep, NULL);
}

int store_sweep_next(Store *store, SweepRow *ret)
{
        return row_find(store, STATEMENT_SWEEP_NEXT, NULL, store->scratch, ret);
}

int store_sweep_entries(Store *store, const SweepRow *sweep, size_t limit, Arena *arena, Delivery **ret_rows)
{
        int count = rows_find(
                store, STATEMENT_SWEEP_ENTRIES,
                VALUES(V_INTEGER(sweep->list), V_INTEGER(sweep->state), V_INTEGER(sweep->after), V_INTEGER(limit)),
                arena, ret_rows);
        for (int i = 0; i < count && sweep->state == DELIVERY_PENDING; i++)
                ahead_learn(store, STATEMENT_DELIVERY_STATE, VALUES(V_INTEGER((*ret_rows)[i].row)));
        return count;
}

int store_sweep_end(Store *store, const SweepRow *sweep)
{
        return statement_run(store, STATEMENT_SWEEP_END, NULL, VALUES(V_INTEGER(sweep->list), V_INTEGER(sweep->state)));
}

/* ---- promoters -------------------------------------------------------------------------------------------------- */

int store_promoter_add(Store *store, const PromoterRow *row, WallTime kept_from)
{
        int r = statement_run(store, STATEMENT_PROMOTERS_TRIM, NULL, VALUES(V_TIME(kept_from), V_TEXT(row->customer)));
        return r < 0 ? r : statement_change(store, STATEMENT_PROMOTER_ADD, row, NULL);
}

int store_promoter_load(Store *store, int64_t number, Arena *arena, PromoterRow *ret)
{
        return row_find(store, STATEMENT_PROMOTER_LOAD, VALUES(V_INTEGER(number)), arena, ret);
}

int store_promoter_thank(Store *store, int64_t number, Text by, WallTime now)
{
        return statement_run(store, STATEMENT_PROMOTER_THANK, NULL, VALUES(V_TIME(now), V_INTEGER(number), V_TEXT(by)));
}
