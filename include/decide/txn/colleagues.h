/* colleagues.h - tells apart the people who share one customer ID, such as their firm's customer number.
 * Two responses are from different people if both their names and their email addresses differ. Without
 * two addresses, the phone numbers take their place.
 * Owns:    nothing; cases are in the transaction's arena.
 * Errors:  negative errno from the store. */
#pragma once

#include "txn/txn.h"

/* Returns 1 if the case is about another person than the author of r, and otherwise 0. r may be NULL. */
int case_is_of_colleague(Txn *tx, const Case *c, Response *r) MUST_CHECK;

/* Chooses the first of the cases that best fits the author of r. Returns 0 if all are about colleagues, and otherwise 1. */
int case_choose_for_person(Txn *tx, const Case *cases, int count, Response *r, Case *ret) MUST_CHECK;

/* The cases of a customer ID among which to look. */
typedef struct CaseScope {
        Text source; /* absent: the live cases of all sources */
        bool is_unclosed_only;
} CaseScope;

/* *c was found by the customer ID alone. Replaces it if another case of that ID is about the author of r. Returns 0 if
 * there are only colleagues' cases, and otherwise 1. */
int case_narrow_to_person(Txn *tx, CaseScope scope, Response *r, Case *c) MUST_CHECK;

/* Finds the unclosed case that the author of r has in this source. Returns 1, or 0 if there is none. */
int case_find_unclosed_of_person(Txn *tx, Text source, Text customer, Response *r, Case *ret) MUST_CHECK;
