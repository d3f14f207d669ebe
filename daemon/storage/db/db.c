#include "db/db.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

#include "db/prefetch.h"

Db *db_new(const Driver *driver, const Table *tables, const Db *writer)
{
        Db *db = malloc(sizeof(*db));
        must(db);
        *db = (Db){
                .driver = driver,
                .tables = tables,
                .bindings = calloc(STATEMENTS_MAX, sizeof(Binding)),
                .scratch = arena_new(16384),
                .is_reader = writer != NULL,
                .failure = writer ? writer->failure : calloc(1, sizeof(Failure)),
        };
        must(db->bindings && db->failure);
        return db;
}

Db *db_free(Db *db)
{
        if (!db)
                return NULL;
        db->driver->close(db);
        (void)arena_free(db->scratch);
        if (!db->is_reader)
                free(db->failure);
        free(db->bindings);
        free(db);
        return NULL;
}

int db_begin(Db *db)
{
        must(!db->has_begun && !db->ahead);
        int r = db_check_fatal_error(db);
        if (r >= 0)
                r = db->driver->begin(db);
        db->asks_first = NULL;
        db->has_begun = r >= 0;
        return r;
}

int db_commit(Db *db)
{
        must(db->has_begun);
        const int r = db->driver->commit(db);
        db->has_begun = false;
        if (r >= 0)
                ahead_end(db);
        return r;
}

void db_rollback(Db *db)
{
        char error[sizeof(db->error)];
        memcpy(error, db->error, sizeof(error));
        db->driver->rollback(db);
        memcpy(db->error, error, sizeof(error));
        db->has_begun = false;
        ahead_end(db);
}

bool db_was_committed(const Db *db, int64_t ticket)
{
        for (size_t i = 0; i < db->committed_after_all.count; i++)
                if (db->committed_after_all.items[i] == ticket)
                        return true;
        return false;
}

int db_refuse(Db *db, int error, const char *format, ...)
{
        va_list args;
        va_start(args, format);
        (void)vsnprintf(db->error, sizeof(db->error), format, args);
        va_end(args);
        return error;
}

/* After a failed fsync the kernel may have dropped the pages that it could not write, and the next fsync seems to
 * succeed. In a damaged file, every write can destroy more. So nothing more is written, not even the final
 * checkpoint, and the next start reads what the disk really has. */
void db_leave(Db *db, int error)
{
        Failure *f = db->failure;
        if (atomic_exchange(&f->is_claimed, true))
                return;
        memcpy(f->words, db->error, sizeof(f->words));
        atomic_store(&f->error, error);
}

int db_damaged(Db *db, const char *format, ...)
{
        va_list args;
        va_start(args, format);
        (void)vsnprintf(db->error, sizeof(db->error), format, args);
        va_end(args);
        db_leave(db, -EUCLEAN);
        return -EUCLEAN;
}

int db_check_fatal_error(Db *db)
{
        int error = atomic_load(&db->failure->error);
        return error < 0 ? db_refuse(db, error, "%s", db->failure->words) : 0;
}
