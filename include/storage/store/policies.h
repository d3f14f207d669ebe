/* policies.h - every version of an escalation policy that a case may follow.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "rules/policy.h"
#include "store/connection.h"

/* Keeps the policy's text by name and version. -EEXIST: that version is there with another text. */
int store_policy_keep(Store *store, const Policy *policy, WallTime now) MUST_CHECK;
int store_policy_text(Store *store, Text name, int version, Arena *arena, Text *ret) MUST_CHECK; /* -ENOENT */
/* All, with name, version and text. Also outside a transaction. */
int store_policies(Store *store, Arena *arena, Policy **ret_rows) MUST_CHECK;
