/* account_list.h - accounts, summed up from the cases that one reader may open. Other cases leave no trace in a count, a
 * value or the order. Drills, shadow and control cases are left out for everybody.
 * Owns:    nothing; results are in the arena.
 * Errors:  those of the store.
 * Called:  on a reader connection, inside its transaction. */
#pragma once

#include "query/case_list.h"
#include "store/case_scan.h"

enum {
        ACCOUNT_OWNERS_MAX = 3
};

typedef struct Account {
        int64_t key;
        int64_t first_case, latest_case; /* the latter has the newest response */
        int64_t cases, open, overdue;
        Real value;        /* the latest, of those that the reader may see; with reports.value_per = "case", the open ones' sum */
        ValueClass status;
        double sums[VALUE_CLASS_MAX]; /* as in a report over all time, by class */
        WallTime latest_at;
        Text owners[ACCOUNT_OWNERS_MAX]; /* of open cases */
        uint8_t owner_count;
        bool has_more_owners;
} Account;

typedef struct AccountList {
        Account *items;
        size_t count;
} AccountList;

typedef struct AccountCase {
        int64_t number;
        CaseState state;
        WallTime asked_at;
        Text customer;
        bool has_tasks;
} AccountCase;

typedef struct AccountPerson {
        int64_t latest_case, cases, open;
} AccountPerson;

typedef struct AccountDetails {
        Account account;
        AccountCase *cases; /* account.cases of them: the open ones first, then the newest */
        AccountPerson *people; /* in the order of their first case in that list */
        size_t person_count;
} AccountDetails;

/* Accounts with open cases first, then the others at risk, then the rest; each by value. Reads principal, config and
 * filter.now of the query. */
int account_list(Store *store, const CaseQuery *query, Arena *arena, AccountList *ret) MUST_CHECK;
/* Also reads filter.account. -ENOENT: the reader may open none of its cases, or it has none. */
int account_details(Store *store, const CaseQuery *query, Arena *arena, AccountDetails *ret) MUST_CHECK;
/* As in the account's first case; WORDS_ERASED if retention has taken it. */
int account_name_load(Store *store, const Account *account, Arena *arena, Text *ret) MUST_CHECK;
