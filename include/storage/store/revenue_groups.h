/* revenue_groups.h - which cases share a value. Each case stores a group number: that of its account's other cases or,
 * without an account, that of its customer's; or else a new one. Erasure keeps the number, so no view or export may show it.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/case_scan.h"

/* Chooses the group for a case that is new, or is about to get this account or customer. It reads the case's number,
 * sequence, account and customer. */
int store_group_choose(Store *store, const Case *c, int64_t *ret) MUST_CHECK;
/* Stores the case's new account or customer, and their group. */
int store_case_save_ids_and_group(Store *store, const Case *c) MUST_CHECK;
/* Moves an erased case without an account to a new group, if its old group still identifies the customer. `c` is the
 * case before its erasure. */
int store_group_detach_erased_case(Store *store, const Case *c) MUST_CHECK;
/* For a migration: gives these cases their groups. */
int store_revenue_groups_backfill(Store *store, int64_t first, int64_t last, Arena *scratch) MUST_CHECK;
/* An older instance that was stalled or cut off during the migration goes on to open cases with group 0. This gives them their
 * groups, in a transaction of its own. Each instance calls it at its start, so the last one to be upgraded finds them all. */
int store_groups_assign_missing(Store *store) MUST_CHECK;

/* The functions below read live and too-old cases, in no order. Each Fact has only the members that
 * revenue_case_of() and access_decide() read. */
/* Visits the cases with a value that began before `until`. `groups` is a JSON array of group numbers. */
int store_scan_group_cases_with_value(Store *store, Text groups, WallTime until, ScanVisitor visit, void *userdata) MUST_CHECK;
/* Lists the latest 200 cases of this case's group. */
int store_group_latest_cases(Store *store, int64_t case_number, Arena *arena, Fact **ret_rows) MUST_CHECK;
/* Release 0.6.0 noted an erased loss on the account's other cases, without a link to the erased case, which still counts it.
 * Visits each such note as a lost case without a number. */
int store_unlinked_erased_losses(Store *store, ScanVisitor visit, void *userdata) MUST_CHECK;
