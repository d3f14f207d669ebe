/* digests.h - which digests were sent, and how their readers rated them.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "message/digest.h"
#include "store/connection.h"

int store_digest_add(Store *store, Digest *row) MUST_CHECK; /* the key, unless it is asked for: reader, kind, end */
int store_digest_load(Store *store, int64_t row, Arena *arena, Digest *ret) MUST_CHECK; /* -ENOENT */
/* Only one of their own. That it was opened does not replace what they have said. */
int store_digest_rate(Store *store, int64_t row, Text reader, Rating rating) MUST_CHECK;
/* Those that a mail server has accepted, the newest first. */
int store_digests_got(Store *store, Text reader, size_t limit, Arena *arena, Digest **ret_rows) MUST_CHECK;
