/* customer_id.h - compares and hashes customer IDs. IDs are stored and shown as they were written. An email address
 * (an "@" with text on both sides) is compared ignoring ASCII case; any other ID is compared exactly. */
#pragma once

#include "base/arena.h"

bool customer_is_address(Text id);
bool customer_equal(Text a, Text b);

/* Returns the form to hash or index: an email address in lower case, or any other ID unchanged. */
Text customer_key(Arena *arena, Text id);
uint64_t customer_key_hash(Text id); /* Returns the hash of customer_key(id), without allocating. */
