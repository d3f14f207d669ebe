/* The counts of each day, and the signals that were found in them. */
#include "backend.h"

int store_tally_add(Store *store, const Tally *more)
{
        return more->name.len > TALLY_NAME_BYTES_MAX ? 0 : statement_run(store, STATEMENT_TALLY_ADD, more, NULL);
}

int store_tallies(Store *store, TallyKind kind, Text name, size_t limit, Arena *arena, TallyList *ret)
{
        int count = rows_find(store, STATEMENT_TALLIES, VALUES(V_INTEGER(kind), V_TEXT(name), V_INTEGER(limit)), arena,
                              &ret->items);
        ret->count = (size_t)MAX_OF(count, 0);
        return MIN_OF(count, 0);
}

int store_tally_after(Store *store, TallyKind kind, Text name, Arena *arena, Text *ret)
{
        return row_find(store, STATEMENT_TALLY_AFTER, VALUES(V_INTEGER(kind), V_TEXT(name.data ? name : TEXT(""))),
                        arena, ret);
}

int store_signal_add(Store *store, const SignalRow *row)
{
        return statement_run(store, STATEMENT_SIGNAL_ADD, row, NULL);
}

int store_signal_remove(Store *store, TallyKind kind, Text name)
{
        return statement_run(store, STATEMENT_SIGNAL_REMOVE, NULL, VALUES(V_INTEGER(kind), V_TEXT(name)));
}

int store_signal_load(Store *store, TallyKind kind, Text name, Arena *arena, SignalRow *ret)
{
        return row_find(store, STATEMENT_SIGNAL_LOAD, VALUES(V_INTEGER(kind), V_TEXT(name)), arena, ret);
}

int store_signals(Store *store, Arena *arena, SignalRow **ret_rows)
{
        return rows_find(store, STATEMENT_SIGNALS, VALUES(V_LIMIT(0)), arena, ret_rows);
}

int store_signals_take(Store *store, TallyKind kind, Arena *arena, SignalRow **ret_rows)
{
        int count = rows_find(store, STATEMENT_SIGNALS_UNTOLD, VALUES(V_INTEGER(kind), V_LIMIT(0)), arena, ret_rows);
        int r = count > 0 ? statement_run(store, STATEMENT_SIGNALS_TOLD, NULL, VALUES(V_INTEGER(kind))) : 0;
        return r < 0 ? r : count;
}

int store_account_erase(Store *store, Text name, Text shown)
{
        int r = statement_run(store, STATEMENT_TALLIES_REMOVE, NULL, VALUES(V_INTEGER(TALLY_ACCOUNT), V_TEXT(name)));
        if (r >= 0)
                r = statement_run(store, STATEMENT_SIGNAL_NOTES_ERASE, NULL,
                                  VALUES(V_TEXT(shown), V_INTEGER(MESSAGE_SIGNAL)));
        return r < 0 ? r : store_signal_remove(store, TALLY_ACCOUNT, name);
}

int store_cases_of_units(Store *store, Text owner, size_t limit, Arena *arena, Case **ret_rows)
{
        return rows_find(store, STATEMENT_CASES_OF_UNITS, VALUES(V_TEXT(owner), V_LIMIT(limit)), arena, ret_rows);
}

int store_shift_add(Store *store, const Shift *shift)
{
        return statement_run(store, STATEMENT_SHIFT_ADD, shift, NULL);
}

int store_shifts(Store *store, Text unit, int64_t case_number, size_t limit, Arena *arena, Shift **ret_rows)
{
        return rows_find(store, STATEMENT_SHIFTS, VALUES(V_TEXT(unit), V_INTEGER(case_number), V_LIMIT(limit)), arena,
                         ret_rows);
}
