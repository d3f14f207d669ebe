/* backfill.c - the parts of migrations that need C. A migration stores the highest case number under a key of the table meta.
 * The cases are then processed from there downwards, in batches, and the key is removed with the last one. */
#include <systemd/sd-daemon.h>

#include "db/postgres.h"
#include "store/accounts.h"
#include "store/meta.h"
#include "store/renaming.h"
#include "store/resolutions.h"
#include "store/revenue_groups.h"
#include "store/schema.h"

typedef struct Backfill {
        const char *key;
        int (*run)(Store *store, int64_t first, int64_t last, Arena *scratch);
} Backfill;

static const Backfill BACKFILLS[] = {
        { "accounts_unfilled", store_account_keys_backfill },
        { "groups_unfilled", store_revenue_groups_backfill }, /* needs the accounts */
        { "resolutions_to_rebuild", store_resolutions_rebuild },
        { "authors_to_refresh", store_complaint_authors_refresh },
};

enum {
        BATCH_CASES = 1000
};

/* Returns 1 if cases are left. */
static int batch_run(Store *store, const Backfill *backfill)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 20);
        Text stored = TEXT_NONE;
        int64_t last = 0;
        if (store_is_shared(store))
                pgsql_say(store->db, PGSQL_NO_TIMEOUTS, NULL, NULL);
        int r = store_meta_get(store, backfill->key, scratch, &stored);
        if (r < 0 || !text_integer(stored, &last))
                return r;
        (void)sd_notifyf(0, "STATUS=upgrading the database: %lld cases left", (long long)last);
        const int64_t left = last - BATCH_CASES;
        r = backfill->run(store, left + 1, last, scratch);
        if (r >= 0)
                r = store_meta_set(store, backfill->key,
                                   left > 0 ? arena_textf(scratch, "%lld", (long long)left) : TEXT_NONE);
        return r < 0 ? r : left > 0;
}

static int backfill_run(Store *store, const Backfill *backfill)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(256);
        /* This is read outside a transaction, because on PostgreSQL a transaction would wait for the other instances. */
        Text stored = TEXT_NONE;
        int r = store_meta_get(store, backfill->key, scratch, &stored);
        if (r < 0)
                return r;
        for (int is_left = stored.data != NULL; is_left > 0;) {
                r = store_begin(store);
                is_left = r < 0 ? r : batch_run(store, backfill);
                r = store_end(store, is_left);
                if (r < 0)
                        return r;
        }
        return 0;
}

int store_backfill(Store *store)
{
        for (size_t i = 0; i < COUNT_OF(BACKFILLS); i++) {
                const int r = backfill_run(store, &BACKFILLS[i]);
                if (r < 0)
                        return r;
        }
        const int r = store_is_shared(store) ? store_groups_assign_missing(store) : 0;
        if (r < 0)
                return r;
        store->db->error[0] = 0; /* a key that was not found is no error */
        return 0;
}
