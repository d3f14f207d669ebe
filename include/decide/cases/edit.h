/* edit.h - compares what a customer says in two versions of a response: the scores, the comment and contact_me.
 *
 * A connector that sends its records again also repeats the earlier versions, often with new timestamps. To tell these
 * from new edits, an edited response's row keeps a short hash of each version. Pure. */
#pragma once

#include "store/responses.h"

/* Returns a bit for each of the source's fields in which the customer says something. */
uint64_t edit_said_fields(const Source *source);

/* Returns a bit for each of the given fields that both responses have, with different values. */
uint64_t edit_contradicted_fields(Response *stored, Response *incoming, uint64_t fields);

uint32_t edit_version_hash(Response *r);

/* Returns whether the record's own submission time is later than that of every stored version. */
bool edit_is_submitted_later(const ResponseRow *row, const Response *r);

/* Returns whether the row has had this version before, and nothing shows that the customer has returned to it. */
bool edit_is_earlier_version(const ResponseRow *row, Response *r);

/* Returns the row's `versions` with that of r added. */
Text edit_versions_add(Text versions, Response *r, Arena *arena);
