/* sample.h - lists the paths in sample responses, with what their names and values say about them.
 * Owns:    nothing; everything is in the sample's arena. */
#pragma once

#include "detect/naming.h"
#include "rules/field.h"

enum {
        SAMPLE_RESPONSES_MAX = 200,
        SAMPLE_RECORD_BYTES_MAX = 1 << 20,
        SAMPLE_LEAVES_MAX = 1000
};

/* One path that leads to a plain value. */
typedef struct SampleLeaf {
        Text path;
        Text name, parent; /* the last two meaningful parts */
        Text words;        /* of the name */
        Text holder;       /* the path of the object or list that has the name */
        Referent owner;     /* of the holder */
        Text about;        /* of an answer: the words of its question and type; one line for each variant */
        Text question;     /* to which sample_narrow() has reduced its answers; absent: none */
        bool is_question;  /* it is in an object that pairs a question with its answer */
        bool is_label;     /* it describes a question */
        size_t number;     /* by which the user can choose it; 0: none */

        Text *values; /* one for each response; empty if it has none */
        Text example;
        size_t filled, distinct;
        size_t na_count; /* not among the filled, although NA may be North America */
        size_t numbers, times, addresses, sentences; /* values of each kind */
        double lowest, highest;                      /* of the numbers */
        double mean_day;                             /* of the times, since 1970 */
} SampleLeaf;

typedef struct LeafList {
        const SampleLeaf **items;
        size_t count, capacity;
} LeafList;

typedef struct ResponseSample {
        Arena *arena;
        const JsonValue *responses[SAMPLE_RESPONSES_MAX];
        size_t count;
        const JsonValue *questions; /* of a CSV file: survey_csv_questions(); or NULL */
        bool is_debezium;
        SampleLeaf *leaves;
        size_t leaf_count, leaf_capacity;
} ResponseSample;

/* NULL, or why it is no response. Responses beyond the limit are ignored. */
const char *sample_add(ResponseSample *s, Text json);
void sample_analyse(ResponseSample *s); /* after the last one */
void sample_number(ResponseSample *s, LeafList first); /* renumbers the leaves, beginning with these */

/* Keeps the responses in which the column names this question. The leaves stay where they are. */
void sample_narrow(ResponseSample *s, const SampleLeaf *column, Text question, const SampleLeaf *answers);

bool sample_has_path(const ResponseSample *s, Text path);
/* The leaf of a path or a column heading; it has no values if the sample lacks it. */
const SampleLeaf *sample_leaf(const ResponseSample *s, Text path);
/* The same for what a user has typed, which may also be a question or a number; "none" gives a leaf without a path. Returns NULL, or what is wrong. */
const char *sample_choose(const ResponseSample *s, Text given, const SampleLeaf **ret);
const SampleLeaf *sample_named(const ResponseSample *s, const char *names); /* separated by '|'; NULL: none */
LeafList sample_leaves(const ResponseSample *s);
Text sample_question(const ResponseSample *s, const SampleLeaf *leaf); /* as from a second header row; absent: none */

bool sample_is_na(const JsonValue *value); /* as R writes a missing value */
Text path_member(Arena *arena, Text path, Text key);
Text sample_value_text(Arena *arena, const JsonValue *value); /* empty for a missing value, "N/A" and the like */
const char *sample_example_text(Arena *arena, Text value);    /* shortened, and safe to print */

Text leaf_title(const SampleLeaf *leaf); /* as the user knows it: a heading without the quotes of a path */
Path leaf_path(Arena *arena, const SampleLeaf *leaf); /* without segments for NULL */
bool leaf_is_in_envelope(const SampleLeaf *leaf); /* it is shared by all responses of a record */
bool leaf_is_mostly(const SampleLeaf *leaf, size_t count);
bool leaf_is_constant(const SampleLeaf *leaf); /* in enough responses to be no accident */
Referent leaf_referent(const SampleLeaf *leaf);  /* by its name, else its owner */

void leaves_add(Arena *arena, LeafList *list, const SampleLeaf *leaf);
bool leaves_have(LeafList list, const SampleLeaf *leaf);
const char *leaf_text(Arena *arena, const SampleLeaf *leaf); /* its path, with its range or an example */
const char *leaves_text(Arena *arena, LeafList list); /* numbered lines, each with its range or an example */
