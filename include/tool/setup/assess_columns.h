/* assess_columns.h - chooses the columns of an export for `assess`, and reads its dates.
 * Owns:    nothing; everything is in the file's arena. */
#pragma once

#include "config/response_file.h"
#include "setup/value_column.h"
#include "values/datetime.h"

/* The command's options, as the user typed them. An absent one is detected from the file. */
typedef struct ColumnOptions {
        Text score, scale, threshold, id, time, customer, comment, unit, value, currency, date_order;
        Text question, account, value_per;
} ColumnOptions;

typedef struct AssessColumns {
        ResponseSample sample; /* drawn evenly from the whole file */
        SourcePlan plan;
        double thresholds[2]; /* The highest dissatisfied value of each score in the plan, mirrored so that higher is better. */
        Text rule;
        ValueColumn value;
        const SampleLeaf *unit;         /* The column with the business unit; NULL if there is none. */
        const SampleLeaf *unused_score; /* A second score column that is ignored because its scale is in doubt. */
        /* Unused columns that have values, with ratings listed separately. Detection.other_texts are not included. */
        LeafList unused, unused_ratings;
        bool is_subject_unclear;        /* nothing shows that the detected score measures satisfaction */
        bool is_unit_guessed;
        bool has_swapped_dates; /* Some dates seem to have day and month in the other order. */
        bool is_refused; /* No option can resolve the problem that columns_choose() returned. */
        DateOrder date_order;
} AssessColumns;

/* Fills *c, whose sample must already be read. Returns NULL, or a message that says what is ambiguous and which
 * option resolves it. */
const char *columns_choose(ResponseFile *file, const ColumnOptions *options, AssessColumns *c);

/* Parses a date, a time or an epoch number; returns false if the text is none of these. *ret_day gets the date as
 * written, without time zone conversion, in days since 1970. */
bool columns_parse_time(const AssessColumns *c, Text text, WallTime *ret, int64_t *ret_day);
