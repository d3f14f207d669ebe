/* assessment.h - counts a survey export for `assess`, and simulates a 24-hour policy on its dissatisfied responses.
 * Owns:    nothing; the result is in the file's arena. Every table has a bound, so memory does not grow with the rows.
 * Units:   days since 1970, as the file writes them.
 * Errors:  a message that names the cause; NULL means success. */
#pragma once

#include "config/taxonomy.h"
#include "math/score.h"
#include "setup/assess_columns.h"
#include "setup/revenue.h"
#include "text/localize.h"

enum {
        ASSESS_UNITS_MAX = 2000,
        ASSESS_REMEMBERED_MAX = 250000, /* response ids, and dissatisfied customers */
        ASSESS_REACT_PERCENT = 60,
        ASSESS_REACT_HOURS = 4,
};

typedef struct GroupCount {
        int64_t key; /* a day, or the hash of a unit */
        Text name;   /* of a unit */
        int64_t scored, flagged;
        double value; /* of a unit: its share of the revenue at risk */
        ScoreHistogram scores; /* of the first score */
} GroupCount;

typedef struct GroupList {
        GroupCount *items;
        size_t count, capacity, limit;
} GroupList;

typedef struct AssessedTopic {
        const Category *topic;
        int64_t count;
        GroupList keywords; /* that matched, by their hashes; `scored` is how often */
        Text quote;         /* masked; absent: none was suitable */
        size_t misfit, offers; /* of that quote; the comments that were weighed */
} AssessedTopic;

/* The values of a score column. `scored` is how often each occurs. */
typedef struct ScoreTally {
        GroupList on_scale;  /* by the mirrored score in thousandths */
        GroupList off_scale; /* by their hashes; only the first few */
        int64_t off_scale_count, unknown_count; /* the latter: without those that mean "no answer" */
        bool exceeds_scale;                     /* the score after the highest occurs */
} ScoreTally;

typedef struct Assessment {
        const ResponseFile *file;
        const AssessColumns *columns;
        int64_t responses, unreadable, ignored, other_answers, duplicates, undated, anonymous;
        int64_t conflicts;  /* the duplicates whose time or score is new for their ID */
        int64_t lookalikes; /* rows without an ID that repeat another's comment, score, time and customer; they count */
        GroupCount all, other_units; /* the latter: without a unit, or beyond the limit */
        ScoreHistogram second_scores;
        ScoreTally tallies[2];
        GroupList days, units; /* sorted by key */
        int64_t customers;     /* the dissatisfied */
        Revenue revenue;
        int64_t comments, unmatched; /* of dissatisfied responses */
        AssessedTopic *topics;
        size_t topic_count;
        double cases;       /* that the policy would open or reopen */
        bool has_forgotten; /* ASSESS_REMEMBERED_MAX was reached */
        bool omits_quotes;  /* the caller may set it */
} Assessment;

/* The source of `simulated`, whose rule is "nps <= 6". */
extern const char ASSESS_SIMULATED_SOURCE[];

/* config has the columns' source and rule, and must outlive the result. `simulated` is taken over. */
const char *assessment_make(ResponseFile *file, const AssessColumns *columns, const Config *config, Config *simulated,
                            WallTime now, Assessment *ret);

/* The members of the JSON object from which the text and the page are made. minutes: of work for each case. */
void assessment_write(JsonWriter *w, const Assessment *a, int64_t minutes, Notation notation);
