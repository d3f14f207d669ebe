#include "table.h"

#include <errno.h>

#include "base/memory.h"

#define STATEMENT_SQL(id, kind, sql) [STATEMENT_##id] = sql,
const char *const statement_texts[STATEMENT_MAX] = { STORE_STATEMENTS(STATEMENT_SQL) };

/* ---- writing ----------------------------------------------------------------------------------------------------- */

static int marks_make(Store *store, StatementId id, const void *row, const BoundValue *values, BoundValue *marks)
{
        int count = row ? row_bind(store, store->tables[id], store->binds[id], row, marks) : 0;
        if (count < 0)
                return count;
        for (const BoundValue *v = values; v && v->kind != BOUND_END; v++) {
                must(count + 1 < MARKS_MAX);
                marks[count++] = *v;
        }
        marks[count].kind = BOUND_END;
        return 0;
}

static int change(Store *store, StatementId id, const void *row, const BoundValue *values, int64_t *ret_number)
{
        BoundValue marks[MARKS_MAX];
        int r = store->driver->change_held ? store->driver->change_held(store, id, row, values, ret_number) : -ENOTSUP;
        if (r != -ENOTSUP)
                return r;
        r = marks_make(store, id, row, values, marks);
        if (r >= 0)
                r = store->driver->change(store, id, marks, ret_number);
        if (r > 0 && store->ahead)
                ahead_written(store, id, row);
        return r;
}

static int defer(Store *store, StatementId id, const void *row, const BoundValue *values, bool changes_one)
{
        BoundValue marks[MARKS_MAX];
        int r = marks_make(store, id, row, values, marks);
        if (r >= 0)
                r = store->driver->defer(store, id, marks, changes_one);
        if (store->ahead)
                ahead_written(store, id, row);
        return r < 0 ? r : 1;
}

int statement_change(Store *store, StatementId id, const void *row, const BoundValue *values)
{
        return change(store, id, row, values, NULL);
}

int statement_change_one(Store *store, StatementId id, const void *row, const BoundValue *values)
{
        return store->ahead ? defer(store, id, row, values, true) : change(store, id, row, values, NULL);
}

int statement_run(Store *store, StatementId id, const void *row, const BoundValue *values)
{
        int r = store->driver->defer ? defer(store, id, row, values, false) : change(store, id, row, values, NULL);
        return MIN_OF(r, 0);
}

static int64_t *number_in(const Store *store, StatementId id, void *row)
{
        const Column *number = store->tables[id]->columns;
        must(number->kind == COLUMN_NUMBER);
        return (int64_t *)((char *)row + number->offset);
}

int row_add(Store *store, StatementId id, void *row)
{
        return change(store, id, row, NULL, number_in(store, id, row));
}

int row_add_new(Store *store, StatementId id, StatementId last, void *row)
{
        int64_t *number = number_in(store, id, row), *highest = ahead_last(store, last);
        if (*number != 0)
                return row_add(store, id, row);
        int r = *highest != 0 ? 0 : number_find(store, last, NULL, 0, highest);
        if (r < 0)
                return r;
        *number = *highest + 1;
        r = defer(store, id, row, NULL, true);
        *highest = *number;
        return r;
}

/* ---- reading ----------------------------------------------------------------------------------------------------- */

/* NULL: it is only asked ahead. */
static Cursor *ask(Store *store, StatementId id, const BoundValue *values, bool is_long)
{
        if (store->ahead && ahead_ask(store, id, values))
                return NULL;
        Cursor *known = store->ahead ? ahead_answer(store, id, values) : NULL;
        return known ? store->driver->again(known) : store->driver->ask(store, id, values, is_long);
}

/* Not more at once than there is memory for. */
static bool is_heavy(const Arena *arena)
{
        return arena_bytes(arena) >= (size_t)memory_share(32, 1 << 20, 64 << 20);
}

int rows_find(Store *store, StatementId id, const BoundValue *values, Arena *arena, void *ret_rows)
{
        const Driver *d = store->driver;
        const Table *t = store->tables[id];
        int r = d->find_held ? d->find_held(store, id, values, arena, ret_rows) : -ENOTSUP;
        if (r != -ENOTSUP)
                return r;
        Cursor *s = ask(store, id, values, t->is_large);
        if (!s)
                return 0;
        char *rows = NULL;
        size_t count = 0, capacity = 0;
        while ((r = d->step(store, s)) > 0) {
                rows = arena_grow(arena, rows, count, &capacity, t->row_bytes);
                r = row_read(store, s, t, arena, rows + count++ * t->row_bytes);
                if (r < 0 || (t->is_large && is_heavy(arena)))
                        break;
        }
        d->done(store, s);
        if (r < 0)
                return r;
        memcpy(ret_rows, &rows, sizeof(rows));
        return (int)count;
}

int row_find(Store *store, StatementId id, const BoundValue *values, Arena *arena, void *ret)
{
        const Driver *d = store->driver;
        const Table *t = store->tables[id];
        void *known;
        int r = d->find_held ? d->find_held(store, id, values, arena, &known) : -ENOTSUP;
        if (r > 0)
                memcpy(ret, known, t->row_bytes);
        if (r != -ENOTSUP)
                return r > 0 ? 0 : store_refuse(store, -ENOENT, "there is no such %s", t->row);
        Cursor *s = ask(store, id, values, false);
        if (!s)
                return -EAGAIN;
        r = d->step(store, s);
        if (r > 0)
                r = row_read(store, s, t, arena, memset(ret, 0, t->row_bytes));
        else if (r == 0)
                r = store_refuse(store, -ENOENT, "there is no such %s", t->row);
        d->done(store, s);
        return r;
}

int number_find(Store *store, StatementId id, const BoundValue *values, int64_t otherwise, int64_t *ret)
{
        const Driver *d = store->driver;
        const ArenaMark start = arena_mark(store->scratch);
        int64_t *known;
        int r = d->find_held ? d->find_held(store, id, values, store->scratch, &known) : -ENOTSUP;
        Cursor *s = r == -ENOTSUP ? ask(store, id, values, false) : NULL;
        if (!s) {
                *ret = r > 0 ? *known : otherwise;
                arena_rewind(store->scratch, start);
                return 0;
        }
        r = d->step(store, s);
        if (r >= 0)
                *ret = r > 0 && d->real(s, 0).is_known ? d->integer(s, 0) : otherwise;
        d->done(store, s);
        return MIN_OF(r, 0);
}
