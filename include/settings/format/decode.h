/* decode.h - turns a Kafka record of any supported format into JSON responses. The daemon and all commands use it.
 * Owns:    nothing; results are in the caller's arena or point into the record.
 * Errors:  an unreadable record is a result. JSON that needs no splitting is passed on unparsed.
 * Called:  from any thread. It does no I/O: registry schemas come from schema_cache.h. */
#pragma once

#include "format/schema.h"
#include "rules/field.h"

typedef enum Framing {
        FRAMING_AUTO,
        FRAMING_NONE,
        FRAMING_PREFIX,
} Framing;

/* In a response that was split off, this key leads to the rest of the record. */
#define ENVELOPE_KEY "_record"
/* The error to cache for an id that the registry does not have. */
#define SCHEMA_UNKNOWN "not in the Schema Registry"

/* Apicurio numbers each version of a schema (global id) and each distinct text (content id). */
typedef enum SchemaIdKind {
        SCHEMA_ID_PLAIN, /* whatever the Confluent-compatible API means by it */
        SCHEMA_ID_GUID,
        SCHEMA_ID_GLOBAL,
        SCHEMA_ID_CONTENT,
        SCHEMA_ID_LONG, /* an 8-byte prefix: global by default, but producers can write either */
} SchemaIdKind;

/* A schema's URL is its key in the caches, so it holds all that the meaning of an id depends on:
 *     REGISTRY/schemas/ids/7?subject=TOPIC-value      ids are unique only within a Confluent context
 *     REGISTRY/schemas/guids/GUID
 *     APICURIO/apis/registry/v2/ids/globalIds/7       or contentIds; then SCHEMA_ASSUMED for SCHEMA_ID_LONG */
#define SCHEMA_SUBJECT "?subject="
#define SCHEMA_ASSUMED "#assumed"

/* The URL of Apicurio's own API, given that of its Confluent-compatible one. Absent for any other registry. */
Text apicurio_url(Text registry_url, Arena *arena);

typedef struct RecordFormat {
        Text registry_url;
        SchemaIdKind prefix_ids;    /* global or content if configured */
        const RecordSchema *schema; /* from a file; takes precedence over the registry */
        Text message_type;          /* Protobuf, for records that name none */
        Framing framing;
        const Path *split; /* to an array of responses; without segments, the record itself */
        bool uses_envelope;
} RecordFormat;

/* The record headers that identify a schema. */
typedef struct SchemaHeader {
        Text confluent, global_id, content_id;
        Text message_type;
} SchemaHeader;

void schema_header_add(SchemaHeader *header, Text name, Text value); /* ignores other headers */
SchemaHeader schema_header_of_letter(Text headers_json, Arena *arena);

typedef struct DecodedRecord {
        const char *error; /* why it is unreadable; holds no record data */
        Text json;         /* the whole record; absent for a tombstone */
        int32_t count;     /* responses */
        int32_t item;      /* index of the one that decoded_next() returned last */

        const JsonValue *unsplit; /* the parsed record, if it lacks the split path */

        Text schema_url; /* absent: no registry schema is involved */
        Text schema_id;
        bool has_schema;
        WallTime schema_checked_at;

        /* private */
        JsonWalk items;
        Text envelope;
        Buffer response;
} DecodedRecord;

/* True if the headers are irrelevant. Parsing them costs about as much as classifying a response. */
static inline bool record_is_plain_json(const Source *source, Text value)
{
        return !source->format && text_starts(value, TEXT("{"));
}

DecodedRecord record_decode(const Source *source, Text value, SchemaHeader header, Arena *arena);

/* The next response, valid until the following call. A tombstone yields one absent text. */
bool decoded_next(DecodedRecord *d, Text *ret_json);

/* The URL of the record's registry schema if that was never looked up. Does not touch the payload. */
Text record_missing_schema(const Source *source, Text value, SchemaHeader header, Arena *arena);

/* For a reason that names no number, the limit that was exceeded: "limits.depth is 64". Otherwise absent. */
Text record_limit_text(const Source *source, const char *reason, Arena *arena);

#define SCHEMA_EVER ((WallTime){ 1 })

/* True if decoding failed and the registry has not been asked about the schema since that time. */
static inline bool decoded_needs_lookup(const DecodedRecord *d, WallTime since)
{
        return d->error && d->schema_url.data && wall_before(d->schema_checked_at, since);
}
