/* schema_cache.h - the registry schemas that this process knows, by URL, and the lookups that found none.
 * Owns:    the schemas, until the process ends: decoders use them without holding a lock.
 * Called:  from any thread, and from a forked child. */
#pragma once

#include "format/schema.h"

typedef struct CachedSchema {
        const RecordSchema *schema;
        const char *error;   /* why there is none; both are NULL if it was never looked up */
        WallTime checked_at; /* with the registry; unset if it came from the database */
} CachedSchema;

CachedSchema schema_cache_get(Text url, Arena *arena);
/* False if the bundle does not compile, which is then recorded as by schema_cache_fail(). */
bool schema_cache_put(Text url, Text bundle, WallTime checked_at);
/* A schema that is already known stays in use. */
void schema_cache_fail(Text url, const char *error, WallTime checked_at);
