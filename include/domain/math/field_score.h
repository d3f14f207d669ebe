/* field_score.h - counts scores by the value of a field, such as the engineer or the product.
 * With many values, most combinations of day, owner and value have a single response. So a row does not hold a histogram:
 * it holds one combination of scores, packed into an integer, and how often that combination occurred.
 * Every response that is counted here is also in the ScoreCell with the same day, source, unit and owner. Pure. */
#pragma once

#include "base/buffer.h"
#include "math/score.h"

enum {
        /* A packed score is a fraction with this denominator, which is exact for scales of up to 13 points. */
        SCORE_STEPS = 55440,
};

/* The scores of one response. The format is stored: bit 0 is set if they count as a response, and each kind has 16
 * bits above it, which hold its steps plus 1, or 0 if the score is absent. */
typedef int64_t PackedScores;
enum {
        PACKED_RESPONSE = 1
};

uint16_t score_steps(double fraction);
PackedScores packed_score(ScoreKind kind, uint16_t steps); /* Combine the results with "|". */
void packed_scores_count(PackedScores scores, int64_t times, ScoreCounts *to);

struct FieldScore {
        Text field;
        int64_t day;
        Text source, unit, owner, value;
        PackedScores scores;
        int64_t times; /* In a list of changes, a negative number removes responses. */
};

/* A response's values are stored as one text, with a line "FIELD<tab>VALUE" for each field. A value has no tabs or line
 * breaks. The text is absent if there are no values. */
void field_values_put(Buffer *values, Text field, Text value);
/* Returns the newer values, and the older values of the fields that the newer ones lack. */
Text field_values_merge(Text older, Text newer, Arena *arena);

/* Appends one change for each of the values. The changes point into the cell's names and into `values`. */
void field_scores_add(ScoreList *list, const ScoreCell *cell, Text values, PackedScores scores, int times, Arena *arena);
/* Combines the changes of the same row, and drops those that cancel out. */
void field_scores_combine(ScoreList *list);
/* Appends copies of the changes in `from`, with their texts. */
void field_scores_copy(const ScoreList *from, ScoreList *to, Arena *arena);
