/* meta.h - small key-value settings.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/connection.h"

int store_meta_get(Store *store, const char *key, Arena *arena, Text *ret) MUST_CHECK; /* absent: TEXT_NONE */
int store_meta_set(Store *store, const char *key, Text value) MUST_CHECK;
