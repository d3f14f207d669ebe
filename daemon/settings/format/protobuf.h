/* protobuf.h - Protobuf's wire format to JSON, by a descriptor. Debian has no C library with reflection.
 * Every field is written, under its name in the .proto file. A field that is not on the wire is null if it tracks presence
 * (optional, oneof, message), and otherwise has its zero value: a proto3 score of 0 is never transmitted.
 * Source:  the Protocol Buffers guides "Encoding" and "Field Presence"; descriptor.proto. */
#pragma once

#include "base/json.h"
#include "cursor.h"

/* Numbered as in FieldDescriptorProto.Type. */
typedef enum ProtoKind {
        PROTO_OPAQUE, /* a standard type that has no definition here; reads as null */
        PROTO_DOUBLE,
        PROTO_FLOAT,
        PROTO_INT64,
        PROTO_UINT64,
        PROTO_INT32,
        PROTO_FIXED64,
        PROTO_FIXED32,
        PROTO_BOOL,
        PROTO_STRING,
        PROTO_GROUP,
        PROTO_MESSAGE,
        PROTO_BYTES,
        PROTO_UINT32,
        PROTO_ENUM,
        PROTO_SFIXED32,
        PROTO_SFIXED64,
        PROTO_SINT32,
        PROTO_SINT64,
        PROTO_KIND_MAX,
} ProtoKind;

/* How a type appears in JSON. */
typedef enum ProtoForm {
        PROTO_AS_OBJECT,
        PROTO_AS_ENUM,
        PROTO_AS_MAP_ENTRY,
        PROTO_AS_WRAPPER, /* the one field that is set, else the first */
        PROTO_AS_TIMESTAMP,
        PROTO_AS_DURATION,
        PROTO_AS_DATE,
        PROTO_AS_DECIMAL,
        PROTO_AS_VARIABLE_DECIMAL, /* an object, with the number as a further member */
} ProtoForm;

typedef struct ProtoType ProtoType;

/* A message's field or an enum's value. */
typedef struct ProtoField {
        const char *name;
        int32_t number;
        ProtoKind kind;
        const ProtoType *type;
        bool is_repeated, has_presence;
        size_t oneof; /* from 1; 0: none */
} ProtoField;

struct ProtoType {
        const char *name; /* with its package */
        ProtoForm form;
        const ProtoField *fields;
        size_t field_count;
        const ProtoType **nested; /* messages, in order of declaration */
        size_t nested_count;
};

typedef struct ProtoSchema {
        ProtoType file;             /* the main file; its top-level messages are nested in this */
        const ProtoType **messages; /* of the main file, sorted by name, followed by those of its imports */
        size_t message_count, own_count;
} ProtoSchema;

typedef enum ProtoWire {
        PROTO_WIRE_VARINT,
        PROTO_WIRE_FIXED64,
        PROTO_WIRE_BYTES,
        PROTO_WIRE_GROUP,
        PROTO_WIRE_GROUP_END,
        PROTO_WIRE_FIXED32,
} ProtoWire;

/* One occurrence of a field on the wire. */
typedef struct ProtoValue {
        int32_t number;
        ProtoWire wire; /* a group counts as bytes */
        uint64_t bits;
        Text bytes;
        struct ProtoValue *next;
} ProtoValue;

/* protobuf.c */
bool proto_next(ByteCursor *in, ProtoValue *ret); /* false at the end and on error */
/* NULL, or why the data is not a message of this type. The limits apply to the JSON. */
const char *proto_decode(const ProtoType *type, Text data, JsonLimits limits, JsonWriter *w) MUST_CHECK;

/* protobuf_schema.c: from serialized FileDescriptorProtos, the main file last. NULL on error. */
const ProtoSchema *proto_schema_parse(const Text *files, size_t count, Arena *arena, const char **reterr_message);
const ProtoType *proto_message_find(const ProtoSchema *schema, Text name); /* the package may be left out */

/* protobuf_known.c: types that registries do not list among a schema's references. NULL if it is not one. */
const ProtoType *proto_well_known(Text name);
