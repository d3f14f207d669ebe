/* A commit goes into the write-ahead log in one piece. SQLite writes each page and its header apart, some forty calls to the
 * system for one alert, each of which meets the disk's blocks askew.
 * Nothing is gathered beyond a sync, and SQLite syncs before other connections may see a commit. What could not be written is
 * reported by a later call than SQLite expects, so no sync succeeds from then on until the transaction is rolled back. */
#include "sqlite.h"

#include <stdlib.h>

enum {
        GATHER_BYTES = 124 * 1024 /* SQLite writes less than 128 KiB at a time */
};

typedef struct Gathering {
        sqlite3_io_methods methods; /* first: the file points here */
        const sqlite3_io_methods *plain;
        sqlite3_int64 offset;
        int count, code;
        char bytes[GATHER_BYTES];
} Gathering;

static Gathering *gathering_of(const sqlite3_file *file)
{
        return (Gathering *)(uintptr_t)file->pMethods;
}

static int gathered_write(sqlite3_file *file)
{
        Gathering *g = gathering_of(file);
        const int count = g->count;
        g->count = 0;
        if (count > 0 && g->code == SQLITE_OK)
                g->code = g->plain->xWrite(file, g->bytes, count, g->offset);
        return g->code;
}

/* What was gathered, then this call. */
#define AFTER_GATHERED(file, method, ...)                                                          \
        ({                                                                                         \
                int code_ = gathered_write(file);                                                  \
                code_ == SQLITE_OK ? gathering_of(file)->plain->method(file, __VA_ARGS__) : code_; \
        })

static int log_write(sqlite3_file *file, const void *bytes, int count, sqlite3_int64 offset)
{
        Gathering *g = gathering_of(file);
        must(count <= GATHER_BYTES); /* the largest page has 64 KiB */
        int code =
                offset == g->offset + g->count && g->count + count <= GATHER_BYTES ? SQLITE_OK : gathered_write(file);
        if (code != SQLITE_OK)
                return code;
        g->offset = offset - g->count;
        memcpy(g->bytes + g->count, bytes, (size_t)count);
        g->count += count;
        return SQLITE_OK;
}

static int log_read(sqlite3_file *file, void *bytes, int count, sqlite3_int64 offset)
{
        const Gathering *g = gathering_of(file);
        bool is_gathered = g->count > 0 && offset < g->offset + g->count && offset + count > g->offset;
        return is_gathered ? AFTER_GATHERED(file, xRead, bytes, count, offset)
                           : g->plain->xRead(file, bytes, count, offset);
}

static int log_truncate(sqlite3_file *file, sqlite3_int64 size)
{
        return AFTER_GATHERED(file, xTruncate, size);
}

static int log_sync(sqlite3_file *file, int flags)
{
        return AFTER_GATHERED(file, xSync, flags);
}

static int log_size(sqlite3_file *file, sqlite3_int64 *ret)
{
        return AFTER_GATHERED(file, xFileSize, ret);
}

void gathering_start(Store *store)
{
        sqlite3_file *file = NULL;
        (void)sqlite3_file_control(store->db, "main", SQLITE_FCNTL_JOURNAL_POINTER, &file);
        if (!file || !file->pMethods || !*store_path(store))
                return;
        Gathering *g = store->gathering = calloc(1, sizeof(*g));
        must(g);
        g->plain = file->pMethods;
        g->methods = *g->plain;
        g->methods.xWrite = log_write;
        g->methods.xRead = log_read;
        g->methods.xTruncate = log_truncate;
        g->methods.xSync = log_sync;
        g->methods.xFileSize = log_size;
        file->pMethods = &g->methods;
}

void gathering_drop(Store *store)
{
        if (store->gathering)
                store->gathering->count = store->gathering->code = 0;
}
