/* scores.h - sums the stored score histograms of a period and of the one before it, by group and over time.
 * Units:   days since 1970 in the company's zone, half-open.
 * Errors:  those of the store. */
#pragma once

#include "config/config.h"
#include "store/scores.h"

typedef enum ScoreGrouping {
        SCORES_BY_UNIT,
        SCORES_BY_TERRITORY,
        SCORES_BY_DEPARTMENT,
        SCORES_BY_SOURCE,
        SCORES_BY_REP,     /* the ID of the routed owner */
        SCORES_BY_MANAGER, /* the ID of that owner's manager today */
        SCORES_BY_FIELD,   /* the value of ScoreSelection.field */
        SCORES_BY_DAY,
        SCORES_BY_WEEK,
        SCORES_BY_MONTH,
        SCORES_BY_QUARTER,
        SCORES_BY_YEAR,
        SCORES_BY_MAX,
} ScoreGrouping;

const char *score_grouping_text(ScoreGrouping by);
bool score_grouping_parse(Text text, ScoreGrouping *ret); /* It never returns SCORES_BY_FIELD. */
/* Returns whether scores are counted by the field: it is a text with erased_with = "nothing" written out. */
bool score_field_is_counted(const Config *config, FieldId field);
/* Like score_grouping_parse(), but also accepts the name of a counted field. Of the built-in groupings, only "manager"
 * gives way to a field with its name. */
bool score_grouping_find(const Config *config, Text name, ScoreGrouping *ret);

static inline bool score_grouping_is_of_people(ScoreGrouping by)
{
        return by == SCORES_BY_REP || by == SCORES_BY_MANAGER;
}

/* Returns the name of the day's group: "2026-11-20", a week's Monday, "2026-11", "2026-Q4" or "2026". */
Text score_period_name(ScoreGrouping by, int64_t day, Arena *arena);

typedef struct ScoreSelection {
        ScoreGrouping by;
        ScoreGrouping scope; /* With `name`, it restricts the query to one group of this grouping. */
        Text name;           /* absent: no restriction */
        Text field;          /* the name of a counted field, if `by` or `scope` is SCORES_BY_FIELD */
} ScoreSelection;

/* Returns false if a field is combined with a territory or a department, which the counts by field do not have. */
bool score_selection_is_possible(const ScoreSelection *selection);

typedef struct ScoreQuery {
        int64_t previous_from, from, until;
        ScoreSelection selection;
        Leaders under; /* only responses that are routed to these managers' people; none: all */
        WallTime now;
} ScoreQuery;

typedef struct ScoreGroup {
        Text name; /* empty for the responses that have no such name */
        ScoreCounts current, previous;
        int64_t name_uses; /* Of a field's value: the responses that spell it like `name`. */
} ScoreGroup;

typedef struct ScoreDay {
        int64_t day;
        ScoreCounts counts;
} ScoreDay;

typedef struct ScoreTable {
        ScoreGroup total;
        ScoreGroup **groups; /* by name, the nameless last */
        ScoreDay *days;      /* the days of the period that have responses, oldest first */
        size_t group_count, day_count;
        Text scope_name;  /* the selection's name; for a territory, that of its row in territories.csv */
        unsigned varying; /* 1 << ScoreGrouping if the period has two or more named groups; not for fields and times */
} ScoreTable;

int scores_sum(Store *store, const Config *config, const ScoreQuery *query, Arena *arena, ScoreTable *ret) MUST_CHECK;
