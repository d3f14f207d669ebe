/* Transactions, and what of the store's memory stands and falls with them. */
#include "backend.h"

int store_begin(Store *store)
{
        if (store->is_hurried)
                return 0;
        must(!store->has_begun);
        if (store->is_reader)
                numbered_forget(store); /* others may have been added */
        int r = store_failure(store);
        if (r >= 0)
                r = store->driver->begin(store);
        store->has_begun = r >= 0;
        return r;
}

int store_commit(Store *store)
{
        if (store->is_hurried)
                return 0;
        must(store->has_begun);
        int r = figures_save(store);
        if (r >= 0)
                r = store->driver->commit(store);
        store->has_begun = false;
        if (r >= 0)
                store->stored = store->figures;
        return r;
}

void store_rollback(Store *store)
{
        char error[sizeof(store->error)];
        memcpy(error, store->error, sizeof(error)); /* why it is rolled back says more than how that went */
        if (!store->is_hurried)
                store->driver->rollback(store);
        memcpy(store->error, error, sizeof(error));
        store->has_begun = false;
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
        int r = figures_move(store, now);
        return r < 0 ? r : store_peek(store, &turn);
}
