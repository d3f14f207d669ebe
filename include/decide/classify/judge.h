/* judge.h - says what would become of a record, without counting or keeping it: for `map test`, and to choose the records
 * of a rehearsal. Both functions use only the classifier's scratch arena. */
#pragma once

#include "classify/classifier.h"

typedef struct Sifted {
        RecordClass judged;
        bool is_for_turn; /* The writer needs the response. Follow-up scores are not considered. */
        /* The writer also needs it if a response with this hash was flagged before. 0: the source has no edits. */
        int64_t mark;
} Sifted;

/* Classifies the record, and returns whether the writer would need it. If `place` has no timestamp, it gets the
 * response's own time, if that is readable. */
Sifted judge_sift(Classifier *classifier, const Config *config, const Source *source, Place *place, Text value);

/* Writes as JSON what would be read from the record, field by field, and the verdict. Returns the verdict's name, or NULL if
 * the record is unreadable. */
const char *judge_explain(Classifier *classifier, const Config *config, const Source *source, const Place *place, Text value,
                          WallTime now, JsonWriter *w);

/* Writes the JSON of judge_explain() for a record that cannot be decoded. If a path is missing, `near` lists the
 * keys that were found instead. */
void judge_explain_undecodable(const Source *source, const char *reason, Text near, JsonWriter *w);
