/* sample.h - analyses a sample of JSON responses. It lists every path that leads to a value (a leaf), with hints
 * from its name and statistics on its values.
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
        Text name, parent; /* The last meaningful segment of the path, and the one before it. */
        Text words;        /* The name as split by words_from(). */
        Text holder;       /* The path of the object or list that contains `name`. */
        Referent owner;     /* The entity that the containing object describes. */
        Text about;        /* For an answer, the words of its question and question type. Each variant in the sample has a line. */
        Text question;     /* The question that sample_filter_by_question() selected for this leaf; otherwise absent. */
        bool is_question;  /* The leaf is in an object that pairs a question with its answer. */
        bool is_label;     /* The leaf is metadata of a question, such as its title, and not an answer. */
        size_t number;     /* The menu number by which the user can choose the leaf; 0 if it has none. */

        Text *values; /* The value in each response; empty where the response has none. */
        Text example;
        size_t filled, distinct;
        size_t na_count; /* The number of "NA" values. `filled` excludes them, although NA may mean North America. */
        size_t numbers, times, addresses, sentences; /* The number of values of each kind. */
        double lowest, highest;                      /* The range of the numeric values. */
        double mean_day;                             /* The mean of the date values, in days since 1970. */
} SampleLeaf;

typedef struct LeafList {
        const SampleLeaf **items;
        size_t count, capacity;
} LeafList;

#define SAMPLE_LIMITS ((JsonLimits){ SAMPLE_RECORD_BYTES_MAX, 64 })

typedef struct ResponseSample {
        Arena *arena;
        const JsonValue *responses[SAMPLE_RESPONSES_MAX];
        size_t count;
        const JsonValue *questions; /* For a CSV file, the result of survey_csv_questions(); otherwise NULL. */
        bool is_debezium;
        SampleLeaf *leaves;
        size_t leaf_count, leaf_capacity;
} ResponseSample;

/* Adds a response to the sample. Returns NULL, or a message that says why the JSON is not a response. Deletion
 * records, and responses beyond SAMPLE_RESPONSES_MAX, are silently ignored. */
const char *sample_add(ResponseSample *s, Text json);
void sample_analyse(ResponseSample *s); /* Builds the leaves. Call it after the last sample_add(). */
/* Assigns new menu numbers to the leaves, beginning with those in `first`. */
void sample_renumber_leaves(ResponseSample *s, LeafList first);

/* For data with one row per question: keeps only the responses whose `column` equals `question`, and records it as
 * the question of `answers`. Pointers to leaves stay valid. */
void sample_filter_by_question(ResponseSample *s, const SampleLeaf *column, Text question, const SampleLeaf *answers);

bool sample_has_path(const ResponseSample *s, Text path);
/* Returns the leaf for a path or a column heading, never NULL. If the sample lacks the path, the leaf has no values. */
const SampleLeaf *sample_leaf_or_empty(const ResponseSample *s, Text path);
/* Finds the leaf that the user means by a path, heading, question or menu number. "none" gives a leaf without a
 * path. Returns NULL, or an error message. */
const char *sample_find_chosen_leaf(const ResponseSample *s, Text given, const SampleLeaf **ret);
/* Returns the first leaf with values that has one of the '|'-separated names and is not about staff, or NULL. */
const SampleLeaf *sample_find_non_staff_leaf(const ResponseSample *s, const char *names);
/* Returns all leaves except question metadata, ordered by menu number. */
LeafList sample_menu_leaves(const ResponseSample *s);
/* Returns the leaf's question, for example from a CSV file's second header row, or TEXT_NONE. */
Text sample_question(const ResponseSample *s, const SampleLeaf *leaf);

bool sample_is_na(const JsonValue *value); /* Returns true for "NA", which R writes for a missing value. */
/* Returns the path with the key appended, quoted if necessary. */
Text path_append_key(Arena *arena, Text path, Text key);
/* Returns the value as text. It is empty for a missing value, "N/A" and the like. */
Text sample_value_text(Arena *arena, const JsonValue *value);
const char *sample_example_text(Arena *arena, Text value);    /* Returns the value shortened and safe to print. */

/* Returns the name to show to the user: the path, or a column heading without the quotes that a path needs. */
Text leaf_title(const SampleLeaf *leaf);
Path leaf_path(Arena *arena, const SampleLeaf *leaf); /* Parses the leaf's path. Returns an empty Path if leaf is NULL. */
/* Returns true if the leaf is in the part of a record that all its responses share. */
bool leaf_is_in_envelope(const SampleLeaf *leaf);
/* Returns true if count is more than half of the leaf's non-empty values. */
bool count_is_majority_of_values(const SampleLeaf *leaf, size_t count);
/* Returns true if most of the leaf's values are e-mail addresses. */
bool leaf_holds_email_addresses(const SampleLeaf *leaf);
/* Returns true if the leaf has only one value, and has it in at least three responses. */
bool leaf_is_constant(const SampleLeaf *leaf);
Referent leaf_referent(const SampleLeaf *leaf);  /* Returns the entity that the leaf's name refers to, or else leaf->owner. */

void leaves_add(Arena *arena, LeafList *list, const SampleLeaf *leaf);
bool leaves_have(LeafList list, const SampleLeaf *leaf);
/* Formats the leaf's path with its range or an example value. */
const char *leaf_path_with_example(Arena *arena, const SampleLeaf *leaf);
/* Formats the leaves as a numbered menu, each with its range or an example value. */
const char *leaves_menu_text(Arena *arena, LeafList list);
