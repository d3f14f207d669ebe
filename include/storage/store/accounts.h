/* accounts.h - what the store keeps about accounts. A case has only its account's key (values/account_name.h); the name is
 * in its responses.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "case/case.h"
#include "store/connection.h"

/* Finds the account's name, as the first of the case's responses with that key spells it. Leaves *ret unchanged if
 * none has it. */
int store_account_name(Store *store, int64_t case_number, int64_t key, Arena *arena, Text *ret) MUST_CHECK;

/* For a migration: earlier releases stored the key only with quiet.links. Computes it for these cases. */
int store_account_keys_backfill(Store *store, int64_t first, int64_t last, Arena *scratch) MUST_CHECK;
