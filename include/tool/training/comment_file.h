/* comment_file.h - reads comments, with their labels or scores, from the columns of a file that the user has named.
 * Owns:    nothing; everything is in the file's arena.
 * Errors:  NULL, or a message for the user. */
#pragma once

#include "config/response_file.h"
#include "detect/sample.h"
#include "training/examples.h"

typedef enum CommentColumn {
        COMMENT_TEXT,
        COMMENT_LABEL,
        COMMENT_SCORE,
        COMMENT_COLUMN_MAX,
} CommentColumn;

typedef struct CommentRow {
        Text cells[COMMENT_COLUMN_MAX];
        bool is_shifted; /* The row has more cells than the header, so they may be in the wrong columns. */
} CommentRow;

typedef struct CommentFile {
        ResponseFile *file;
        ResponseSample sample;
        const SampleLeaf *leaves[COMMENT_COLUMN_MAX]; /* NULL: the column is not read */
} CommentFile;

typedef void CommentVisitor(void *userdata, const CommentRow *row);

/* Samples the file and finds the columns with these headings. If no score column is named, a column with a customary
 * name such as "nps" is used. */
const char *comment_file_open(ResponseFile *file, const Text headings[static COMMENT_COLUMN_MAX],
                              CommentFile *ret) MUST_CHECK;
/* Calls `visit` for every row, including rows whose cells are empty. */
const char *comment_file_read(const CommentFile *f, CommentVisitor *visit, void *userdata) MUST_CHECK;

/* Adds the file's rows to `examples`. Without a label column, a row gets the label "yes" if its score is max_score
 * or worse; NAN selects the lower 60 % of the scale. `scale` is the value of --scale; if it is absent, the scale is
 * detected. */
const char *comment_file_add_examples(const CommentFile *f, Text scale, double max_score, Examples *examples) MUST_CHECK;
