/* score.h - histograms of survey scores, and NPS, CSAT and CES computed from them.
 * Units:   days since 1970 in the company's zone. Pure. */
#pragma once

#include "case/case.h"
#include "math/estimate.h"

/* The values are in the same order as FIELD_NPS, FIELD_CSAT and FIELD_CES. */
typedef enum ScoreKind {
        SCORE_NPS,
        SCORE_CSAT,
        SCORE_CES,
        SCORE_KIND_MAX,
} ScoreKind;

/* Every scale is mapped onto the buckets 0 to 10; scales of up to eleven points lose nothing. */
enum {
        SCORE_PASSIVE = 7,
        SCORE_SATISFIED = 8, /* The lowest satisfied bucket: 4 on a scale of 1..5, or 6 on 1..7. */
        SCORE_PROMOTER = 9,
        SCORE_BUCKETS = 11,
};

typedef struct ScoreHistogram {
        int64_t buckets[SCORE_BUCKETS];
        double sum, squares; /* The sum and sum of squares of the scores as fractions of their scale, for exact means. */
} ScoreHistogram;

typedef struct ScoreCounts {
        int64_t responses; /* The number of responses with at least one score. */
        ScoreHistogram of[SCORE_KIND_MAX];
} ScoreCounts;

/* The counts for one day and one combination of source, unit, owner, territory and department. An unknown text is
 * empty, never absent. */
typedef struct ScoreCell {
        int64_t day;
        Text source, unit, owner, territory, department;
        ScoreCounts counts;
} ScoreCell;

/* The scores of one response that the customer may still edit: either as read from one record, or as currently
 * counted. */
typedef struct ScoreVersion {
        Text id;                     /* The response's ID; in the database, a keyed hash of it. */
        ScoreCell cell;              /* The key of the cell that counts the response; `counts` is zero. */
        Text field_values;           /* The values under which it is counted: see math/field_score.h. */
        Real scores[SCORE_KIND_MAX]; /* Each score as a fraction of its scale, 0 to 1. */
        WallTime given_at;           /* The field `submitted`, if the record has it. */
        WallTime record_at;
        bool is_complete, is_partial; /* The result of the source's `complete` option. */
        WallTime editable_until;      /* Set only in a stored version. */
        WallTime edited_at;           /* Stored versions only: when a score last changed; unset if never. */
} ScoreVersion;

typedef struct FieldScore FieldScore; /* see math/field_score.h */

typedef struct ScoreList {
        ScoreCell *items;
        size_t count, capacity;
        FieldScore *by_field; /* What the same responses change in the counts by field. */
        size_t by_field_count, by_field_capacity;
        ScoreVersion *versions; /* Responses from sources with `updates`, in the order read. The cells do not count them. */
        size_t version_count, version_capacity;
        Text ids; /* The entries of the responses that were counted: see classify/recent_ids.h. */
} ScoreList;

/* What a record's scores have to do with the earlier records of its response. */
typedef struct ScoreHistory {
        bool is_undated_edit; /* A score has changed, but the submission time has not. */
        bool is_seen;         /* Earlier records had each of these scores. */
} ScoreHistory;

/* Returns the value's position on its scale, clamped to 0..1. */
double score_fraction(double value, double scale_min, double scale_max);
int score_bucket(double fraction);
void score_add_fraction(ScoreHistogram *h, double fraction, int times); /* times = -1 removes a score. */
void score_add(ScoreHistogram *h, double value, double scale_min, double scale_max);
void score_counts_add(ScoreCounts *to, const ScoreCounts *more);
void score_counts_subtract(ScoreCounts *from, const ScoreCounts *part); /* No count falls below 0. */
int64_t score_count(const ScoreHistogram *h, int from_bucket, int until_bucket); /* until_bucket is excluded. */

Estimate score_nps(const ScoreHistogram *h);       /* Returns the Net Promoter Score, from -100 to 100. */
Estimate score_satisfied_percent(const ScoreHistogram *h); /* Returns the share of satisfied responses, in percent. */
Estimate score_mean(const ScoreHistogram *h, double scale_min, double scale_max);
