/* A copy of the whole store while it is in use: of the moment at which it began, over a connection that nothing else uses.
 * What is written meanwhile stays in the log, which therefore grows until the copy is there. */
#include "db/sqlite.h"
#include "store/file.h"
#include "store/schema.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/clock.h"

enum {
        STEP_PAGES = 32,         /* 256 KiB: a commit that comes behind it on the disk waits half a millisecond */
        LOG_BYTES_MAX = 1 << 30, /* then it gives up: a disk is not to be filled by its backup */
};

struct StoreCopy {
        Store *store;
        char *part; /* the file until it is finished */
        sqlite3 *to;
        sqlite3_backup *backup;
        WallTime began_at;
        int64_t wal_bytes; /* at the start; after a long read, the file shrinks only gradually */
        int fd;            /* of the same file; -1: it is not made */
};

static int copy_failed(StoreCopy *copy, int code)
{
        const char *why = copy->to ? sqlite3_errmsg(copy->to) : sqlite3_errstr(code);
        return db_refuse(copy->store->db, (code & 0xff) == SQLITE_FULL ? -ENOSPC : -EIO, "%s: %s", copy->part, why);
}

/* Without a journal, and synced by us: what is not finished is thrown away. */
static int copy_open(StoreCopy *copy)
{
        int fd = open(copy->part, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW, 0600);
        if (fd < 0)
                return db_refuse(copy->store->db, -errno, "%s: %s%s", copy->part, strerror(errno),
                                 errno == EEXIST ? "; remove this file, which was left by an interrupted backup" : "");
        copy->fd = fd;
        int code = sqlite3_open_v2(copy->part, &copy->to, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX, NULL);
        if (code == SQLITE_OK)
                code = sqlite3_exec(copy->to,
                                    "PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = OFF;"
                                    "PRAGMA synchronous = OFF",
                                    NULL, NULL, NULL);
        if (code != SQLITE_OK)
                return copy_failed(copy, code);
        /* the moment begins with the first look */
        code = sqlite3_exec(copy->store->db->sqlite->copied, "BEGIN; SELECT one FROM figure", NULL, NULL, NULL);
        if (code != SQLITE_OK)
                return db_refuse(copy->store->db, -EIO, "%s", sqlite3_errmsg(copy->store->db->sqlite->copied));
        copy->backup = sqlite3_backup_init(copy->to, "main", copy->store->db->sqlite->copied, "main");
        return copy->backup ? 0 : copy_failed(copy, sqlite3_errcode(copy->to));
}

int store_copy_begin(Store *store, const char *file, StoreCopy **ret)
{
        if (access(file, F_OK) == 0)
                return db_refuse(store->db, -EEXIST, "%s already exists", file);
        CLEANUP(store_copy_freep) StoreCopy *copy = calloc(1, sizeof(*copy));
        must(copy);
        copy->store = store;
        copy->began_at = clock_wall();
        copy->fd = -1;
        must(asprintf(&copy->part, "%s.part", file) > 0);
        int r = copy_open(copy);
        if (r < 0)
                return r;
        copy->wal_bytes = sqlite_wal_bytes(store->db->sqlite->copied);
        *ret = steal(copy);
        return 0;
}

static void moment_end(const StoreCopy *copy)
{
        if (!sqlite3_get_autocommit(copy->store->db->sqlite->copied))
                (void)sqlite3_exec(copy->store->db->sqlite->copied, "ROLLBACK", NULL, NULL, NULL);
}

/* A file of its own, for whoever opens it: no write-ahead log. */
static int copy_finish(StoreCopy *copy)
{
        int code = sqlite3_backup_finish(copy->backup);
        copy->backup = NULL;
        moment_end(copy);
        char sql[160];
        (void)snprintf(sql, sizeof(sql),
                       "PRAGMA journal_mode = DELETE; INSERT OR REPLACE INTO meta VALUES ('" STORE_BACKUP_KEY
                       "', '%lld')",
                       (long long)copy->began_at.us);
        if (code == SQLITE_OK)
                code = sqlite3_exec(copy->to, sql, NULL, NULL, NULL);
        if (code == SQLITE_OK)
                code = sqlite3_close(copy->to);
        if (code != SQLITE_OK)
                return copy_failed(copy, code);
        copy->to = NULL;
        int r = fsync(copy->fd) < 0 ? -errno : 0;
        return r < 0 ? db_refuse(copy->store->db, r, "%s: %s", copy->part, strerror(-r)) : 0;
}

int store_copy_step(StoreCopy *copy, int *ret_percent)
{
        if (sqlite_wal_bytes(copy->store->db->sqlite->copied) > MAX_OF(copy->wal_bytes, (int64_t)LOG_BYTES_MAX))
                return db_refuse(
                        copy->store->db, -EAGAIN,
                        "%s: the write-ahead log exceeds 1 GiB and is growing. Make the backup at a quieter time "
                        "or on a faster disk",
                        copy->part);
        int code = sqlite3_backup_step(copy->backup, STEP_PAGES);
        /* or the next turn's commit would wait for all that the system has put off writing */
        if ((code == SQLITE_OK || code == SQLITE_DONE) && fdatasync(copy->fd) < 0)
                code = SQLITE_IOERR_FSYNC;
        if (code == SQLITE_DONE) {
                *ret_percent = 100;
                return copy_finish(copy);
        }
        if (code != SQLITE_OK)
                return copy_failed(copy, code);
        int total = sqlite3_backup_pagecount(copy->backup), left = sqlite3_backup_remaining(copy->backup);
        *ret_percent = MIN_OF(99, (int)(100 * (int64_t)(total - left) / MAX_OF(total, 1)));
        return 0;
}

const char *store_copy_part(const StoreCopy *copy)
{
        return copy->part;
}

int store_copy_publish(StoreCopy *copy, const char *file, int64_t *ret_bytes)
{
        struct stat info;
        int r = stat(copy->part, &info) < 0 || link(copy->part, file) < 0 ? -errno : store_folder_sync(file);
        if (r < 0)
                return db_refuse(copy->store->db, r, "%s: %s", file, strerror(-r));
        *ret_bytes = info.st_size;
        return 0;
}

StoreCopy *store_copy_free(StoreCopy *copy)
{
        if (!copy)
                return NULL;
        (void)sqlite3_backup_finish(copy->backup);
        moment_end(copy);
        (void)sqlite3_close(copy->to);
        if (copy->fd >= 0) {
                (void)close(copy->fd);
                (void)unlink(copy->part);
        }
        free(copy->part);
        free(copy);
        return NULL;
}
