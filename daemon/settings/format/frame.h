/* frame.h - parses the schema identifiers that Kafka serializers put before the payload or into headers.
 *
 *     Confluent, Apicurio 3    00, id (4 bytes)    or header __value_schema_id: 00 and id, or 01 and GUID
 *     Apicurio 2               00, id (8 bytes)    or header apicurio.value.globalId or .contentId
 *     AWS Glue                 03, 00 or 05 (zlib), UUID
 *     Avro single object       C3 01, fingerprint (8 bytes) */
#pragma once

#include "format/decode.h"
#include "protobuf.h"

typedef enum FrameKind {
        FRAME_NONE,
        FRAME_HEADER,
        FRAME_ID,
        FRAME_GLUE,
        FRAME_SINGLE_OBJECT,
} FrameKind;

typedef struct RecordFrame {
        FrameKind kind;
        Text payload;
        Text id; /* The schema's ID in the registry: a number or a GUID. */
        SchemaIdKind id_kind;
        Text indexes;      /* Protobuf message indexes from Confluent's header, after the ID. */
        Text message_type; /* from Apicurio's header */
        const char *error;
} RecordFrame;

enum {
        ID_PREFIX_BYTES = 5
};

static inline bool begins_like_json(Text payload)
{
        payload = text_trim(payload);
        return text_starts(payload, TEXT("{")) || text_starts(payload, TEXT("["));
}

RecordFrame frame_parse(Text value, SchemaHeader header, size_t bytes_max, Arena *arena);

/* Returns the Protobuf message type that the frame selects, or NULL if the schema has no such type. Removes the
 * selector from the start of frame->payload. */
const ProtoType *frame_take_message_type(RecordFrame *frame, const ProtoSchema *schema, Text default_name);
