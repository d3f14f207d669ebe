/* digests.h - which digests were sent, and how their readers rated them.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "message/digest.h"
#include "store/connection.h"

/* The key is reader, kind and last day, except for a digest that was sent on request. */
int store_digest_add(Store *store, Digest *row) MUST_CHECK;
int store_digest_load(Store *store, int64_t row, Arena *arena, Digest *ret) MUST_CHECK; /* -ENOENT */
/* Rates a digest, if it is this reader's. RATING_OPENED does not replace an explicit rating. */
int store_digest_rate(Store *store, int64_t row, Text reader, Rating rating) MUST_CHECK;
/* Lists the reader's digests that a mail server has accepted, newest first. */
int store_digests_got(Store *store, Text reader, size_t limit, Arena *arena, Digest **ret_rows) MUST_CHECK;
