/* verbal_scale.h - recognises scales whose answers are words, such as "Very satisfied", in any mixture of languages.
 * A scale's labels are written from worst to best, with "|" between steps and "," between labels of the same step.
 * Owns:    nothing; results are in the arena. */
#pragma once

#include "detect/sample.h"

typedef struct VerbalScale VerbalScale;

/* Returns the scale that matches most of the leaf's values, or NULL if none matches more than half. */
const VerbalScale *verbal_scale_find(const ResponseSample *s, const SampleLeaf *leaf);
/* Returns true if these labels identify a score, whatever the field's name. */
bool verbal_scale_identifies_score(const VerbalScale *scale);
/* Returns the scale's labels in all languages, because a survey stores an answer in the respondent's. */
const char *verbal_scale_labels(const VerbalScale *scale, Arena *arena);

/* Returns true if any known scale has this label. */
bool verbal_label_is_known(Text label);
/* Returns the position of the value among the labels, counted from 1, or 0 if it matches none. */
int label_position_or_zero(Text value, const char *labels);
