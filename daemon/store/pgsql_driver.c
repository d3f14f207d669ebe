/* The statements of statement_tbl.h, as PostgreSQL has them. */
#include "pgsql.h"

#include <errno.h>
#include <stdlib.h>

enum {
        FETCH_ROWS = 2048,
        FETCH_LARGE_ROWS = 16
};

struct Cursor {
        PGresult *result; /* NULL: it has not come yet */
        int row, users;
        Arena *texts;
        int walk, fetched;    /* of a long one: its number at the server, and how many rows come at a time */
        bool has_transaction; /* of its own */
};

/* ---- texts ------------------------------------------------------------------------------------------------------- */

/* "?" and "?3" become "$1" and "$3". A new row without a number gets the next one, as in SQLite. */
static const char *marks_rewrite(const char *sql, const Table *numbered, Arena *arena)
{
        Buffer b = buffer_in(arena);
        long most = 0;
        for (const char *at; (at = strchr(sql, '?')) != NULL; sql = at + 1 + strspn(at + 1, "0123456789")) {
                long mark = char_is_digit(at[1]) ? strtol(at + 1, NULL, 10) : most + 1;
                most = MAX_OF(most, mark);
                buffer_put(&b, (Text){ sql, (size_t)(at - sql) });
                if (mark == 1 && numbered)
                        buffer_putf(&b, "coalesce($1, " NEXT_NUMBER("%s") ")", numbered->name);
                else
                        buffer_putf(&b, "$%ld", mark);
        }
        buffer_putf(&b, "%s%s", sql, numbered ? " RETURNING number" : "");
        return buffer_text(&b).data;
}

#define STATEMENT_NAME(id, kind, sql) #id,

void pgsql_attach(Store *store, const char *conninfo, const char *password)
{
        static const char *const names[] = { STORE_STATEMENTS(STATEMENT_NAME) };
        pgsql_new(store, conninfo, password);
        Pgsql *pg = store->pgsql;
        store->is_shared = true;
        pgsql_turn_init(pg);
        for (int i = 0; i < STATEMENT_MAX; i++) {
                arena_reset(store->scratch);
                Text sql = table_statement(store->scratch, statement_texts[i], &store->tables[i], &store->binds[i]);
                sql = sql_in(DIALECT_PGSQL, sql.data, store->scratch);
                bool is_numbered = store->binds[i] == '?' && store->tables[i]->columns->kind == COLUMN_NUMBER;
                pg->queries[i] =
                        (Query){ names[i], marks_rewrite(sql.data, is_numbered ? store->tables[i] : NULL, pg->memory) };
        }
}

/* ---- writing ----------------------------------------------------------------------------------------------------- */

static int change_send(Store *store, PgsqlRequest request, const BoundValue *marks)
{
        if (!store->has_begun)
                return store_refuse(store, -EINVAL, "nothing is written outside a turn (at %s)", request.query->name);
        store->pgsql->has_written = true;
        pgsql_send(store, request, marks);
        return request.ret_result || store->pgsql->error < 0 ? pgsql_wait(store) : 0;
}

static int change(Store *store, StatementId id, const BoundValue *marks, int64_t *ret_number)
{
        CLEANUP(pgsql_result_freep) PGresult *result = NULL;
        int r = change_send(store, (PgsqlRequest){ &store->pgsql->queries[id], &result }, marks);
        if (r < 0)
                return r;
        if (ret_number && PQntuples(result) > 0)
                *ret_number = pgsql_integer(result, 0, 0);
        return (int)strtol(PQcmdTuples(result), NULL, 10);
}

static int defer(Store *store, StatementId id, const BoundValue *marks, bool changes_one)
{
        return change_send(store, (PgsqlRequest){ &store->pgsql->queries[id], .changes_one = changes_one }, marks);
}

/* ---- reading ----------------------------------------------------------------------------------------------------- */

static void fetch_send(Store *store, Cursor *c)
{
        PQclear(steal(c->result));
        c->row = -1;
        pgsql_say(store, arena_textf(c->texts, "FETCH %d FROM walk%d", c->fetched, c->walk).data, NULL, &c->result);
}

static void walk_begin(Store *store, Cursor *c, StatementId id, const BoundValue *marks)
{
        Pgsql *pg = store->pgsql;
        c->walk = ++pg->walks;
        c->fetched = store->tables[id] && store->tables[id]->is_large ? FETCH_LARGE_ROWS : FETCH_ROWS;
        c->has_transaction = !pg->is_open;
        if (c->has_transaction)
                pgsql_start(store, false);
        Text sql = arena_textf(c->texts, "DECLARE walk%d NO SCROLL CURSOR FOR %s", c->walk, pg->queries[id].sql);
        pgsql_say(store, sql.data, marks, NULL);
        fetch_send(store, c);
}

static Cursor *ask(Store *store, StatementId id, const BoundValue *marks, bool is_long)
{
        Query *query = &store->pgsql->queries[id];
        Cursor *c = malloc(sizeof(*c));
        must(c);
        *c = (Cursor){ .row = -1, .users = 1, .texts = arena_new(128) };
        store->pgsql->has_written |= text_starts(text_from(query->sql), TEXT("INSERT"));
        if (is_long)
                walk_begin(store, c, id, marks);
        else
                pgsql_send(store, (PgsqlRequest){ query, &c->result }, marks);
        return c;
}

static int step(Store *store, Cursor *c)
{
        arena_reset(c->texts);
        if (c->walk > 0 && c->row + 1 == c->fetched)
                fetch_send(store, c);
        int r = c->result ? 0 : pgsql_wait(store);
        return r < 0 ? r : ++c->row < PQntuples(c->result);
}

static Cursor *again(Cursor *c)
{
        c->users++;
        c->row = -1;
        return c;
}

static void done(Store *store, Cursor *c)
{
        if (--c->users > 0)
                return;
        if (c->has_transaction)
                pgsql_end(store);
        else if (c->walk > 0)
                pgsql_say(store, arena_textf(c->texts, "CLOSE walk%d", c->walk).data, NULL, NULL);
        store->pgsql->walks -= c->walk > 0;
        PQclear(c->result);
        (void)arena_free(c->texts);
        free(c);
}

static int64_t integer_of(Cursor *c, int column)
{
        return pgsql_integer(c->result, c->row, column);
}

static Real real_of(Cursor *c, int column)
{
        return pgsql_real(c->result, c->row, column);
}

static Text text_of(Cursor *c, int column)
{
        return pgsql_text(c->result, c->row, column, c->texts);
}

/* ---- readers ----------------------------------------------------------------------------------------------------- */

static int open_reader(const Store *store, Store *reader)
{
        pgsql_attach(reader, store->pgsql->conninfo, store->pgsql->password);
        return 0;
}

static void interrupt(Store *reader)
{
        atomic_store(&reader->pgsql->is_interrupted, true);
}

const Driver pgsql_driver = {
        .begin = pgsql_begin,
        .commit = pgsql_commit,
        .rollback = pgsql_end,
        .change = change,
        .defer = defer,
        .ask = ask,
        .step = step,
        .done = done,
        .again = again,
        .integer = integer_of,
        .real = real_of,
        .text = text_of,
        .peek = pgsql_peek,
        .open_reader = open_reader,
        .interrupt = interrupt,
        .close = pgsql_free,
};
