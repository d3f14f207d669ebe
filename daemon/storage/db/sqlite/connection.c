/* Opens connections to SQLite. */
#include "db/sqlite.h"

#include <stdlib.h>

#include "base/beside.h"

/* These apply before the first access, because the page size cannot be changed later. The file's schema is never
 * trusted. synchronous = EXTRA syncs like FULL, since an alert may be sent only after its case is on disk. It also
 * syncs the folder when the journal of a new file is removed: a journal that reappeared after a power cut would undo
 * all later writes. secure_delete and wipe.c make sure that an erased response leaves no bytes behind. */
static const char SETTINGS[] = "PRAGMA page_size = 8192;"
                               "PRAGMA cache_size = -8192;"
                               "PRAGMA synchronous = EXTRA;"
                               "PRAGMA foreign_keys = ON;"
                               "PRAGMA trusted_schema = OFF;"
                               "PRAGMA cell_size_check = ON;"
                               "PRAGMA mmap_size = 0;"
                               "PRAGMA temp_store = MEMORY;"
                               "PRAGMA secure_delete = ON;"
                               "PRAGMA journal_size_limit = 67108864;";
static const char READER_SETTINGS[] = "PRAGMA query_only = ON;"
                                      "PRAGMA cache_size = -2048;"
                                      "PRAGMA trusted_schema = OFF;"
                                      "PRAGMA cell_size_check = ON;"
                                      "PRAGMA mmap_size = 0;"
                                      "PRAGMA temp_store = MEMORY;"
                                      "PRAGMA busy_timeout = 1000;";

/* These options apply to the whole process: only one thread at a time uses a connection, memory statistics are off,
 * and a path that begins with "file:" is not read as a URI.
 * With the "unix-excl" VFS the process locks the file exclusively until it exits, which keeps out a second daemon
 * and a stray sqlite3. Its own connections coordinate in memory, without system calls. */
void sqlite_library_configure(void)
{
        static bool is_configured;
        if (is_configured)
                return;
        is_configured = true;
        /* SQLite can be configured only while it is shut down, and a test may have used it. */
        (void)sqlite3_shutdown();
        must(sqlite3_config(SQLITE_CONFIG_MULTITHREAD) == SQLITE_OK);
        must(sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0) == SQLITE_OK);
        must(sqlite3_config(SQLITE_CONFIG_URI, 0) == SQLITE_OK);
        must(sqlite3_vfs_register(sqlite3_vfs_find("unix-excl"), 1) == SQLITE_OK);
}

int sql_ask(sqlite3 *handle, const char *sql, Arena *arena, Text *ret)
{
        sqlite3_stmt *s = NULL;
        int code = sqlite3_prepare_v2(handle, sql, -1, &s, NULL);
        if (code == SQLITE_OK)
                code = sqlite3_step(s);
        *ret = code == SQLITE_ROW ? arena_text(arena, text_from((const char *)sqlite3_column_text(s, 0))) : TEXT_NONE;
        (void)sqlite3_finalize(s);
        return code == SQLITE_ROW || code == SQLITE_DONE ? SQLITE_OK : code;
}

static int on_wal_commit(void *userdata, sqlite3 *handle UNUSED, const char *name UNUSED, int frames)
{
        Db *db = userdata;
        if (frames <= db->sqlite->log_copied) /* SQLite has restarted the WAL. */
                db->sqlite->log_copied = 0;
        db->sqlite->log_frames = frames - db->sqlite->log_copied;
        return SQLITE_OK;
}

static int connection_open(const char *path, sqlite3 **handle)
{
        sqlite_library_configure();
        int code = sqlite3_open_v2(path, handle, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_EXRESCODE,
                                   NULL);
        (void)sqlite3_db_config(*handle, SQLITE_DBCONFIG_DEFENSIVE, 1, NULL);
        (void)sqlite3_db_config(*handle, SQLITE_DBCONFIG_DQS_DDL, 0, NULL);
        (void)sqlite3_db_config(*handle, SQLITE_DBCONFIG_DQS_DML, 0, NULL);
        return code;
}

int sqlite_connect(Db *db, const char *path)
{
        db->sqlite = calloc(1, sizeof(Sqlite));
        must(db->sqlite);
        int code = connection_open(path, &db->sqlite->handle);
        if (code == SQLITE_OK)
                code = sqlite3_exec(db->sqlite->handle, SETTINGS, NULL, NULL, NULL);
        if (code == SQLITE_OK) /* the first access, which fails if the file is no database */
                code = sqlite3_exec(db->sqlite->handle, "PRAGMA journal_mode = WAL", NULL, NULL, NULL);
        if (code != SQLITE_OK)
                return code;
        (void)sqlite3_wal_hook(db->sqlite->handle, on_wal_commit, db);
        return blanking_start(db);
}

static int reader_yield(void *userdata UNUSED)
{
        give_way();
        return 0;
}

/* A reader is not opened with SQLITE_OPEN_READONLY, because SQLite would then lock the file separately and release
 * the process's lock. A reader must never checkpoint: before SQLite 3.51.3, two connections that checkpoint can lose
 * committed data. */
static int reader_open(const Db *db, sqlite3 **handle)
{
        int code = connection_open(sqlite_path(db), handle);
        (void)sqlite3_db_config(*handle, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, NULL);
        if (code == SQLITE_OK)
                sqlite3_progress_handler(*handle, 2000, reader_yield, NULL); /* 2,000 VM steps read about 50 cases. */
        return code == SQLITE_OK ? sqlite3_exec(*handle, READER_SETTINGS, NULL, NULL, NULL) : code;
}

int sqlite_open_reader(const Db *db, Db *reader)
{
        reader->sqlite = calloc(1, sizeof(Sqlite));
        must(reader->sqlite);
        int code = reader_open(db, &reader->sqlite->handle);
        if (code == SQLITE_OK)
                code = reader_open(db, &reader->sqlite->copied);
        if (code == SQLITE_OK) /* a backup reads each page once */
                code = sqlite3_exec(reader->sqlite->copied, "PRAGMA cache_size = -128", NULL, NULL, NULL);
        return code == SQLITE_OK ? sqlite_prepare(reader) : sqlite_failed(reader, code);
}
