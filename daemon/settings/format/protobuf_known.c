/* protobuf_known.c - definitions of the well-known types of Google and Confluent. */
#include "protobuf.h"

#define FIELDS(...) \
        (const ProtoField[]){ __VA_ARGS__ }, sizeof((const ProtoField[]){ __VA_ARGS__ }) / sizeof(ProtoField)
#define WRAPPER(kind) PROTO_AS_WRAPPER, FIELDS({ "value", 1, kind })

/* Indexes in KNOWN of the types that refer to each other. */
enum {
        KNOWN_STRUCT,
        KNOWN_ENTRY,
        KNOWN_VALUE,
        KNOWN_LIST,
};

/* clang-format off */
static const ProtoType KNOWN[] = {
        [KNOWN_STRUCT] = { "google.protobuf.Struct", PROTO_AS_WRAPPER,
          FIELDS({ "fields", 1, PROTO_MESSAGE, &KNOWN[KNOWN_ENTRY], .is_repeated = true }) },
        [KNOWN_ENTRY] = { "google.protobuf.Struct.FieldsEntry", PROTO_AS_MAP_ENTRY,
          FIELDS({ "key", 1, PROTO_STRING }, { "value", 2, PROTO_MESSAGE, &KNOWN[KNOWN_VALUE] }) },
        [KNOWN_VALUE] = { "google.protobuf.Value", PROTO_AS_WRAPPER,
          FIELDS({ "null_value", 1, PROTO_OPAQUE, .oneof = 1 },
                 { "number_value", 2, PROTO_DOUBLE, .oneof = 1 },
                 { "string_value", 3, PROTO_STRING, .oneof = 1 },
                 { "bool_value", 4, PROTO_BOOL, .oneof = 1 },
                 { "struct_value", 5, PROTO_MESSAGE, &KNOWN[KNOWN_STRUCT], .oneof = 1 },
                 { "list_value", 6, PROTO_MESSAGE, &KNOWN[KNOWN_LIST], .oneof = 1 }) },
        [KNOWN_LIST] = { "google.protobuf.ListValue", PROTO_AS_WRAPPER,
          FIELDS({ "values", 1, PROTO_MESSAGE, &KNOWN[KNOWN_VALUE], .is_repeated = true }) },

        { "google.protobuf.DoubleValue", WRAPPER(PROTO_DOUBLE) },
        { "google.protobuf.FloatValue", WRAPPER(PROTO_FLOAT) },
        { "google.protobuf.Int64Value", WRAPPER(PROTO_INT64) },
        { "google.protobuf.UInt64Value", WRAPPER(PROTO_UINT64) },
        { "google.protobuf.Int32Value", WRAPPER(PROTO_INT32) },
        { "google.protobuf.UInt32Value", WRAPPER(PROTO_UINT32) },
        { "google.protobuf.BoolValue", WRAPPER(PROTO_BOOL) },
        { "google.protobuf.StringValue", WRAPPER(PROTO_STRING) },
        { "google.protobuf.BytesValue", WRAPPER(PROTO_BYTES) },
        { "google.type.Decimal", WRAPPER(PROTO_STRING) },

        { "google.protobuf.Timestamp", PROTO_AS_TIMESTAMP,
          FIELDS({ "seconds", 1, PROTO_INT64 }, { "nanos", 2, PROTO_INT32 }) },
        { "google.protobuf.Duration", PROTO_AS_DURATION,
          FIELDS({ "seconds", 1, PROTO_INT64 }, { "nanos", 2, PROTO_INT32 }) },
        { "google.protobuf.FieldMask", PROTO_AS_WRAPPER, FIELDS({ "paths", 1, PROTO_STRING, .is_repeated = true }) },
        { "google.protobuf.Any", PROTO_AS_OBJECT, FIELDS({ "type_url", 1, PROTO_STRING }, { "value", 2, PROTO_BYTES }) },
        { "google.protobuf.Empty", PROTO_AS_OBJECT },
        { "google.type.Date", PROTO_AS_DATE,
          FIELDS({ "year", 1, PROTO_INT32 }, { "month", 2, PROTO_INT32 }, { "day", 3, PROTO_INT32 }) },
        { "google.type.TimeOfDay", PROTO_AS_OBJECT,
          FIELDS({ "hours", 1, PROTO_INT32 }, { "minutes", 2, PROTO_INT32 }, { "seconds", 3, PROTO_INT32 },
                 { "nanos", 4, PROTO_INT32 }) },
        { "google.type.Money", PROTO_AS_OBJECT,
          FIELDS({ "currency_code", 1, PROTO_STRING }, { "units", 2, PROTO_INT64 }, { "nanos", 3, PROTO_INT32 }) },
        { "google.type.LatLng", PROTO_AS_OBJECT,
          FIELDS({ "latitude", 1, PROTO_DOUBLE }, { "longitude", 2, PROTO_DOUBLE }) },
        { "google.type.LocalizedText", PROTO_AS_OBJECT,
          FIELDS({ "text", 1, PROTO_STRING }, { "language_code", 2, PROTO_STRING }) },
        { "google.type.PhoneNumber", PROTO_AS_OBJECT,
          FIELDS({ "e164_number", 1, PROTO_STRING }, { "extension", 3, PROTO_STRING }) },
        { "confluent.type.Decimal", PROTO_AS_DECIMAL, FIELDS({ "value", 1, PROTO_BYTES }, { "scale", 3, PROTO_INT32 }) },
};
/* clang-format on */

const ProtoType *proto_well_known(Text name)
{
        for (size_t i = 0; i < COUNT_OF(KNOWN); i++)
                if (text_is(name, KNOWN[i].name))
                        return &KNOWN[i];
        return NULL;
}
