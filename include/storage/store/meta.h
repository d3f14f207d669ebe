/* meta.h - small key-value settings.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/connection.h"

int store_meta_get(Store *store, const char *key, Arena *arena, Text *ret) MUST_CHECK; /* absent: TEXT_NONE */
int store_meta_set(Store *store, const char *key, Text value) MUST_CHECK;
/* 1: it has a number. Otherwise *ret stays as it is. */
int store_meta_integer(Store *store, const char *key, Arena *arena, int64_t *ret) MUST_CHECK;
