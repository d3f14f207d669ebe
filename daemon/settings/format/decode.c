#include "avro.h"
#include "format/record_file.h"
#include "format/schema_cache.h"
#include "frame.h"
#include "split.h"

static const char NEEDS_REGISTRY[] = "looks like Avro or Protobuf; set kafka.schema_registry";
static const char NEEDS_FILE[] =
        "looks like Avro or Protobuf without a kafka.schema_registry id; set the source's schema_file";
static const char AMBIGUOUS[] = "readable both with and without a prefix; set the source's framing";

Text apicurio_url(Text registry_url, Arena *arena)
{
        const char *at = memmem(registry_url.data, registry_url.len, "/apis/ccompat/", strlen("/apis/ccompat/"));
        if (!at)
                return TEXT_NONE;
        return arena_join(arena, ((Text){ registry_url.data, (size_t)(at - registry_url.data) }),
                          TEXT("/apis/registry/v2"));
}

static Text schema_url(const Source *source, RecordFrame frame, Arena *arena)
{
        const RecordFormat *format = source->format;
        if (frame.id_kind == SCHEMA_ID_GUID)
                return arena_join(arena, format->registry_url, TEXT("/schemas/guids/"), frame.id);
        const Text apicurio = apicurio_url(format->registry_url, arena);
        if (!apicurio.data)
                return arena_join(arena, format->registry_url, TEXT("/schemas/ids/"), frame.id, TEXT(SCHEMA_SUBJECT),
                                  source->topic, TEXT("-value"));
        const SchemaIdKind kind =
                frame.kind == FRAME_ID && format->prefix_ids != SCHEMA_ID_PLAIN ? format->prefix_ids : frame.id_kind;
        if (kind == SCHEMA_ID_PLAIN)
                return arena_join(arena, format->registry_url, TEXT("/schemas/ids/"), frame.id);
        return arena_join(arena, apicurio,
                          kind == SCHEMA_ID_CONTENT ? TEXT("/ids/contentIds/") : TEXT("/ids/globalIds/"), frame.id,
                          kind == SCHEMA_ID_LONG ? TEXT(SCHEMA_ASSUMED) : TEXT(""));
}

Text record_missing_schema(const Source *source, Text value, RecordContext context, Arena *arena)
{
        const RecordFormat *format = source->format;
        const RecordFrame frame = frame_parse(value, record_context_schema(context), 0, arena);
        const bool uses_registry = format && !format->schema && format->registry_url.data;
        if (!uses_registry || frame.error || !frame.id.data)
                return TEXT_NONE;
        const Text url = schema_url(source, frame, arena);
        const CachedSchema cached = schema_cache_get(url, arena);
        return cached.schema || cached.error ? TEXT_NONE : url;
}

/* The following static functions return NULL, or why the record is unreadable. */

static const char *payload_decode(const Source *source, const RecordSchema *schema, RecordFrame frame, Arena *arena,
                                  Text *ret_json)
{
        if (frame.error)
                return frame.error;
        if (!schema->avro && !schema->protobuf) {
                *ret_json = frame.payload;
                return NULL;
        }
        if (frame.payload.len > source->limits.bytes_max)
                return json_fault_text(JSON_FAULT_TOO_LONG);
        Buffer json = buffer_in(arena);
        (void)buffer_room(&json, 3 * frame.payload.len); /* Three times the payload is usually enough. */
        JsonWriter w = json_writer(&json);
        const char *error;
        if (schema->avro) {
                error = avro_decode(schema->avro, frame.payload, source->limits, &w);
        } else {
                const ProtoType *type = frame_take_message_type(&frame, schema->protobuf, source->format->message_type);
                error = type ? proto_decode(type, frame.payload, source->limits, &w)
                             : "message type is not in the schema";
        }
        if (!error)
                *ret_json = buffer_text(&json);
        if (!error || error == json_fault_text(JSON_FAULT_TOO_LONG) || error == json_fault_text(JSON_FAULT_TOO_DEEP))
                return error;
        return arena_textf(arena, "corrupt %s record: %s", schema->avro ? "Avro" : "Protobuf", error).data;
}

static const char *decode_with_schema_file(const Source *source, Text value, RecordFrame frame, Arena *arena,
                                           Text *ret_json)
{
        const RecordFormat *format = source->format;
        const RecordFrame bare = { FRAME_NONE, value, .message_type = frame.message_type };
        size_t end;
        if (text_starts(frame.payload, TEXT("{")) && frame.payload.len <= source->limits.bytes_max &&
            json_is_whole(arena, frame.payload, &end)) {
                *ret_json = frame.payload; /* the topic held JSON before, or this is a hand-written sample */
                return NULL;
        }
        if (format->framing == FRAMING_PREFIX && frame.kind == FRAME_NONE)
                return "no schema prefix, which the source's framing requires";
        const char *error =
                payload_decode(source, format->schema, format->framing == FRAMING_NONE ? bare : frame, arena, ret_json);
        const bool may_be_bare = format->framing == FRAMING_AUTO && format->schema->avro && frame.kind > FRAME_HEADER;
        if (may_be_bare && !payload_decode(source, format->schema, bare, arena, ret_json))
                return error ? NULL : AMBIGUOUS;
        return error;
}

static const char *decode_with_registry_schema(const Source *source, RecordFrame frame, Arena *arena, DecodedRecord *d)
{
        d->schema_url = schema_url(source, frame, arena);
        d->schema_id = frame.id;
        const CachedSchema cached = schema_cache_get(d->schema_url, arena);
        d->has_schema = cached.schema != NULL;
        d->schema_checked_at = cached.checked_at;
        if (cached.schema)
                return payload_decode(source, cached.schema, frame, arena, &d->json);
        if (text_is(text_from(cached.error), SCHEMA_UNKNOWN))
                return arena_join(arena, TEXT("unknown schema id "), frame.id).data;
        return arena_textf(arena, "cannot use schema id " TEXT_F ": %s", TEXT_ARG(frame.id),
                           cached.error ? cached.error : "not fetched from the Schema Registry")
                .data;
}

static const char *value_decode(const Source *source, Text value, SchemaHeader header, Arena *arena, DecodedRecord *d)
{
        const RecordFormat *format = source->format;
        const RecordFrame frame = frame_parse(value, header, source->limits.bytes_max, arena);
        if (value.len == 0)
                return json_fault_text(JSON_FAULT_EMPTY);
        if (format && format->schema)
                return decode_with_schema_file(source, value, frame, arena, &d->json);
        if (frame.error)
                return frame.error;
        if (format && format->registry_url.data && frame.id.data)
                return decode_with_registry_schema(source, frame, arena, d);
        if (!begins_like_json(frame.payload) && (frame.kind != FRAME_NONE || record_file_is_binary(value)))
                return frame.id.data ? NEEDS_REGISTRY : NEEDS_FILE;
        d->json = frame.payload;
        return NULL;
}

DecodedRecord record_decode(const Source *source, Text value, RecordContext context, Arena *arena)
{
        if (!value.data || record_is_plain_json(source, value)) /* This fast path avoids copying d for every record. */
                return (DecodedRecord){ .json = value, .count = 1, .item = -1 };
        DecodedRecord d = { .json = value, .count = 1, .item = -1 };
        d.error = value_decode(source, value, record_context_schema(context), arena, &d);
        if (!d.error && source->format && source->format->split)
                d.error = split_begin(source, &d, arena);
        return d;
}

Text record_limit_text(const Source *source, const char *reason, Arena *arena)
{
        if (strcmp(reason, json_fault_text(JSON_FAULT_TOO_LONG)) == 0)
                return arena_textf(arena, "limits.bytes is %zu", source->limits.bytes_max);
        if (strcmp(reason, json_fault_text(JSON_FAULT_TOO_DEEP)) == 0)
                return arena_textf(arena, "limits.depth is %u", source->limits.depth_max);
        return TEXT_NONE;
}
