#include "rules/connect.h"

#include "base/base64.h"
#include "values/number.h"

enum {
        DECIMAL_TEXT_BYTES_MAX = 24
};

static bool row_is_debezium(const JsonValue *row)
{
        if (json_get(row, TEXT("__deleted")) || json_get(row, TEXT("__op")))
                return true;
        return json_get(row, TEXT("op")) && (json_get(row, TEXT("after")) || json_get(row, TEXT("before")));
}

bool connect_is_debezium(const JsonValue *record)
{
        return row_is_debezium(record) || row_is_debezium(json_get(record, TEXT("payload")));
}

static bool row_is_deleted(const JsonValue *row)
{
        const JsonValue *deleted = json_get(row, TEXT("__deleted"));
        if (deleted)
                return json_is_true(deleted) || text_is(json_text(deleted), "true");
        const Text op = json_text(json_get(row, TEXT("op")));
        if (!text_is(op, "d") && !text_is(op, "t"))
                return false;
        const JsonType after = json_type(json_get(row, TEXT("after")));
        return after == JSON_NULL ||
               (after == JSON_ABSENT &&
                (json_get(row, TEXT("before")) || json_get(json_get(row, TEXT("source")), TEXT("connector"))));
}

/* A converter's envelope has just "payload" and "schema", to which the decoder may have added the key and the headers.
 * This runs for every record, so the size is tested before anything is looked up. */
static bool may_be_envelope(const JsonValue *record)
{
        const size_t count = json_count(record);
        if (count > 4)
                return false;
        return count - !!json_get(record, TEXT(RECORD_KEY)) - !!json_get(record, TEXT(HEADERS_KEY)) <= 2;
}

bool connect_is_deletion(const JsonValue *record)
{
        return row_is_deleted(record) || (may_be_envelope(record) && row_is_deleted(json_get(record, TEXT("payload"))));
}

/* Debezium's source.snapshot is a boolean, or a word such as "true", "last", "incremental" or "false". */
static bool snapshot_marker_is_set(const JsonValue *marker)
{
        const Text word = json_text(marker);
        return json_is_true(marker) || (word.len > 0 && !text_is(word, "false"));
}

/* The operation alone is not enough: the transformation ReadToInsertEvent changes it to "c". Flattening names the
 * marker after its entry in add.fields, which may be "source.snapshot" or "snapshot". */
static bool row_is_snapshot(const JsonValue *row)
{
        if (snapshot_marker_is_set(json_get(row, TEXT("__source_snapshot"))) ||
            snapshot_marker_is_set(json_get(row, TEXT("__snapshot"))))
                return true;
        if (!row_is_debezium(row))
                return false;
        if (snapshot_marker_is_set(json_get(json_get(row, TEXT("source")), TEXT("snapshot"))))
                return true;
        const JsonValue *flattened = json_get(row, TEXT("__op"));
        return text_is(json_text(flattened ? flattened : json_get(row, TEXT("op"))), "r");
}

bool connect_is_snapshot(const JsonValue *record)
{
        return row_is_snapshot(record) || row_is_snapshot(json_get(record, TEXT("payload")));
}

static const JsonValue *member_schema(const JsonValue *schema, const Segment *segment)
{
        if (segment->kind != SEGMENT_KEY)
                return json_get(schema, TEXT("items"));
        for (JsonWalk field = json_walk(json_get(schema, TEXT("fields"))); json_next(&field);)
                if (text_equal(json_text(json_get(field.value, TEXT("field"))), segment->key))
                        return field.value;
        return json_get(schema, TEXT("values"));
}

/* Looks up the scale that the schema declares for a Decimal at this path. The schema describes the record's
 * "payload", so the path must begin there. */
static bool decimal_scale_find(const JsonValue *schema, const Path *path, int64_t *ret)
{
        if (!schema || !text_is(path->segments[0].key, "payload"))
                return false;
        for (size_t i = 1; i < path->count; i++)
                schema = member_schema(schema, &path->segments[i]);
        const JsonValue *scale = json_get(json_get(schema, TEXT("parameters")), TEXT("scale"));
        return text_is(json_text(json_get(schema, TEXT("name"))), "org.apache.kafka.connect.data.Decimal") &&
               (json_integer(scale, ret) || text_integer(json_text(scale), ret));
}

static const JsonValue *trusted_json_parse(Text json, Arena *arena)
{
        const JsonValue *value = NULL;
        must(json_read_in(arena, json, &value) == JSON_FAULT_NONE);
        return value;
}

/* Decodes a base64 decimal to a JSON number. Returns NULL if the value is not base64. */
static const JsonValue *decimal_read(const JsonValue *encoded, int64_t scale, Arena *arena)
{
        Text bytes;
        if (json_type(encoded) != JSON_TEXT || !base64_read_exactly(json_text(encoded), arena, &bytes) ||
            bytes.len == 0)
                return NULL;
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_put_unscaled_decimal(&w, bytes, scale);
        return trusted_json_parse(buffer_text(&b), arena);
}

/* Returns whether the value is Debezium's placeholder for an unchanged column. An array column has the placeholder
 * as its only item, and a binary column has it in base64. */
static bool is_unchanged_placeholder(const JsonValue *value)
{
        const Text text = json_text(json_type(value) == JSON_ARRAY ? json_at(value, 0) : value);
        return text_equal(text, TEXT("__debezium_unavailable_value")) ||
               text_equal(text, TEXT("X19kZWJleml1bV91bmF2YWlsYWJsZV92YWx1ZQ=="));
}

const JsonValue *connect_value(const JsonValue *value, const JsonValue *schema, const Path *path, Arena *arena)
{
        const JsonType type = json_type(value);
        const JsonValue *number = NULL;
        int64_t scale;
        if ((type == JSON_TEXT || type == JSON_ARRAY) && is_unchanged_placeholder(value))
                return trusted_json_parse(TEXT("null"), arena);
        if (type == JSON_TEXT && decimal_scale_find(schema, path, &scale))
                number = decimal_read(value, scale, arena);
        else if (type == JSON_OBJECT && json_count(value) == 2 && json_integer(json_get(value, TEXT("scale")), &scale))
                number = decimal_read(json_get(value, TEXT("value")), scale, arena);
        else if (type == JSON_OBJECT)
                number = json_get(value, TEXT(CONNECT_DECIMAL_KEY));
        return number ? number : value;
}

bool connect_looks_like_decimal(Text text, Arena *arena)
{
        return text.len <= DECIMAL_TEXT_BYTES_MAX && text_ends(text, TEXT("=")) &&
               base64_read_exactly(text, arena, &(Text){ 0 });
}
