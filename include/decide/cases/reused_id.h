/* reused_id.h - a record that has the ID of a stored response, but is a response of its own.
 *
 * Two surveys on one topic may number their responses separately, and a customer may change a response long after its
 * case was dealt with. Either record is stored under its ID with a suffix: "~" and a hash of the customer, or of what
 * they say. The record gets the same suffix whenever it is sent again. */
#pragma once

#include "txn/subject.h"

enum {
        REUSED_ID_LOOKUPS_MAX = 3 /* A record's own ID, one for another customer, and one for that customer's late edit. */
};

/* Returns whether the two responses name different customers. */
bool reused_id_customers_differ(Response *stored, Response *incoming);

/* Returns the ID for another customer's response. It is absent if `incoming` may be the stored response, also with a
 * corrected customer ID. */
Text reused_id_of_other_customer(Response *stored, Response *incoming, Arena *arena);

/* Gives a kept response that ID. A guest ID gets the same suffix, so that the two people do not share a case. */
void reused_id_assign(Response *r, Text id);

/* Finds the stored response that has the ID and the customer of r. Returns -ENOENT if there is none. */
int reused_id_row_find(Txn *tx, Response *r, ResponseRow *ret) MUST_CHECK;

/* Returns the ID for an edit that comes after the source's period for edits. */
Text reused_id_of_late_edit(Response *incoming, Arena *arena);

/* Returns the ID as the records have it, without any suffix. */
Text reused_id_given(Text id);
