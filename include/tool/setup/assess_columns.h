/* assess_columns.h - chooses the columns of an export for `assess`, and reads its dates.
 * Owns:    nothing; everything is in the file's arena. */
#pragma once

#include "config/response_file.h"
#include "setup/value_column.h"
#include "values/datetime.h"

/* As the user typed them; absent: detect it. */
typedef struct ColumnOptions {
        Text score, scale, threshold, id, time, customer, comment, unit, value, currency, date_order;
        Text question, account, value_per;
} ColumnOptions;

typedef struct AssessColumns {
        ResponseSample sample; /* drawn evenly from the whole file */
        SourcePlan plan;
        double thresholds[2]; /* of the plan's scores, mirrored */
        Text rule;
        ValueColumn value;
        const SampleLeaf *unit;         /* NULL: there is none */
        const SampleLeaf *unused_score; /* a second one, whose scale is in doubt */
        LeafList unused, unused_ratings; /* columns with values; without the plan's other_texts */
        bool is_subject_unclear;        /* nothing shows that the detected score measures satisfaction */
        bool is_unit_guessed;
        bool has_swapped_dates; /* some seem to have day and month in the other order */
        bool is_refused; /* no option settles what columns_choose() has returned */
        DateOrder date_order;
} AssessColumns;

/* c has the sample. Returns NULL, or what is ambiguous and which option settles it. */
const char *columns_choose(ResponseFile *file, const ColumnOptions *options, AssessColumns *c);

/* *ret_day is the day as it is written. */
bool columns_time(const AssessColumns *c, Text text, WallTime *ret, int64_t *ret_day);
