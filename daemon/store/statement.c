#include "table.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>

#include "base/memory.h"

#define STATEMENT_SQL(id, kind, sql) [STATEMENT_##id] = sql,
static const char *const texts[STATEMENT_MAX] = { STORE_STATEMENTS(STATEMENT_SQL) };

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

/* After a failed sync the system may have dropped what it could not write, and the next one seems to succeed; in a
 * damaged file every write can destroy more. So nothing is written any more, not even the log at the end: a start reads
 * what the disk really has. */
static void store_leave(Store *store, int error)
{
        Failure *f = store->failure;
        if (atomic_exchange(&f->is_claimed, true))
                return;
        memcpy(f->words, store->error, sizeof(f->words));
        atomic_store(&f->error, error);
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

int store_damaged(Store *store, const char *format, ...)
{
        va_list args;
        va_start(args, format);
        (void)vsnprintf(store->error, sizeof(store->error), format, args);
        va_end(args);
        store_leave(store, -EUCLEAN);
        return -EUCLEAN;
}

int store_failure(Store *store)
{
        int error = atomic_load(&store->failure->error);
        return error < 0 ? store_refuse(store, error, "%s", store->failure->words) : 0;
}

int store_refuse(Store *store, int error, const char *format, ...)
{
        va_list args;
        va_start(args, format);
        (void)vsnprintf(store->error, sizeof(store->error), format, args);
        va_end(args);
        return error;
}

Text store_library(Arena *arena)
{
        return arena_textf(arena, "SQLite %s", sqlite3_libversion());
}

const char *store_path(const Store *store)
{
        const char *path = sqlite3_db_filename(store->db, "main");
        return path ? path : "";
}

const char *store_error(const Store *store)
{
        return store->error;
}

/* ---- statements ------------------------------------------------------------------------------------------------- */

int store_prepare(Store *store)
{
        for (int i = 0; i < STATEMENT_MAX; i++) {
                sqlite3_stmt **s = &store->statements[i];
                const char *text = store->is_reader && i == STATEMENT_BEGIN ? "BEGIN" : texts[i];
                Text sql = table_statement(store->scratch, text, &store->tables[i], &store->binds[i]);
                sql = sql_in(DIALECT_SQLITE, sql.data, store->scratch);
                int code = sqlite3_prepare_v3(store->db, sql.data, -1, SQLITE_PREPARE_PERSISTENT, s, NULL);
                if (code != SQLITE_OK)
                        return store_failed(store, code);
                if (store->is_reader && !sqlite3_stmt_readonly(*s)) {
                        (void)sqlite3_finalize(*s);
                        *s = NULL;
                }
        }
        return 0;
}

/* Only a wrong index, a text of over 1 GB or no memory can fail here. */
static void marked(int code)
{
        must(code == SQLITE_OK);
}

void mark_integer(sqlite3_stmt *s, int mark, int64_t value)
{
        marked(sqlite3_bind_int64(s, mark, value));
}

void mark_number(sqlite3_stmt *s, int mark, int64_t number)
{
        marked(number != 0 ? sqlite3_bind_int64(s, mark, number) : sqlite3_bind_null(s, mark));
}

void mark_real(sqlite3_stmt *s, int mark, Real real)
{
        marked(real.is_known ? sqlite3_bind_double(s, mark, real.number) : sqlite3_bind_null(s, mark));
}

void mark_text(sqlite3_stmt *s, int mark, Text text)
{
        marked(sqlite3_bind_text64(s, mark, text.data, text.len, SQLITE_STATIC, SQLITE_UTF8));
}

void mark_bytes(sqlite3_stmt *s, int mark, Text bytes)
{
        marked(sqlite3_bind_blob64(s, mark, bytes.data, bytes.len, SQLITE_STATIC));
}

static void values_bind(sqlite3_stmt *s, int mark, const BoundValue *values)
{
        for (const BoundValue *v = values; v && v->kind != BOUND_END; v++, mark++)
                if (v->kind == BOUND_TEXT)
                        mark_text(s, mark, v->text);
                else if (v->kind == BOUND_TIME)
                        mark_number(s, mark, v->integer);
                else
                        mark_integer(s, mark, v->integer);
}

int statement_step(Store *store, sqlite3_stmt *s)
{
        int code = sqlite3_step(s);
        if (code == SQLITE_ROW)
                return 1;
        int r = code == SQLITE_DONE ? 0 : store_failed(store, code);
        (void)sqlite3_reset(s); /* repeats the error of the step, which has been seen */
        return r;
}

int statement_change(Store *store, StatementId id, const void *row, const BoundValue *values)
{
        sqlite3_stmt *s = store->statements[id];
        int mark = 1;
        int r = row ? row_bind(store, s, store->tables[id], store->binds[id], row, &mark) : 0;
        if (r < 0)
                return r;
        values_bind(s, mark, values);
        r = statement_step(store, s);
        must(r <= 0);
        return r < 0 ? r : sqlite3_changes(store->db);
}

int statement_run(Store *store, StatementId id, const void *row, const BoundValue *values)
{
        int r = statement_change(store, id, row, values);
        return MIN_OF(r, 0);
}

int row_add(Store *store, StatementId id, void *row)
{
        const Column *number = store->tables[id]->columns;
        int r = statement_change(store, id, row, NULL);
        must(number->kind == COLUMN_NUMBER);
        if (r > 0)
                *(int64_t *)((char *)row + number->offset) = sqlite3_last_insert_rowid(store->db);
        return r;
}

/* Not more at once than there is memory for. */
static bool is_heavy(const Arena *arena)
{
        return arena_bytes(arena) >= (size_t)memory_share(32, 1 << 20, 64 << 20);
}

int rows_find(Store *store, StatementId id, const BoundValue *values, Arena *arena, void *ret_rows)
{
        sqlite3_stmt *s = store->statements[id];
        const Table *t = store->tables[id];
        char *rows = NULL;
        size_t count = 0, capacity = 0;
        int r;
        values_bind(s, 1, values);
        while ((r = statement_step(store, s)) > 0) {
                rows = arena_grow(arena, rows, count, &capacity, t->row_bytes);
                r = row_read(store, s, t, arena, rows + count++ * t->row_bytes);
                if (r < 0 || (t->is_large && is_heavy(arena)))
                        break;
        }
        (void)sqlite3_reset(s);
        if (r < 0)
                return r;
        memcpy(ret_rows, &rows, sizeof(rows));
        return (int)count;
}

int row_find(Store *store, StatementId id, const BoundValue *values, Arena *arena, void *ret)
{
        sqlite3_stmt *s = store->statements[id];
        const Table *t = store->tables[id];
        values_bind(s, 1, values);
        int r = statement_step(store, s);
        if (r <= 0)
                return r < 0 ? r : store_refuse(store, -ENOENT, "there is no such %s", t->row);
        memset(ret, 0, t->row_bytes);
        r = row_read(store, s, t, arena, ret);
        (void)sqlite3_reset(s);
        return r;
}

int number_find(Store *store, StatementId id, const BoundValue *values, int64_t otherwise, int64_t *ret)
{
        sqlite3_stmt *s = store->statements[id];
        values_bind(s, 1, values);
        int r = statement_step(store, s);
        if (r < 0)
                return r;
        bool is_there = r > 0 && sqlite3_column_type(s, 0) != SQLITE_NULL;
        *ret = is_there ? sqlite3_column_int64(s, 0) : otherwise;
        (void)sqlite3_reset(s);
        return 0;
}

/* ---- transactions ----------------------------------------------------------------------------------------------- */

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

int store_begin(Store *store)
{
        if (store->is_hurried)
                return 0;
        must(sqlite3_get_autocommit(store->db));
        if (store->is_reader)
                numbered_forget(store); /* others may have been added */
        int r = store_failure(store);
        if (r >= 0 && !store->is_reader)
                r = file_is_in_place(store);
        return r < 0 ? r : statement_run(store, STATEMENT_BEGIN, NULL, NULL);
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

int store_commit(Store *store)
{
        if (store->is_hurried)
                return 0;
        must(!sqlite3_get_autocommit(store->db));
        int r = figures_save(store);
        if (r >= 0)
                r = statement_run(store, STATEMENT_COMMIT, NULL, NULL);
        if (r < 0)
                return r;
        store->stored = store->figures;
        return log_keep_short(store);
}

/* Some errors (disk full, no memory) have ended the transaction already. */
void store_rollback(Store *store)
{
        char error[sizeof(store->error)];
        memcpy(error, store->error, sizeof(error)); /* why it is rolled back says more than how that went */
        if (!sqlite3_get_autocommit(store->db) && !store->is_hurried)
                (void)!statement_run(store, STATEMENT_ROLLBACK, NULL, NULL);
        memcpy(store->error, error, sizeof(error));
        store->figures = store->stored;
        store->case_next = 0;
        numbered_forget(store);
}

int store_end(Store *store, int r)
{
        if (r >= 0)
                r = store_commit(store);
        if (r < 0)
                store_rollback(store);
        return r;
}

int store_probe(Store *store, WallTime now)
{
        int r = figures_move(store, now);
        return r < 0 ? r : file_is_in_place(store);
}
