/* json.h - reading and writing JSON; the only header that speaks for the JSON library (yyjson).
 * Owns:    nothing; a document lives in the arena that it was read into.
 * Errors:  a document that cannot be read is an answer (JsonFault), not an error.
 * Source:  RFC 8259, I-JSON (RFC 7493) for duplicate keys. */
#pragma once

#include "base/arena.h"
#include "base/buffer.h"
#include "base/instant.h"

typedef struct JsonValue JsonValue; /* one value of a document; NULL stands for "not there" everywhere */

typedef enum JsonFault {
        JSON_FAULT_NONE,
        JSON_FAULT_EMPTY,
        JSON_FAULT_TOO_LONG,
        JSON_FAULT_TOO_DEEP,
        JSON_FAULT_NOT_JSON,
        JSON_FAULT_DUPLICATE_KEY,
        JSON_FAULT_MAX,
} JsonFault;

typedef enum JsonType {
        JSON_ABSENT,
        JSON_NULL,
        JSON_BOOL,
        JSON_INTEGER, /* exact in 64 bits, signed or unsigned */
        JSON_REAL,
        JSON_HUGE, /* a number that neither 64 bits nor a finite double can hold; json_text() gives its digits */
        JSON_TEXT,
        JSON_ARRAY,
        JSON_OBJECT,
        JSON_TYPE_MAX,
} JsonType;

typedef struct JsonLimits {
        size_t bytes_max;
        unsigned depth_max; /* 1: no nesting; at most 1024 */
} JsonLimits;

/* "not JSON", "a key stands twice in one object", ... */
const char *json_fault_text(JsonFault fault);

/* One document that fills the text but for white space. */
JsonFault json_read(Arena *arena, Text text, JsonLimits limits, const JsonValue **ret_root);

/* The same without duplicate and depth checks: for documents that we wrote. */
JsonFault json_read_in(Arena *arena, Text text, const JsonValue **ret_root);
/* The same, but JSON_FAULT_TOO_LONG if the parser needs more memory than this. It needs 4 to 60 times the text's size. */
JsonFault json_read_bounded(Arena *arena, Text text, size_t memory_bytes, const JsonValue **ret_root);

/* Of a record in Kafka: without the zero and the four bytes of a schema's id that Confluent's serializers put before an
 * object. No JSON begins with a zero, so nobody has to say so. */
static inline Text json_unframed(Text value)
{
        bool is_framed = value.len > 5 && value.data[0] == 0 && value.data[5] == '{';
        return is_framed ? text_from_offset(value, 5) : value;
}

/* Is it one document? If not, where it stops being one. */
bool json_is_whole(Arena *arena, Text text, size_t *ret_offset);

/* The value as a compact document of its own. */
Text json_format(Arena *arena, const JsonValue *value);

JsonType json_type(const JsonValue *value);
bool json_is_true(const JsonValue *value);
Text json_text(const JsonValue *value); /* TEXT_NONE unless JSON_TEXT or JSON_HUGE */
bool json_integer(const JsonValue *value, int64_t *ret); /* false if it is not one or does not fit */
bool json_unsigned(const JsonValue *value, uint64_t *ret);
bool json_number(const JsonValue *value, double *ret); /* JSON_INTEGER and JSON_REAL */

const JsonValue *json_get(const JsonValue *object, Text key);
const JsonValue *json_at(const JsonValue *array, size_t index);
size_t json_count(const JsonValue *array_or_object);

/* for (JsonWalk w = json_walk(v); json_next(&w);) ... w.key (objects), w.value */
typedef struct JsonWalk {
        const JsonValue *next;
        size_t left;
        bool is_object;
        Text key;
        const JsonValue *value;
} JsonWalk;
JsonWalk json_walk(const JsonValue *array_or_object);
bool json_next(JsonWalk *walk);

/* Writing: values in order, commas by themselves. Keys are literals of ours; texts are escaped, and bytes that are
 * not UTF-8 become U+FFFD. Nothing that steers a terminal or turns the order of what is read goes out as it is, also in
 * what is JSON already: \u escapes are the same text.
 *     JsonWriter w = json_writer(&buffer);
 *     json_open(&w, '{'); json_key(&w, "case"); json_put_integer(&w, 12); json_close(&w, '}'); */
typedef struct JsonWriter {
        Buffer *buffer;
        bool needs_comma;
} JsonWriter;

static inline JsonWriter json_writer(Buffer *buffer)
{
        return (JsonWriter){ buffer, false };
}
void json_open(JsonWriter *w, char bracket);
void json_close(JsonWriter *w, char bracket);
void json_key_text(JsonWriter *w, Text key); /* anybody's */
void json_key_ours(JsonWriter *w, Text key); /* has nothing that is escaped */
#define json_key(w, key) json_key_ours((w), text_from(key))
void json_put_text(JsonWriter *w, Text text); /* absent becomes null */
Text json_inside(Arena *arena, Text text); /* as it stands between the quotes; absent if it is empty */
void json_put_integer(JsonWriter *w, int64_t value);
void json_put_number(JsonWriter *w, double value); /* shortest form that reads back the same; not finite: null */
void json_put_bool(JsonWriter *w, bool value);
void json_put_null(JsonWriter *w);
void json_put_raw(JsonWriter *w, Text json); /* a whole value that is JSON already */

/* An object in one call, or some of the members of one that is open:
 *     json_object(w, J_TEXT("topic", topic), J_INTEGER("partition", 3), J_TIME("at", now)); */
typedef struct JsonMember {
        Text key;
        JsonType type; /* JSON_ABSENT: text is JSON already, or null if it is empty */
        union {
                int64_t integer;
                Text text;
        };
} JsonMember;
#define J_TEXT(key, value) ((JsonMember){ text_from(key), JSON_TEXT, { .text = (value) } })
#define J_WORD(key, value) J_TEXT(key, text_from(value)) /* a C string; NULL becomes null */
#define J_INTEGER(key, value) ((JsonMember){ text_from(key), JSON_INTEGER, { .integer = (int64_t)(value) } })
#define J_BOOL(key, value) ((JsonMember){ text_from(key), JSON_BOOL, { .integer = (value) } })
#define J_TIME(key, value) ((JsonMember){ text_from(key), JSON_REAL, { .integer = (value).us } }) /* ISO 8601 UTC; unset becomes null */
#define J_RAW(key, value) ((JsonMember){ text_from(key), JSON_ABSENT, { .text = (value) } })
void json_members_put(JsonWriter *w, const JsonMember *members, size_t count);
#define json_members(w, ...) \
        json_members_put((w), (const JsonMember[]){ __VA_ARGS__ }, COUNT_OF(((const JsonMember[]){ __VA_ARGS__ })))
#define json_object(w, ...) (json_open((w), '{'), json_members((w), __VA_ARGS__), json_close((w), '}'))

#define json_field_text(w, key, ...) json_members((w), J_TEXT((key), (__VA_ARGS__)))
#define json_field_integer(w, key, ...) json_members((w), J_INTEGER((key), (__VA_ARGS__)))
#define json_field_number(w, key, value) (json_key((w), (key)), json_put_number((w), (value)))
#define json_field_bool(w, key, ...) json_members((w), J_BOOL((key), (__VA_ARGS__)))
#define json_field_time(w, key, ...) json_members((w), J_TIME((key), (__VA_ARGS__)))
/* An array or object, up to its json_close(). */
#define json_field_open(w, key, bracket) (json_key((w), (key)), json_open((w), (bracket)))
