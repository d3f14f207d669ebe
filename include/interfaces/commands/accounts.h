/* accounts.h - provides the account summary and commitments that both the account commands and the account pages
 * show.
 * Errors:  negative errno from the store.
 * Called:  on a reader connection. */
#pragma once

#include "commands/lists.h"
#include "query/account_list.h"

typedef struct AccountCommitment {
        int64_t case_number;
        int32_t event;
        /* The person who must keep the commitment, and its text. The text is absent if the user lacks full access to
         * the case. */
        Text who, what;
        WallTime due_at;
} AccountCommitment;

/* Adds the account's name, value and case counts to the open JSON object. */
int account_summary_write(const PageView *p, const Account *account, Arena *scratch) MUST_CHECK;
/* Lists the account's open commitments, including those of closed cases, sorted by due time. Returns their number.
 * The array is in the request's arena. */
int account_commitments_find(const PageView *p, const AccountDetails *d, AccountCommitment **ret) MUST_CHECK;
