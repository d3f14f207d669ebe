#include "store/accounts.h"

#include "store/internal.h"
#include "store/meta.h"
#include "values/account_name.h"

enum {
        FILL_CASES = 2000 /* per transaction */
};

typedef struct StoredAccount {
        int64_t number, key;
        Text fields;
} StoredAccount;

ROW_TYPE(STORED_ACCOUNT, "stored_account", StoredAccount, { OF(StoredAccount, number) },
         { AS("account", StoredAccount, key) }, { AS(FIRST_RESPONSE, StoredAccount, fields) });
STATEMENT(SQL_ACCOUNTS_STORED, SCAN,
          "SELECT {stored_account} FROM cases WHERE number > ? AND number <= ? AND forgotten_at IS NULL AND " IS_FACT,
          .rows = &STORED_ACCOUNT);
STATEMENT(SQL_ACCOUNT_SET, KEYED, "UPDATE cases SET account = ? WHERE number = ?");

typedef struct Filling {
        Arena *scratch;
        StoredAccount changes[FILL_CASES];
        size_t count;
} Filling;

static int key_compute(const void *row, void *userdata)
{
        const StoredAccount *stored = row;
        Filling *filling = userdata;
        arena_reset(filling->scratch);
        const int64_t key = account_key(account_name_in(stored->fields, filling->scratch), filling->scratch);
        if (key != 0 && key != stored->key)
                filling->changes[filling->count++] = (StoredAccount){ .number = stored->number, .key = key };
        return 0;
}

/* 1: more cases are left. The meta row holds the highest of their numbers. */
static int batch_fill(Store *store)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Filling filling = { .scratch = scratch };
        Text stored;
        int64_t last;
        int r = store_meta_get(store, "accounts_unfilled", scratch, &stored);
        if (r < 0 || !text_integer(stored, &last))
                return MIN_OF(r, 0);
        const int64_t left = last - FILL_CASES;
        r = rows_visit(store->db, &SQL_ACCOUNTS_STORED, VALUES(V_INTEGER(left), V_INTEGER(last)), key_compute,
                       &filling);
        for (size_t i = 0; i < filling.count && r >= 0; i++)
                r = statement_run(store->db, &SQL_ACCOUNT_SET, NULL,
                                  VALUES(V_INTEGER(filling.changes[i].key), V_INTEGER(filling.changes[i].number)));
        if (r >= 0)
                r = store_meta_set(store, "accounts_unfilled",
                                   left > 0 ? arena_textf(scratch, "%lld", (long long)left) : TEXT_NONE);
        return r < 0 ? r : left > 0;
}

int store_accounts_fill(Store *store)
{
        int more = 1, r = 0;
        while (r >= 0 && more > 0) {
                more = store_begin(store);
                if (more >= 0)
                        more = batch_fill(store);
                r = store_end(store, more);
        }
        return MIN_OF(r, 0);
}

#define COUNTS_VALUE "value IS NOT NULL AND value_repeats = 0 AND is_drill = 0 AND first_mode IN (0, 2)"
#define RELEASE_IF(others)                                                                                           \
        "UPDATE cases SET value_repeats = 1 WHERE number = ?1 AND EXISTS (SELECT 1 FROM cases WHERE " others " AND " \
        "number <> ?1 AND " COUNTS_VALUE ")"
STATEMENT(SQL_VALUE_RELEASE_TO_ACCOUNT, KEYED, RELEASE_IF("account = ?2 AND account <> 0"));
STATEMENT(SQL_VALUE_RELEASE_TO_CUSTOMER, KEYED, RELEASE_IF(THEIRS("?2") " AND account = 0"));

int store_value_release(Store *store, const Case *before_erasure)
{
        const Case *c = before_erasure;
        if (!c->measure.value.is_known)
                return 0;
        if (c->account != 0)
                return statement_run(store->db, &SQL_VALUE_RELEASE_TO_ACCOUNT, NULL,
                                     VALUES(V_INTEGER(c->number), V_INTEGER(c->account)));
        return statement_run(store->db, &SQL_VALUE_RELEASE_TO_CUSTOMER, NULL,
                             VALUES(V_INTEGER(c->number), V_TEXT(c->customer)));
}

/* clang-format off */
STATEMENT(SQL_VALUES_RELEASE, KEYED,
          "UPDATE cases SET value_repeats = 1 WHERE " THEIRS("?1") " AND " COUNTS_VALUE " AND number NOT IN "
          "(SELECT max(number) FROM cases WHERE " THEIRS("?1") " AND " COUNTS_VALUE " GROUP BY account)");
/* clang-format on */

int store_values_release(Store *store, Text customer)
{
        return statement_run(store->db, &SQL_VALUES_RELEASE, NULL, VALUES(V_TEXT(customer)));
}
