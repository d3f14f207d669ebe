#include "extras.h"

#include "base/hex.h"
#include "cursor.h"

static bool is_plain_text(Text bytes)
{
        return text_is_utf8(bytes) && !text_has_control(text_trim(bytes));
}

/* A bare number stays a string, which keeps its leading zeros. */
static bool is_json_document(Text bytes, JsonLimits limits, Arena *arena)
{
        const Text trimmed = text_trim(bytes);
        const JsonValue *root;
        if (!text_starts(trimmed, TEXT("{")) && !text_starts(trimmed, TEXT("[")) && !text_starts(trimmed, TEXT("\"")))
                return false;
        /* The parser would replace the bytes of a binary key, and different keys could become equal. */
        return text_is_utf8(trimmed) && json_read(arena, trimmed, limits, &root) == JSON_FAULT_NONE;
}

static Text string_json(Text text, Arena *arena)
{
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_put_text(&w, text);
        return buffer_text(&b);
}

/* Returns the digits of a signed big-endian integer of 4 or 8 bytes. */
static Text big_endian_digits(Text bytes, Arena *arena)
{
        const uint64_t bits = cursor_big_endian(&(ByteCursor){ bytes }, bytes.len);
        const int64_t number = bytes.len == sizeof(int32_t) ? (int32_t)bits : (int64_t)bits;
        return arena_textf(arena, "%lld", (long long)number);
}

Text record_part_integer(Text bytes, Arena *arena)
{
        if ((bytes.len != sizeof(int32_t) && bytes.len != sizeof(int64_t)) || is_plain_text(bytes))
                return TEXT_NONE;
        return big_endian_digits(bytes, arena);
}

Text record_key_declared_integer(const Source *source, Text key, Arena *arena)
{
        const KeyType type = source && source->format ? source->format->key_type : KEY_TYPE_DETECTED;
        const bool is_int32 = type == KEY_TYPE_INT32 && key.len == sizeof(int32_t);
        const bool is_int64 = type == KEY_TYPE_INT64 && key.len == sizeof(int64_t);
        return is_int32 || is_int64 ? big_endian_digits(key, arena) : TEXT_NONE;
}

Text extra_json(Text bytes, JsonLimits limits, Arena *arena)
{
        if (bytes.len == 0)
                return TEXT("null");
        if (is_json_document(bytes, limits, arena))
                return text_trim(bytes);

        /* This comes first, because an 8-byte integer can look like a schema prefix and an empty object. */
        const Text integer = record_part_integer(bytes, arena);
        if (integer.data)
                return integer;
        if (is_json_document(json_unframed(bytes), limits, arena))
                return text_trim(json_unframed(bytes));
        return string_json(is_plain_text(bytes) ? bytes : hex_text(bytes, arena), arena);
}

/* A bare number becomes a string, as it does without key_type. Broken characters are not repaired, because different
 * keys could then become one ID. */
static Text json_key_parse(Text key, JsonLimits limits, Arena *arena)
{
        const Text json = text_trim(json_unframed(key));
        const JsonValue *root;
        if (!text_is_utf8(json) || json_read(arena, json, limits, &root) != JSON_FAULT_NONE)
                return TEXT_NONE;
        const bool is_number = json.data[0] == '-' || char_is_digit(json.data[0]);
        return is_number ? string_json(json, arena) : json;
}

const char *declared_key_decode(const Source *source, Text key, Arena *arena, Text *ret_json)
{
        static const char *const MISMATCHES[KEY_TYPE_MAX] = {
                [KEY_TYPE_TEXT] = "key: not text, but key_type is \"text\"",
                [KEY_TYPE_JSON] = "key: not JSON, but key_type is \"json\"",
                [KEY_TYPE_INT32] = "key: not 4 bytes long, but key_type is \"int32\"",
                [KEY_TYPE_INT64] = "key: not 8 bytes long, but key_type is \"int64\"",
        };
        const KeyType type = source->format->key_type;
        must(MISMATCHES[type] != NULL);

        Text json;
        if (type == KEY_TYPE_TEXT)
                json = is_plain_text(key) ? string_json(key, arena) : TEXT_NONE;
        else if (type == KEY_TYPE_JSON)
                json = json_key_parse(key, source->limits, arena);
        else
                json = record_key_declared_integer(source, key, arena);
        if (!json.data)
                return MISMATCHES[type];
        *ret_json = json;
        return NULL;
}

Text extras_headers_json(const Source *source, RecordContext context, Arena *arena)
{
        const RecordFormat *format = source->format;
        if (format->header_count == 0)
                return TEXT_NONE;

        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_open(&w, '{');
        for (size_t i = 0; i < format->header_count; i++) {
                const Text value = record_context_header(context, format->headers[i]);
                if (!value.data)
                        continue;
                const Text json = extra_json(value, source->limits, arena);
                json_key_text(&w, format->headers[i]);
                json_put_raw(&w, json);
        }
        json_close(&w, '}');
        return buffer_text(&b);
}

/* ArangoDB's documents have a member "_key", which older mappings read. It also lets a sample file give a key. */
void extras_write(const RecordExtras *extras, const JsonValue *object, JsonWriter *w)
{
        if (extras->key.data && !json_get(object, TEXT(RECORD_KEY)))
                json_members(w, J_RAW(RECORD_KEY, extras->key));
        if (extras->headers.data && !json_get(object, TEXT(HEADERS_KEY)))
                json_members(w, J_RAW(HEADERS_KEY, extras->headers));
}

Text extras_append(const RecordExtras *extras, Text json, const JsonValue *object, Arena *arena)
{
        Buffer b = buffer_in(arena);
        buffer_put(&b, (Text){ json.data, json.len - strlen("}") });
        JsonWriter w = { .buffer = &b, .needs_comma = json_count(object) > 0 };
        extras_write(extras, object, &w);
        json_close(&w, '}');
        return buffer_text(&b);
}

Text extras_add(const RecordExtras *extras, Text json, JsonLimits limits, Arena *arena)
{
        const Text whole = text_trim(json_unframed(json));
        const JsonValue *root;
        if (json_read(arena, whole, limits, &root) != JSON_FAULT_NONE || json_type(root) != JSON_OBJECT)
                return json;
        return extras_append(extras, whole, root, arena);
}
