/* A whole store goes from one database into the other: row by row, in one transaction on each side. Tables and columns are
 * taken from SQLite's own catalogue, so none can be forgotten here. */
#include "store/transfer.h"
#include "db/postgres.h"
#include "db/sqlite.h"
#include "store/schema.h"

#include <errno.h>
#include <openssl/sha.h>
#include <unistd.h>

enum {
        QUEUED_BYTES_MAX = 4 << 20 /* on their way to PostgreSQL */
};

typedef struct Shape {
        const char *name, *select;
        Query insert;
        int count;
        BoundValue nulls[MARKS_MAX + 1]; /* a row of them, each of its column's kind */
} Shape;

/* Through one table. */
typedef struct Walk {
        Shape *shape;
        Store *from, *to; /* to NULL: it only reads */
        sqlite3_stmt *insert;
        size_t queued_bytes;
        Arena *scratch; /* of a row */
        TableProof found;
        Transfer *transfer;
} Walk;

/* Of the running instances, and gone with them. */
static const char *const PASSING[] = { "instance", "lease", "news" };
/* Their one row is made with them. */
static const char *const NEVER_EMPTY[] = { "figure", "forgetting" };

static void statement_freep(sqlite3_stmt **s)
{
        (void)sqlite3_finalize(*s);
}

static int prepare(Store *store, const char *sql, sqlite3_stmt **ret)
{
        int code = sqlite3_prepare_v2(store->db->sqlite->handle, sql, -1, ret, NULL);
        return code == SQLITE_OK ? 0 : sqlite_failed(store->db, code);
}

/* On either side. 1: it has found a row. */
static int sql_run(Store *store, const char *sql)
{
        CLEANUP(pgsql_result_freep) PGresult *result = NULL;
        CLEANUP(statement_freep) sqlite3_stmt *s = NULL;
        int r = store->db->is_shared ? pgsql_read(store->db, &(Query){ .sql = sql }, NULL, &result)
                                     : prepare(store, sql, &s);
        return r < 0 ? r : s ? sqlite_driver.step(store->db, (Cursor *)s) : PQntuples(result) > 0;
}

static int shape_read(Store *file, const char *name, Arena *arena, Shape *ret)
{
        CLEANUP(statement_freep) sqlite3_stmt *s = NULL;
        Buffer columns = buffer_in(arena), marks = buffer_in(arena);
        int r = prepare(file, arena_textf(arena, "SELECT * FROM %s", name).data, &s);
        if (r < 0)
                return r;
        *ret = (Shape){ .name = name, .count = sqlite3_column_count(s) };
        if (ret->count > MARKS_MAX)
                return db_refuse(file->db, -EUCLEAN, "table %s does not belong to closedloopd", name);
        for (int i = 0; i < ret->count; i++) {
                Text type = text_from(sqlite3_column_decltype(s, i));
                ret->nulls[i].kind = text_is(type, "INTEGER") ? BOUND_TIME
                                     : text_is(type, "REAL")  ? BOUND_REAL
                                     : text_is(type, "TEXT")  ? BOUND_TEXT
                                                              : BOUND_BYTES;
                buffer_putf(&columns, "%s%s", i > 0 ? ", " : "", sqlite3_column_name(s, i));
                buffer_putf(&marks, "%s$%d", i > 0 ? ", " : "", i + 1);
        }
        const char *all = buffer_text(&columns).data;
        ret->select = arena_textf(arena, "SELECT %s FROM %s", all, name).data;
        ret->insert = (Query){
                name, arena_textf(arena, "INSERT INTO %s (%s) VALUES (%s)", name, all, buffer_text(&marks).data).data
        };
        return 0;
}

/* ---- a row ------------------------------------------------------------------------------------------------------ */

/* Two rows have the same bytes only if they have the same values. */
static Text row_bytes(const BoundValue *row, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (const BoundValue *v = row; v->kind != BOUND_END; v++)
                if (v->kind == BOUND_INTEGER) {
                        buffer_putf(&b, "%lld,", (long long)v->integer);
                } else if (v->kind == BOUND_REAL && v->real.is_known) {
                        buffer_putf(&b, "%a,", v->real.number + 0.0); /* SQLite has no minus zero */
                } else if ((v->kind == BOUND_TEXT || v->kind == BOUND_BYTES) && v->text.data) {
                        buffer_putf(&b, "%zu:", v->text.len);
                        buffer_put(&b, v->text);
                } else {
                        buffer_put_char(&b, ',');
                }
        return buffer_text(&b);
}

static int row_put(Walk *w, const BoundValue *row, size_t bytes)
{
        if (w->insert) {
                Cursor *cursor = sqlite_bind(w->insert, row);
                int r = sqlite_driver.step(w->to->db, cursor);
                sqlite_driver.done(w->to->db, cursor);
                return r;
        }
        pgsql_send(w->to->db, (PgsqlRequest){ &w->shape->insert }, row);
        w->queued_bytes += bytes;
        if (w->queued_bytes < QUEUED_BYTES_MAX)
                return 0;
        w->queued_bytes = 0;
        return pgsql_wait(w->to->db);
}

static int row_take(Walk *w, const BoundValue *row)
{
        uint64_t hash[SHA256_DIGEST_LENGTH / sizeof(uint64_t)];
        Text bytes = row_bytes(row, w->scratch);
        must(SHA256((const unsigned char *)bytes.data, bytes.len, (unsigned char *)hash));
        w->found.rows++;
        if (w->to && w->transfer->progress)
                w->transfer->progress(++w->transfer->rows_copied, 0);
        w->found.digest += hash[0]; /* in whatever order they come */
        int r = w->to ? row_put(w, row, bytes.len) : 0;
        arena_reset(w->scratch);
        return r;
}

static int sqlite_row_take(Walk *w, sqlite3_stmt *s)
{
        BoundValue row[MARKS_MAX + 1];
        memcpy(row, w->shape->nulls, sizeof(row));
        for (int i = 0; i < w->shape->count; i++)
                if (row[i].kind == BOUND_REAL)
                        row[i].real = sqlite_driver.real((Cursor *)s, i);
                else if (row[i].kind != BOUND_TIME)
                        row[i].text = sqlite_driver.text((Cursor *)s, i);
                else if (sqlite3_column_type(s, i) != SQLITE_NULL)
                        row[i] = (BoundValue)V_INTEGER(sqlite3_column_int64(s, i));
        return row_take(w, row);
}

static int pgsql_row_take(Walk *w, const PGresult *rows, int which)
{
        BoundValue row[MARKS_MAX + 1];
        memcpy(row, w->shape->nulls, sizeof(row));
        for (int i = 0; i < w->shape->count; i++)
                if (row[i].kind == BOUND_REAL)
                        row[i].real = pgsql_real(rows, which, i);
                else if (row[i].kind != BOUND_TIME)
                        row[i].text = pgsql_text(rows, which, i, w->scratch);
                else if (!PQgetisnull(rows, which, i))
                        row[i] = (BoundValue)V_INTEGER(pgsql_integer(rows, which, i));
        return row_take(w, row);
}

/* ---- a table ---------------------------------------------------------------------------------------------------- */

static int sqlite_walk(Walk *w)
{
        CLEANUP(statement_freep) sqlite3_stmt *s = NULL;
        int r = prepare(w->from, w->shape->select, &s);
        while (r >= 0 && (r = sqlite_driver.step(w->from->db, (Cursor *)s)) > 0)
                r = sqlite_row_take(w, s);
        return r;
}

/* Few at a time: a row may be as large as a record. */
static int pgsql_walk(Walk *w)
{
        int r = sql_run(w->from,
                        arena_textf(w->scratch, "DECLARE whole NO SCROLL CURSOR FOR %s", w->shape->select).data);
        while (r >= 0) {
                CLEANUP(pgsql_result_freep) PGresult *rows = NULL;
                r = pgsql_read(w->from->db, &(Query){ .sql = "FETCH 128 FROM whole" }, NULL, &rows);
                if (r >= 0 && PQntuples(rows) == 0)
                        return sql_run(w->from, "CLOSE whole");
                for (int i = 0; r >= 0 && i < PQntuples(rows); i++)
                        r = pgsql_row_take(w, rows, i);
        }
        return r;
}

static int table_walk(Transfer *t, Shape *shape, Store *from, Store *to, TableProof *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        CLEANUP(statement_freep) sqlite3_stmt *insert = NULL;
        int r = to && !to->db->is_shared ? prepare(to, shape->insert.sql, &insert) : 0;
        Walk w = { shape, from, to, insert, .scratch = scratch, .found.table = shape->name, .transfer = t };
        if (r >= 0)
                r = from->db->is_shared ? pgsql_walk(&w) : sqlite_walk(&w);
        *ret = w.found;
        return r;
}

static int table_copy(Transfer *t, Store *from, Store *to, const char *name, Arena *arena, TableProof *ret)
{
        Shape *shape = arena_new_of(arena, Shape); /* requests that are queued point here */
        TableProof back;
        int r = shape_read(from->db->is_shared ? to : from, name, arena, shape);
        if (r >= 0)
                r = table_walk(t, shape, from, to, ret);
        if (r >= 0)
                r = table_walk(t, shape, to, NULL, &back);
        if (r >= 0 && (back.rows != ret->rows || back.digest != ret->digest))
                return db_refuse(to->db, -EUCLEAN,
                                 "table %s differs from the original after copying (%lld of %lld rows)", name,
                                 (long long)back.rows, (long long)ret->rows);
        return r;
}

static int table_make_way(Store *to, Text name, Arena *arena)
{
        if (text_is_one_of(name, NEVER_EMPTY))
                return sql_run(to, arena_textf(arena, "DELETE FROM %s", name.data).data);
        int r = sql_run(to, arena_textf(arena, "SELECT 1 FROM %s LIMIT 1", name.data).data);
        return r <= 0 ? r
                      : db_refuse(to->db, -EEXIST,
                                  "the target is not empty: table %s has rows. Databases cannot be merged, so use a "
                                  "new one that closedloopd has never run on",
                                  name.data);
}

/* ---- the store -------------------------------------------------------------------------------------------------- */

static bool is_copied(Text table)
{
        return !text_is_one_of(table, PASSING) && !text_starts(table, TEXT("sqlite_"));
}

/* One long turn: an instance that starts meanwhile does not get its own. */
static int shared_take(Store *shared)
{
        int r = store_begin(shared);
        shared->db->pgsql->patience = SPAN_HOUR;
        if (r >= 0)
                r = sql_run(shared, "SET LOCAL idle_in_transaction_session_timeout = '10 min'");
        if (r >= 0)
                r = sql_run(shared, PGSQL_NO_TIMEOUTS);
        if (r >= 0)
                r = sql_run(shared, "SELECT 1 FROM instance WHERE expires_at > extract(epoch FROM now()) * 1000000");
        return r <= 0 ? r
                      : db_refuse(shared->db, -EBUSY,
                                  "the database is in use. Stop closedloopd on every machine; a killed instance "
                                  "counts as running until store.lease expires");
}

static int tables_copy(Transfer *t, Store *file, Store *shared, Arena *arena)
{
        Store *from = t->is_back ? shared : file, *to = t->is_back ? file : shared;
        Text *names;
        const int count = rows_find(file->db, &SQL_TABLES, NULL, arena, &names);
        int r = count < 0 ? count : shared_take(shared);
        if (r >= 0)
                r = store_begin(file);
        for (int i = 0; i < count && r >= 0; i++)
                if (is_copied(names[i]))
                        r = table_make_way(to, names[i], arena);
        if (r < 0)
                return r;
        t->tables = arena_array(arena, TableProof, (size_t)count);
        for (int i = 0; i < count && r >= 0; i++)
                if (is_copied(names[i]))
                        r = table_copy(t, from, to, names[i].data, arena, &t->tables[t->table_count++]);
        shared->db->pgsql->has_written = !t->is_back;
        if (r >= 0)
                r = to->db->driver->commit(
                        to->db); /* not store_commit(): the figures in memory are those of an empty store */
        return r >= 0 && t->is_back ? log_to_file(file->db) : r;
}

static int file_transfer(Transfer *t, const char *path, Store *shared, Arena *arena)
{
        CLEANUP(store_freep) Store *file = NULL;
        int r = store_open(path, arena, &file, &t->message);
        if (r == -EBUSY)
                t->message = arena_textf(arena, "\"%s\" is in use; run systemctl stop closedloopd first", path);
        if (r < 0)
                return r;
        r = tables_copy(t, file, shared, arena);
        if (r < 0)
                t->message = file->db->error[0]
                                     ? arena_textf(arena, "\"%s\": %s", path, file->db->error)
                                     : arena_textf(arena, "the PostgreSQL database: %s", shared->db->error);
        store_rollback(shared);
        return r;
}

static int file_refuse(Transfer *t, int error, Arena *arena)
{
        t->message =
                arena_textf(arena, "\"%s\": %s", t->file,
                            error == -EEXIST ? "the file or its -wal file already exists; move it elsewhere" : strerror(-error));
        return error;
}

/* The file gets its name when it is whole. A part that an interruption has left is an empty store, and is used again. */
static int transfer_back(Transfer *t, Store *shared, Arena *arena)
{
        const char *part = arena_textf(arena, "%s.part", t->file).data;
        if (access(t->file, F_OK) == 0 || access(arena_textf(arena, "%s-wal", t->file).data, F_OK) == 0)
                return file_refuse(t, -EEXIST, arena);
        bool is_ours = access(part, F_OK) < 0;
        int r = file_transfer(t, part, shared, arena);
        if (r >= 0 && (r = link(part, t->file) < 0 ? -errno : store_folder_sync(t->file)) < 0)
                (void)file_refuse(t, r, arena);
        if (r >= 0 || is_ours)
                (void)unlink(part);
        return r;
}

int store_transfer(Store *shared, Transfer *t, Arena *arena)
{
        if (t->is_back)
                return transfer_back(t, shared, arena);
        return access(t->file, F_OK) < 0 ? file_refuse(t, -errno, arena) : file_transfer(t, t->file, shared, arena);
}
