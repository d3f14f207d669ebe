/* score.h - histograms of survey scores, and NPS, CSAT and CES computed from them.
 * Units:   days since 1970 in the company's zone. Pure. */
#pragma once

#include "case/case.h"
#include "math/estimate.h"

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

/* The scores of one response that may still be corrected: as one record has them, or as they are counted. */
typedef struct ScoreVersion {
        Text id;                     /* of the response; when stored, a keyed hash of it */
        ScoreCell cell;              /* where it counts; the counts are zero */
        Real scores[SCORE_KIND_MAX]; /* fractions of their scales */
        WallTime given_at;           /* `submitted`, if the record has it */
        WallTime record_at;
        bool is_complete, is_partial; /* by the source's `complete` */
        WallTime editable_until;      /* stored only */
        WallTime edited_at;           /* stored only: when a score was last changed; unset: never */
} ScoreVersion;

typedef struct ScoreList {
        ScoreCell *items;
        size_t count, capacity;
        ScoreVersion *versions; /* of sources with `updates`, in the order read; they are not in the cells */
        size_t version_count, version_capacity;
} ScoreList;

double score_fraction(double value, double scale_min, double scale_max);
void score_add_fraction(ScoreHistogram *h, double fraction, int times); /* -1 takes it out again */
void score_add(ScoreHistogram *h, double value, double scale_min, double scale_max);
void score_counts_join(ScoreCounts *to, const ScoreCounts *more);
int64_t score_count(const ScoreHistogram *h, int from_bucket, int until_bucket); /* half-open */

Estimate score_nps(const ScoreHistogram *h);       /* -100 to 100 */
Estimate score_satisfied(const ScoreHistogram *h); /* percent */
Estimate score_mean(const ScoreHistogram *h, double scale_min, double scale_max);
