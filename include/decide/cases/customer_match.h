/* customer_match.h - uses contact details to match a complaint that has no customer ID with an existing case, or
 * with a later survey response.
 * Errors:  negative errno from the store. */
#pragma once

#include "cases/manual_case.h"

/* the prefix of a generated customer ID, used if no email address or phone number can serve as the ID */
#define UNIQUE_ID_PREFIX "manual-"

/* Searches the unclosed cases, and then the recently closed ones, for the complaint's email address, or its phone
 * number and name. Returns 1 and sets *ret to the customer's newest such case if exactly one customer matches;
 * otherwise 0. */
int complaint_match_case_by_contact(Txn *tx, const StaffComplaint *complaint, Case *ret) MUST_CHECK;

/* Matches a survey response by the rule of complaint_match_case_by_contact(). Succeeds only if that finds the unclosed case of a
 * complaint without a real customer ID, and nothing suggests a different person. Otherwise returns -ENOENT. */
int response_find_complaint_by_contact(Txn *tx, Response *r, Case *ret) MUST_CHECK;

/* Returns whether the complaint has the name, the phone number or the email address of the customer in `view`. */
bool customer_detail_matches(Txn *tx, const StaffComplaint *complaint, Response *view);

Text customer_phone_key(const Txn *tx, Text typed, Arena *arena); /* Returns the number without formatting, for comparisons. */
