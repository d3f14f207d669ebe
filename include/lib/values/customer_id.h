/* customer_id.h - when two customer ids mean the same customer. Ids are stored and shown as they were written. An e-mail
 * address (an "@" with text on both sides) is compared ignoring ASCII case; any other id is compared exactly. */
#pragma once

#include "base/arena.h"

bool customer_is_address(Text id);
bool customer_equal(Text a, Text b);

/* The form to hash or index: an address in lower case, otherwise the id itself. */
Text customer_key(Arena *arena, Text id);
uint64_t customer_hash(Text id); /* of that key */
