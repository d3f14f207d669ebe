/* meta.h - small key-value settings.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/connection.h"

/* *ret is TEXT_NONE if the key is not set. */
int store_meta_get(Store *store, const char *key, Arena *arena, Text *ret) MUST_CHECK;
int store_meta_length(Store *store, const char *key, int64_t *ret) MUST_CHECK; /* in characters; 0: there is none */
/* An absent value deletes the key. */
int store_meta_set(Store *store, const char *key, Text value) MUST_CHECK;
/* Returns 1 if the key holds an integer. Otherwise it returns 0, and leaves *ret unchanged. */
int store_meta_integer(Store *store, const char *key, Arena *arena, int64_t *ret) MUST_CHECK;
