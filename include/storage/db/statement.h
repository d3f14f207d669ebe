/* statement.h - declares and runs SQL statements. A statement is written once for both databases (dialect.h), beside the
 * function that runs it, and is prepared once per connection:
 *
 *         STATEMENT(SQL_CASE_LOAD, KEYED, "SELECT {cases} FROM cases WHERE number = ?");
 *
 * Every function here resets its statement before it returns: an open SELECT would block SQLite's checkpoint. */
#pragma once

#include "db/dialect.h"
#include "db/row.h"

typedef enum StatementPlan {
        PLAN_KEYED, /* the writer runs it often; tests check that it finds its rows through an index */
        PLAN_SCAN,  /* may scan a table */
} StatementPlan;

struct Statement {
        const char *name;
        StatementPlan plan;
        const char *sql;   /* table_statement() explains "{table}". */
        const Table *rows; /* The row type that the braces refer to, if it is not a stored table. */
        bool is_binary;    /* PostgreSQL returns the rows in binary; all numbers must be 8 bytes wide */
        struct {
                int first, count; /* `first` counts from the end if it is negative. */
        } row_key; /* The parameters that identify the single row that the statement writes, so that PostgreSQL can batch it. */
        const struct Lookup *prefetch; /* Set if the statement can be prefetched: see prefetch.h. */
        bool keeps_prefetched;         /* It writes only columns that no prefetched statement reads. */
        bool is_composed;              /* see statement_compose() */
        size_t index;                  /* its position in `statements` */
};

/* Statements register themselves before main(), so that startup and tests can check all of them against the schema. */
#define STATEMENT(id, plan, ...)                                       \
        extern Statement id;                                           \
        static __attribute__((constructor)) void id##_register(void)   \
        {                                                              \
                statement_register(&(id));                             \
        }                                                              \
        Statement id = { &#id[sizeof("SQL")], PLAN_##plan, __VA_ARGS__ }

enum {
        STATEMENTS_MAX = 448
};
extern const Statement *statements[STATEMENTS_MAX];
extern size_t statement_count;
void statement_register(Statement *statement);

typedef struct Binding {
        const Table *table; /* NULL: the statement names none */
        char how;           /* The sign in the braces ('?', '=' or '~'), which selects the columns that are written. */
} Binding;

/* Returns the SQL with its column lists expanded, and fills in db->bindings. */
Text statement_expand(Db *db, const Statement *statement, Dialect dialect, Arena *arena);
/* Builds a SELECT whose text is put together at run time, and which is planned for its values. A connection can run
 * only one of them at a time. */
Statement statement_compose(Db *db, const char *sql, const Table *rows, Arena *arena);
const Table *statement_table(const Db *db, const Statement *statement);

/* Runs a write, and returns 0. The columns of `row` are bound first, then `values`; either may be NULL. With
 * PostgreSQL, a later call may return the error. */
int statement_run(Db *db, const Statement *statement, const void *row, const BoundValue *values) MUST_CHECK;
/* Like statement_run(), but waits, and returns the number of changed rows. */
int statement_change(Db *db, const Statement *statement, const void *row, const BoundValue *values) MUST_CHECK;
/* Like statement_change(), for a write that must change one row. A transaction that prefetches does not wait: the
 * result is then 1, and a later call returns -ESTALE if no row changed. */
int statement_change_one(Db *db, const Statement *statement, const void *row, const BoundValue *values) MUST_CHECK;
/* Runs an INSERT. Returns 1 and sets the row's number if it was added, or 0 if a row with its key already exists. */
int row_add(Db *db, const Statement *statement, void *row) MUST_CHECK;
/* Like row_add(), but without waiting, for a row that prefetching has shown to be new. The statement `last` finds
 * the table's highest row number. */
int row_add_deferred(Db *db, const Statement *statement, const Statement *last, void *row) MUST_CHECK;
/* Runs a query, copies its rows to the arena, and returns their count. *ret_rows points to the first. */
int rows_find(Db *db, const Statement *statement, const BoundValue *values, Arena *arena, void *ret_rows) MUST_CHECK;
/* Reads the first row of a query. Returns -ENOENT if there is none. */
int row_find(Db *db, const Statement *statement, const BoundValue *values, Arena *arena, void *ret) MUST_CHECK;
/* Reads a single integer. *ret is `otherwise` if the query finds no row, or NULL. */
int number_find(Db *db, const Statement *statement, const BoundValue *values, int64_t otherwise, int64_t *ret) MUST_CHECK;
/* Streams any number of rows. A row's texts last until visit returns; a negative result stops the walk and is returned. */
typedef int (*RowVisit)(const void *row, void *userdata);
int rows_visit(Db *db, const Statement *statement, const BoundValue *values, RowVisit visit, void *userdata) MUST_CHECK;
