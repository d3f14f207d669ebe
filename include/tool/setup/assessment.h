/* assessment.h - counts a survey export for `assess`, and simulates a 24-hour policy on its dissatisfied responses.
 * Owns:    nothing; the result is in the file's arena. Every table has a bound, so memory does not grow with the rows.
 * Units:   days since 1970, as the file writes them.
 * Errors:  a message that names the cause; NULL means success.
 * Sources: assessment.c, assessment_report.c. */
#pragma once

#include "config/taxonomy.h"
#include "math/score.h"
#include "setup/assess_columns.h"
#include "setup/revenue.h"
#include "text/localize.h"

enum {
        ASSESS_UNITS_MAX = 2000,
        /* The most response IDs, or dissatisfied customers, that are remembered to detect repeats. */
        ASSESS_REMEMBERED_MAX = 250000,
        ASSESS_REACT_PERCENT = 60,
        ASSESS_REACT_HOURS = 4,
};

typedef struct GroupCount {
        int64_t key; /* a day, or the hash of a unit */
        Text name;   /* The unit's name, or the text that was counted. */
        int64_t scored, flagged;
        double value; /* For a unit, its share of the revenue at risk. */
        ScoreHistogram scores; /* The distribution of the first score. */
} GroupCount;

typedef struct GroupList {
        GroupCount *items;
        size_t count, capacity, limit;
} GroupList;

typedef struct AssessedTopic {
        const Category *topic;
        int64_t count;
        GroupList keywords; /* The words that matched the topic, keyed by hash; `scored` counts each word's matches. */
        Text quote;         /* An example comment with personal data masked; absent if none was suitable. */
        size_t misfit, offers; /* The quote's penalty (lower is better), and the number of comments considered for it. */
} AssessedTopic;

/* The values of a score column. `scored` is how often each occurs. */
typedef struct ScoreTally {
        GroupList on_scale;  /* The valid scores, keyed by the mirrored score in thousandths. */
        GroupList off_scale; /* The first few distinct invalid values, keyed by hash. */
        int64_t off_scale_count, unknown_count; /* The number of invalid values. unknown_count omits those that mean "no answer". */
        bool exceeds_scale;                     /* The value one above the scale's maximum occurs. */
} ScoreTally;

typedef struct Assessment {
        const ResponseFile *file;
        const AssessColumns *columns;
        int64_t responses, unreadable, ignored, other_answers, duplicates, undated, anonymous;
        int64_t conflicts;  /* the duplicates whose time or score is new for their ID */
        /* Rows without an ID that repeat another row's comment, score, time and customer. They still count as
         * responses. */
        int64_t lookalikes;
        /* The totals of all scored responses, and of those that have no unit or whose unit exceeds ASSESS_UNITS_MAX. */
        GroupCount all, other_units;
        ScoreHistogram second_scores;
        ScoreTally tallies[2];
        GroupList days, units; /* sorted by key */
        int64_t customers;     /* The number of dissatisfied customers. */
        Revenue revenue;
        int64_t comments, unmatched; /* The number of comments in dissatisfied responses, and how many of them match no topic. */
        AssessedTopic *topics;
        size_t topic_count;
        double cases;       /* The estimated number of cases that the policy would open or reopen. */
        bool has_forgotten; /* A table of IDs or accounts filled up and was emptied, so some repeats may count twice. */
        bool omits_quotes;  /* The caller sets this to keep customers' quotes out of the output. */
} Assessment;

/* The source configuration for the `simulated` argument of assessment_make(). Its rule must be "nps <= 6". */
extern const char ASSESS_SIMULATED_SOURCE[];

/* Counts every row of the file and runs the simulation. `config` has the source and rule for the columns, and must
 * outlive the result. Takes ownership of `simulated`. */
const char *assessment_make(ResponseFile *file, const AssessColumns *columns, const Config *config, Config *simulated,
                            WallTime now, Assessment *ret);

/* Writes the assessment as members of an open JSON object, from which the text and the HTML page are rendered.
 * `minutes` is the working time per case. */
void assessment_write(JsonWriter *w, const Assessment *a, int64_t minutes, Notation notation);
