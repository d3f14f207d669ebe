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
        bool is_multi_label; /* If false, the labels exclude each other and their probabilities add up to 1. */
        Text labels[MODEL_LABELS_MAX];
        size_t label_count;
        size_t feature_count;
        uint32_t *hashes; /* ascending */
        int16_t *idf;
        int16_t *weights;  /* label_count weights for each feature, followed by the biases */
        uint64_t checksum; /* The checksum of the model's file, which identifies the model. */
} Model;

/* One non-zero component of a text's vector. */
typedef struct ModelTerm {
        uint32_t feature;      /* index in the model */
        uint32_t first, count; /* The range of the feature's occurrences in Features.items. */
        float value;
} ModelTerm;

/* Computes the text's vector by sublinear TF-IDF, with each FeatureKind scaled to unit length. ret must have room
 * for features->count terms. Returns the number of terms. */
size_t model_tf_idf_terms(const Model *model, const Features *features, ModelTerm *ret);

/* Converts each label's score from log-odds to a probability, in place. */
void model_scores_to_probabilities(const Model *model, double *scores);

/* Writes label_count probabilities. Returns false, and writes zeros, if the text has no word or symbol. */
bool model_predict(const Model *model, Text text, Arena *scratch, double *ret_probabilities);

double probability_round(double probability); /* Rounds to four decimals, the precision that rules and reports use. */

/* Returns a mask in which bit n is set if label n applies. The most probable label always applies; in a multi-label
 * model, so does every label with a probability of at least 0.5. */
uint64_t model_labels_choose(const Model *model, const double *probabilities);

/* Finds the words of the text that weigh most for the label (or against it), heaviest first. Returns their number. */
size_t model_heaviest_words(const Model *model, Text text, size_t label, bool is_against, Arena *arena,
                            Text ret[static MODEL_WORDS_MAX]);

/* Returns a normalised key for comparing labels, so that "Waiting time" and "waiting_time" are the same label. */
Text model_label_key(Text label, Arena *arena);
/* Returns whether the label is a Boolean word, such as "yes", "N", "true", "1" or "ja", and stores its value. */
bool model_label_parse_as_boolean(Text label, bool *ret_value);

/* Finds a label's index by comparing keys. In a model with two labels, "yes" and "no" also match other Boolean
 * words. */
bool model_label_find(const Model *model, Text name, Arena *scratch, size_t *ret);
