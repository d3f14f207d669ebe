/* protobuf.h - converts Protobuf's wire format to JSON, using a descriptor. Debian has no C library with reflection.
 * Every field is written, under its name in the .proto file. A field that is not on the wire is null if it tracks
 * presence (optional, oneof, message), and otherwise has its zero value, because proto3 never transmits a score of
 * 0.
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
        PROTO_AS_WRAPPER, /* as the value of the field that is set, or else of the first field */
        PROTO_AS_TIMESTAMP,
        PROTO_AS_DURATION,
        PROTO_AS_DATE,
        PROTO_AS_DECIMAL,
        PROTO_AS_VARIABLE_DECIMAL, /* as an object, with the decoded number as an additional member */
} ProtoForm;

typedef struct ProtoType ProtoType;

/* A message's field or an enum's value. */
typedef struct ProtoField {
        const char *name;
        int32_t number;
        ProtoKind kind;
        const ProtoType *type;
        bool is_repeated, has_presence;
        size_t oneof; /* The number of the field's oneof, counted from 1; 0 if it is in none. */
} ProtoField;

struct ProtoType {
        const char *name; /* The full name, including the package. */
        ProtoForm form;
        const ProtoField *fields;
        size_t field_count;
        const ProtoType **nested; /* The nested messages, in order of declaration. */
        size_t nested_count;
};

typedef struct ProtoSchema {
        ProtoType file;             /* A pseudo-type for the main file; `nested` has its top-level messages. */
        const ProtoType **messages; /* The main file's own_count messages, sorted by name, followed by those of its imports. */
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
        ProtoWire wire; /* proto_next() reports a group as PROTO_WIRE_BYTES. */
        uint64_t bits;
        Text bytes;
        struct ProtoValue *next;
} ProtoValue;

/* protobuf.c */
bool proto_next(ByteCursor *in, ProtoValue *ret); /* Reads the next field. Returns false at the end or on error. */
/* Writes the data to w as JSON. Returns NULL, or why the data is not a message of this type. The limits apply to the
 * JSON. */
const char *proto_decode(const ProtoType *type, Text data, JsonLimits limits, JsonWriter *w) MUST_CHECK;

/* Builds a schema from serialized FileDescriptorProtos, the main file last. Returns NULL on error. This function and
 * the next are in protobuf_schema.c. */
const ProtoSchema *proto_schema_parse(const Text *files, size_t count, Arena *arena, const char **reterr_message);
const ProtoType *proto_message_find(const ProtoSchema *schema, Text name); /* The name may omit the package. */

/* Returns the built-in definition of a well-known type, or NULL if the name is not one. Registries do not list these
 * types among a schema's references. See protobuf_known.c. */
const ProtoType *proto_well_known(Text name);
