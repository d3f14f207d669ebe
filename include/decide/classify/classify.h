/* classify.h - the stage "classify": a record becomes a response, and the rules say whether it is flagged.
 * It has no side effect and uses neither the database nor a clock, so any thread may call it. The response's fields are read
 * from the JSON only when they are first asked for. That is why the questions below take no const pointer. */
#pragma once

#include "config/config.h"
#include "math/score.h"
#include "rules/guest.h"

/* One response as it stands in Kafka. format/decode.h has already turned Avro or Protobuf into JSON. */
typedef struct SurveyRecord {
        const Config *config;
        const Source *source;
        const Place *place; /* Its topic, partition, offset and timestamp. */
        Text json;          /* Absent for a tombstone. */
        WallTime read_at;
} SurveyRecord;

/* Returns the record's timestamp, but no time in the future: a producer may set any. */
static inline WallTime survey_record_time_capped(const SurveyRecord *record)
{
        return wall_earlier(record->place->record_time, record->read_at);
}

typedef enum RecordClass {
        RECORD_SATISFIED,    /* No call is needed. This includes promoters, and responses that a rule only notes. */
        RECORD_FLAGGED,      /* A rule asks for a call. */
        RECORD_UNCLASSIFIED, /* It has no score that the rules use. */
        RECORD_UNREADABLE,   /* It is no response, and becomes a dead letter. */
        RECORD_IGNORED,      /* The source's settings say to skip it, or it reports a deleted row. */
        RECORD_CLASS_MAX,
} RecordClass;

typedef struct Classification {
        const SurveyRecord *record;
        RecordClass kind;
        const char *fault; /* Why the record holds no response, as a static string; NULL if it holds one. */
        bool has_id;       /* `response` can be read. An ignored record may lack one. */
        Verdict verdict;   /* Set unless the record is unreadable or ignored. */
        Response response; /* It points into the record's JSON and the scratch arena. */
        ScoreHistory score_history; /* The stage "observe" sets it. */
} Classification;

void classify_record(const SurveyRecord *record, Arena *scratch, Classification *ret);

/* ---- questions about a record that has a verdict ---- */

/* Returns whether the response names a customer whom a rule wants thanked. */
bool classification_is_promoter(Classification *c);

/* Returns whether the response names a customer, and a rule leaves it to a person to classify it. */
bool classification_needs_review(Classification *c);

/* Returns whether the response is flagged and is not merely counted as anonymous. */
bool classification_needs_case(Classification *c);

/* Returns whether the rule pilot.left says that the customer has left. */
bool classification_says_customer_left(const Classification *c);

/* Returns a bit for each field that is unreadable and that a rule, a route or the alert would have needed. */
uint64_t classification_unreadable_fields(Classification *c);

/* ---- questions about any response ---- */

/* Returns whether the response matches its source's `ignore` condition. */
bool response_is_ignored(Response *r);

/* Evaluates the source's `complete` condition for the response. The result is unknown if there is no such condition. */
Truth response_complete_condition_eval(Response *r, Arena *scratch);

/* Returns whether the source's `settle` option makes the response wait for further pages. */
bool response_is_partial(Response *r, Arena *scratch);

/* Returns the customer's reply to "Did we get in touch?". It is unknown for a response to any other survey. */
Truth response_confirms_contact(const Config *config, Response *r);
