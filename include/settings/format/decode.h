/* decode.h - turns a Kafka record of any supported format into JSON responses. The daemon and all commands use it.
 * Owns:    nothing; results are in the caller's arena or point into the record.
 * Errors:  an unreadable record sets DecodedRecord.error. JSON that needs no splitting is passed on unparsed.
 * Called:  from any thread. It does no I/O: registry schemas come from schema_cache.h.
 * Sources: context.c, decode.c, extras.c, frame.c, split.c. */
#pragma once

#include "format/schema.h"
#include "rules/field.h"

typedef enum Framing {
        FRAMING_AUTO,
        FRAMING_NONE,
        FRAMING_PREFIX,
} Framing;

/* How a source's producers encode the key; the option key_type. */
typedef enum KeyType {
        KEY_TYPE_DETECTED,
        KEY_TYPE_TEXT,
        KEY_TYPE_JSON,
        KEY_TYPE_INT32,
        KEY_TYPE_INT64,
        KEY_TYPE_SCHEMA,
        KEY_TYPE_MAX,
} KeyType;

/* In a response that was split from a record, this key holds the rest of that record. */
#define ENVELOPE_KEY "_record"
/* The error to cache for an id that the registry does not have. */
#define SCHEMA_UNKNOWN "not in the Schema Registry"

/* Apicurio numbers each version of a schema (global id) and each distinct text (content id). */
typedef enum SchemaIdKind {
        SCHEMA_ID_PLAIN, /* an ID for the registry's Confluent-compatible API */
        SCHEMA_ID_GUID,
        SCHEMA_ID_GLOBAL,
        SCHEMA_ID_CONTENT,
        SCHEMA_ID_LONG, /* an 8-byte prefix: global by default, but producers can write either */
} SchemaIdKind;

/* A schema's URL is its key in the caches, so the URL includes everything that the meaning of an ID depends on:
 *     REGISTRY/schemas/ids/7?subject=TOPIC-value      IDs are unique only within a Confluent context
 *     REGISTRY/schemas/guids/GUID
 *     APICURIO/apis/registry/v2/ids/globalIds/7       or contentIds; SCHEMA_ID_LONG appends SCHEMA_ASSUMED */
#define SCHEMA_SUBJECT "?subject="
#define SCHEMA_ASSUMED "#assumed"

/* Derives the URL of Apicurio's native API from the URL of its Confluent-compatible API. The result is absent for
 * any other registry. */
Text apicurio_url(Text registry_url, Arena *arena);

typedef struct RecordFormat {
        Text registry_url;
        SchemaIdKind prefix_ids;    /* The meaning of IDs in prefixes, from the option apicurio_ids. */
        const RecordSchema *schema; /* The schema from schema_file, which takes precedence over the registry. */
        Text message_type;          /* The Protobuf message type of records that do not name one. */
        Framing framing;
        KeyType key_type;
        const Path *split; /* The path to an array of responses; an empty path means the record itself. */
        bool uses_envelope;
        bool uses_key;       /* A path begins with RECORD_KEY. */
        const Text *headers; /* The names that follow HEADERS_KEY in a path. */
        size_t header_count;
} RecordFormat;

/* The record headers that identify a schema. */
typedef struct SchemaHeader {
        Text confluent, global_id, content_id;
        Text message_type;
} SchemaHeader;

typedef struct RecordHeader {
        Text name, value;
} RecordHeader;

/* What a record has besides its value. All zeros: nothing. It points into the record, unless it is a copy. */
typedef struct RecordContext {
        Text key;          /* absent: null */
        bool has_text_key; /* The daemon wrote the key itself, so the source's key_type does not apply. */
        RecordHeader *headers;
        size_t header_count, header_capacity;
} RecordContext;

void record_context_add_header(RecordContext *context, Text name, Text value, Arena *arena);
/* Returns the value of the last header of that name; absent if there is none, or it is null. */
Text record_context_header(RecordContext context, Text name);
SchemaHeader record_context_schema(RecordContext context);
RecordContext record_context_copy(RecordContext context, Arena *arena);
/* headers_json is what a dead letter stores: a JSON array of pairs with base64 values. */
RecordContext record_context_of_letter(Text key, Text headers_json, Arena *arena);

/* The values of RECORD_KEY and HEADERS_KEY as JSON. Each is absent unless the source maps it. */
typedef struct RecordExtras {
        Text key, headers;
} RecordExtras;

typedef struct DecodedRecord {
        const char *error; /* Why the record is unreadable, or NULL. It contains no record data. */
        Text json;         /* the whole record; absent for a tombstone */
        int32_t count;     /* The number of responses in the record. */
        int32_t item;      /* The index of the response that decoded_next() returned last. */

        const JsonValue *unsplit; /* the parsed record, if it lacks the split path */

        Text schema_url; /* That of the value, or of a key that could not be decoded. Absent if there is none. */
        Text schema_id;
        bool has_schema;
        WallTime schema_checked_at;

        /* private */
        JsonWalk items;
        Text envelope;
        RecordExtras extras;
        Buffer response;
} DecodedRecord;

/* Returns whether the record is plain JSON, so that the caller can skip its headers. Parsing them costs about as
 * much as classifying a response. */
static inline bool record_is_plain_json(const Source *source, Text value)
{
        return !source->format && text_starts(value, TEXT("{"));
}

DecodedRecord record_decode(const Source *source, Text value, RecordContext context, Arena *arena);

/* Returns a JSON object for reading the fields of a record that record_decode() may have refused. It has the key and the
 * headers that the source maps, and the members of `json` if that is an object, whatever its size or depth. */
Text record_salvage(const Source *source, Text json, RecordContext context, Arena *arena);

/* Returns the digits of a key or header that reads as a binary integer; otherwise the result is absent. */
Text record_part_integer(Text bytes, Arena *arena);
/* Returns the digits of a key if the source's key_type is an integer of that size; otherwise the result is absent.
 * `source` may be NULL. */
Text record_key_declared_integer(const Source *source, Text key, Arena *arena);

/* Yields the next response, which is valid until the following call, or returns false at the end. A tombstone yields
 * one absent text. */
bool decoded_next(DecodedRecord *d, Text *ret_json);

/* Returns the URL of a registry schema of the record if that has never been looked up, and otherwise an absent text. It
 * does not decode the payload. */
Text record_missing_schema(const Source *source, Text value, RecordContext context, Arena *arena);

/* If `reason` says that the record is too long or too deep, returns the configured limit, such as "limits.depth is
 * 64". Otherwise the result is absent. */
Text record_limit_text(const Source *source, const char *reason, Arena *arena);

enum {
        RECORD_SCHEMAS_MAX = 2 /* One for the value, and one for the key. */
};

#define SCHEMA_EVER ((WallTime){ 1 })

/* Returns whether decoding failed, and the schema has not been looked up in the registry since that time. */
static inline bool decoded_needs_lookup(const DecodedRecord *d, WallTime since)
{
        return d->error && d->schema_url.data && wall_before(d->schema_checked_at, since);
}
