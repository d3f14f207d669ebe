/* registry.h - a Schema Registry client for Confluent-compatible registries and Apicurio. It stores the fetched
 * schemas in format/schema_cache.h.
 * Errors:  one line for the operator when the registry is unreachable, fails or refuses the login.
 * Called:  from commands and worker threads, because it blocks. */
#pragma once

#include <stdatomic.h>

#include "config/kafka_access.h"
#include "format/decode.h"

typedef struct RegistryResult {
        /* The schema and its references, as JSON. It is absent for an unknown or invalid schema, which is cached too
         * and is no error. */
        Text bundle;
        Text error;        /* set if the registry is unavailable */
        bool is_forbidden; /* the error is HTTP 403, which may also mean that the id does not exist */
        bool is_ambiguous; /* the ID was read as Apicurio's global ID, but is also another schema's content ID */
} RegistryResult;

/* Fetches the schema and its references. is_cancelled may be NULL. */
RegistryResult registry_fetch_into_cache(const RegistryConfig *registry, Text schema_url,
                                         const atomic_bool *is_cancelled, Arena *arena) MUST_CHECK;

/* Decodes a record like record_decode(), but first fetches its schema if that is not cached. If the registry is
 * unavailable, the error says so and decoded_needs_lookup(d, SCHEMA_EVER) is true. */
DecodedRecord registry_decode(const Config *config, const Source *source, Text value, RecordContext context,
                              Arena *arena);

/* Checks the registry's URL and login. Returns 0, or -EIO with a message. */
int registry_probe(const RegistryConfig *registry, Arena *arena, Text *reterr_message) MUST_CHECK;
