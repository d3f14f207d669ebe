/* links.h - finds the case, list or digest that a signed link, reply address or button refers to. After a restore
 * from backup, the database reuses the numbers of lost rows, so links are matched by ID and not by number.
 * Errors:  -ESTALE if the target no longer exists, or is still missing after a restore; otherwise those of the
 *          store. */
#pragma once

#include "deliver/link.h"
#include "txn/session.h"

/* These check that the link's target still exists; its signature must already be verified. link_resolve_case() also
 * sets link->case_number to the case's current number. */
int link_resolve_case(Store *store, Link *link, Arena *arena) MUST_CHECK;
int link_resolve_list(Store *store, Link *link, Arena *arena) MUST_CHECK;
int link_resolve_digest(Store *store, Link *link, Arena *arena) MUST_CHECK;
/* Checks the event that a button refers to. Returns -ESTALE if it does not exist, or if a restore happened between
 * the button's creation and the event, so that the number now means another event. */
int link_check_event(Store *store, const Link *link, int64_t event) MUST_CHECK;

/* Lists the cases that a reply address or button may refer to, and returns their count, or 0 if the address has no
 * tag that names a case. Use link_address_is_signed() to find the right case and person. */
int link_reply_candidates(Store *store, Text address, Arena *arena, Link **ret) MUST_CHECK;
/* Finds the number of the digest whose read receipt goes to this address. Returns -ENOENT if there is none. */
int link_receipt_find(Session *session, Text address, Text reader, Arena *arena, int64_t *ret) MUST_CHECK;
/* Loads the grouped notification that was mailed with this bounce address. Returns -ENOENT if there is none. */
int link_find_list_by_bounce_address(Session *session, Text address, Arena *arena, Delivery *ret) MUST_CHECK;
