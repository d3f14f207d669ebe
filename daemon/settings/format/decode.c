#include "avro.h"
#include "extras.h"
#include "format/record_file.h"
#include "format/schema_cache.h"
#include "frame.h"
#include "split.h"

static const char NEEDS_REGISTRY[] = "looks like Avro or Protobuf; set kafka.schema_registry";
static const char NEEDS_FILE[] = "looks like Avro or Protobuf without a schema ID; set the source's schema_file";
static const char AMBIGUOUS[] = "can be decoded both with and without a schema prefix; set the source's framing";

Text apicurio_url(Text registry_url, Arena *arena)
{
        const char *at = memmem(registry_url.data, registry_url.len, "/apis/ccompat/", strlen("/apis/ccompat/"));
        if (!at)
                return TEXT_NONE;
        return arena_join(arena, ((Text){ registry_url.data, (size_t)(at - registry_url.data) }),
                          TEXT("/apis/registry/v2"));
}

/* subject_suffix is "-value" or "-key". */
static Text schema_url(const Source *source, RecordFrame frame, Text subject_suffix, Arena *arena)
{
        const RecordFormat *format = source->format;
        if (frame.id_kind == SCHEMA_ID_GUID)
                return arena_join(arena, format->registry_url, TEXT("/schemas/guids/"), frame.id);
        const Text apicurio = apicurio_url(format->registry_url, arena);
        if (!apicurio.data)
                return arena_join(arena, format->registry_url, TEXT("/schemas/ids/"), frame.id, TEXT(SCHEMA_SUBJECT),
                                  source->topic, subject_suffix);
        const SchemaIdKind kind =
                frame.kind == FRAME_ID && format->prefix_ids != SCHEMA_ID_PLAIN ? format->prefix_ids : frame.id_kind;
        if (kind == SCHEMA_ID_PLAIN)
                return arena_join(arena, format->registry_url, TEXT("/schemas/ids/"), frame.id);
        return arena_join(arena, apicurio,
                          kind == SCHEMA_ID_CONTENT ? TEXT("/ids/contentIds/") : TEXT("/ids/globalIds/"), frame.id,
                          kind == SCHEMA_ID_LONG ? TEXT(SCHEMA_ASSUMED) : TEXT(""));
}

/* An empty key is null, whatever its type. */
static KeyType key_type_of(const RecordFormat *format, RecordContext context)
{
        return context.has_text_key || context.key.len == 0 ? KEY_TYPE_DETECTED : format->key_type;
}

static bool key_type_allows_schema(KeyType type)
{
        return type == KEY_TYPE_DETECTED || type == KEY_TYPE_SCHEMA;
}

/* Returns the frame of a key that the source maps. It has an ID only if a registry can have the key's schema. */
static RecordFrame key_frame(const Source *source, RecordContext context, Arena *arena)
{
        const RecordFormat *format = source->format;
        if (!format || !format->uses_key || !format->registry_url.data)
                return (RecordFrame){ FRAME_NONE };
        if (!key_type_allows_schema(key_type_of(format, context)))
                return (RecordFrame){ FRAME_NONE };
        const SchemaHeader header = {
                .confluent = record_context_header(context, TEXT("__key_schema_id")),
                .global_id = record_context_header(context, TEXT("apicurio.key.globalId")),
                .content_id = record_context_header(context, TEXT("apicurio.key.contentId")),
        };
        const RecordFrame frame = frame_parse(context.key, header, 0, arena);
        const bool has_id = context.key.len > 0 && !frame.error && frame.id.data && !text_is(frame.id, "0");
        return has_id ? frame : (RecordFrame){ FRAME_NONE };
}

static Text url_unless_cached(Text url, Arena *arena)
{
        const CachedSchema cached = schema_cache_get(url, arena);
        return cached.schema || cached.error ? TEXT_NONE : url;
}

Text record_missing_schema(const Source *source, Text value, RecordContext context, Arena *arena)
{
        const RecordFormat *format = source->format;
        const RecordFrame frame = frame_parse(value, record_context_schema(context), 0, arena);
        const bool uses_registry = format && !format->schema && format->registry_url.data;
        Text url = TEXT_NONE;
        if (uses_registry && !frame.error && frame.id.data)
                url = url_unless_cached(schema_url(source, frame, TEXT("-value"), arena), arena);

        const RecordFrame key = key_frame(source, context, arena);
        if (!url.data && key.id.data)
                url = url_unless_cached(schema_url(source, key, TEXT("-key"), arena), arena);
        return url;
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
                return "missing the schema prefix that the source's framing requires";
        const char *error =
                payload_decode(source, format->schema, format->framing == FRAMING_NONE ? bare : frame, arena, ret_json);
        const bool may_be_bare = format->framing == FRAMING_AUTO && format->schema->avro && frame.kind > FRAME_HEADER;
        if (may_be_bare && !payload_decode(source, format->schema, bare, arena, ret_json))
                return error ? NULL : AMBIGUOUS;
        return error;
}

static const char *decode_with_registry_schema(const Source *source, RecordFrame frame, Text subject_suffix,
                                               Arena *arena, DecodedRecord *d)
{
        d->schema_url = schema_url(source, frame, subject_suffix, arena);
        d->schema_id = frame.id;
        const CachedSchema cached = schema_cache_get(d->schema_url, arena);
        d->has_schema = cached.schema != NULL;
        d->schema_checked_at = cached.checked_at;
        if (cached.schema)
                return payload_decode(source, cached.schema, frame, arena, &d->json);
        if (text_is(text_from(cached.error), SCHEMA_UNKNOWN))
                return arena_join(arena, TEXT("unknown schema ID "), frame.id).data;
        return arena_textf(arena, "cannot use schema ID " TEXT_F ": %s", TEXT_ARG(frame.id),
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
                return decode_with_registry_schema(source, frame, TEXT("-value"), arena, d);
        if (!begins_like_json(frame.payload) && (frame.kind != FRAME_NONE || record_file_is_binary(value)))
                return frame.id.data ? NEEDS_REGISTRY : NEEDS_FILE;
        d->json = frame.payload;
        return NULL;
}

/* MongoDB's connector sends the whole document as one JSON string. */
static Text string_document_unwrap(const Source *source, Text json, Arena *arena)
{
        const JsonValue *root;
        if (!text_starts(json, TEXT("\"")) || json_read(arena, json, source->limits, &root) != JSON_FAULT_NONE)
                return json;
        const Text inner = text_trim(json_text(root));
        return text_starts(inner, TEXT("{")) || text_starts(inner, TEXT("[")) ? inner : json;
}

/* A key without its schema makes the record unreadable, so that the caller looks the schema up. Without key_type, an
 * 8-byte key that the registry's schema does not decode is an integer, which can begin like a schema's prefix. */
static const char *key_decode(const Source *source, RecordContext context, Arena *arena, DecodedRecord *d)
{
        const KeyType type = key_type_of(source->format, context);
        if (!key_type_allows_schema(type))
                return declared_key_decode(source, context.key, arena, &d->extras.key);

        const RecordFrame frame = key_frame(source, context, arena);
        if (type == KEY_TYPE_SCHEMA && !frame.id.data)
                return "key: no schema ID, but key_type is \"schema\"";
        DecodedRecord key = { 0 };
        if (frame.id.data)
                key.error = decode_with_registry_schema(source, frame, TEXT("-key"), arena, &key);

        const bool may_be_integer = type == KEY_TYPE_DETECTED && context.key.len == sizeof(int64_t) &&
                                    !decoded_needs_lookup(&key, SCHEMA_EVER);
        if (key.error && !may_be_integer) {
                d->schema_url = key.schema_url;
                d->schema_id = key.schema_id;
                d->has_schema = key.has_schema;
                d->schema_checked_at = key.schema_checked_at;
                return arena_textf(arena, "key: %s", key.error).data;
        }
        d->extras.key = extra_json(frame.id.data && !key.error ? key.json : context.key, source->limits, arena);
        return NULL;
}

static const char *extras_decode(const Source *source, RecordContext context, Arena *arena, DecodedRecord *d)
{
        const char *error = source->format->uses_key ? key_decode(source, context, arena, d) : NULL;
        if (error)
                return error;
        d->extras.headers = extras_headers_json(source, context, arena);
        if (d->extras.key.data || d->extras.headers.data)
                d->json = extras_add(&d->extras, d->json, source->limits, arena);
        return NULL;
}

DecodedRecord record_decode(const Source *source, Text value, RecordContext context, Arena *arena)
{
        if (!value.data || record_is_plain_json(source, value)) /* This fast path avoids copying d for every record. */
                return (DecodedRecord){ .json = value, .count = 1, .item = -1 };
        DecodedRecord d = { .json = value, .count = 1, .item = -1 };
        d.error = value_decode(source, value, record_context_schema(context), arena, &d);
        if (!d.error)
                d.json = string_document_unwrap(source, d.json, arena);
        if (!d.error && source->format)
                d.error = extras_decode(source, context, arena, &d);
        if (!d.error && source->format && source->format->split)
                d.error = split_begin(source, &d, arena);
        return d;
}

Text record_salvage(const Source *source, Text json, RecordContext context, Arena *arena)
{
        DecodedRecord d = { 0 };
        if (source->format) {
                if (source->format->uses_key && key_decode(source, context, arena, &d))
                        d.extras.key = extra_json(context.key, source->limits, arena);
                d.extras.headers = extras_headers_json(source, context, arena);
        }
        const JsonValue *root;
        const bool is_object =
                json.len > 0 && json_read_in(arena, json, &root) == JSON_FAULT_NONE && json_type(root) == JSON_OBJECT;
        if (!is_object) {
                json = TEXT("{}");
                must(json_read_in(arena, json, &root) == JSON_FAULT_NONE);
        }
        return extras_append(&d.extras, text_trim(json), root, arena);
}

Text record_limit_text(const Source *source, const char *reason, Arena *arena)
{
        if (strcmp(reason, json_fault_text(JSON_FAULT_TOO_LONG)) == 0)
                return arena_textf(arena, "limits.bytes is %zu", source->limits.bytes_max);
        if (strcmp(reason, json_fault_text(JSON_FAULT_TOO_DEEP)) == 0 ||
            strcmp(reason, embedded_json_fault_text(JSON_FAULT_TOO_DEEP)) == 0)
                return arena_textf(arena, "limits.depth is %u", source->limits.depth_max);
        return TEXT_NONE;
}
