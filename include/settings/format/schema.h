/* schema.h - a compiled Avro, Protobuf or JSON schema. It is immutable and lives in the given arena.
 * Errors:  a function returns NULL, and sets *reterr_message. */
#pragma once

#include "base/json.h"

/* With neither member set, the data is JSON; it is not validated against its JSON Schema. */
typedef struct RecordSchema {
        const struct AvroType *avro;
        const struct ProtoSchema *protobuf;
} RecordSchema;

/* Compiles a bundle, which is a registry's schema with all its references in one text that can be stored:
 *     { "type": "AVRO", "schemas": [ REFERENCE, ..., SCHEMA ] }
 * Protobuf schemas are FileDescriptorProtos in base64. */
const RecordSchema *schema_from_bundle(Text bundle, Arena *arena, const char **reterr_message);

/* Compiles the contents of Avro schema files or Protobuf descriptor sets. The main file comes last. */
const RecordSchema *schema_from_avro_or_descriptor_set(const Text *files, size_t count, Arena *arena, const char **reterr_message);

bool schema_has_message(const RecordSchema *schema, Text name);
