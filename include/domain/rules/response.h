/* response.h - one survey answer set: its place in Kafka and its fields, read when first asked for.
 * Owns:    nothing. A response that was read from JSON points into the document until response_keep() has copied it
 *          into its own arena.
 * Errors:  none: why an answer or a field cannot be read is a value. */
#pragma once

#include "rules/field.h"

typedef enum ValueType {
        VALUE_UNKNOWN, /* not there, or not readable: see why */
        VALUE_NUMBER,
        VALUE_TEXT,
        VALUE_FLAG,
        VALUE_LIST,
} ValueType;

typedef enum ValueWhy {
        /* The field is missing. */
        WHY_ABSENT,
        WHY_NOT_MAPPED, /* the source does not say where it is */
        WHY_NULL,       /* null, or a text of nothing but white space */
        WHY_OFF_SCALE,  /* surveys use such codes for "no answer" */
        WHY_NOBODY,     /* a placeholder, such as "N/A" */
        WHY_NOT_FOUND,  /* only lookups give the field, and none has a value for this response */
        /* It is present, but unreadable. */
        WHY_NOT_A_NUMBER,
        WHY_INFINITE,
        WHY_NOT_A_FLAG,
        WHY_NOT_A_TEXT,
        WHY_NOT_A_LIST,
        WHY_NO_LABEL,
        WHY_TOO_LONG,  /* a list of more than LIST_ITEMS_MAX */
        WHY_AMBIGUOUS, /* "1,200"; also of "1.200", which is read as 1.2 unless it is money */
        WHY_CURRENCY,  /* "$ 5" in a field whose unit is EUR */
        WHY_ENCODED,   /* "Ag==" */
        WHY_EMBEDDED,  /* its path leads into a string whose JSON cannot be read */
        WHY_MAX,
} ValueWhy;

const char *value_why_text(ValueWhy why); /* "missing from the record", "outside its scale", ...: what the field is */

enum {
        LIST_ITEMS_MAX = 1000,
        RESPONSE_ID_BYTES_MAX = 512
};

typedef struct Value {
        ValueType type;
        ValueWhy why;
        union {
                double number;
                Text text;
                bool flag;
                struct {
                        const Text *items;
                        uint32_t count;
                        bool is_array; /* in the record; a single string may hold several choices */
                } list;
                const struct Value *raw; /* of a placeholder in a text or list field; NULL in other fields */
                JsonFault fault;         /* with WHY_EMBEDDED */
        };
} Value;

static inline bool value_is_unreadable(const Value *value)
{
        return value->type == VALUE_UNKNOWN && value->why >= WHY_NOT_A_NUMBER;
}

/* A number such as "1.200". It counts as 1.2 everywhere, but the producer may mean 1200. */
static inline bool value_is_ambiguous(const Value *value)
{
        return value->type == VALUE_NUMBER && value->why == WHY_AMBIGUOUS;
}

/* With a placeholder as it was written: for comparisons, webhook bodies and the database. */
static inline const Value *value_raw(const Value *value)
{
        return value->type == VALUE_UNKNOWN && value->why == WHY_NOBODY && value->raw ? value->raw : value;
}

void value_put(const Value *value, JsonWriter *w); /* unknown: null */
Text value_written(const Value *value, Arena *arena); /* the same, as a text */
void value_copy(const JsonValue *put, JsonWriter *w); /* once more, what that has written */

Text number_written(double number, Arena *arena); /* as JSON has it: 6, 0.5 */

typedef struct Place { /* in Kafka */
        Text topic;
        int32_t partition;
        int64_t offset;
        WallTime record_time; /* when it arrived, if the record has none: always set */
        int32_t log;          /* which log of that name: 0, and one more each time that the topic was made anew */
        bool is_undated;      /* the record had no time, or one that cannot be */
        int32_t item;         /* index of the response in a record that is split */
} Place;

Text place_text(const Place *place, Arena *arena); /* "topic/partition/offset", which no other record ever has */

typedef enum SubmittedNote {
        SUBMITTED_GIVEN,
        SUBMITTED_MISSING, /* the record's time is used */
        SUBMITTED_UNREADABLE,
        SUBMITTED_IN_FUTURE, /* more than five minutes after the record's own time */
        SUBMITTED_UNDATED,   /* none of these, and the record has no time either: when it arrived is used */
        SUBMITTED_EDITED,    /* the score was changed and the given time was not: the record's time is used */
        SUBMITTED_NOTE_MAX,
} SubmittedNote;

const char *submitted_note_text(SubmittedNote note);

typedef struct Folded Folded;

typedef struct Response {
        const Source *source; /* may be NULL once read back */
        const FieldTable *fields;
        Place place;
        Text id;            /* present; without one in the source: "topic/partition/offset" */
        WallTime submitted; /* WALL_NONE until response_date() or response_keep() */
        SubmittedNote submitted_note;
        Text traceparent;
        Text entered_by;       /* of a manual complaint: a person's id, until it is erased */
        const char *severity;  /* for the conditions of routes; route.c sets it */
        bool lacks_customer_id; /* once the customer is read: its value was made from contact details, and keeps the `why` */
        bool is_guest;         /* guest_identify() made its customer ID; not stored */
        Arena *arena;          /* for what reading makes: copies of numbers, lists */
        const JsonValue *root; /* NULL once kept */
        Text branch_key;       /* the last path's first part, and what it found: answers keep their scores together */
        const JsonValue *branch;
        EmbeddedJson embedded;
        const Folded *folded; /* the cache of response_recall() */
        uint64_t read;        /* bit n: values[n] has been read; the others hold nothing */
        bool has_doubt;       /* one of those is unreadable */
        uint64_t ambiguous_fields; /* bit n: of those, value_is_ambiguous(&values[n]) */
        uint64_t looked_up;        /* bit n: of those, the record lacks values[n], which a lookup may fill */
        Value values[FIELDS_MAX];
} Response;

/* Starts reading: the id at once, fields and time when they are asked for. NULL, or why this is no answer: "not a JSON
 * object", "no id" where the source names one, an embedded_json_fault_text() if that is why, or "id longer than 512
 * bytes". */
const char *response_read(const Source *source, const FieldTable *fields, const JsonValue *root, const Place *place,
                          Arena *arena, Response *ret) MUST_CHECK;

/* Returns the mapped fields that are inside embedded JSON that cannot be read, one bit for each. */
uint64_t response_fields_in_broken_json(Response *r);

/* Only that, also of what is no answer. */
Text response_customer(const Source *source, const FieldTable *fields, const JsonValue *root, Arena *arena);

/* Reads when it was submitted: of no use for a satisfied answer. Not once it is kept. */
void response_date(Response *r);
/* Finds by how much the record's time is later than the submitted time. Returns false unless both are known, and the
 * latter names no zone. Not once it is kept. */
bool response_time_lag(Response *r, Span *ret);
Place response_date_place(Response *r); /* likewise, and its place gets that time: of a record that has none of its own */

/* When an edit was made: at its `submitted` time, if that is later than the earlier version's. Otherwise at the record's
 * time, unless that is more than `updates` later, as when history is loaded. */
WallTime response_edit_time(WallTime earlier, WallTime submitted, WallTime record_time, Span updates);

/* The field's value; read at the first call. Texts are trimmed of white space; an empty text and a placeholder are
 * unknown. */
const Value *response_value(Response *r, FieldId field);

/* Whether the record itself gives the field a value. */
bool response_has(Response *r, FieldId field);

/* Whether the field has a value that the record lacks: a lookup's, or the default of a field that lookups fill. */
bool response_is_looked_up(Response *r, FieldId field);
/* response_text() without lookups. Only the record says who the customer is. */
Text response_own_text(Response *r, FieldId field);
/* For a response that is kept, stored or entered by staff: fills what its record lacked from today's tables. */
void response_look_up(Response *r);
/* Reads a table's cell as a value of the field. A text points into the cell. */
Value field_value_of_cell(const FieldPlace *place, FieldType type, Text cell, Arena *arena);

/* The text of a field, TEXT_NONE if it is unknown or no text. */
Text response_text(Response *r, FieldId field);

/* Does that ID stand for its customer? Another record of the same response may have had only the address, the phone number
 * or a placeholder. */
bool response_is_known_as(Response *r, Text customer);

/* The same number for all that name the same account, in capitals or not; it is stored. 0: it names none. */
int64_t response_account(Response *r, Arena *scratch);

/* What comparisons look at: the text, or the items of the list. A list that was sent as one string also has its parts. */
const Text *value_items(const Value *value, Arena *arena, size_t *ret_count);

/* The text, or the items of the list, case folded; made at the first call, at most once for a field. None if the field
 * is unknown or neither. */
const Text *response_folded(Response *r, FieldId field, size_t *ret_count);

/* A cache for what is computed from the fields, emptied when they change. Values live in r->arena. NULL: not known. */
const void *response_recall(const Response *r, const void *key);
void response_remember(Response *r, const void *key, const void *value);

/* Why a field is unknown, with its paths: "missing from the record at customer.id". */
Text response_explain_unknown(Response *r, FieldId field, Arena *arena);
/* Of a field that is missing from the record: the keys that are (path_near()); else absent. Not once it is kept. */
Text response_near(Response *r, FieldId field, Arena *arena);

/* What to change in the mapping of a field that is unreadable or ambiguous. Not once it is kept. */
const char *response_remedy(Response *r, FieldId field);
/* A text, number or flag as it appears in the record; absent for anything else. Not once it is kept. */
Text response_raw_text(Response *r, FieldId field);

/* Reads the time and every mapped field, and copies all texts into the arena, so that the document may go. */
void response_keep(Response *r, Arena *arena);

/* What a later record of the same answer says takes the place of what it said; what that leaves out or empty stays.
 * Both are kept, and texts are copied. Bit n: field n has changed. When it was submitted is no change, and
 * the fields with a bit in `skipped` stay as they are. Looked-up values are no change either; they follow their keys. */
uint64_t response_merge(Response *r, Response *later, uint64_t skipped);

#define ENTERED_BY_KEY "entered-by" /* stored among the fields; no field can have this name */
/* Likewise. A list is always stored as an array, so this names the fields whose only item must not be split. */
#define UNSPLIT_KEY "unsplit-lists"
#define LOOKED_UP_KEY "looked-up" /* Likewise: the fields for which response_is_looked_up() holds. */

void response_write_fields(Response *r, JsonWriter *w); /* the mapped fields as one JSON object; unknown ones are left out */

/* The same for the database, and back. Back sets what reading needs (fields, arena, values), not the rest; texts point into
 * the document as after response_read(). */
void response_store_fields(Response *r, JsonWriter *w);
void response_read_fields(const JsonValue *object, const FieldTable *fields, Arena *arena, Response *r);
void response_hide_placeholders(Response *r); /* after that, by the mapping of its source: they are stored as written */
