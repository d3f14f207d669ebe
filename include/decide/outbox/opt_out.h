/* opt_out.h - makes an opt-out follow the person to their other addresses.
 * Opt-outs are stored by address. A person has opted out if one of their addresses has, and staff have not unblocked one
 * of their cases since. Their addresses are those in the responses and corrections of their customer ID's cases, except
 * in responses that have both another name and another email address.
 * Owns:    nothing.
 * Errors:  negative errno from the store.
 * Called:  inside a transaction or a reader's snapshot. */
#pragma once

#include "txn/subject.h"

/* Returns 1 if the subject's customer has opted out under any address, or 0 if not. */
int opt_out_applies_to_person(const Txn *tx, const Subject *s) MUST_CHECK;

/* Stops the case's address if its customer has opted out under another, so that the stop outlasts the earlier cases. It
 * is recorded as a stop by staff, which they can lift, because the former address may have been a stranger's. */
int opt_out_carry_over(Txn *tx, int64_t case_number) MUST_CHECK;

/* Lifts the stops on all addresses of a customer who has resubscribed. An address that they unsubscribed stays so. */
int opt_out_lift_stops(Txn *tx, int64_t case_number) MUST_CHECK;
