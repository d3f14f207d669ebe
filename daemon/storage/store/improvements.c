#include "store/improvements.h"
#include "store/internal.h"

static const char *const improvement_state_texts[IMPROVEMENT_STATE_MAX] = { "open", "done", "dropped" };
DEFINE_TEXT(ImprovementState, improvement_state)

STATEMENT(SQL_IMPROVEMENT_ADD, KEYED, "INSERT INTO improvement ({improvement}) VALUES ({improvement?})");
STATEMENT(SQL_IMPROVEMENT_SAVE, KEYED, "UPDATE improvement SET {improvement=} WHERE number = ?");

int store_improvement_save(Store *store, Improvement *m)
{
        return m->number == 0 ? row_add(store->db, &SQL_IMPROVEMENT_ADD, m)
                              : statement_run(store->db, &SQL_IMPROVEMENT_SAVE, m, VALUES(V_INTEGER(m->number)));
}

STATEMENT(SQL_IMPROVEMENT_LOAD, KEYED, "SELECT {improvement} FROM improvement WHERE number = ?");

int store_improvement_load(Store *store, int64_t number, Arena *arena, Improvement *ret)
{
        return row_find(store->db, &SQL_IMPROVEMENT_LOAD, VALUES(V_INTEGER(number)), arena, ret);
}

STATEMENT(SQL_IMPROVEMENTS, SCAN,
          "SELECT {improvement} FROM improvement ORDER BY state, done_day DESC, closed_at DESC, due_day, number");

int store_improvements(Store *store, Arena *arena, Improvement **ret_rows)
{
        return rows_find(store->db, &SQL_IMPROVEMENTS, NULL, arena, ret_rows);
}

STATEMENT(SQL_IMPROVEMENT_NEXT_REMINDER, KEYED,
          "SELECT {improvement} FROM improvement WHERE remind_at > 0 ORDER BY remind_at LIMIT 1");

int store_improvement_next_reminder(Store *store, Arena *arena, Improvement *ret)
{
        return row_find(store->db, &SQL_IMPROVEMENT_NEXT_REMINDER, NULL, arena, ret);
}

STATEMENT(SQL_IMPROVEMENTS_OWNED, SCAN, "SELECT count(*) FROM improvement WHERE owner = ?");

int store_improvements_count_of_owner(Store *store, Text owner, int64_t *ret_count)
{
        return number_find(store->db, &SQL_IMPROVEMENTS_OWNED, VALUES(V_TEXT(owner)), 0, ret_count);
}
