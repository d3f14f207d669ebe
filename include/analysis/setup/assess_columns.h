/* assess_columns.h - chooses the columns of an export for `assess`, and reads its dates and amounts.
 * Owns:    nothing; everything is in the file's arena. */
#pragma once

#include "config/response_file.h"
#include "setup/source_plan.h"
#include "values/datetime.h"

/* As the user typed them; absent: detect it. */
typedef struct ColumnOptions {
        Text score, scale, threshold, id, time, customer, comment, unit, value, currency, date_order;
} ColumnOptions;

typedef struct AssessColumns {
        ResponseSample sample; /* drawn evenly from the whole file */
        SourcePlan plan;
        double thresholds[2]; /* of the plan's scores, mirrored */
        Text rule;
        const SampleLeaf *unit, *value; /* NULL: there is none */
        const SampleLeaf *unused_score; /* a second one, whose scale is in doubt */
        bool is_subject_unclear;        /* nothing shows that the detected score measures satisfaction */
        bool is_unit_guessed, is_value_guessed;
        Text currency;
        DateOrder date_order;
        char decimal_mark; /* of the amounts; 0: the sample does not show it */
} AssessColumns;

/* c has the sample. Returns NULL, or what is ambiguous and which option settles it. */
const char *columns_choose(ResponseFile *file, const ColumnOptions *options, AssessColumns *c);

/* *ret_day is the day as it is written. */
bool columns_time(const AssessColumns *c, Text text, WallTime *ret, int64_t *ret_day);
bool columns_amount(const AssessColumns *c, const JsonValue *value, double *ret);
