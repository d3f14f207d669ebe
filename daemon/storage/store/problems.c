#include "store/problems.h"

#include "store/internal.h"

STATEMENT(SQL_PROBLEM_SAVE, KEYED,
          "INSERT INTO problem_log ({problem_log}) VALUES ({problem_log?}) ON CONFLICT (name, subject, item) DO UPDATE "
          "SET detail = excluded.detail, level = excluded.level, since = excluded.since, "
          "notified_at = excluded.notified_at, ended_at = excluded.ended_at");

int store_problem_save(Store *store, const ProblemRow *row)
{
        return statement_run(store->db, &SQL_PROBLEM_SAVE, row, NULL);
}

STATEMENT(SQL_PROBLEM, KEYED, "SELECT {problem_log} FROM problem_log WHERE name = ? AND subject = ? AND item = ?");

int store_problem_load(Store *store, const ProblemRow *key, Arena *arena, ProblemRow *ret)
{
        return row_find(store->db, &SQL_PROBLEM, VALUES(V_TEXT(key->name), V_TEXT(key->subject), V_TEXT(key->item)),
                        arena, ret);
}

STATEMENT(SQL_PROBLEMS, SCAN,
          "SELECT {problem_log} FROM problem_log WHERE ended_at IS NULL ORDER BY since, name, subject, item");

int store_problems(Store *store, Arena *arena, ProblemRow **ret_rows)
{
        return rows_find(store->db, &SQL_PROBLEMS, NULL, arena, ret_rows);
}

STATEMENT(SQL_PROBLEMS_TRIM, SCAN, "DELETE FROM problem_log WHERE ended_at < ?");

int store_problems_trim(Store *store, WallTime ended_before)
{
        return statement_run(store->db, &SQL_PROBLEMS_TRIM, NULL, VALUES(V_TIME(ended_before)));
}
