/* score_detect.h - finds the score in a sample, and its scale.
 * Owns:    nothing; everything is in the sample's arena. */
#pragma once

#include "detect/sample.h"

/* What shows which end of a scale is the good one. */
typedef enum DirectionEvidence {
        EVIDENCE_NONE,
        EVIDENCE_VALUES,   /* most are high */
        EVIDENCE_COMMENTS, /* or another score */
        EVIDENCE_STATED,   /* by the question, the labels or the user */
        EVIDENCE_AGAINST,
} DirectionEvidence;

typedef struct ScoreChoice {
        const SampleLeaf *leaf;
        FieldId field;
        int64_t min, max;
        const char *labels; /* "bad,poor|fair|good": the words for each point from 1 on; NULL: it is a number */
        bool labels_start_at_0; /* instead of 1 */
        Text end_words[2];  /* in place of the worst and the best number; absent: none */
        const char *doubt;  /* why the scale may be another; NULL: it is certain */
        bool needs_answer;  /* the doubt is more than a lack of high scores in the sample */
        bool is_reversed;   /* min is the best score */
        bool is_range_guessed, is_top_unsure; /* the latter: the usual highest mirrored score never occurs */
        bool may_be_summary;                  /* the values look like averages or percentages */
        DirectionEvidence evidence;
} ScoreChoice;

typedef struct ScoreCandidates {
        LeafList leaves; /* the likeliest; empty if nothing could be a score */
        bool is_named;   /* their names or questions say that they are scores */
        bool is_certain; /* there is one, and it is named or its values fill a scale */
} ScoreCandidates;

ScoreCandidates score_candidates(const ResponseSample *s);
void score_number_first(ResponseSample *s); /* if the user must choose, the candidates get the first numbers */
const char *score_problem(const ResponseSample *s, ScoreCandidates candidates); /* if it is not certain */
bool score_is_named(const ResponseSample *s, const SampleLeaf *leaf);
bool score_is_rating(const ResponseSample *s, const SampleLeaf *leaf); /* by its name or its values */
LeafList score_choices(const ResponseSample *s, ScoreCandidates candidates); /* to offer, the likeliest first */

/* NPS, CSAT or CES, by its name or question; FIELD_KNOWN_MAX if those do not say. */
FieldId score_kind(const SampleLeaf *leaf);
FieldId score_kind_in(Text words); /* the same for the result of words_from() */
bool score_kinds_are_mixed(const SampleLeaf *leaf); /* the responses declare different kinds for it */

ScoreChoice score_detect(const ResponseSample *s, const SampleLeaf *leaf);
#define SCALE_FORMS "the scale from worst to best, such as 0-10, 1-5, 5-1 or \"bad|okay|good\""
bool score_scale_set(ScoreChoice *score, Text scale); /* NUL-terminated; false if it has none of these forms */
Text score_scale_text(const ScoreChoice *score, Arena *arena); /* from worst to best: "1-5" or "5-1" */

/* Scores are mirrored on a reversed scale, so that higher is better. Mirroring again gives the file's number. */
double score_mirror(const ScoreChoice *score, double value);
double score_value(const ScoreChoice *score, Text cell); /* mirrored; NAN if it is not on the scale */
int64_t score_threshold(const ScoreChoice *score);    /* the usual highest score of a dissatisfied customer */
