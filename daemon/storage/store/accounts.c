#include "store/accounts.h"

#include "store/internal.h"
#include "store/reporting.h"
#include "store/retention.h"
#include "values/account_name.h"

int store_account_name(Store *store, int64_t case_number, int64_t key, Arena *arena, Text *ret)
{
        enum {
                SEARCHED_MAX = 64
        };
        ResponseRow *row = &(ResponseRow){ 0 };
        for (int i = 0; i < SEARCHED_MAX; i++) { /* The first response nearly always has it. */
                const int r = store_responses_after(store, case_number, row->row, 1, arena, &row);
                if (r <= 0)
                        return r;
                const Text name = account_name_in(row->fields, arena);
                if (account_key(name, arena) == key) {
                        *ret = name;
                        break;
                }
        }
        return 0;
}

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

int store_account_keys_backfill(Store *store, int64_t first, int64_t last, Arena *scratch)
{
        StoredAccount *rows = NULL;
        const int count =
                rows_find(store->db, &SQL_ACCOUNTS_STORED, VALUES(V_INTEGER(first), V_INTEGER(last)), scratch, &rows);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++) {
                const int64_t key = account_key(account_name_in(rows[i].fields, scratch), scratch);
                if (key == 0 || key == rows[i].key)
                        continue;
                const int r = statement_run(store->db, &SQL_ACCOUNT_SET, NULL,
                                            VALUES(V_INTEGER(key), V_INTEGER(rows[i].number)));
                if (r < 0)
                        return r;
        }
        return 0;
}
