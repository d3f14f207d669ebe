/* embedded_json.h - reads JSON that a record holds in a string, as connectors send a database's JSON column.
 * Owns:    nothing; the documents are in the arena. Each string is parsed once, so equal paths find the same value. */
#pragma once

#include "base/json.h"

typedef struct EmbeddedDocument EmbeddedDocument;

typedef struct EmbeddedJson {
        Arena *arena;
        JsonLimits limits;
        EmbeddedDocument *documents; /* NULL at first */
        JsonFault fault;             /* Set whenever a string that looks like JSON cannot be opened. */
} EmbeddedJson;

/* Returns the object or array that a string holds, or NULL if it holds none within the limits. Any other value, and
 * every value if `embedded` is NULL, is returned as it is. */
const JsonValue *embedded_json_open(EmbeddedJson *embedded, const JsonValue *value);

/* Returns the object or array of a string that has been opened already, or NULL. */
const JsonValue *embedded_json_opened(const EmbeddedJson *embedded, const JsonValue *string);

/* Returns a static reason for a dead letter, such as "embedded JSON is nested too deep". */
const char *embedded_json_fault_text(JsonFault fault);
