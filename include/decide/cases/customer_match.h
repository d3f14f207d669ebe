/* customer_match.h - finds the case of a customer whose complaint staff enter without a customer ID.
 * Errors:  those of the store. */
#pragma once

#include "cases/manual_case.h"

/* Looks for the same email address, or the same phone number and name: among the unclosed cases, or else the recently closed
 * ones. 1: exactly one customer matches, and *ret is their newest such case. */
int customer_match(Txn *tx, const StaffComplaint *complaint, Case *ret) MUST_CHECK;

/* Whether the complaint has the name, the phone number or the email address of the case's customer. */
bool customer_detail_matches(Txn *tx, const StaffComplaint *complaint, Response *view);

Text customer_phone_key(const Txn *tx, Text typed, Arena *arena); /* the number without its notation */
