/* customer_match.h - matches a complaint that staff enter without a customer ID with a case, or a later response.
 * Errors:  those of the store. */
#pragma once

#include "cases/manual_case.h"

#define UNIQUE_ID_PREFIX "manual-" /* begins the generated ID of a complaint that no address or number identifies */

/* Looks for the same email address, or the same phone number and name: among the unclosed cases, or else the recently closed
 * ones. 1: exactly one customer matches, and *ret is their newest such case. */
int customer_match(Txn *tx, const StaffComplaint *complaint, Case *ret) MUST_CHECK;

/* The same rule for a survey response, if it leads to an unclosed manual case that has no real customer ID yet, and nothing
 * suggests another person. -ENOENT: it does not. */
int customer_match_response(Txn *tx, Response *r, Case *ret) MUST_CHECK;

/* Whether the complaint has the name, the phone number or the email address of the case's customer. */
bool customer_detail_matches(Txn *tx, const StaffComplaint *complaint, Response *view);

Text customer_phone_key(const Txn *tx, Text typed, Arena *arena); /* the number without its notation */
