/* answer_columns.h - recognises a rating question that an export has spread over one column for each answer.
 * LimeSurvey writes a multiple-choice question as "How satisfied are you? [Dissatisfied]" with Yes or No, and may add a
 * column of remarks to each answer. None of these columns is a score.
 * Owns:    nothing; results are in the sample's arena. */
#pragma once

#include "detect/sample.h"

/* Returns the question if the leaf is a column of one of its answers, or of remarks on it; otherwise TEXT_NONE. */
Text answer_columns_question(const ResponseSample *s, const SampleLeaf *leaf);
/* Returns the first such question in the sample, or TEXT_NONE. */
Text answer_columns_first_question(const ResponseSample *s);
/* Returns a message that explains the layout and its remedy. */
const char *answer_columns_message(Text question, Arena *arena);
