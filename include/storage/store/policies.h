/* policies.h - every version of an escalation policy that a case may follow.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "rules/policy.h"
#include "store/connection.h"

/* Stores the policy's text under its name and version. Returns -EEXIST if that version is stored with a different
 * text. */
int store_policy_keep(Store *store, const Policy *policy, WallTime now) MUST_CHECK;
int store_policy_text(Store *store, Text name, int version, Arena *arena, Text *ret) MUST_CHECK; /* -ENOENT */
/* Lists all stored policies, with only name, version and text. It also works outside a transaction. */
int store_policies(Store *store, Arena *arena, Policy **ret_rows) MUST_CHECK;
