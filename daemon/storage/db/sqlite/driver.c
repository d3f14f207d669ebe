/* The SQLite driver. A Cursor is the prepared statement itself, or the Db if the statement could not be compiled. */
#include "db/sqlite.h"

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
        case SQLITE_ERROR: /* A statement does not match the schema, so somebody has altered the tables. */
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

/* Returns whether the last write hit a disk quota. As on a full disk, nothing was written. */
static bool last_write_hit_disk_quota(Db *db)
{
        static const int files[] = { SQLITE_FCNTL_FILE_POINTER, SQLITE_FCNTL_JOURNAL_POINTER };
        bool is_full = false;
        for (size_t i = 0; i < COUNT_OF(files); i++) {
                sqlite3_file *file = NULL;
                int last = 0;
                if (sqlite3_file_control(db->sqlite->handle, "main", files[i], &file) == SQLITE_OK && file &&
                    file->pMethods && file->pMethods->xFileControl(file, SQLITE_FCNTL_LAST_ERRNO, &last) == SQLITE_OK)
                        is_full |= last == EDQUOT;
        }
        return is_full;
}

int sqlite_failed(Db *db, int code)
{
        int error = code_errno(code);
        (void)snprintf(db->error, sizeof(db->error), "%s",
                       db->sqlite->handle ? sqlite3_errmsg(db->sqlite->handle) : sqlite3_errstr(code));
        if (code == SQLITE_IOERR_WRITE && last_write_hit_disk_quota(db))
                error = -ENOSPC;
        if (error == -EIO || error == -EUCLEAN)
                db_leave(db, error);
        return error;
}

const char *sqlite_path(const Db *db)
{
        const char *path = db->sqlite->handle ? sqlite3_db_filename(db->sqlite->handle, "main") : NULL;
        return path ? path : "";
}

/* ---- statements ------------------------------------------------------------------------------------------------- */

STATEMENT(SQL_BEGIN, SCAN, EITHER("BEGIN", ""));
STATEMENT(SQL_BEGIN_WRITE, SCAN, EITHER("BEGIN IMMEDIATE", ""));
STATEMENT(SQL_COMMIT, SCAN, EITHER("COMMIT", ""));
STATEMENT(SQL_ROLLBACK, SCAN, EITHER("ROLLBACK", ""));

int sqlite_compile(Db *db, const Statement *statement)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(8192);
        const Text sql = statement_expand(db, statement, DIALECT_SQLITE, arena);
        int code = db->sqlite->statements[statement->index]
                           ? SQLITE_OK
                           : sqlite3_prepare_v3(db->sqlite->handle, sql.data, -1, SQLITE_PREPARE_PERSISTENT,
                                                &db->sqlite->statements[statement->index], NULL);
        return code == SQLITE_OK ? 0 : sqlite_failed(db, code);
}

/* Compiles all statements, so that an altered schema is detected at startup. If this process has already checked the
 * same schema, each statement is compiled on first use instead. */
int sqlite_prepare(Db *db)
{
        static _Atomic uint64_t known_to_fit;
        Text schema;
        int code = sql_ask(db->sqlite->handle, "SELECT group_concat(sql) FROM sqlite_schema", db->scratch, &schema);
        int r = code == SQLITE_OK ? 0 : sqlite_failed(db, code);
        const uint64_t hash = text_hash(schema);
        for (size_t i = 0; i < statement_count && r >= 0; i++) {
                arena_reset(db->scratch);
                (void)statement_expand(db, statements[i], DIALECT_SQLITE, db->scratch);
                /* A rollback must not depend on memory being available. */
                r = hash == known_to_fit && statements[i] != &SQL_ROLLBACK ? 0 : sqlite_compile(db, statements[i]);
        }
        arena_reset(db->scratch);
        if (r >= 0)
                known_to_fit = hash;
        return r;
}

static int parameter_bind(sqlite3_stmt *s, int mark, const BoundValue *v)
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

/* Binding can fail only for a surplus parameter, a text of over 1 GB, or lack of memory. */
Cursor *sqlite_bind(sqlite3_stmt *s, const BoundValue *marks)
{
        for (int i = 0; marks && marks[i].kind != BOUND_END; i++)
                must(parameter_bind(s, i + 1, &marks[i]) == SQLITE_OK);
        return (Cursor *)s;
}

/* Only integers, times and NULLs are compared. A text's content may have changed at the same address. */
static bool is_bound_already(const BoundValue *bound, const BoundValue *v)
{
        if (bound->kind != v->kind)
                return false;
        if (v->kind == BOUND_INTEGER || v->kind == BOUND_TIME)
                return bound->integer == v->integer;
        if (v->kind == BOUND_REAL)
                return !bound->real.is_known && !v->real.is_known;
        return !bound->text.data && !v->text.data;
}

/* A statement keeps its parameters between runs, and most columns of a new row are zero or NULL, as in the last one. */
static Cursor *changed_parameters_bind(Sqlite *sqlite, size_t index, const BoundValue *marks)
{
        sqlite3_stmt *s = sqlite->statements[index];
        if (!sqlite->bound[index])
                sqlite->bound[index] = calloc((size_t)sqlite3_bind_parameter_count(s) + 1, sizeof(BoundValue));
        BoundValue *bound = sqlite->bound[index];
        must(bound);
        for (int i = 0; marks && marks[i].kind != BOUND_END; i++) {
                if (is_bound_already(&bound[i], &marks[i]))
                        continue;
                must(parameter_bind(s, i + 1, &marks[i]) == SQLITE_OK);
                bound[i] = marks[i];
        }
        return (Cursor *)s;
}

static void statement_finalize(Sqlite *sqlite, size_t index)
{
        (void)sqlite3_finalize(steal(sqlite->statements[index]));
        free(steal(sqlite->bound[index]));
}

static Cursor *cursor_open(Db *db, const Statement *statement, const BoundValue *marks, bool is_long UNUSED)
{
        if (statement->is_composed)
                statement_finalize(db->sqlite, statement->index);
        if (!db->sqlite->statements[statement->index] && (db->sqlite->uncompiled = sqlite_compile(db, statement)) < 0)
                return (Cursor *)db;
        return changed_parameters_bind(db->sqlite, statement->index, marks);
}

static int cursor_step(Db *db, Cursor *cursor)
{
        if (cursor == (Cursor *)db)
                return db->sqlite->uncompiled;
        if (atomic_load_explicit(&db->sqlite->is_interrupted, memory_order_relaxed))
                return db_refuse(db, -ECANCELED, "interrupted");
        int code = sqlite3_step((sqlite3_stmt *)cursor);
        if (code == SQLITE_ROW)
                return 1;
        return code == SQLITE_DONE ? 0 : sqlite_failed(db, code);
}

static void cursor_close(Db *db, Cursor *cursor)
{
        if (cursor != (Cursor *)db)
                /* Its result only repeats the error that cursor_step() has returned. */
                (void)sqlite3_reset((sqlite3_stmt *)cursor);
}

static int write_run(Db *db, const Statement *statement, const BoundValue *marks)
{
        Cursor *cursor = cursor_open(db, statement, marks, false);
        int r = cursor_step(db, cursor);
        cursor_close(db, cursor);
        must(r <= 0);
        return r;
}

static int write_and_count(Db *db, const Statement *statement, const BoundValue *marks, int64_t *ret_number)
{
        int r = write_run(db, statement, marks);
        if (r >= 0)
                r = sqlite3_changes(db->sqlite->handle);
        if (r > 0 && ret_number)
                *ret_number = sqlite3_last_insert_rowid(db->sqlite->handle);
        return r;
}

static int64_t column_integer(Cursor *cursor, int column)
{
        return sqlite3_column_int64((sqlite3_stmt *)cursor, column);
}

static Real real_from_value(sqlite3_value *v)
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
        must(sqlite3_value_bytes(v) == 0); /* Otherwise SQLite has run out of memory. */
        return TEXT("");                   /* SQLite returns NULL for an empty value. */
}

static Real column_real(Cursor *cursor, int column)
{
        return real_from_value(sqlite3_column_value((sqlite3_stmt *)cursor, column));
}

static Text column_text(Cursor *cursor, int column)
{
        return text_from_value(sqlite3_column_value((sqlite3_stmt *)cursor, column));
}

/* ---- transactions ------------------------------------------------------------------------------------------------ */

/* Returns -ENXIO if the file was removed, moved or replaced. Data written to an unlinked file is lost when the
 * process exits. */
static int file_check_not_moved(Db *db)
{
        int has_moved = 0;
        (void)sqlite3_file_control(db->sqlite->handle, "main", SQLITE_FCNTL_HAS_MOVED, &has_moved);
        if (!has_moved)
                return 0;
        return db_refuse(db, -ENXIO,
                         "the database file was removed, moved or replaced. First save its contents with "
                         "closedloopctl backup FILE, then stop the service and restore that backup");
}

static int begin(Db *db)
{
        int r = db->is_reader ? 0 : file_check_not_moved(db);
        db->sqlite->is_interrupted = false;
        return r < 0 ? r : write_run(db, db->is_reader ? &SQL_BEGIN : &SQL_BEGIN_WRITE, NULL);
}

/* The WAL is checkpointed from 8 MB on when the daemon is idle, and at 32 MB at the latest, which keeps crash
 * recovery short. While a reader holds an older snapshot, the newer frames stay in the WAL, and it keeps growing. */
enum {
        LOG_FRAMES_IDLE = 1000,
        LOG_FRAMES_MAX = 4 * LOG_FRAMES_IDLE,
        WAL_KEPT_BYTES = 64 << 20, /* the limit that a connection starts with */
        WAL_SHRINK_BYTES = 4 << 20
};

int64_t sqlite_wal_bytes(sqlite3 *handle)
{
        sqlite3_file *wal = NULL;
        sqlite3_int64 bytes = 0;
        (void)sqlite3_file_control(handle, "main", SQLITE_FCNTL_JOURNAL_POINTER, &wal);
        return wal && wal->pMethods && wal->pMethods->xFileSize(wal, &bytes) == SQLITE_OK ? bytes : 0;
}

/* The first commit after a complete checkpoint truncates the WAL file to journal_size_limit. That can take 2 ms per MB
 * while alerts wait, so a file that grew during a long read shrinks by one step per checkpoint. On failure the previous
 * limit stays in force. */
static void wal_size_limit_step_down(sqlite3 *handle)
{
        sqlite3_int64 bytes = sqlite_wal_bytes(handle);
        char sql[64];
        if (bytes == 0)
                return;
        (void)snprintf(sql, sizeof(sql), "PRAGMA journal_size_limit = %lld",
                       MAX_OF(bytes - WAL_SHRINK_BYTES, (sqlite3_int64)WAL_KEPT_BYTES));
        (void)sqlite3_exec(handle, sql, NULL, NULL, NULL);
}

int log_to_file(Db *db)
{
        int code = sqlite3_wal_checkpoint_v2(db->sqlite->handle, NULL, SQLITE_CHECKPOINT_PASSIVE, NULL, NULL);
        if (code != SQLITE_OK)
                return sqlite_failed(db, code);
        db->sqlite->log_copied += db->sqlite->log_frames;
        db->sqlite->log_frames = 0;
        return 0;
}

static int checkpoint_if_due(Db *db, int frames_min)
{
        if (db->sqlite->log_frames < frames_min)
                return 0;
        wal_size_limit_step_down(db->sqlite->handle);
        return log_to_file(db);
}

int sqlite_checkpoint(Db *db)
{
        return checkpoint_if_due(db, LOG_FRAMES_IDLE);
}

/* The commit has succeeded, so a full disk is left for the next transaction to report. A failed fsync is returned:
 * the process must exit before another fsync seems to succeed. The WAL still has all the data. */
int sqlite_log_limit(Db *db)
{
        int r = checkpoint_if_due(db, LOG_FRAMES_MAX);
        return r == -ENOSPC || r == -ENOMEM ? 0 : r;
}

static int commit(Db *db)
{
        return write_run(db, &SQL_COMMIT, NULL);
}

/* Some errors (disk full, no memory) have ended the transaction already. */
static void rollback(Db *db)
{
        do /* an interrupt may hit the rollback too */
                db->sqlite->is_interrupted = false;
        while (!sqlite3_get_autocommit(db->sqlite->handle) && write_run(db, &SQL_ROLLBACK, NULL) == -ECANCELED);
}

/* ---- the connection ---------------------------------------------------------------------------------------------- */

static int peek(Db *db, DbSnapshot *ret)
{
        *ret = (DbSnapshot){ 0 };
        return file_check_not_moved(db);
}

static void interrupt(Db *reader)
{
        reader->sqlite->is_interrupted = true;
        sqlite3_interrupt(reader->sqlite->handle);
}

static void disconnect(Db *db)
{
        if (!db->sqlite)
                return;
        for (size_t i = 0; i < statement_count; i++)
                statement_finalize(db->sqlite, i);
        (void)sqlite3_close(db->sqlite->copied);
        if (db->sqlite->handle && atomic_load(&db->failure->error) != 0)
                (void)sqlite3_db_config(db->sqlite->handle, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, NULL);
        (void)sqlite3_close(
                db->sqlite->handle); /* The writer's connection closes last, which checkpoints and removes the WAL. */
        free(db->sqlite->blanking);
        free(db->sqlite);
}

const Driver sqlite_driver = {
        .begin = begin,
        .commit = commit,
        .rollback = rollback,
        .change = write_and_count,
        .ask = cursor_open,
        .step = cursor_step,
        .done = cursor_close,
        .integer = column_integer,
        .real = column_real,
        .text = column_text,
        .peek = peek,
        .open_reader = sqlite_open_reader,
        .interrupt = interrupt,
        .close = disconnect,
};
