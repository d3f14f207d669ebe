/* The statements of statement_tbl.h, as PostgreSQL has them. */
#include "pgsql.h"

#include <errno.h>
#include <stdlib.h>

enum {
        FETCH_ROWS = 2048,
        FETCH_LARGE_ROWS = 16
};

struct Cursor {
        PGresult *result; /* NULL: it has not come yet; first, so that its address is the cursor's */
        int row, users;
        int first, end; /* its rows there; end 0: not known yet */
        bool is_of_set;
        int place;      /* in that set */
        Cursor *holder; /* of the result, if that is another one of the set */
        Arena *texts;
        int walk, fetched;    /* of a long one: its number at the server, and how many rows come at a time */
        bool has_transaction; /* of its own */
        bool is_binary;
        bool has_sent; /* for the next rows, which come to `next` */
        PGresult *next;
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

/* The tables that are named behind this word. */
static uint64_t tables_behind(const char *sql, const char *word)
{
        uint64_t tables = 0;
        while ((sql = strstr(sql, word)) != NULL) {
                sql += strlen(word);
                const size_t len = strspn(sql, "abcdefghijklmnopqrstuvwxyz_");
                tables |= len > 0 ? UINT64_C(1) << text_hash((Text){ sql, len }) % 64 : 0;
        }
        return tables;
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
                PgsqlStatement *s = &pg->statements[i];
                s->bare = marks_rewrite(sql.data, NULL, pg->memory);
                s->query = (Query){ names[i],
                                    is_numbered ? marks_rewrite(sql.data, store->tables[i], pg->memory) : s->bare };
                s->writes = tables_behind(s->bare, "INTO ") | tables_behind(s->bare, "UPDATE ") |
                            tables_behind(s->bare, "DELETE FROM ");
                s->touches = s->writes | tables_behind(s->bare, "FROM ") | tables_behind(s->bare, "JOIN ");
        }
}

/* ---- writing ----------------------------------------------------------------------------------------------------- */

/* ret_result NULL: it is not waited for. */
static int change_send(Store *store, StatementId id, const BoundValue *marks, PGresult **ret_result)
{
        Pgsql *pg = store->pgsql;
        if (!store->has_begun)
                return store_refuse(store, -EINVAL, "nothing is written outside a turn (at %s)",
                                    pg->statements[id].query.name);
        pg->has_written = true;
        if (!ret_result && store->ahead && pgsql_set_writes(id)) {
                (void)pgsql_set_add(store, id, marks, NULL);
        } else {
                pgsql_sets_precede(store, id);
                pgsql_send(store, (PgsqlRequest){ &pg->statements[id].query, ret_result }, marks);
        }
        return ret_result || pg->error < 0 ? pgsql_wait(store) : 0;
}

static int change(Store *store, StatementId id, const BoundValue *marks, int64_t *ret_number)
{
        CLEANUP(pgsql_result_freep) PGresult *result = NULL;
        int r = change_send(store, id, marks, &result);
        if (r < 0)
                return r;
        if (ret_number && PQntuples(result) > 0)
                *ret_number = pgsql_integer(result, 0, 0);
        return (int)strtol(PQcmdTuples(result), NULL, 10);
}

static int defer(Store *store, StatementId id, const BoundValue *marks, bool changes_one)
{
        must(!changes_one || pgsql_set_writes(id));
        return change_send(store, id, marks, NULL);
}

/* ---- reading ----------------------------------------------------------------------------------------------------- */

static void fetch_send(Store *store, Cursor *c)
{
        Query fetch = { .sql = arena_textf(c->texts, "FETCH %d FROM walk%d", c->fetched, c->walk).data };
        pgsql_send(store, (PgsqlRequest){ &fetch, &c->next, .is_binary = c->is_binary }, NULL);
        c->has_sent = true;
}

/* While a reader goes through these rows, the server finds the next. */
static int fetch(Store *store, Cursor *c)
{
        if (!c->has_sent)
                fetch_send(store, c);
        const int r = c->next ? 0 : pgsql_wait(store);
        PQclear(c->result);
        c->result = steal(c->next);
        c->row = -1;
        c->has_sent = false;
        if (r == 0 && store->is_reader && PQntuples(c->result) == c->fetched) {
                fetch_send(store, c);
                pgsql_flush(store->pgsql);
        }
        return r;
}

static void walk_begin(Store *store, Cursor *c, StatementId id, const BoundValue *marks)
{
        Pgsql *pg = store->pgsql;
        c->walk = ++pg->walks;
        c->texts = arena_new(128);
        c->fetched = store->tables[id] && store->tables[id]->is_large ? FETCH_LARGE_ROWS : FETCH_ROWS;
        c->is_binary = id == STATEMENT_FACTS; /* they may be millions */
        c->has_transaction = !pg->is_open;
        if (c->has_transaction)
                pgsql_start(store, false);
        Text sql =
                arena_textf(c->texts, "DECLARE walk%d NO SCROLL CURSOR FOR %s", c->walk, pg->statements[id].query.sql);
        pgsql_say(store, sql.data, marks, NULL);
        fetch_send(store, c);
}

static Cursor *cursor_new(void)
{
        Cursor *c = malloc(sizeof(*c));
        must(c);
        *c = (Cursor){ .row = -1, .users = 1 };
        return c;
}

static Cursor *ask(Store *store, StatementId id, const BoundValue *marks, bool is_long)
{
        PgsqlStatement *s = &store->pgsql->statements[id];
        Cursor *c = cursor_new();
        store->pgsql->has_written |= s->writes != 0;
        pgsql_sets_precede(store, id);
        if (is_long)
                walk_begin(store, c, id, marks);
        else
                pgsql_send(store, (PgsqlRequest){ &s->query, &c->result }, marks);
        return c;
}

static Cursor *ask_ahead(Store *store, StatementId id, const BoundValue *marks)
{
        if (!marks)
                return ask(store, id, marks, false);
        Cursor *c = cursor_new();
        PGresult **result = &c->result;
        c->is_of_set = true;
        c->place = pgsql_set_add(store, id, marks, &result);
        if (result != &c->result) {
                c->holder = (Cursor *)(void *)result;
                c->holder->users++;
        }
        return c;
}

static const PGresult *result_of(const Cursor *c)
{
        return c->holder ? c->holder->result : c->result;
}

/* The first row that this place of the set has found, or a later one. */
static int row_of_place(const PGresult *result, int place)
{
        int low = 0;
        for (int high = PQntuples(result), column = PQnfields(result) - 1; low < high;) {
                const int middle = (low + high) / 2;
                if (pgsql_integer(result, middle, column) < place)
                        low = middle + 1;
                else
                        high = middle;
        }
        return low;
}

static int step(Store *store, Cursor *c)
{
        if (c->texts)
                arena_reset(c->texts);
        if (c->is_of_set && !result_of(c))
                pgsql_sets_send(store);
        int r = c->walk > 0 && (!c->result || c->row + 1 == c->fetched) ? fetch(store, c)
                : result_of(c)                                          ? 0
                                                                        : pgsql_wait(store);
        if (r < 0)
                return r;
        if (!result_of(c)) /* somebody else has been told why */
                return store_refuse(store, -ENOTCONN, "%s", store->pgsql->words);
        if (!c->is_of_set) {
                c->end = PQntuples(c->result);
        } else if (c->end == 0) {
                c->first = row_of_place(result_of(c), c->place);
                c->end = row_of_place(result_of(c), c->place + 1);
        }
        return c->first + ++c->row < c->end;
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
        if (c->has_sent && !c->next) /* an error stays with the transaction */
                (void)!pgsql_wait(store);
        if (c->has_transaction)
                pgsql_end(store);
        else if (c->walk > 0)
                pgsql_say(store, arena_textf(c->texts, "CLOSE walk%d", c->walk).data, NULL, NULL);
        store->pgsql->walks -= c->walk > 0;
        if (c->holder)
                done(store, c->holder);
        PQclear(c->result);
        PQclear(c->next);
        (void)arena_free(c->texts);
        free(c);
}

static int64_t integer_of(Cursor *c, int column)
{
        return pgsql_integer(result_of(c), c->first + c->row, column);
}

static Real real_of(Cursor *c, int column)
{
        return pgsql_real(result_of(c), c->first + c->row, column);
}

static Text text_of(Cursor *c, int column)
{
        if (!c->texts)
                c->texts = arena_new(128);
        return pgsql_text(result_of(c), c->first + c->row, column, c->texts);
}

static int walk(Store *store, Cursor *c, RowVisit visit, void *userdata)
{
        int r = 0;
        while (r >= 0 && (r = step(store, c)) > 0)
                r = visit(store->driver, c, userdata);
        return r;
}

/* ---- readers ----------------------------------------------------------------------------------------------------- */

static int open_reader(const Store *store, Store *reader)
{
        store_library_configure(); /* for its shelf */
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
        .rollback = pgsql_rollback,
        .change = change,
        .defer = defer,
        .ask = ask,
        .ask_ahead = ask_ahead,
        .step = step,
        .done = done,
        .again = again,
        .walk = walk,
        .integer = integer_of,
        .real = real_of,
        .text = text_of,
        .stamps_find = pgsql_stamps_find,
        .peek = pgsql_peek,
        .open_reader = open_reader,
        .interrupt = interrupt,
        .close = pgsql_free,
};
