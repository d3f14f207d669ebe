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
        bool is_shifted; /* it has more cells than the header, so they may be in the wrong columns */
} CommentRow;

typedef struct CommentFile {
        ResponseFile *file;
        ResponseSample sample;
        const SampleLeaf *leaves[COMMENT_COLUMN_MAX]; /* NULL: the column is not read */
} CommentFile;

typedef void CommentVisitor(void *userdata, const CommentRow *row);

/* If no score column is named, one with a customary name is read. */
const char *comment_file_open(ResponseFile *file, const Text headings[static COMMENT_COLUMN_MAX],
                              CommentFile *ret) MUST_CHECK;
const char *comment_file_read(const CommentFile *f, CommentVisitor *visit, void *userdata) MUST_CHECK; /* also empty rows */

/* Without a label column, "yes" stands for a score of max_score or worse; NAN: the lower 60 % of the scale.
 * scale: as the user gave it; absent: it is detected. */
const char *comment_file_examples(const CommentFile *f, Text scale, double max_score, Examples *examples) MUST_CHECK;
