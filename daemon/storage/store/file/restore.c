/* A copy of the store made by a backup: is it whole, and how it takes the store's place. */
#include "db/sqlite.h"
#include "store/erasure_journal.h"
#include "store/file.h"
#include "store/schema.h"
#include "text/sink.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

typedef struct Restore {
        const char *path, *backup;
        const char *fresh, *aside; /* the new file until it is whole; the old one afterwards */
        Arena *arena;
        Text *message;
        Text journal;           /* of the replaced database */
        const char *unreadable; /* why that is missing or incomplete */
        Text key;               /* the backup's */
} Restore;

static int restore_refuse(const Restore *o, int error, const char *what, const char *why)
{
        *o->message = arena_textf(o->arena, "could not %s: %s. Nothing was changed", what, why);
        return error;
}

/* ---- is it whole ------------------------------------------------------------------------------------------------ */

static int damage_describe(int code, const char *file, const char *why, Arena *arena, Text *ret_message)
{
        if ((code & 0xff) == SQLITE_NOMEM) {
                *ret_message = arena_textf(arena, "could not check \"%s\": %s", file, why);
                return -ENOMEM;
        }
        *ret_message = arena_textf(arena, "\"%s\" is corrupt: %s", file, why);
        return (code & 0xff) == SQLITE_IOERR ? -EIO : (code & 0xff) == SQLITE_CANTOPEN ? -ENOENT : -EUCLEAN;
}

static int integrity_check(sqlite3 *db, const char *file, Arena *arena, Text *ret_message)
{
        Text verdict = TEXT_NONE;
        const int code = sql_ask(db, "PRAGMA integrity_check(1)", arena, &verdict);
        if (code == SQLITE_OK && text_is(verdict, "ok"))
                return 0;
        return damage_describe(code, file, code == SQLITE_OK ? verdict.data : sqlite3_errmsg(db), arena, ret_message);
}

static int copy_check(sqlite3 *db, const char *file, Arena *arena, Text *ret_message)
{
        Text id = TEXT_NONE, version = TEXT_NONE;
        int64_t number = 0;
        int code = sql_ask(db, "PRAGMA application_id", arena, &id);
        if (code == SQLITE_OK)
                code = sql_ask(db, "PRAGMA user_version", arena, &version);
        if (code == SQLITE_OK && (!text_integer(id, &number) || number != STORE_APPLICATION_ID)) {
                *ret_message = arena_textf(arena, "\"%s\" is not a closedloopd backup", file);
                return -EUCLEAN;
        }
        if (code == SQLITE_OK && text_integer(version, &number) && number > schema_version) {
                *ret_message = arena_textf(arena,
                                           "\"%s\" was made by a newer closedloopd: its schema version is %lld, but "
                                           "this release supports only versions up to %d",
                                           file, (long long)number, schema_version);
                return -EPROTO;
        }
        if (code != SQLITE_OK)
                return damage_describe(code, file, sqlite3_errmsg(db), arena, ret_message);
        return integrity_check(db, file, arena, ret_message);
}

/* name: what it is called to people */
static int copy_verify(const char *file, const char *name, Arena *arena, Text *ret_message)
{
        sqlite3 *db = NULL;
        sqlite_library_configure();
        if (access(file, R_OK) < 0) {
                *ret_message = arena_textf(arena, "could not read \"%s\": %s", name, strerror(errno));
                return -errno;
        }
        int r = -EIO;
        if (sqlite3_open_v2(file, &db, SQLITE_OPEN_READONLY | SQLITE_OPEN_NOMUTEX, NULL) == SQLITE_OK)
                r = copy_check(db, name, arena, ret_message);
        else
                *ret_message = arena_textf(arena, "could not read \"%s\": %s", name, sqlite3_errmsg(db));
        (void)sqlite3_close(db);
        return r;
}

int store_verify(const char *file, Arena *arena, Text *ret_message)
{
        return copy_verify(file, file, arena, ret_message);
}

/* ---- in its place ----------------------------------------------------------------------------------------------- */

/* Where SQLite locks; see "os.h" there: 512 bytes from 1 GiB on. */
static bool is_held(const char *path)
{
        struct flock lock = { .l_type = F_WRLCK, .l_whence = SEEK_SET, .l_start = 0x40000000, .l_len = 512 };
        int fd = open(path, O_RDONLY | O_CLOEXEC);
        if (fd < 0)
                return false;
        bool held = fcntl(fd, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
        (void)close(fd);
        return held;
}

/* SQLite would create a missing log even for a reader, unless it is told that the file is immutable. An existing log is
 * read without locks and shared memory, and is neither checkpointed nor deleted. */
static int untouched_open(const char *path, Arena *arena, sqlite3 **ret)
{
        const bool has_log = access(arena_textf(arena, "%s-wal", path).data, F_OK) == 0;
        const Text uri = arena_join(arena, TEXT("file:"), sink_url(arena, text_from(path)),
                                    has_log ? TEXT("") : TEXT("?immutable=1"));
        int code = sqlite3_open_v2(uri.data, ret, SQLITE_OPEN_READONLY | SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_URI,
                                   "unix-none");
        if (code == SQLITE_OK)
                code = sqlite3_db_config(*ret, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, NULL);
        return code == SQLITE_OK ? sqlite3_exec(*ret, "PRAGMA locking_mode = EXCLUSIVE", NULL, NULL, NULL) : code;
}

static bool was_modified_since(const char *path, const struct stat *before)
{
        struct stat now;
        if (stat(path, &now) < 0)
                return true;
        return now.st_mtim.tv_sec != before->st_mtim.tv_sec || now.st_mtim.tv_nsec != before->st_mtim.tv_nsec;
}

int store_verify_stopped(const char *path, Arena *arena, Text *reterr_message)
{
        struct stat before;
        const bool needs_rollback = access(arena_textf(arena, "%s-journal", path).data, F_OK) == 0;
        if (stat(path, &before) < 0 || needs_rollback || is_held(path))
                return 0;

        sqlite3 *db = NULL;
        sqlite_library_configure();
        const int code = untouched_open(path, arena, &db);
        const int r = code == SQLITE_OK ? integrity_check(db, path, arena, reterr_message)
                                        : damage_describe(code, path, sqlite3_errmsg(db), arena, reterr_message);
        (void)sqlite3_close(db);
        if (r >= 0)
                return 1;
        /* A lock would have kept a daemon from starting meanwhile. Without one, its writes can look like damage. */
        const bool is_unreliable = r == -ENOENT || is_held(path) || was_modified_since(path, &before);
        return is_unreliable ? 0 : r;
}

static int bytes_copy(int from, int to)
{
        ssize_t n;
        while ((n = sendfile(to, from, NULL, 1 << 24)) > 0)
                ;
        return n < 0 || fsync(to) < 0 ? -errno : 0;
}

/* It belongs to whom the folder belongs: root may do this for the service. */
static int fresh_make(const Restore *o)
{
        struct stat folder;
        if (stat(folder_of(o->path, o->arena), &folder) < 0)
                return restore_refuse(o, -errno, "read the database's directory", strerror(errno));
        int from = open(o->backup, O_RDONLY | O_CLOEXEC);
        if (from < 0)
                return restore_refuse(o, -errno, "read the backup", strerror(errno));
        (void)unlink(o->fresh);
        int to = open(o->fresh, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
        int r = to < 0 ? -errno : 0;
        if (r == 0 && geteuid() == 0 && fchown(to, folder.st_uid, (gid_t)-1) < 0)
                r = -errno;
        if (r == 0)
                r = bytes_copy(from, to);
        (void)close(from);
        if (to >= 0)
                (void)close(to);
        return r < 0 ? restore_refuse(o, r, "copy the backup", strerror(-r)) : 0;
}

/* The database is left as it is: this VFS takes no locks and creates no shared memory file. If the file is itself a restored
 * backup that never ran, it knows nothing of the time since, so its keys must not suggest that. */
static void replaced_read(Restore *o)
{
        static const char *const PARTS[] = {
                JOURNAL_KEYS " AND NOT EXISTS (SELECT 1 FROM meta WHERE key = '" STORE_BACKUP_KEY "')",
                "SELECT value AS text FROM meta WHERE key = '" STORE_REPLACED_JOURNAL "'",
                JOURNAL_ERASURES,
                JOURNAL_ADDRESSES,
        };
        sqlite3 *db = NULL;
        if (sqlite3_open_v2(o->path, &db, SQLITE_OPEN_READONLY | SQLITE_OPEN_NOMUTEX, "unix-none") == SQLITE_OK)
                (void)sqlite3_exec(db, "PRAGMA locking_mode = EXCLUSIVE", NULL, NULL, NULL);
        for (size_t i = 0; i < COUNT_OF(PARTS); i++) {
                Text lines = TEXT_NONE;
                const Text sql = arena_textf(o->arena, "SELECT group_concat(text, char(10)) FROM (%s)", PARTS[i]);
                const int code = sql_ask(db, sql.data, o->arena, &lines);
                if (code != SQLITE_OK && code != SQLITE_ERROR) /* the latter: an earlier schema lacks the table */
                        o->unreadable = sqlite3_errstr(code);
                if (lines.data)
                        o->journal = arena_join(o->arena, o->journal, lines, TEXT("\n"));
        }
        (void)sqlite3_close(db);
}

/* Backups of releases up to 0.2.0, and other copies, do not say that they are one. */
static int fresh_mark(Restore *o)
{
        sqlite3 *db = NULL;
        char *sql = sqlite3_mprintf("INSERT OR IGNORE INTO meta VALUES ('" STORE_BACKUP_KEY "', '0');"
                                    "INSERT OR REPLACE INTO meta SELECT '" STORE_REPLACED_JOURNAL "', %Q WHERE %d",
                                    o->journal.data, o->journal.len > 0);
        must(sql != NULL);
        int code = sqlite3_open_v2(o->fresh, &db, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX, NULL);
        if (code == SQLITE_OK)
                code = sqlite3_exec(db, sql, NULL, NULL, NULL);
        if (code == SQLITE_OK)
                code = sql_ask(db, "SELECT value FROM meta WHERE key = 'reply_key'", o->arena, &o->key);
        const int r = code == SQLITE_OK ? 0 : restore_refuse(o, -EIO, "write to the copy", sqlite3_errmsg(db));
        sqlite3_free(sql);
        (void)sqlite3_close(db);
        return r;
}

/* A journal without the backup's key belongs to another database, such as the empty one of a first start. */
static bool journal_continues(const Restore *o, Text journal)
{
        return o->key.len > 0 && journal.len > 0 && memmem(journal.data, journal.len, o->key.data, o->key.len);
}

static Text erasures_describe(const Restore *o, bool had_database, Text file_journal)
{
        if (!o->unreadable && journal_continues(o, o->journal))
                return TEXT("Erasures and unsubscriptions were carried over and will be applied before anything is "
                            "sent");
        const Text why = !had_database   ? TEXT("there was no database")
                         : o->unreadable ? arena_textf(o->arena, "the previous database cannot be read (%s)", o->unreadable)
                                         : TEXT("the previous database is not a later state of this backup");
        if (journal_continues(o, file_journal))
                return arena_textf(o->arena,
                                   "Because " TEXT_F ", erasures and unsubscriptions are taken from the journal in "
                                   "\"%s.in-force\" before anything is sent. If that journal is itself an older "
                                   "copy, repeat the later erasures before you start the service, using closedloopd "
                                   "--forget LIST",
                                   TEXT_ARG(why), o->path);
        return arena_textf(o->arena,
                           "WARNING: erasures and unsubscriptions since the backup could not be carried over, because " TEXT_F
                           ". Reps may be told to call erased customers. Before you start the service, write the time and ID "
                           "from each receipt into a file, one per line, and run closedloopd --forget FILE",
                           TEXT_ARG(why));
}

/* The log first: it must never meet the new file. The name of the store is there all the time. */
static int fresh_take_place(const Restore *o)
{
        const char *log = arena_textf(o->arena, "%s-wal", o->path).data;
        const char *log_aside = arena_textf(o->arena, "%s-wal", o->aside).data;
        const char *journal = arena_textf(o->arena, "%s-journal", o->path).data;
        const char *journal_aside = arena_textf(o->arena, "%s-journal", o->aside).data;
        if (link(o->path, o->aside) < 0 && errno != ENOENT)
                return restore_refuse(o, -errno, "keep the old database", strerror(errno));
        if ((rename(log, log_aside) < 0 && errno != ENOENT) || (rename(journal, journal_aside) < 0 && errno != ENOENT))
                return restore_refuse(o, -errno, "keep the old database's log", strerror(errno));
        if (rename(o->fresh, o->path) < 0)
                return restore_refuse(o, -errno, "move the backup into place", strerror(errno));
        return store_folder_sync(o->path);
}

int store_restore(const char *path, const char *backup, Text journal, WallTime now, Arena *arena, Text *ret_message)
{
        char when[ISO8601_BYTES];
        Text stamp = wall_format(now, when);
        stamp.len = MIN_OF(stamp.len, sizeof("2026-11-22T17:05:00") - 1);
        Restore o = { .path = path,
                      .backup = backup,
                      .fresh = arena_textf(arena, "%s.restoring", path).data,
                      .aside = arena_textf(arena, "%s.before-" TEXT_F, path, TEXT_ARG(stamp)).data,
                      .arena = arena,
                      .message = ret_message };
        if (is_held(path))
                return restore_refuse(
                        &o, -EBUSY, "restore",
                        "the database is locked by a running closedloopd; run systemctl stop closedloopd first");
        int r = fresh_make(&o);
        if (r >= 0) {
                r = copy_verify(o.fresh, backup, arena, ret_message);
                if (r < 0)
                        *ret_message = arena_textf(arena, TEXT_F ". Nothing was changed", TEXT_ARG(*ret_message));
        }
        const bool had_database = access(path, F_OK) == 0;
        if (r >= 0 && had_database)
                replaced_read(&o);
        if (r >= 0)
                r = fresh_mark(&o);
        if (r >= 0)
                r = fresh_take_place(&o);
        if (r < 0) {
                (void)unlink(o.fresh);
                return r;
        }
        const Text kept = had_database ? arena_textf(arena, "; the previous database is kept for 30 days as \"%s\"", o.aside) : TEXT("");
        *ret_message = arena_textf(arena,
                                   "restored the database \"%s\" from \"%s\"" TEXT_F ". "
                                   "Responses since the backup will be read from Kafka again. Cases that staff have "
                                   "opened manually since then must be entered again.\n" TEXT_F,
                                   path, backup, TEXT_ARG(kept), TEXT_ARG(erasures_describe(&o, had_database, journal)));
        return 0;
}
