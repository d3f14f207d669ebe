#include "db/sqlite.h"
#include "store/internal.h"

#include <stdlib.h>

Store *store_new(const Driver *driver, const Store *writer)
{
        Store *store = calloc(1, sizeof(*store));
        must(store);
        store->numbered = name_cache_new();
        store->db = db_new(driver, store_tables, writer ? writer->db : NULL);
        store->db->userdata = store;
        store->counters = counters_new(store->db);
        return store;
}

Store *store_free(Store *store)
{
        if (store) {
                (void)db_free(store->db);
                (void)name_cache_free(store->numbered);
                free(store->counters);
                free(store);
        }
        return NULL;
}

int store_open_reader(Store *store, Store **ret)
{
        CLEANUP(store_freep) Store *reader = store_new(store->db->driver, store);
        const int r = store->db->driver->open_reader(store->db, reader->db);
        if (r < 0)
                return db_refuse(store->db, r, "%s", reader->db->error);
        *ret = steal(reader);
        return 0;
}

void store_set_time_limit(Store *reader, Span limit)
{
        reader->db->time_limit = limit;
}

void store_interrupt(Store *reader)
{
        reader->db->driver->interrupt(reader->db);
}

const char *store_error(const Store *store)
{
        return store->db->error;
}

int store_failure(Store *store)
{
        return db_check_fatal_error(store->db);
}

const char *store_path(const Store *store)
{
        return store->db->is_shared ? "" : sqlite_path(store->db);
}

Text store_library(Arena *arena)
{
        return arena_textf(arena, "SQLite %s", sqlite3_libversion());
}

/* ---- transactions, and the cached state that is committed or rolled back with them ---- */

static int shared_caches_refresh(Store *store)
{
        if (store->db->snapshot.others_wrote)
                numbered_doubt(store);
        const int r = counters_begin_shared(store);
        if (r < 0)
                store_rollback(store);
        return r;
}

int store_begin(Store *store)
{
        if (store->db->is_reader)
                numbered_forget(store); /* the writer may have added some */
        const int r = db_begin(store->db);
        return r >= 0 && store->db->is_shared ? shared_caches_refresh(store) : r;
}

int store_commit(Store *store)
{
        int r = counters_save(store);
        if (r >= 0)
                r = db_commit(store->db);
        if (r < 0)
                return r;
        counters_committed(store);
        return store->db->is_shared ? 0 : sqlite_log_limit(store->db);
}

void store_rollback(Store *store)
{
        db_rollback(store->db);
        counters_rolled_back(store);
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

int64_t store_doubt(const Store *store)
{
        return store->db->doubt;
}

bool store_was_committed(const Store *store, int64_t ticket)
{
        return db_was_committed(store->db, ticket);
}

bool store_is_shared(const Store *store)
{
        return store->db->is_shared;
}

StoreTurn store_turn(const Store *store)
{
        const DbSnapshot s = store->db->snapshot;
        return (StoreTurn){ s.number, s.others_wrote, s.now };
}

int store_peek(Store *store, StoreTurn *ret)
{
        DbSnapshot s;
        const int r = store->db->driver->peek(store->db, &s);
        if (r >= 0)
                *ret = (StoreTurn){ s.number, s.others_wrote, s.now };
        return r;
}

int store_probe(Store *store, WallTime now)
{
        StoreTurn turn;
        const int r = counters_refresh_overdue(store, now);
        return r < 0 ? r : store_peek(store, &turn);
}

int store_checkpoint(Store *store)
{
        const int r = db_check_fatal_error(store->db);
        return r < 0 || store->db->is_shared ? r : sqlite_checkpoint(store->db);
}

void store_ask_ahead(Store *store, bool is_asking)
{
        prefetch_phase_set(store->db, is_asking);
}

void store_prefetch_at_begin(Store *store, void (*ask)(void *userdata), void *userdata)
{
        store->db->asks_first = ask;
        store->db->asker = userdata;
}
