/* account_list.h - aggregates by account the cases that one reader may open. The status and each case's share
 * of the revenue are computed from all of the account's cases; other cases affect no count and not the value shown.
 * Drills, shadow and control cases are left out for everybody.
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
        int64_t first_case, latest_case; /* latest_case is the case with the newest response. */
        int64_t cases, open, overdue;
        /* The latest account value that the reader may see. With reports.value_per = "case", it is the sum over the
         * open cases. */
        Real value;
        ValueClass status; /* The same for every reader. */
        /* The revenue kept, at risk and lost over all time: the shares of the cases whose value the reader may see. */
        double sums[VALUE_CLASS_MAX];
        WallTime latest_at;
        Text owners[ACCOUNT_OWNERS_MAX]; /* The owners of the open cases. */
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
        AccountCase *cases; /* An array of account.cases entries: open cases first, then newest first. */
        AccountPerson *people; /* The account's customers, in the order in which they first appear in `cases`. */
        size_t person_count;
} AccountDetails;

/* Lists the accounts: those with open cases first, then others at risk, then the rest, each group by descending
 * value. Uses only principal, config, filter.now and search of the query; search is for words in the name. */
int account_list(Store *store, const CaseQuery *query, Arena *arena, AccountList *ret) MUST_CHECK;
/* Loads the account given by query->filter.account, with its cases and customers. Returns -ENOENT if it has no case
 * that the reader may open. */
int account_details(Store *store, const CaseQuery *query, Arena *arena, AccountDetails *ret) MUST_CHECK;
/* Loads the account's name as spelled in its first case, or WORDS_ERASED if retention has removed it. */
int account_name_load(Store *store, const Account *account, Arena *arena, Text *ret) MUST_CHECK;
