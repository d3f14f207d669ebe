/* model.h - a text classifier: one logistic regression per label, over TF-IDF vectors of hashed features.
 * Owns:    nothing; a Model lives in an arena and is immutable, so threads may share it. Pure. */
#pragma once

#include "model/features.h"

enum {
        MODEL_LABELS_MAX = 64,
        MODEL_LABEL_BYTES_MAX = 120,
        MODEL_FIXED_ONE = 512, /* weights and IDF are fixed-point numbers */
        MODEL_WORDS_MAX = 5
};

typedef struct Model {
        bool is_multi_label; /* otherwise the labels exclude each other, and their probabilities add up to 1 */
        Text labels[MODEL_LABELS_MAX];
        size_t label_count;
        size_t feature_count;
        uint32_t *hashes; /* ascending */
        int16_t *idf;
        int16_t *weights;  /* label_count for each feature, and then the biases */
        uint64_t checksum; /* of its file; identifies the model */
} Model;

/* One non-zero component of a text's vector. */
typedef struct ModelTerm {
        uint32_t feature;      /* index in the model */
        uint32_t first, count; /* its occurrences in Features.items */
        float value;
} ModelTerm;

/* Sublinear TF-IDF, with each FeatureKind scaled to unit length. ret has room for features->count; returns how many. */
size_t model_terms(const Model *model, const Features *features, ModelTerm *ret);

/* scores: the log-odds of each label, which are replaced by its probability. */
void model_scores_convert(const Model *model, double *scores);

/* Writes label_count probabilities. False, and zeros, if the text has no word or symbol. */
bool model_predict(const Model *model, Text text, Arena *scratch, double *ret_probabilities);

double model_round(double probability); /* to four decimals, as rules and reports see it */

/* Bit n: label n applies. That is the most probable one and, in a multi-label model, all from 0.5. */
uint64_t model_labels_choose(const Model *model, const double *probabilities);

/* The words of the text that weigh most for the label (or against it), heaviest first. Returns how many. */
size_t model_words(const Model *model, Text text, size_t label, bool is_against, Arena *arena,
                   Text ret[static MODEL_WORDS_MAX]);

/* Two spellings are the same label if their keys are equal: "Waiting time", "waiting_time". */
Text model_label_key(Text label, Arena *arena);
bool model_label_is_flag(Text label, bool *ret_value); /* "yes", "N", "true", "1", "ja" */

/* By key; "yes" and "no" also find their other spellings. */
bool model_label_find(const Model *model, Text name, Arena *scratch, size_t *ret);
