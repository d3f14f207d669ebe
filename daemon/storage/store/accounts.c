#include "store/accounts.h"

#include "store/internal.h"
#include "values/account_name.h"

typedef struct StoredAccount {
        int64_t number, key;
        Text fields;
} StoredAccount;

ROW_TYPE(STORED_ACCOUNT, "stored_account", StoredAccount, { OF(StoredAccount, number) },
         { AS("account", StoredAccount, key) }, { AS(FIRST_RESPONSE, StoredAccount, fields) });
STATEMENT(SQL_ACCOUNTS_STORED, SCAN,
          "SELECT {stored_account} FROM cases WHERE number BETWEEN ? AND ? AND forgotten_at IS NULL AND " IS_FACT,
          .rows = &STORED_ACCOUNT);
STATEMENT(SQL_ACCOUNT_SET, KEYED, "UPDATE cases SET account = ? WHERE number = ?");

int store_accounts_fill(Store *store, int64_t first, int64_t last, Arena *scratch)
{
        StoredAccount *rows = NULL;
        const int count =
                rows_find(store->db, &SQL_ACCOUNTS_STORED, VALUES(V_INTEGER(first), V_INTEGER(last)), scratch, &rows);
        int r = MIN_OF(count, 0);
        for (int i = 0; i < count && r >= 0; i++) {
                const int64_t key = account_key(account_name_in(rows[i].fields, scratch), scratch);
                if (key != 0 && key != rows[i].key)
                        r = statement_run(store->db, &SQL_ACCOUNT_SET, NULL,
                                          VALUES(V_INTEGER(key), V_INTEGER(rows[i].number)));
        }
        return r;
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
