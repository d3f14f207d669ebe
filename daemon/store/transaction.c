/* Transactions, and what of the store's memory stands and falls with them. */
#include "backend.h"

/* The driver has brought the figures. */
static int shared_begin(Store *store)
{
        const WallTime probed_at = store->probed_at;
        if (store->turn.others_wrote) {
                store->case_next = 0;
                numbered_doubt(store);
        }
        store->probed_at = WALL_NONE;
        int r = wall_is_set(probed_at) ? figures_move(store, probed_at) : 0;
        if (r < 0)
                store_rollback(store);
        return r;
}

int store_begin(Store *store)
{
        must(!store->has_begun && !store->ahead);
        if (store->is_reader) {
                numbered_forget(store); /* others may have been added */
                shelf_begin(store->shelf);
        }
        int r = store_failure(store);
        if (r >= 0)
                r = store->driver->begin(store);
        store->asks_first = NULL;
        store->has_begun = r >= 0;
        return r >= 0 && store->is_shared ? shared_begin(store) : r;
}

int store_commit(Store *store)
{
        must(store->has_begun);
        int r = figures_save(store);
        if (r >= 0)
                r = store->driver->commit(store);
        store->has_begun = false;
        if (r < 0)
                return r;
        store->stored = store->figures;
        ahead_end(store);
        return 0;
}

void store_rollback(Store *store)
{
        char error[sizeof(store->error)];
        memcpy(error, store->error, sizeof(error)); /* why it is rolled back says more than how that went */
        store->driver->rollback(store);
        memcpy(store->error, error, sizeof(error));
        store->has_begun = false;
        ahead_end(store);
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

int64_t store_doubt(const Store *store)
{
        return store->doubt;
}

bool store_was_committed(const Store *store, int64_t ticket)
{
        for (size_t i = 0; i < store->committed_after_all.count; i++)
                if (store->committed_after_all.items[i] == ticket)
                        return true;
        return false;
}

bool store_is_shared(const Store *store)
{
        return store->is_shared;
}

StoreTurn store_turn(const Store *store)
{
        return store->turn;
}

int store_peek(Store *store, StoreTurn *ret)
{
        return store->driver->peek(store, ret);
}

int store_probe(Store *store, WallTime now)
{
        StoreTurn turn;
        store->probed_at = now;
        int r = store->is_shared ? 0 : figures_move(store, now);
        return r < 0 ? r : store_peek(store, &turn);
}
