#include "store/problems.h"

#include "store/internal.h"

STATEMENT(SQL_PROBLEM_ADD, KEYED, "INSERT INTO problem ({problem}) VALUES ({problem?}) ON CONFLICT DO NOTHING");

int store_problem_add(Store *store, const ProblemRow *row)
{
        return statement_change(store->db, &SQL_PROBLEM_ADD, row, NULL);
}

STATEMENT(SQL_PROBLEM_REMOVE, KEYED, "DELETE FROM problem WHERE name = ? AND subject = ?");

int store_problem_remove(Store *store, const ProblemRow *row)
{
        return statement_change(store->db, &SQL_PROBLEM_REMOVE, NULL, VALUES(V_TEXT(row->name), V_TEXT(row->subject)));
}

STATEMENT(SQL_PROBLEMS, SCAN, "SELECT {problem} FROM problem");

int store_problems(Store *store, Arena *arena, ProblemRow **ret_rows)
{
        return rows_find(store->db, &SQL_PROBLEMS, NULL, arena, ret_rows);
}

STATEMENT(SQL_OPERATORS_NOTIFIED_AT, SCAN, "SELECT max(due_at) FROM delivery WHERE case_number = 0 AND message = ?");

int store_operators_notified_at(Store *store, WallTime *ret)
{
        return number_find(store->db, &SQL_OPERATORS_NOTIFIED_AT, VALUES(V_INTEGER(MESSAGE_OPERATOR)), 0, &ret->us);
}
