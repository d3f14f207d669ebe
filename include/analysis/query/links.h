/* links.h - finds what a signed link, reply address or button refers to. A restored database gives the numbers that it has
 * lost to other cases, lists and digests, so these are matched by identity. Links of releases up to 0.2.0 carry only a
 * number, and are valid if the database already had that number when it was upgraded.
 * Errors:  -ESTALE: the database does not have it (any more, or yet again); otherwise those of the store. */
#pragma once

#include "deliver/link.h"
#include "txn/session.h"

/* For a link whose signature has been verified. link_resolve_case() sets the case's present number. */
int link_resolve_case(Store *store, Link *link, Arena *arena) MUST_CHECK;
int link_resolve_list(Store *store, Link *link, Arena *arena) MUST_CHECK;
int link_resolve_digest(Store *store, Link *link, Arena *arena) MUST_CHECK;
/* Fails if the event of that number, which a button names, is from after a restore and the button from before. */
int link_check_event(Store *store, const Link *link, int64_t event) MUST_CHECK;

/* The cases that a reply address or button may be about; link_address_is_signed() tells which, and for whom.
 * Returns their count, or 0 if the address has no tag that names a case. */
int link_reply_candidates(Store *store, Text address, Arena *arena, Link **ret) MUST_CHECK;
/* The number of the digest whose read receipt goes to this address. -ENOENT: there is none. */
int link_receipt_find(Session *session, Text address, Text reader, Arena *arena, int64_t *ret) MUST_CHECK;
/* The list that was mailed with this address for its bounces. -ENOENT: there is none. */
int link_bounced_list_find(Session *session, Text address, Arena *arena, Delivery *ret) MUST_CHECK;
