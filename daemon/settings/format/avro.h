/* avro.h - converts Avro's binary encoding to JSON, using the writer's schema. Unions are unwrapped, and logical
 * types are applied.
 * Apache's libavro (1.11) is not used because its reader has no depth limit: with a recursive schema, one record
 * overflows the stack. It also drops logical types and cannot resolve references, so the schema would have to be
 * parsed here anyway.
 * Source:  Apache Avro 1.12 specification.
 * Sources: avro_schema.c, avro.c. */
#pragma once

#include "base/json.h"

typedef enum AvroKind {
        AVRO_NULL,
        AVRO_BOOLEAN,
        AVRO_INT,
        AVRO_LONG,
        AVRO_FLOAT,
        AVRO_DOUBLE,
        AVRO_BYTES,
        AVRO_STRING, /* the last primitive type */
        AVRO_RECORD,
        AVRO_ENUM,
        AVRO_FIXED,
        AVRO_ARRAY,
        AVRO_MAP,
        AVRO_UNION,
} AvroKind;

typedef enum AvroLogical {
        AVRO_PLAIN,
        AVRO_DECIMAL,
        AVRO_UUID,
        AVRO_DATE,
        AVRO_TIME,
        AVRO_TIMESTAMP,
        AVRO_LOCAL_TIMESTAMP,
        AVRO_DURATION,
} AvroLogical;

typedef struct AvroType AvroType;

/* A record's field, an enum's symbol or a union's branch. */
typedef struct AvroMember {
        Text name; /* A field's name is already escaped for JSON. */
        const AvroType *type;
} AvroMember;

struct AvroType {
        AvroKind kind;
        AvroLogical logical;
        int64_t scale; /* For a decimal, its decimal places; for a time, its ticks per second. */
        uint64_t size; /* The size of an AVRO_FIXED in bytes. */
        const AvroType *items;
        AvroMember *members;
        size_t member_count;
        Text name;
        const AvroType *previous; /* The named type that was defined before this one; the parser searches this list. */
};

/* Parses the schemas, and returns the type of the last one, which may use names from the earlier ones. Returns NULL
 * on error. */
const AvroType *avro_schema_parse(const Text *texts, size_t count, Arena *arena, const char **reterr_message);

/* Writes the data to w as JSON. Returns NULL, or why the data is not exactly one value of this type. The limits
 * apply to the JSON. */
const char *avro_decode(const AvroType *type, Text data, JsonLimits limits, JsonWriter *w) MUST_CHECK;
