/* accounts.h - what the account commands share with the account pages.
 * Errors:  those of the store.
 * Called:  on a reader connection. */
#pragma once

#include "commands/lists.h"
#include "query/account_list.h"

typedef struct AccountCommitment {
        int64_t case_number;
        int32_t event;
        Text who, what; /* what: absent without full access to the case */
        WallTime due_at;
} AccountCommitment;

/* Adds the name, value and counts to the open JSON object. */
int account_summary_write(const PageView *p, const Account *account, Arena *scratch) MUST_CHECK;
/* The open ones, also of closed cases, by due time. Returns their number; they are in the request's arena. */
int account_commitments_find(const PageView *p, const AccountDetails *d, AccountCommitment **ret) MUST_CHECK;
