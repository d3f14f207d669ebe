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

#define EARLIER_OF_ACCOUNT "account = ?2 AND account <> 0 AND " NOT_BY("number") " < ?1 AND " NOT_BY("state") " = 3"
STATEMENT(SQL_VALUES_SUPERSEDE, KEYED,
          "UPDATE cases SET value_repeats = 2 WHERE " EARLIER_OF_ACCOUNT
          " AND EXISTS (SELECT 1 FROM cases WHERE " EARLIER_OF_ACCOUNT " AND outcome = 'recovered')");

/* Without this case, an earlier recovery would decide the account's class, and a loss would count as revenue kept. */
static bool supersedes_recovery(const Case *c)
{
        Outcome outcome = OUTCOME_MAX;
        return !outcome_parse(c->outcome, &outcome) || outcome == OUTCOME_UNREACHABLE ||
               (outcome >= OUTCOME_PARTLY && outcome <= OUTCOME_DECLINED) || c->customer_view == CUSTOMER_REJECTS;
}

int store_value_release(Store *store, const Case *before_erasure)
{
        const Case *c = before_erasure;
        const int r = c->account != 0 && supersedes_recovery(c)
                              ? statement_run(store->db, &SQL_VALUES_SUPERSEDE, NULL,
                                              VALUES(V_INTEGER(c->number), V_INTEGER(c->account)))
                              : 0;
        if (r < 0 || !c->measure.value.is_known)
                return MIN_OF(r, 0);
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
