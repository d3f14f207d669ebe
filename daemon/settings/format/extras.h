/* extras.h - adds a record's key, and the headers that the source maps, to its JSON.
 * Other headers are left out, because they may hold tokens. */
#pragma once

#include "format/decode.h"

/* Converts a key or a header to JSON: a document or a JSON string as it is, other text as a string, 4 or 8 binary
 * bytes as a big-endian integer, and anything else as a string of hexadecimal digits. */
Text extra_json(Text bytes, JsonLimits limits, Arena *arena);

/* Converts a key to JSON as the source's key_type says, which must be a type without a schema. Returns NULL, or why the
 * key is not of that type. */
const char *declared_key_decode(const Source *source, Text key, Arena *arena, Text *ret_json);

/* Returns the object for HEADERS_KEY; absent if the source maps no header. */
Text extras_headers_json(const Source *source, RecordContext context, Arena *arena);

/* Writes the extras as members of an open object, except those that `object` has itself. */
void extras_write(const RecordExtras *extras, const JsonValue *object, JsonWriter *w);

/* Returns `json`, which is the trimmed text of `object`, with the extras. */
Text extras_append(const RecordExtras *extras, Text json, const JsonValue *object, Arena *arena);

/* Returns the JSON object with the extras. Any other text is returned as it is, to be refused later. */
Text extras_add(const RecordExtras *extras, Text json, JsonLimits limits, Arena *arena);
