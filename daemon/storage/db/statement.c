#include "db/prefetch.h"

#include <errno.h>

#include "base/memory.h"

const Statement *statements[STATEMENTS_MAX];
size_t statement_count;

void statement_register(Statement *statement)
{
        must(statement_count < STATEMENTS_MAX);
        statement->index = statement_count;
        statements[statement_count++] = statement;
}

Text statement_expand(Db *db, const Statement *statement, Dialect dialect, Arena *arena)
{
        Binding *b = &db->bindings[statement->index];
        b->table = statement->rows;
        return sql_in(dialect, table_statement(arena, db->tables, statement->sql, &b->table, &b->how).data, arena);
}

STATEMENT(SQL_COMPOSED, SCAN, "SELECT 1");

Statement statement_compose(Db *db, const char *sql, const Table *rows, Arena *arena)
{
        Statement s = { SQL_COMPOSED.name, PLAN_SCAN, sql, rows, .is_composed = true, .index = SQL_COMPOSED.index };
        s.sql = statement_expand(db, &s, db->is_shared ? DIALECT_PGSQL : DIALECT_SQLITE, arena).data;
        s.rows = statement_table(db, &s);
        return s;
}

const Table *statement_table(const Db *db, const Statement *statement)
{
        return db->bindings[statement->index].table;
}

/* ---- writing ----------------------------------------------------------------------------------------------------- */

static int parameters_bind(Db *db, const Statement *statement, const void *row, const BoundValue *values,
                           BoundValue *marks)
{
        int count =
                row ? row_bind(db, statement_table(db, statement), db->bindings[statement->index].how, row, marks) : 0;
        if (count < 0)
                return count;
        for (const BoundValue *v = values; v && v->kind != BOUND_END; v++) {
                must(count + 1 < MARKS_MAX);
                marks[count++] = *v;
        }
        marks[count].kind = BOUND_END;
        return 0;
}

static int write_and_wait(Db *db, const Statement *statement, const void *row, const BoundValue *values,
                          int64_t *ret_number)
{
        BoundValue marks[MARKS_MAX];
        int r = parameters_bind(db, statement, row, values, marks);
        if (r >= 0)
                r = db->driver->change(db, statement, marks, ret_number);
        if (r > 0 && db->ahead)
                prefetch_invalidate(db, statement, row);
        return r;
}

static int write_deferred(Db *db, const Statement *statement, const void *row, const BoundValue *values,
                          bool changes_one)
{
        BoundValue marks[MARKS_MAX];
        int r = parameters_bind(db, statement, row, values, marks);
        if (r >= 0)
                r = db->driver->defer(db, statement, marks, changes_one);
        if (db->ahead)
                prefetch_invalidate(db, statement, row);
        return r < 0 ? r : 1;
}

int statement_change(Db *db, const Statement *statement, const void *row, const BoundValue *values)
{
        return write_and_wait(db, statement, row, values, NULL);
}

int statement_change_one(Db *db, const Statement *statement, const void *row, const BoundValue *values)
{
        return db->ahead ? write_deferred(db, statement, row, values, true)
                         : write_and_wait(db, statement, row, values, NULL);
}

int statement_run(Db *db, const Statement *statement, const void *row, const BoundValue *values)
{
        int r = db->driver->defer ? write_deferred(db, statement, row, values, false)
                                  : write_and_wait(db, statement, row, values, NULL);
        return MIN_OF(r, 0);
}

static int64_t *row_number_member(const Db *db, const Statement *statement, void *row)
{
        const Column *number = statement_table(db, statement)->columns;
        must(number->kind == COLUMN_NUMBER);
        return (int64_t *)((char *)row + number->offset);
}

int row_add(Db *db, const Statement *statement, void *row)
{
        return write_and_wait(db, statement, row, NULL, row_number_member(db, statement, row));
}

int row_add_deferred(Db *db, const Statement *statement, const Statement *last, void *row)
{
        int64_t *number = row_number_member(db, statement, row), *highest = prefetch_highest_number_slot(db, last);
        if (*number != 0)
                return row_add(db, statement, row);
        int r = *highest != 0 ? 0 : number_find(db, last, NULL, 0, highest);
        if (r < 0)
                return r;
        *number = *highest + 1;
        r = write_deferred(db, statement, row, NULL, true);
        *highest = *number;
        return r;
}

/* ---- reading ----------------------------------------------------------------------------------------------------- */

/* Returns a cursor over the prefetched or a fresh result, or NULL in the prefetch phase. */
static Cursor *cursor_open(Db *db, const Statement *statement, const BoundValue *values, bool is_long)
{
        if (db->ahead && prefetch_intercept_query(db, statement, values))
                return NULL;
        Cursor *known = db->ahead ? prefetch_result(db, statement, values) : NULL;
        return known ? db->driver->again(known) : db->driver->ask(db, statement, values, is_long);
}

/* Limits the memory that one list of large rows may take. */
static bool arena_is_at_limit(const Arena *arena)
{
        return arena_bytes(arena) >= (size_t)memory_share(32, 1 << 20, 64 << 20);
}

int rows_find(Db *db, const Statement *statement, const BoundValue *values, Arena *arena, void *ret_rows)
{
        const Driver *d = db->driver;
        const Table *t = statement_table(db, statement);
        int r;
        Cursor *s = cursor_open(db, statement, values, t->is_large);
        if (!s)
                return 0;
        char *rows = NULL;
        size_t count = 0, capacity = 0;
        while ((r = d->step(db, s)) > 0) {
                rows = arena_grow(arena, rows, count, &capacity, t->row_bytes);
                r = row_read(db, s, t, arena, rows + count++ * t->row_bytes);
                if (r < 0 || (t->is_large && arena_is_at_limit(arena)))
                        break;
        }
        d->done(db, s);
        if (r < 0)
                return r;
        memcpy(ret_rows, &rows, sizeof(rows));
        return (int)count;
}

int row_find(Db *db, const Statement *statement, const BoundValue *values, Arena *arena, void *ret)
{
        const Driver *d = db->driver;
        const Table *t = statement_table(db, statement);
        Cursor *s = cursor_open(db, statement, values, false);
        if (!s)
                return -EAGAIN;
        int r = d->step(db, s);
        if (r > 0)
                r = row_read(db, s, t, arena, memset(ret, 0, t->row_bytes));
        else if (r == 0)
                r = db_refuse(db, -ENOENT, "there is no such %s", t->row);
        d->done(db, s);
        return r;
}

int number_find(Db *db, const Statement *statement, const BoundValue *values, int64_t otherwise, int64_t *ret)
{
        const Driver *d = db->driver;
        Cursor *s = cursor_open(db, statement, values, false);
        if (!s) {
                *ret = otherwise;
                return 0;
        }
        int r = d->step(db, s);
        if (r >= 0)
                *ret = r > 0 && d->real(s, 0).is_known ? d->integer(s, 0) : otherwise;
        d->done(db, s);
        return MIN_OF(r, 0);
}

int rows_visit(Db *db, const Statement *statement, const BoundValue *values, RowVisit visit, void *userdata)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(8192);
        const Table *t = statement_table(db, statement);
        Cursor *s = db->driver->ask(db, statement, values, true);
        int r = 0;
        while (r >= 0 && (r = db->driver->step(db, s)) > 0) {
                arena_reset(arena);
                void *row = arena_alloc(arena, t->row_bytes);
                r = row_read(db, s, t, arena, row);
                if (r >= 0)
                        r = visit(row, userdata);
        }
        db->driver->done(db, s);
        return r;
}
