/* judge.h - says what would become of a record, without counting or keeping it: for `map test`, and to choose the records
 * of a rehearsal. Both functions use only the classifier's scratch arena. */
#pragma once

#include "classify/classifier.h"

typedef struct Sifted {
        RecordClass judged;
        bool is_for_turn; /* The writer needs the response; second scores are not considered. */
        int64_t mark;     /* It also does if a response with this mark was flagged before. 0: the source has no versions. */
} Sifted;

/* An undated place gets the time that the response names, if that can be read. */
Sifted judge_sift(Classifier *classifier, const Config *config, const Source *source, Place *place, Text value);

/* Writes as JSON what would be read from the record, field by field, and the verdict. Returns the verdict's name, or NULL if
 * the record is unreadable. */
const char *judge_explain(Classifier *classifier, const Config *config, const Source *source, const Place *place, Text value,
                          WallTime now, JsonWriter *w);

/* Writes the same for a record that cannot be decoded. near: the keys that are there instead of a missing path, if any. */
void judge_explain_undecodable(const Source *source, const char *reason, Text near, JsonWriter *w);
