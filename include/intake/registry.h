/* registry.h - client for a Confluent-compatible Schema Registry. What it fetches goes into format/schema_cache.h.
 * Errors:  -EIO and one line for the operator when the registry is unreachable, fails or refuses the login.
 * Called:  from commands and worker threads: it blocks. */
#pragma once

#include <stdatomic.h>

#include "config/kafka_access.h"
#include "format/decode.h"

/* Fetches the schema and its references. An unknown or invalid schema is no error: that is cached too, and *ret_bundle is
 * absent. is_cancelled may be NULL. */
int registry_fetch(const RegistryConfig *registry, Text schema_url, const atomic_bool *is_cancelled, Arena *arena,
                   Text *ret_bundle, Text *reterr_message) MUST_CHECK;

/* record_decode() that fetches a missing schema. If the registry is unavailable, the error says so and
 * decoded_needs_lookup(d, SCHEMA_EVER) is true. */
DecodedRecord registry_decode(const Config *config, const Source *source, Text value, SchemaHeader header,
                              Arena *arena);

/* Checks the address and the login. */
int registry_probe(const RegistryConfig *registry, Arena *arena, Text *reterr_message) MUST_CHECK;
