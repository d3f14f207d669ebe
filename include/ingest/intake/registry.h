/* registry.h - client for Confluent-compatible registries and Apicurio. What it fetches goes into format/schema_cache.h.
 * Errors:  one line for the operator when the registry is unreachable, fails or refuses the login.
 * Called:  from commands and worker threads: it blocks. */
#pragma once

#include <stdatomic.h>

#include "config/kafka_access.h"
#include "format/decode.h"

typedef struct RegistryResult {
        Text bundle;       /* absent for an unknown or invalid schema, which is no error and is cached too */
        Text error;        /* the registry is unavailable */
        bool is_forbidden; /* the error is HTTP 403, which may also mean that the id does not exist */
        bool is_ambiguous; /* the id was assumed to be global, and is the content id of another schema */
} RegistryResult;

/* Fetches the schema and its references. is_cancelled may be NULL. */
RegistryResult registry_fetch(const RegistryConfig *registry, Text schema_url, const atomic_bool *is_cancelled,
                              Arena *arena) MUST_CHECK;

/* record_decode() that fetches a missing schema. If the registry is unavailable, the error says so and
 * decoded_needs_lookup(d, SCHEMA_EVER) is true. */
DecodedRecord registry_decode(const Config *config, const Source *source, Text value, SchemaHeader header,
                              Arena *arena);

/* Checks the address and the login. */
int registry_probe(const RegistryConfig *registry, Arena *arena, Text *reterr_message) MUST_CHECK;
