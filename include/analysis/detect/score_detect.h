/* score_detect.h - finds the field that holds the score in a sample of responses, and detects its scale.
 * Owns:    nothing; everything is in the sample's arena. */
#pragma once

#include "detect/sample.h"

/* The kind of evidence for which end of a scale is the good one. */
typedef enum DirectionEvidence {
        EVIDENCE_NONE,
        EVIDENCE_VALUES,   /* Most scores are high. */
        EVIDENCE_COMMENTS, /* The comments, or another score, agree with the direction. */
        EVIDENCE_STATED,   /* The question, the labels or the user state the direction. */
        EVIDENCE_AGAINST,  /* The evidence contradicts the chosen direction. */
} DirectionEvidence;

typedef struct ScoreChoice {
        const SampleLeaf *leaf;
        FieldId field;
        int64_t min, max;
        const char *labels; /* The labels of each point from 1 upwards, as in "bad,poor|fair|good"; NULL for a numeric scale. */
        bool labels_start_at_0; /* The first label stands for 0 instead of 1. */
        Text end_words[2];  /* The words that the data uses instead of the worst and the best number; absent if it uses none. */
        const char *doubt;  /* A message that says why the detected scale may be wrong; NULL if it is certain. */
        bool needs_answer;  /* The user must confirm the scale: the doubt is more than a lack of high scores in the sample. */
        bool is_reversed;   /* The scale's minimum is the best score. */
        /* is_range_guessed: min and max were inferred from the values. is_top_unsure: the usual highest score (after
         * mirroring) never occurs in the sample. */
        bool is_range_guessed, is_top_unsure;
        bool may_be_summary;                  /* The values look like averages or percentages. */
        DirectionEvidence evidence;
} ScoreChoice;

typedef struct ScoreCandidates {
        LeafList leaves; /* The most likely score fields; empty if no field could be a score. */
        bool is_named;   /* The candidates' names or questions identify them as scores. */
        bool is_certain; /* The only candidate is not nearly empty, and is named as a score or fills a scale. */
} ScoreCandidates;

ScoreCandidates score_candidates(const ResponseSample *s);
/* Returns true if so few responses have a value that the leaf is used as the score only if the user chooses it. */
bool score_is_nearly_empty(const ResponseSample *s, const SampleLeaf *leaf);
/* If the score field is uncertain, renumbers the leaves so that the candidates come first in the user's menu. */
void score_menu_renumber_if_uncertain(ResponseSample *s);
/* Returns a message that says why no score field was chosen. Call it only if candidates.is_certain is false. */
const char *score_uncertainty_message(const ResponseSample *s, ScoreCandidates candidates);
/* Returns true if the leaf's name, question or answer labels identify it as a score. */
bool leaf_is_labelled_as_score(const ResponseSample *s, const SampleLeaf *leaf);
/* Returns true if the leaf's name or values suggest a rating. */
bool leaf_looks_like_rating(const ResponseSample *s, const SampleLeaf *leaf);
/* Returns the leaves to offer to the user as the score, the most likely first. */
LeafList score_menu_leaves(const ResponseSample *s, ScoreCandidates candidates);

/* Returns FIELD_NPS, FIELD_CSAT or FIELD_CES according to the leaf's name or question, or FIELD_KNOWN_MAX if they do
 * not show the kind. */
FieldId score_kind(const SampleLeaf *leaf);
FieldId score_kind_from_words(Text words); /* Like score_kind(), for a result of words_from(). */
/* Returns true if the responses declare different kinds of score for this leaf. */
bool score_kind_varies_by_response(const SampleLeaf *leaf);

/* Detects the scale of the scores in this leaf. */
ScoreChoice score_scale_detect(const ResponseSample *s, const SampleLeaf *leaf);
#define SCALE_FORMS "the scale from worst to best, such as 0-10, 1-5, 5-1 or \"bad|okay|good\""
/* Overrides the detected scale with one that the user typed, which must be NUL-terminated. Returns false if it is
 * not in one of the SCALE_FORMS, or is narrower than the detected labels. */
bool score_scale_set(ScoreChoice *score, Text scale);
Text score_scale_text(const ScoreChoice *score, Arena *arena); /* Formats the scale from worst to best: "1-5" or "5-1". */

/* Mirrors a value on a reversed scale, so that higher is always better. Mirroring twice gives the original number. */
double score_mirror_if_reversed(const ScoreChoice *score, double value);
/* Parses a cell into a mirrored score. Returns NAN if it is not on the scale. */
double score_parse_and_mirror(const ScoreChoice *score, Text cell);
/* Returns the highest score that usually counts as dissatisfied on this scale. */
int64_t score_dissatisfied_max(const ScoreChoice *score);
