/* stored_schema.h - registry schemas kept in the database, so that restarts, replay and erasure work without the registry.
 * Called:  by the thread that owns the connection. */
#pragma once

#include "config/config.h"
#include "format/decode.h"
#include "store/dead_letters.h"

/* Returns the key under which the meta table stores the schema's bundle. */
const char *stored_schema_key(Text schema_url, Arena *arena);

/* Loads the stored schema into the schema cache. Returns 1 if it was loaded, 0 if not, or the store's error. */
int stored_schema_load(Store *store, Text schema_url, Arena *arena) MUST_CHECK;

/* Returns a dead letter's value as JSON, or unchanged if it cannot be decoded. */
Text dead_letter_json(Store *store, const Config *config, const DeadLetterRow *row, Arena *arena);

/* Returns a JSON object with all that the source's mapping can still read of a dead letter: see record_salvage(). */
Text dead_letter_salvage(Store *store, const Config *config, const Source *source, const DeadLetterRow *row,
                         Arena *arena);
