/* accounts.h - what the store keeps about accounts. A case has only its account's key (values/account_name.h); the name is
 * in its responses.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "case/case.h"
#include "store/connection.h"

/* As the first of the case's responses with that key spells it. *ret stays as it is if none does. */
int store_account_name(Store *store, int64_t case_number, int64_t key, Arena *arena, Text *ret) MUST_CHECK;
int store_account_set(Store *store, int64_t case_number, int64_t key) MUST_CHECK;

/* For a migration: earlier releases stored the key only with quiet.links. Computes it for these cases. */
int store_accounts_fill(Store *store, int64_t first, int64_t last, Arena *scratch) MUST_CHECK;

/* Erasure removes a case's link to its account, so it is decided beforehand which cases count the value:
 *  - A lost case keeps its part. The account's other cases note it (ErasedLoss), and can count only the rest.
 *  - Any other case releases the value to the remaining ones. If it put the account at risk, the latest of them takes that over.
 * The column erasure_value is what a released or overruled case may still count, or a value that another case has inherited. */
int store_value_release(Store *store, const Case *before_erasure) MUST_CHECK;
