/* schema_cache.h - a process-wide cache of registry schemas and of failed lookups, by URL.
 * Owns:    the schemas, until the process ends: decoders use them without holding a lock.
 * Called:  from any thread, and from a forked child. */
#pragma once

#include "format/schema.h"

typedef struct CachedSchema {
        const RecordSchema *schema;
        const char *error;   /* Why there is no schema. Both members are NULL if it was never looked up. */
        WallTime checked_at; /* The time of the last lookup in the registry; unset if the schema came from the database. */
} CachedSchema;

CachedSchema schema_cache_get(Text url, Arena *arena);
/* Compiles and caches the bundle. Returns false if it does not compile; the error is then cached as by
 * schema_cache_put_failure(). */
bool schema_cache_compile_and_put(Text url, Text bundle, WallTime checked_at);
/* Caches a failed lookup. If a schema is already cached for the URL, it stays in use. */
void schema_cache_put_failure(Text url, const char *error, WallTime checked_at);
