/* examples.h - collects labelled comments for training, merges the spellings of their labels, and checks that there
 * are enough.
 * Owns:    nothing; everything is copied into the arena. */
#pragma once

#include "model/model.h"
#include "rules/expr.h"

enum {
        EXAMPLES_MIN = 30,
        EXAMPLES_PER_SIDE_MIN = 10, /* Some label must have this many comments with it, and as many without it. */
        EXAMPLES_PER_LABEL_MIN = 5, /* a rarer label is left out */
        EXAMPLES_BYTES_MAX = 8 << 20
};

typedef struct Example {
        Text text;
        Text cell;       /* The example's labels as written: "a|b". */
        uint64_t labels; /* Bit n is set if the example has label n. examples_prepare() fills this in. */
        uint32_t rank;   /* A pseudo-random number; sampling drops the highest ranks first. */
        bool has_case;   /* The score or the current rules already flag the response. */
} Example;

typedef struct Examples {
        Arena *arena;
        Example *items;
        size_t count, capacity;
        size_t without_text, without_label;
        size_t seen, bytes;  /* The number of comments before sampling, and the total size of the kept texts. */
        uint32_t rank_limit; /* Sampling keeps the comments whose rank is below this; 0 keeps all. */
        Text flagged_by; /* A description of the criterion for has_case, such as "nps <= 6"; absent if unknown. */
        Text labels[MODEL_LABELS_MAX]; /* most frequent first */
        size_t label_count;
        bool is_multi_label;
        TextList warnings; /* Messages about everything that was merged or left out. */
        size_t warning_capacity;
} Examples;

/* Adds a comment with its cell of labels, unless sampling drops it. A row that lacks the text or the label is only
 * counted. */
void examples_add(Examples *examples, Text text, Text cell, bool has_case);
/* Returns "yes" if the score is at most max_score, "no" if it is higher, and TEXT_NONE for NAN. */
Text example_score_label(double score, double max_score);
void examples_warn(Examples *examples, const char *format, ...) PRINTF_LIKE(2, 3);

/* Merges the spellings of labels, drops rare labels, and sets each example's label bits. Returns NULL, or the reason
 * why no model can be trained. */
const char *examples_prepare(Examples *examples) MUST_CHECK;
