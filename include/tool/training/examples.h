/* examples.h - labelled comments for training: collects them, merges the spellings of labels and checks that there are
 * enough.
 * Owns:    nothing; everything is copied into the arena. */
#pragma once

#include "model/model.h"
#include "rules/expr.h"

enum {
        EXAMPLES_MIN = 30,
        EXAMPLES_PER_SIDE_MIN = 10, /* for each of two labels */
        EXAMPLES_PER_LABEL_MIN = 5, /* a rarer label is left out */
        EXAMPLES_BYTES_MAX = 8 << 20
};

typedef struct Example {
        Text text;
        Text cell;       /* its labels as written: "a|b" */
        uint64_t labels; /* bit n: it has label n; set by examples_prepare() */
        uint32_t rank;   /* a lower one stays longer in the sample */
        bool has_case;   /* its score or the current rules already flag it */
} Example;

typedef struct Examples {
        Arena *arena;
        Example *items;
        size_t count, capacity;
        size_t without_text, without_label;
        size_t seen, bytes;  /* comments before sampling; the text of the items */
        uint32_t rank_limit; /* of the sample; 0: all are kept */
        Text flagged_by; /* what has_case goes by: "nps <= 6"; absent: it is not known */
        Text labels[MODEL_LABELS_MAX]; /* most frequent first */
        size_t label_count;
        bool is_multi_label;
        TextList warnings; /* everything that was merged or left out */
        size_t warning_capacity;
} Examples;

/* Only counts a row that lacks the text or the label. */
void examples_add(Examples *examples, Text text, Text cell, bool has_case);
Text example_score_label(double score, double max_score); /* "yes" if dissatisfied; absent for NAN */
void examples_warn(Examples *examples, const char *format, ...) PRINTF_LIKE(2, 3);

/* Returns NULL, or why no model can be trained. */
const char *examples_prepare(Examples *examples) MUST_CHECK;
