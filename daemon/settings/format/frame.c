#include "frame.h"

#include <zlib.h>

#include "base/hex.h"
#include "scalar.h"

enum {
        GLUE_PREFIX_BYTES = 2 + UUID_BYTES,
        SINGLE_OBJECT_PREFIX_BYTES = 10,
        INFLATE_FIRST_BYTES = 4096,
};

static Text id_read(ByteCursor *in, size_t bytes, Arena *arena)
{
        Buffer b = buffer_in(arena);
        buffer_put_integer(&b, (int64_t)cursor_big_endian(in, bytes));
        return buffer_text(&b);
}

static RecordFrame header_parse(Text value, SchemaHeader header, Arena *arena)
{
        RecordFrame frame = { FRAME_HEADER, value };
        if (header.confluent.len == 0) {
                const Text id = header.global_id.len > 0 ? header.global_id : header.content_id;
                frame.id_kind = header.global_id.len > 0 ? SCHEMA_ID_GLOBAL : SCHEMA_ID_CONTENT;
                frame.id = id_read(&(ByteCursor){ id }, id.len, arena);
                return frame;
        }
        ByteCursor in = { header.confluent };
        const uint64_t version = cursor_big_endian(&in, 1);
        frame.id_kind = version == 1 ? SCHEMA_ID_GUID : SCHEMA_ID_PLAIN;
        frame.id = version == 1 ? uuid_format(cursor_bytes(&in, UUID_BYTES), arena) : id_read(&in, 4, arena);
        frame.indexes = in.rest;
        if (in.error || version > 1)
                frame.error = "corrupt __value_schema_id header";
        return frame;
}

/* Parses the schema ID after the magic byte. IDs start at 1, so four zero bytes must be the upper half of an 8-byte
 * ID. */
static RecordFrame prefix_parse(Text value, Arena *arena)
{
        ByteCursor in = { text_from_offset(value, 1) };
        const bool is_long = in.rest.len >= 8 && text_starts(in.rest, TEXT("\0\0\0\0")) && in.rest.data[4] != '{';
        const Text id = id_read(&in, is_long ? 8 : 4, arena);
        return (RecordFrame){ FRAME_ID, in.rest, id, is_long ? SCHEMA_ID_LONG : SCHEMA_ID_PLAIN };
}

static RecordFrame glue_inflate(Text packed, size_t bytes_max, Arena *arena)
{
        for (size_t room = INFLATE_FIRST_BYTES;; room *= 4) {
                uLongf length = MIN_OF(room, bytes_max);
                char *data = arena_stretch(arena, NULL, 0, length);
                const int r = uncompress((Bytef *)data, &length, (const Bytef *)packed.data, packed.len);
                if (r == Z_OK)
                        return (RecordFrame){ FRAME_GLUE, { data, length } };
                if (r != Z_BUF_ERROR)
                        return (RecordFrame){ FRAME_GLUE, .error = "corrupt zlib data after an AWS Glue prefix" };
                if (room >= bytes_max)
                        return (RecordFrame){ FRAME_GLUE, .error = json_fault_text(JSON_FAULT_TOO_LONG) };
        }
}

/* Headers take precedence, because Avro without a prefix can begin with the same bytes as any prefix. */
static RecordFrame frame_detect(Text value, SchemaHeader header, size_t bytes_max, Arena *arena)
{
        if (header.confluent.len > 0 || header.global_id.len > 0 || header.content_id.len > 0)
                return header_parse(value, header, arena);
        if (value.len >= ID_PREFIX_BYTES && value.data[0] == 0)
                return prefix_parse(value, arena);
        if (value.len >= GLUE_PREFIX_BYTES && text_starts(value, TEXT("\x03\x00")))
                return (RecordFrame){ FRAME_GLUE, text_from_offset(value, GLUE_PREFIX_BYTES) };
        if (value.len >= GLUE_PREFIX_BYTES && text_starts(value, TEXT("\x03\x05")))
                return glue_inflate(text_from_offset(value, GLUE_PREFIX_BYTES), bytes_max, arena);
        if (value.len >= SINGLE_OBJECT_PREFIX_BYTES && text_starts(value, TEXT("\xc3\x01")))
                return (RecordFrame){ FRAME_SINGLE_OBJECT, text_from_offset(value, SINGLE_OBJECT_PREFIX_BYTES) };
        return (RecordFrame){ FRAME_NONE, value };
}

RecordFrame frame_parse(Text value, SchemaHeader header, size_t bytes_max, Arena *arena)
{
        RecordFrame frame = frame_detect(value, header, bytes_max, arena);
        frame.message_type = header.message_type;
        return frame;
}

static const ProtoType *nested_message_at(const ProtoType *scope, int64_t index)
{
        return (uint64_t)index < scope->nested_count ? scope->nested[index] : NULL;
}

/* Reads Confluent's message selector: a count, then the message's index at each level of nesting. A count of 0 means
 * the first message. */
static const ProtoType *message_type_read_by_indexes(ByteCursor *in, const ProtoSchema *schema)
{
        uint64_t count = (uint64_t)cursor_zigzag(in);
        const ProtoType *type = count == 0 ? nested_message_at(&schema->file, 0) : &schema->file;
        for (; count > 0 && type; count--)
                type = nested_message_at(type, cursor_zigzag(in));
        return in->error ? NULL : type;
}

/* Reads Apicurio's message selector: a length-delimited message whose only field is the type's name. Returns NULL
 * and consumes nothing if there is none. */
static const ProtoType *message_type_read_by_name(ByteCursor *in, const ProtoSchema *schema)
{
        ByteCursor after = *in;
        ByteCursor reference = { cursor_bytes(&after, cursor_varint(&after)) };
        ProtoValue name;
        if (!proto_next(&reference, &name) || name.number != 1 || reference.rest.len > 0)
                return NULL;
        const ProtoType *type = proto_message_find(schema, name.bytes);
        if (!type)
                return NULL;
        *in = after;
        /* Indexes may follow. They cannot be mistaken for a message, because no field has the number 0. */
        if (after.rest.len > 0 && (uint8_t)after.rest.data[0] < 8 &&
            message_type_read_by_indexes(&after, schema) == type)
                *in = after;
        return type;
}

const ProtoType *frame_take_message_type(RecordFrame *frame, const ProtoSchema *schema, Text default_name)
{
        ByteCursor in = { frame->payload };
        const ProtoType *type;
        if (frame->indexes.len > 0) {
                type = message_type_read_by_indexes(&(ByteCursor){ frame->indexes }, schema);
        } else if (frame->kind == FRAME_GLUE) {
                const uint64_t index = cursor_varint(&in);
                type = !in.error && index < schema->own_count ? schema->messages[index] : NULL;
        } else if (frame->kind == FRAME_ID) {
                type = message_type_read_by_name(&in, schema);
                if (!type)
                        type = message_type_read_by_indexes(&in, schema);
        } else if (frame->message_type.len > 0) {
                type = proto_message_find(schema, frame->message_type);
                ByteCursor after = in; /* Apicurio 3 repeats the name before the message */
                if (message_type_read_by_name(&after, schema) == type)
                        in = after;
        } else {
                type = default_name.data ? proto_message_find(schema, default_name)
                                         : nested_message_at(&schema->file, 0);
        }
        frame->payload = in.rest;
        return type;
}
