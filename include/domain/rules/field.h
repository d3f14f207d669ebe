/* field.h - the names that sources give and rules read, and where in a message each is found.
 * A field has one number and one type over all sources; a source says by paths where it stands.
 * Owns:    nothing; a Config's arena holds all of it, immutable. */
#pragma once

#include "base/arena.h"
#include "base/instant.h"
#include "base/json.h"
#include "model/model.h"
#include "rules/embedded_json.h"
#include "rules/retention.h"
#include "values/calendar.h"
#include "values/currency.h"

/* A field's number. Those that the program itself understands come first; the others follow in order of appearance. */
typedef uint8_t FieldId;
enum {
        FIELD_ID,
        FIELD_SUBMITTED,
        FIELD_CUSTOMER,
        FIELD_NAME,
        FIELD_PHONE,
        FIELD_EMAIL,
        FIELD_ACCOUNT,
        FIELD_TERRITORY,
        FIELD_DEPARTMENT,
        FIELD_TOUCHPOINT,
        FIELD_COMMENT,
        FIELD_LANGUAGE,
        FIELD_NPS,
        FIELD_CSAT,
        FIELD_CES,
        FIELD_CONTACT_ME,
        FIELD_KNOWN_MAX,
        FIELDS_MAX = 64,
};

typedef enum FieldType {
        FIELD_TYPE_TEXT, /* the default */
        FIELD_TYPE_NUMBER,
        FIELD_TYPE_FLAG,
        FIELD_TYPE_LIST, /* of texts */
        FIELD_TYPE_MAX,
} FieldType;

const char *field_type_text(FieldType type); /* "text", "number", "flag", "list" */
bool field_type_parse(Text text, FieldType *ret);

/* Conditions read its probabilities as NAME.LABEL. */
typedef struct NamedModel {
        Text name;
        FieldId field; /* the text that it reads */
        Model model;
} NamedModel;

/* All names, in order of their numbers. */
typedef struct FieldTable {
        size_t count;
        struct {
                Text name;
                FieldType type;
                bool has_scale; /* in some source */
        } fields[FIELDS_MAX];
        const struct Roster *roster; /* territories are read in its spelling; NULL: as they are written */
        const NamedModel *models;
        size_t model_count;
        const struct FieldLookup *lookups; /* see lookup.h */
        size_t lookup_count;
        uint64_t lookup_fields; /* bit n: a lookup fills field n */
        uint64_t score_fields;  /* bit n: scores are counted by field n, in the sources that never erase it */
} FieldTable;

/* A name that the program itself understands; any other is known to rules and routes only. */
typedef struct KnownField {
        const char *name;
        FieldType type;
        const char *sentence; /* for the manual */
        const char *others;   /* what people write instead, in small letters without '_', separated by spaces */
} KnownField;

const KnownField *field_known(FieldId field);
/* The one that somebody meant who wrote "customer_id", "Customer" or "client"; FIELD_KNOWN_MAX: none. */
FieldId field_meant(Text name);

/* Returns the erasure that removes the field unless its source says otherwise. A custom text or number may identify
 * somebody. A flag does not, and neither does a number that is a statistic, such as a rating on a scale. */
Erasure field_erased_with(FieldId field, FieldType type, bool is_statistic);

FieldTable field_table_known(void);
bool field_find(const FieldTable *table, Text name, FieldId *ret);

static inline const NamedModel *field_model_find(const FieldTable *table, Text name) /* NULL: there is none */
{
        for (size_t i = 0; i < table->model_count; i++)
                if (text_equal(table->models[i].name, name))
                        return &table->models[i];
        return NULL;
}

/* A path: segments from the document's root. Written: customer.id, 'Account ID'.name, items[2].value,
 * fields[key='question_1'].value (search: the first element whose member has that text; also of a member further
 * down: answers[field.ref='nps']), a."b.c" or a.'b.c'. */
typedef enum SegmentKind {
        SEGMENT_KEY,
        SEGMENT_INDEX,
        SEGMENT_SEARCH,
} SegmentKind;

typedef struct Segment {
        SegmentKind kind;
        Text key;    /* SEGMENT_KEY, SEGMENT_SEARCH: the member's name */
        Text wanted; /* SEGMENT_SEARCH: its text; numbers and flags compare by how they are written */
        size_t index;
        const Text *inner; /* SEGMENT_SEARCH: the keys that lead from that member to the text */
        size_t inner_count;
} Segment;

typedef struct Path {
        Text text;
        const Segment *segments;
        size_t count;
} Path;

enum {
        PATH_BYTES_MAX = 1024,
        PATH_SEGMENTS_MAX = 32,
        PATH_INDEX_MAX = 65535
};

/* A path that begins with one of these reads the Kafka record's key, or a header: "_headers.ce_id". */
#define RECORD_KEY "_key"
#define HEADERS_KEY "_headers"

/* 0, or -EINVAL with *reterr filled. The path is built in the arena. */
int path_parse(Arena *arena, Text text, Path *ret, TextFault *reterr) MUST_CHECK;
/* Returns NULL if it is not there. Unless `embedded` is NULL, the path continues into strings that hold JSON. */
const JsonValue *path_find(const Path *path, const JsonValue *root, EmbeddedJson *embedded);

/* The same from what the path's first part, which is always a key, has found. */
const JsonValue *path_find_below(const Path *path, const JsonValue *branch, EmbeddedJson *embedded);

/* The member of an array's item that a SEGMENT_SEARCH compares; NULL if the item has none. */
const JsonValue *segment_member(const Segment *segment, const JsonValue *item);

/* Where a path leads nowhere: the keys at the point up to which it is right, as paths: "customer.id_, customer.name".
 * Some of them, cut and made safe for one line; "" if there is none. */
Text path_near(const Path *path, const JsonValue *root, EmbeddedJson *embedded, Arena *arena);

/* The quoted text that begins at *at with ' or ", where a doubled quote stands for itself: 'it''s'. Moves *at behind
 * it. False: it has no end. Paths and rules quote alike. */
bool quoted_read(Arena *arena, Text text, size_t *at, Text *ret);

/* A JSON integer as it is written, all 64 bits of it; absent for anything else. */
enum {
        INTEGER_BYTES = 24
};
Text integer_text(const JsonValue *value, char buffer[static INTEGER_BYTES]);

/* A label and the number it stands for: "Very satisfied" -> 5. */
typedef struct Label {
        Text label;
        double number;
} Label;

typedef struct FieldPlace { /* where one source keeps one field */
        FieldId field;
        const Path *paths; /* the first that is there and not null counts */
        size_t path_count;
        Text join; /* all that are there count, with this between them; absent: the first */
        const Text *placeholders; /* besides the built-in ones */
        size_t placeholder_count;
        bool has_scale, is_reversed; /* the latter: values are mirrored, so that higher is better */
        double scale_min, scale_max;
        Text unit; /* "EUR" */
        CurrencySet currencies; /* what the unit may mean; 0: it is no currency */
        bool is_money;          /* its unit is a currency, or it is reports.value */
        char decimal_mark; /* '.' or ','; 0: not configured */
        const Label *labels;
        size_t label_count;
        Erasure erased_with;
        Text label; /* caption on the case page and in templates; absent: not shown */
        bool in_alerts;
        const struct Mustache *link; /* a URL with {{value}}; NULL: none */
        const JsonValue *fallback; /* used when no path exists in the record; NULL: none */
} FieldPlace;

typedef enum TimestampFormat {
        TIMESTAMP_ISO8601,
        TIMESTAMP_EPOCH_SECONDS,
        TIMESTAMP_EPOCH_MILLISECONDS,
        TIMESTAMP_PATTERN, /* as for strptime; see timestamp.h */
} TimestampFormat;

typedef enum Anonymous {
        ANONYMOUS_COUNT, /* also of a source that maps nothing that identifies a customer */
        ANONYMOUS_CASE,
        ANONYMOUS_GUEST, /* the default; see guest.h */
} Anonymous;

typedef enum StartAt {
        START_LATEST,
        START_EARLIEST,
        START_TIME,
} StartAt;

typedef struct Source {
        Text name;
        Text topic;
        const FieldPlace *places;
        size_t place_count;
        const FieldPlace *const *lookup_places; /* of the fields that only lookups give it; they have no paths */
        size_t lookup_place_count;
        const FieldPlace *place_of[FIELDS_MAX]; /* of both kinds; NULL: this source does not have it */
        TimestampFormat timestamp_format;
        Text timestamp_pattern;
        const Zone *zone; /* of times without one; UTC unless said */
        bool counts_local_time; /* An epoch count in `submitted` is of the wall clock in that zone. */
        StartAt start;
        WallTime start_time;
        const struct Expr *ignore;   /* previews and tests; NULL: none */
        Text ignore_text;
        const struct Expr *complete; /* NULL: only time tells */
        Span settle, settle_at_most; /* 0: no answer waits */
        Span updates;                /* as written; 0 if it is not */
        Span edit_period;            /* `updates`, or else its default; 0 if the source maps no ID */
        Span max_age, max_delay;     /* see rules/response_age.h */
        Anonymous anonymous;
        bool is_confidential; /* all its answers are only counted, and that is meant */
        bool is_of_churn;     /* it has no score, and exists for the rule pilot.left */
        Retention retention;
        bool stops_at_gap; /* records have expired unread: stand still instead of going on */
        bool ignores_tombstones;
        JsonLimits limits;
        const struct RecordFormat *format; /* NULL: one JSON response per record */
        const struct SourceWebhook *webhook; /* NULL: none */
        const struct SourcePoll *poll;       /* NULL: none */
} Source;

/* For all fields that the source's responses can have: first those that it maps, then those of the lookups. */
static inline size_t source_field_count(const Source *source)
{
        return source->place_count + source->lookup_place_count;
}

static inline const FieldPlace *source_field_at(const Source *source, size_t i)
{
        return i < source->place_count ? &source->places[i] : source->lookup_places[i - source->place_count];
}

/* The reserved source of complaints that staff enter; also their rule, if no other decides. */
#define MANUAL_SOURCE "staff-entry"
#define MANUAL_TOPIC "(manual)" /* not a valid name in Kafka */
extern const Source SOURCE_MANUAL; /* Config.manual_source also has the fields of the lookups. */

static inline bool source_is_manual(Text name)
{
        return text_is(name, MANUAL_SOURCE);
}

/* How long the written options let a stored response change. 0: its records are expected to be whole and final. */
static inline Span source_grows_for(const Source *source)
{
        return (Span){ MAX_OF(source->settle_at_most.us, source->updates.us) };
}

/* For so long after a response was stored, another record with its ID may change it. 0: none does. */
static inline Span source_editable_for(const Source *source)
{
        return (Span){ MAX_OF(source->settle_at_most.us, source->edit_period.us) };
}

/* Returns whether the database keeps each response's scores: see cases/corrections.h. */
static inline bool source_has_score_versions(const Source *source)
{
        return source->updates.us > 0 || source->poll;
}
