/* Statements and transactions, as SQLite has them. A cursor is the prepared statement itself; of one that could not be
 * compiled, the store. */
#include "sqlite.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

/* ---- errors ----------------------------------------------------------------------------------------------------- */

static int constraint_errno(int extended)
{
        bool is_unique = extended == SQLITE_CONSTRAINT_UNIQUE || extended == SQLITE_CONSTRAINT_PRIMARYKEY ||
                         extended == SQLITE_CONSTRAINT_ROWID;
        return is_unique ? -EEXIST : -EINVAL;
}

static int code_errno(int extended)
{
        switch (extended & 0xff) {
        case SQLITE_FULL:
                return -ENOSPC;
        case SQLITE_CORRUPT:
        case SQLITE_NOTADB:
        case SQLITE_ERROR: /* a statement that does not fit: the tables are not as this program has made them */
                return -EUCLEAN;
        case SQLITE_BUSY:
        case SQLITE_LOCKED:
                return -EBUSY;
        case SQLITE_CONSTRAINT:
                return constraint_errno(extended);
        case SQLITE_NOMEM:
                return -ENOMEM;
        case SQLITE_READONLY:
                return -EROFS;
        case SQLITE_TOOBIG:
                return -E2BIG;
        case SQLITE_INTERRUPT:
                return -ECANCELED;
        default: /* IOERR, CANTOPEN, and what should not happen */
                return -EIO;
        }
}

/* A user's share of a disk: nothing was written, as on a full disk. */
static bool share_is_full(Store *store)
{
        static const int files[] = { SQLITE_FCNTL_FILE_POINTER, SQLITE_FCNTL_JOURNAL_POINTER };
        bool is_full = false;
        for (size_t i = 0; i < COUNT_OF(files); i++) {
                sqlite3_file *file = NULL;
                int last = 0;
                if (sqlite3_file_control(store->db, "main", files[i], &file) == SQLITE_OK && file && file->pMethods &&
                    file->pMethods->xFileControl(file, SQLITE_FCNTL_LAST_ERRNO, &last) == SQLITE_OK)
                        is_full |= last == EDQUOT;
        }
        return is_full;
}

int store_failed(Store *store, int code)
{
        int error = code_errno(code);
        (void)snprintf(store->error, sizeof(store->error), "%s",
                       store->db ? sqlite3_errmsg(store->db) : sqlite3_errstr(code));
        if (code == SQLITE_IOERR_WRITE && share_is_full(store))
                error = -ENOSPC;
        if (error == -EIO || error == -EUCLEAN)
                store_leave(store, error);
        return error;
}

Text store_library(Arena *arena)
{
        return arena_textf(arena, "SQLite %s", sqlite3_libversion());
}

const char *store_path(const Store *store)
{
        const char *path = store->db ? sqlite3_db_filename(store->db, "main") : NULL;
        return path ? path : "";
}

/* ---- statements ------------------------------------------------------------------------------------------------- */

static Text statement_sql(Store *store, StatementId id, Arena *arena)
{
        const char *text = store->is_reader && id == STATEMENT_BEGIN ? "BEGIN" : statement_texts[id];
        return table_statement(arena, text, &store->tables[id], &store->binds[id]);
}

int sqlite_compile(Store *store, StatementId id)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(8192);
        const Text sql = sql_in(DIALECT_SQLITE, statement_sql(store, id, arena).data, arena);
        int code = store->statements[id] ? SQLITE_OK
                                         : sqlite3_prepare_v3(store->db, sql.data, -1, SQLITE_PREPARE_PERSISTENT,
                                                              &store->statements[id], NULL);
        return code == SQLITE_OK ? 0 : store_failed(store, code);
}

/* Tables that are not as this program has made them are to show at the start, so all statements are compiled then; unless
 * this process has seen them fit the same tables before. Else each is compiled when it is first needed. */
int store_prepare(Store *store)
{
        static _Atomic uint64_t known_to_fit;
        Text schema;
        int code = sql_ask(store->db, "SELECT group_concat(sql) FROM sqlite_schema", store->scratch, &schema);
        if (code == SQLITE_OK)
                code = sqlite_functions_add(store);
        int r = code == SQLITE_OK ? 0 : store_failed(store, code);
        const uint64_t hash = text_hash(schema);
        for (StatementId id = 0; id < STATEMENT_MAX && r >= 0; id++) {
                (void)statement_sql(store, id, store->scratch);
                r = hash == known_to_fit && id > STATEMENT_ROLLBACK ? 0 : sqlite_compile(store, id);
        }
        arena_reset(store->scratch);
        if (r >= 0)
                known_to_fit = hash;
        return r;
}

static int mark_bind(sqlite3_stmt *s, int mark, const BoundValue *v)
{
        switch (v->kind) {
        case BOUND_INTEGER:
                return sqlite3_bind_int64(s, mark, v->integer);
        case BOUND_TIME:
                return v->integer != 0 ? sqlite3_bind_int64(s, mark, v->integer) : sqlite3_bind_null(s, mark);
        case BOUND_REAL:
                return v->real.is_known ? sqlite3_bind_double(s, mark, v->real.number) : sqlite3_bind_null(s, mark);
        case BOUND_TEXT:
                return sqlite3_bind_text64(s, mark, v->text.data, v->text.len, SQLITE_STATIC, SQLITE_UTF8);
        case BOUND_BYTES:
                return sqlite3_bind_blob64(s, mark, v->text.data, v->text.len, SQLITE_STATIC);
        case BOUND_END:
                break;
        }
        return SQLITE_MISUSE;
}

/* Only a mark too many, a text of over 1 GB or no memory can fail here. */
Cursor *sqlite_bind(sqlite3_stmt *s, const BoundValue *marks)
{
        for (int i = 0; marks && marks[i].kind != BOUND_END; i++)
                must(mark_bind(s, i + 1, &marks[i]) == SQLITE_OK);
        return (Cursor *)s;
}

/* A text is not copied, so its bytes may be the same ones and yet say something else: SQLite remembers what it knew of them. */
static bool is_bound(const BoundValue *v, const BoundValue *before)
{
        if (v->kind != before->kind)
                return false;
        if (v->kind == BOUND_REAL)
                return !v->real.is_known && !before->real.is_known;
        return v->kind < BOUND_REAL ? v->integer == before->integer : !v->text.data && !before->text.data;
}

/* Marks keep their values, and most of a row is as in the one before: nothing, or the time of the turn. */
static Cursor *ask(Store *store, StatementId id, const BoundValue *marks, bool is_long UNUSED)
{
        if (!store->statements[id] && (store->uncompiled = sqlite_compile(store, id)) < 0)
                return (Cursor *)store;
        sqlite3_stmt *s = store->statements[id];
        if (!store->bound[id])
                store->bound[id] = calloc((size_t)sqlite3_bind_parameter_count(s) + 1, sizeof(BoundValue));
        BoundValue *before = store->bound[id];
        must(before);
        for (int i = 0; marks && marks[i].kind != BOUND_END; i++) {
                if (is_bound(&marks[i], &before[i]))
                        continue;
                must(mark_bind(s, i + 1, &marks[i]) == SQLITE_OK);
                before[i] = marks[i];
        }
        return (Cursor *)s;
}

static int step(Store *store, Cursor *cursor)
{
        if (cursor == (Cursor *)store)
                return store->uncompiled;
        int code = sqlite3_step((sqlite3_stmt *)cursor);
        return code == SQLITE_ROW ? 1 : code == SQLITE_DONE ? 0 : store_failed(store, code);
}

static void done(Store *store, Cursor *cursor)
{
        if (cursor != (Cursor *)store)
                (void)sqlite3_reset((sqlite3_stmt *)cursor); /* repeats the error of the step, which has been seen */
}

static int run(Store *store, StatementId id, const BoundValue *marks)
{
        Cursor *cursor = ask(store, id, marks, false);
        int r = step(store, cursor);
        done(store, cursor);
        must(r <= 0);
        return r;
}

static int change(Store *store, StatementId id, const BoundValue *marks, int64_t *ret_number)
{
        int r = run(store, id, marks);
        if (r >= 0)
                r = sqlite3_changes(store->db);
        if (r > 0 && ret_number)
                *ret_number = sqlite3_last_insert_rowid(store->db);
        return r;
}

static int64_t integer_of(Cursor *cursor, int column)
{
        return sqlite3_column_int64((sqlite3_stmt *)cursor, column);
}

static Real real_from(sqlite3_value *v)
{
        return sqlite3_value_type(v) == SQLITE_NULL ? (Real){ 0 } : (Real){ sqlite3_value_double(v), true };
}

static Text text_from_value(sqlite3_value *v)
{
        const char *data = sqlite3_value_blob(v);
        if (data)
                return (Text){ data, (size_t)sqlite3_value_bytes(v) };
        if (sqlite3_value_type(v) == SQLITE_NULL)
                return TEXT_NONE;
        must(sqlite3_value_bytes(v) == 0); /* else there was no memory */
        return TEXT("");                   /* which has no address */
}

static Real real_of(Cursor *cursor, int column)
{
        return real_from(sqlite3_column_value((sqlite3_stmt *)cursor, column));
}

static Text text_of(Cursor *cursor, int column)
{
        return text_from_value(sqlite3_column_value((sqlite3_stmt *)cursor, column));
}

/* ---- walks: SQLite hands a row to an aggregate function for less than it takes to step to it and ask for each column ---- */

typedef struct RowWalk {
        RowVisit visit;
        void *userdata;
        int result; /* of the last visit */
} RowWalk;

static int64_t argument_integer(Cursor *row, int column)
{
        return sqlite3_value_int64(((sqlite3_value **)row)[column]);
}

static Real argument_real(Cursor *row, int column)
{
        return real_from(((sqlite3_value **)row)[column]);
}

static Text argument_text(Cursor *row, int column)
{
        return text_from_value(((sqlite3_value **)row)[column]);
}

static void each_row(sqlite3_context *context, int count UNUSED, sqlite3_value **row)
{
        static const Driver reads = { .integer = argument_integer, .real = argument_real, .text = argument_text };
        RowWalk *w = ((Store *)sqlite3_user_data(context))->walk;
        w->result = w->visit(&reads, (Cursor *)row, w->userdata);
        if (w->result < 0)
                sqlite3_result_error(context, "the walk was ended", -1);
}

static void after_all_rows(sqlite3_context *context UNUSED)
{
}

int sqlite_functions_add(Store *store)
{
        return sqlite3_create_function(store->db, "each_row", -1, SQLITE_UTF8 | SQLITE_DIRECTONLY, store, NULL,
                                       each_row, after_all_rows);
}

static int walk(Store *store, Cursor *cursor, RowVisit visit, void *userdata)
{
        if (cursor == (Cursor *)store)
                return store->uncompiled;
        RowWalk w = { visit, userdata }, *outer = store->walk;
        store->walk = &w;
        const int code = sqlite3_step((sqlite3_stmt *)cursor);
        store->walk = outer;
        return w.result < 0 ? w.result : code == SQLITE_ROW ? 0 : store_failed(store, code);
}

/* ---- transactions ------------------------------------------------------------------------------------------------ */

/* What is written to a file that has lost its name is gone when the process ends. */
static int file_is_in_place(Store *store)
{
        int has_moved = 0;
        (void)sqlite3_file_control(store->db, "main", SQLITE_FCNTL_HAS_MOVED, &has_moved);
        return has_moved ? store_refuse(store, -ENXIO,
                                        "its file was removed, moved or replaced. Before anything else: "
                                        "closedloopctl backup FILE saves what is in it; then stop the service and "
                                        "restore that")
                         : 0;
}

static int begin(Store *store)
{
        int r = store->is_reader ? 0 : file_is_in_place(store);
        return r < 0 ? r : run(store, STATEMENT_BEGIN, NULL);
}

/* The write-ahead log goes into the file when nothing else is to be done (from 8 MB on), at the latest at four times
 * that: what a start has to read back after a crash stays small. As long as somebody reads what was before, the rest of
 * it stays in the log, which grows meanwhile. */
enum {
        LOG_FRAMES_IDLE = 1000,
        LOG_FRAMES_MAX = 4 * LOG_FRAMES_IDLE
};

int log_to_file(Store *store)
{
        int code = sqlite3_wal_checkpoint_v2(store->db, NULL, SQLITE_CHECKPOINT_PASSIVE, NULL, NULL);
        if (code != SQLITE_OK)
                return store_failed(store, code);
        store->log_copied += store->log_frames;
        store->log_frames = 0;
        return 0;
}

int store_checkpoint(Store *store)
{
        int r = store_failure(store);
        return r < 0 || store->log_frames < LOG_FRAMES_IDLE ? r : log_to_file(store);
}

/* The commit stands, so a full disk is the next one's matter; but after a failed sync the process must go, before
 * another sync seems to succeed: the log still has everything. */
static int log_keep_short(Store *store)
{
        int r = store->log_frames < LOG_FRAMES_MAX ? 0 : log_to_file(store);
        return r == -ENOSPC || r == -ENOMEM ? 0 : r;
}

static int commit(Store *store)
{
        int r = run(store, STATEMENT_COMMIT, NULL);
        if (r < 0)
                return r;
        store->stored = store->figures; /* whatever becomes of the log */
        return log_keep_short(store);
}

/* Some errors (disk full, no memory) have ended the transaction already. */
static void rollback(Store *store)
{
        if (!sqlite3_get_autocommit(store->db))
                (void)run(store, STATEMENT_ROLLBACK, NULL);
        gathering_drop(store);
}

/* ---- the connection ---------------------------------------------------------------------------------------------- */

static int peek(Store *store, StoreTurn *ret)
{
        *ret = (StoreTurn){ 0 };
        return file_is_in_place(store);
}

static void interrupt(Store *reader)
{
        sqlite3_interrupt(reader->db);
}

static void disconnect(Store *store)
{
        for (size_t i = 0; i < STATEMENT_MAX; i++) {
                (void)sqlite3_finalize(store->statements[i]);
                free(store->bound[i]);
        }
        (void)sqlite3_close(store->copied);
        if (store->db && atomic_load(&store->failure->error) != 0)
                (void)sqlite3_db_config(store->db, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, NULL);
        (void)sqlite3_close(store->db); /* the writer's is the last: it brings the log into the file and removes it */
        free(store->blanking);
        free(store->gathering);
        free(store->changes);
}

const Driver sqlite_driver = {
        .begin = begin,
        .commit = commit,
        .rollback = rollback,
        .change = change,
        .ask = ask,
        .step = step,
        .done = done,
        .walk = walk,
        .integer = integer_of,
        .real = real_of,
        .text = text_of,
        .peek = peek,
        .open_reader = sqlite_open_reader,
        .interrupt = interrupt,
        .close = disconnect,
};
