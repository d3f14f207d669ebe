/* score.h - histograms of survey scores, and NPS, CSAT and CES computed from them.
 * Units:   days since 1970 in the company's zone. Pure. */
#pragma once

#include "base/text.h"
#include "core/estimate.h"

/* In the order of FIELD_NPS, FIELD_CSAT and FIELD_CES. */
typedef enum ScoreKind {
        SCORE_NPS,
        SCORE_CSAT,
        SCORE_CES,
        SCORE_KIND_MAX,
} ScoreKind;

/* Every scale is mapped onto the buckets 0 to 10; scales of up to eleven points lose nothing. */
enum {
        SCORE_PASSIVE = 7,
        SCORE_SATISFIED = 8, /* 4 of 1..5, 6 of 1..7 */
        SCORE_PROMOTER = 9,
        SCORE_BUCKETS = 11,
};

typedef struct ScoreHistogram {
        int64_t buckets[SCORE_BUCKETS];
        double sum, squares; /* of the scores as fractions of their scale, for exact means */
} ScoreHistogram;

typedef struct ScoreCounts {
        int64_t responses; /* with at least one score */
        ScoreHistogram of[SCORE_KIND_MAX];
} ScoreCounts;

/* The responses of one day that agree in all the texts. Unknown ones are empty, never absent. */
typedef struct ScoreCell {
        int64_t day;
        Text source, unit, owner, territory, department;
        ScoreCounts counts;
} ScoreCell;

typedef struct ScoreList {
        ScoreCell *items;
        size_t count, capacity;
} ScoreList;

void score_add(ScoreHistogram *h, double value, double scale_min, double scale_max);
void score_counts_join(ScoreCounts *to, const ScoreCounts *more);
int64_t score_count(const ScoreHistogram *h, int from_bucket, int until_bucket); /* half-open */

Estimate score_nps(const ScoreHistogram *h);       /* -100 to 100 */
Estimate score_satisfied(const ScoreHistogram *h); /* percent */
Estimate score_mean(const ScoreHistogram *h, double scale_min, double scale_max);
