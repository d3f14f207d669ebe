/* account_name.h - normalises account names, so that different spellings identify the same account.
 * Owns:    nothing. All functions are pure; the text must be valid UTF-8. */
#pragma once

#include "base/arena.h"

/* Returns the name without leading, trailing and repeated white space, or TEXT_NONE if nothing is left. */
Text account_name_tidy(Text name, Arena *arena);
/* Returns a hash that is equal for names that differ only in case, white space or typography (text/typography.h), or
 * 0 if the name is absent or a placeholder such as "n/a". The key is stored in the database. It has 53 bits, so a
 * JSON number holds it exactly. */
int64_t account_key(Text name, Arena *scratch);
/* The same without the test for placeholders, which costs as much as the rest. */
int64_t account_name_hash(Text name, Arena *scratch);
/* Returns the tidied account name from a stored response's JSON fields, or TEXT_NONE if they have none. */
Text account_name_in(Text fields, Arena *arena);
