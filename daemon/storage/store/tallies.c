#include "store/tallies.h"
#include "store/internal.h"
#include "text/mask.h"

STATEMENT(SQL_TALLY_ADD, KEYED,
          "INSERT INTO tally ({tally}) VALUES ({tally?}) ON CONFLICT (kind, name, day) DO UPDATE SET "
          "answers = tally.answers + excluded.answers, unhappy = tally.unhappy + excluded.unhappy, "
          "messages = tally.messages + excluded.messages, acts = tally.acts + excluded.acts");

int store_tally_add(Store *store, const Tally *more)
{
        return more->name.len > TALLY_NAME_BYTES_MAX ? 0 : statement_run(store->db, &SQL_TALLY_ADD, more, NULL);
}

STATEMENT(SQL_TALLIES, KEYED, "SELECT {tally} FROM tally WHERE kind = ? AND name = ? ORDER BY day DESC LIMIT ?");

int store_tallies(Store *store, TallyKind kind, Text name, size_t limit, Arena *arena, TallyList *ret)
{
        int count = rows_find(store->db, &SQL_TALLIES, VALUES(V_INTEGER(kind), V_TEXT(name), V_INTEGER(limit)), arena,
                              &ret->items);
        ret->count = (size_t)MAX_OF(count, 0);
        return MIN_OF(count, 0);
}

STATEMENT(SQL_TALLY_AFTER, KEYED, "SELECT name AS {text} FROM tally WHERE kind = ? AND name > ? ORDER BY name LIMIT 1");

int store_tally_after(Store *store, TallyKind kind, Text name, Arena *arena, Text *ret)
{
        return row_find(store->db, &SQL_TALLY_AFTER, VALUES(V_INTEGER(kind), V_TEXT(name.data ? name : TEXT(""))),
                        arena, ret);
}

STATEMENT(SQL_SIGNAL_ADD, KEYED, "INSERT INTO signal ({signal}) VALUES ({signal?})");

int store_signal_add(Store *store, const SignalRow *row)
{
        return statement_run(store->db, &SQL_SIGNAL_ADD, row, NULL);
}

STATEMENT(SQL_SIGNAL_REMOVE, KEYED, "DELETE FROM signal WHERE kind = ? AND name = ?");

int store_signal_remove(Store *store, TallyKind kind, Text name)
{
        return statement_run(store->db, &SQL_SIGNAL_REMOVE, NULL, VALUES(V_INTEGER(kind), V_TEXT(name)));
}

STATEMENT(SQL_SIGNAL_LOAD, KEYED, "SELECT {signal} FROM signal WHERE kind = ? AND name = ?");

int store_signal_load(Store *store, TallyKind kind, Text name, Arena *arena, SignalRow *ret)
{
        return row_find(store->db, &SQL_SIGNAL_LOAD, VALUES(V_INTEGER(kind), V_TEXT(name)), arena, ret);
}

STATEMENT(SQL_SIGNALS, SCAN, "SELECT {signal} FROM signal ORDER BY day DESC, kind, name LIMIT ?");

int store_signals(Store *store, Arena *arena, SignalRow **ret_rows)
{
        return rows_find(store->db, &SQL_SIGNALS, VALUES(V_LIMIT(0)), arena, ret_rows);
}

STATEMENT(SQL_SIGNALS_UNTOLD, KEYED,
          "SELECT {signal} FROM signal WHERE kind = ? AND is_told = 0 ORDER BY name LIMIT ?");
STATEMENT(SQL_SIGNALS_TOLD, KEYED, "UPDATE signal SET is_told = 1 WHERE kind = ? AND is_told = 0");

int store_signals_take(Store *store, TallyKind kind, Arena *arena, SignalRow **ret_rows)
{
        int count = rows_find(store->db, &SQL_SIGNALS_UNTOLD, VALUES(V_INTEGER(kind), V_LIMIT(0)), arena, ret_rows);
        int r = count > 0 ? statement_run(store->db, &SQL_SIGNALS_TOLD, NULL, VALUES(V_INTEGER(kind))) : 0;
        return r < 0 ? r : count;
}

STATEMENT(SQL_TALLIES_REMOVE, KEYED, "DELETE FROM tally WHERE kind = ? AND name = ?");
STATEMENT(SQL_SIGNAL_NOTES_ERASE, KEYED,
          "UPDATE delivery SET note = replace(note, ?1, '" WORDS_ERASED "') WHERE case_number = 0 AND epoch = 0 "
          "AND rung = " N_RUNG_PLAIN " AND message = ?2 AND replace(note, ?1, '') <> note");

int store_account_erase(Store *store, Text name, Text shown)
{
        int r = statement_run(store->db, &SQL_TALLIES_REMOVE, NULL, VALUES(V_INTEGER(TALLY_ACCOUNT), V_TEXT(name)));
        if (r >= 0)
                r = statement_run(store->db, &SQL_SIGNAL_NOTES_ERASE, NULL,
                                  VALUES(V_TEXT(shown), V_INTEGER(MESSAGE_SIGNAL)));
        return r < 0 ? r : store_signal_remove(store, TALLY_ACCOUNT, name);
}

STATEMENT(SQL_SHIFT_ADD, KEYED, "INSERT INTO shift ({shift}) VALUES ({shift?})");

int store_shift_add(Store *store, const Shift *shift)
{
        return statement_run(store->db, &SQL_SHIFT_ADD, shift, NULL);
}

STATEMENT(SQL_SHIFTS, KEYED,
          "SELECT {shift} FROM shift WHERE unit = ? AND case_number <= ? ORDER BY case_number DESC LIMIT ?");

int store_shifts(Store *store, Text unit, int64_t case_number, size_t limit, Arena *arena, Shift **ret_rows)
{
        return rows_find(store->db, &SQL_SHIFTS, VALUES(V_TEXT(unit), V_INTEGER(case_number), V_LIMIT(limit)), arena,
                         ret_rows);
}
