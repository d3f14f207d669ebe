/* What does not depend on the backend. */
#include "backend.h"

#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/vfs.h>

Store *store_new(const Driver *driver, const Store *writer)
{
        Store *store = calloc(1, sizeof(*store));
        must(store);
        store->driver = driver;
        store->is_reader = writer != NULL;
        store->failure = writer ? writer->failure : calloc(1, sizeof(Failure));
        must(store->failure);
        store->scratch = arena_new(16384);
        store->numbered_memory = arena_new(1024);
        return store;
}

int store_open_reader(Store *store, Store **ret)
{
        CLEANUP(store_freep) Store *reader = store_new(store->driver, store);
        int r = store->driver->open_reader(store, reader);
        if (r < 0)
                return store_refuse(store, r, "%s", reader->error);
        shelf_open(store, reader);
        *ret = steal(reader);
        return 0;
}

void store_interrupt(Store *reader)
{
        reader->driver->interrupt(reader);
        shelf_interrupt(reader->shelf);
}

Store *store_free(Store *store)
{
        if (!store)
                return NULL;
        shelf_free(store->shelf);
        store->driver->close(store);
        (void)arena_free(store->scratch);
        (void)arena_free(store->numbered_memory);
        if (!store->is_reader)
                free(store->failure);
        free(store);
        return NULL;
}

int (*store_statfs)(const char *path, struct statfs *ret) = statfs;

double disk_free_bytes(const char *path)
{
        struct statfs disk;
        return store_statfs(path, &disk) == 0 ? (double)disk.f_bavail * (double)disk.f_bsize : NAN;
}

/* ---- errors ------------------------------------------------------------------------------------------------------ */

/* After a failed sync the system may have dropped what it could not write, and the next one seems to succeed; in a
 * damaged file every write can destroy more. So nothing is written any more, not even the log at the end: a start reads
 * what the disk really has. */
void store_leave(Store *store, int error)
{
        Failure *f = store->failure;
        if (atomic_exchange(&f->is_claimed, true))
                return;
        memcpy(f->words, store->error, sizeof(f->words));
        atomic_store(&f->error, error);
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

const char *store_error(const Store *store)
{
        return store->error;
}

/* ---- rows -------------------------------------------------------------------------------------------------------- */

const char *gap_why_text(GapWhy why)
{
        static const char *const texts[GAP_WHY_MAX] = { [GAP_EXPIRED] = "expired", [GAP_SKIPPED] = "skipped" };
        must(why < GAP_WHY_MAX);
        return texts[why];
}

const char *dead_letter_state_text(DeadLetterState state)
{
        static const char *const texts[DEAD_LETTER_STATE_MAX] = {
                [DEAD_LETTER_KEPT] = "kept",           [DEAD_LETTER_PENDING] = "pending",
                [DEAD_LETTER_PUBLISHED] = "published", [DEAD_LETTER_REPLAYED] = "replayed",
                [DEAD_LETTER_LEFT] = "left",
        };
        must(state < DEAD_LETTER_STATE_MAX);
        return texts[state];
}

void dead_letter_erase(DeadLetterRow *row, Arena *arena)
{
        const char *quote = memchr(row->reason.data, '"', row->reason.len);
        if (quote)
                row->reason =
                        arena_textf(arena, "%.*s" WORDS_ERASED, (int)(quote - row->reason.data), row->reason.data);
        row->key = row->value = row->headers = TEXT_NONE;
}
