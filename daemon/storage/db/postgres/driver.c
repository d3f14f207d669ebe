/* Runs statements on PostgreSQL. */
#include "db/postgres.h"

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

void pgsql_attach(Db *db, const char *conninfo, const char *password)
{
        pgsql_new(db, conninfo, password);
        Pgsql *pg = db->pgsql;
        db->is_shared = true;
        pgsql_turn_init(pg);
        for (size_t i = 0; i < statement_count; i++) {
                arena_reset(db->scratch);
                const Text sql = statement_expand(db, statements[i], DIALECT_PGSQL, db->scratch);
                bool is_numbered = db->bindings[i].how == '?' && db->bindings[i].table->columns->kind == COLUMN_NUMBER;
                PgsqlStatement *s = &pg->statements[i];
                s->bare = marks_rewrite(sql.data, NULL, pg->memory);
                s->query =
                        (Query){ statements[i]->name,
                                 is_numbered ? marks_rewrite(sql.data, db->bindings[i].table, pg->memory) : s->bare };
                s->writes = tables_behind(s->bare, "INTO ") | tables_behind(s->bare, "UPDATE ") |
                            tables_behind(s->bare, "DELETE FROM ");
                s->touches = s->writes | tables_behind(s->bare, "FROM ") | tables_behind(s->bare, "JOIN ");
        }
}

/* ---- writing ----------------------------------------------------------------------------------------------------- */

/* ret_result NULL: it is not waited for. */
static int change_send(Db *db, const Statement *statement, const BoundValue *marks, PGresult **ret_result)
{
        Pgsql *pg = db->pgsql;
        if (!db->has_begun)
                return db_refuse(db, -EINVAL, "write outside a transaction (at %s)",
                                 pg->statements[statement->index].query.name);
        pg->has_written = true;
        if (!ret_result && db->ahead && statement->row_key.count > 0) {
                (void)pgsql_set_add(db, statement, marks, NULL);
        } else {
                pgsql_sets_precede(db, statement);
                pgsql_send(db, (PgsqlRequest){ &pg->statements[statement->index].query, ret_result }, marks);
        }
        return ret_result || pg->error < 0 ? pgsql_wait(db) : 0;
}

static int change(Db *db, const Statement *statement, const BoundValue *marks, int64_t *ret_number)
{
        CLEANUP(pgsql_result_freep) PGresult *result = NULL;
        int r = change_send(db, statement, marks, &result);
        if (r < 0)
                return r;
        if (ret_number && PQntuples(result) > 0)
                *ret_number = pgsql_integer(result, 0, 0);
        return (int)strtol(PQcmdTuples(result), NULL, 10);
}

static int defer(Db *db, const Statement *statement, const BoundValue *marks, bool changes_one)
{
        must(!changes_one || statement->row_key.count > 0);
        return change_send(db, statement, marks, NULL);
}

/* ---- reading ----------------------------------------------------------------------------------------------------- */

static void fetch_send(Db *db, Cursor *c)
{
        Query fetch = { .sql = arena_textf(c->texts, "FETCH %d FROM walk%d", c->fetched, c->walk).data };
        pgsql_send(db, (PgsqlRequest){ &fetch, &c->next, .is_binary = c->is_binary }, NULL);
        c->has_sent = true;
}

/* While a reader goes through these rows, the server finds the next. */
static int fetch(Db *db, Cursor *c)
{
        if (!c->has_sent)
                fetch_send(db, c);
        const int r = c->next ? 0 : pgsql_wait(db);
        PQclear(c->result);
        c->result = steal(c->next);
        c->row = -1;
        c->has_sent = false;
        if (r == 0 && db->is_reader && PQntuples(c->result) == c->fetched) {
                fetch_send(db, c);
                pgsql_flush(db->pgsql);
        }
        return r;
}

/* A composed statement is planned anew each time, so it needs none of the restrictions of PGSQL_PLANNING. */
#define SCANS(value) \
        "SELECT set_config('enable_seqscan', '" value "', true), set_config('enable_bitmapscan', '" value "', true)"

static void walk_begin(Db *db, Cursor *c, const Statement *statement, const BoundValue *marks)
{
        Pgsql *pg = db->pgsql;
        c->walk = ++pg->walks;
        c->texts = arena_new(128);
        c->fetched = statement_table(db, statement) && statement_table(db, statement)->is_large ? FETCH_LARGE_ROWS
                                                                                                : FETCH_ROWS;
        c->is_binary = statement->is_binary;
        c->has_transaction = !pg->is_open;
        if (c->has_transaction)
                pgsql_start(db, false);
        Text sql = arena_textf(c->texts, "DECLARE walk%d NO SCROLL CURSOR FOR %s", c->walk,
                               statement->is_composed ? marks_rewrite(statement->sql, NULL, c->texts)
                                                      : pg->statements[statement->index].query.sql);
        if (statement->is_composed)
                pgsql_say(db, SCANS("on"), NULL, NULL);
        pgsql_say(db, sql.data, marks, NULL);
        if (statement->is_composed)
                pgsql_say(db, SCANS("off"), NULL, NULL);
        fetch_send(db, c);
}

static Cursor *cursor_new(void)
{
        Cursor *c = malloc(sizeof(*c));
        must(c);
        *c = (Cursor){ .row = -1, .users = 1 };
        return c;
}

static Cursor *ask(Db *db, const Statement *statement, const BoundValue *marks, bool is_long)
{
        PgsqlStatement *s = &db->pgsql->statements[statement->index];
        Cursor *c = cursor_new();
        db->pgsql->has_written |= s->writes != 0;
        if (statement->is_composed) /* it may read any table */
                pgsql_sets_send(db);
        pgsql_sets_precede(db, statement);
        if (is_long || statement->is_composed)
                walk_begin(db, c, statement, marks);
        else
                pgsql_send(db, (PgsqlRequest){ &s->query, &c->result }, marks);
        return c;
}

static Cursor *ask_ahead(Db *db, const Statement *statement, const BoundValue *marks)
{
        if (!marks)
                return ask(db, statement, marks, false);
        Cursor *c = cursor_new();
        PGresult **result = &c->result;
        c->is_of_set = true;
        c->place = pgsql_set_add(db, statement, marks, &result);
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

static int step(Db *db, Cursor *c)
{
        if (atomic_load(&db->pgsql->is_interrupted))
                return db_refuse(db, -ECANCELED, "interrupted");
        if (c->texts)
                arena_reset(c->texts);
        if (c->is_of_set && !result_of(c))
                pgsql_sets_send(db);
        int r = c->walk > 0 && (!c->result || c->row + 1 == c->fetched) ? fetch(db, c)
                : result_of(c)                                          ? 0
                                                                        : pgsql_wait(db);
        if (r < 0)
                return r;
        if (!result_of(c)) /* somebody else has been told why */
                return db_refuse(db, -ENOTCONN, "%s", db->pgsql->words);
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

static void done(Db *db, Cursor *c)
{
        if (--c->users > 0)
                return;
        if (c->has_sent && !c->next) /* an error stays with the transaction */
                (void)!pgsql_wait(db);
        if (c->has_transaction)
                pgsql_end(db);
        else if (c->walk > 0)
                pgsql_say(db, arena_textf(c->texts, "CLOSE walk%d", c->walk).data, NULL, NULL);
        db->pgsql->walks -= c->walk > 0;
        if (c->holder)
                done(db, c->holder);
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

/* ---- readers ----------------------------------------------------------------------------------------------------- */

static int open_reader(const Db *db, Db *reader)
{
        pgsql_attach(reader, db->pgsql->conninfo, db->pgsql->password);
        reader->pgsql->password_file = db->pgsql->password_file;
        reader->pgsql->origin = db->pgsql;
        return 0;
}

static void interrupt(Db *reader)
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
        .integer = integer_of,
        .real = real_of,
        .text = text_of,
        .peek = pgsql_peek,
        .open_reader = open_reader,
        .interrupt = interrupt,
        .close = pgsql_free,
};
