/* value_column.h - finds the column with the customers' values in an export, with its currency and account, and reads it.
 * Owns:    nothing; everything is in the sample's arena. */
#pragma once

#include "setup/source_plan.h"

typedef struct ValueColumn {
        const SampleLeaf *leaf;    /* NULL: there is none */
        const SampleLeaf *account; /* NULL: a value belongs to the customer */
        bool is_per_case;          /* each response has a value of its own, such as an order's */

        LeafList rivals; /* Other columns with amounts; empty if the user chose the column. */
        bool is_guessed;
        /* If there is no account column, a column that determines the value and so may be one; or NULL. */
        const SampleLeaf *possible_account;
        const SampleLeaf *currencies; /* The column with each row's currency; NULL if there is none. */
        /* The currency that the heading names, and the one that the user gave. Either may be absent. */
        Text currency, label;
        double factor;                /* 1,000 if the heading says that the amounts are thousands */
        char decimal_mark;            /* 0: the sample does not show it */
} ValueColumn;

typedef struct Amount {
        double value;
        Text currency; /* The currency as written in the cell; empty if the cell has none. */
} Amount;

/* Detects the value column, unless the user chose it, and its account, currency and number format. On entry,
 * v->leaf, v->account and v->is_per_case hold the user's choices; a leaf without a path means "none". */
void value_column_detect_missing_settings(const ResponseSample *s, const SourcePlan *plan, Text currency, ValueColumn *v);
/* Parses a cell and multiplies it by v->factor. Returns false if the cell is not a number. */
bool value_column_parse_cell(const ValueColumn *v, const JsonValue *cell, Arena *arena, Amount *ret);
/* Returns true if most values are numbers that do not look like small counts, ratings or years. */
bool leaf_holds_amounts(const ResponseSample *s, const SampleLeaf *leaf);
/* Returns true if most of the leaf's values are numbers. */
bool value_column_is_mostly_numeric(const ResponseSample *s, const SampleLeaf *leaf);
/* Sets plan->value from a completed column, so that the daemon reads the same amounts in the same unit. */
void value_column_map(const ResponseSample *s, const ValueColumn *v, SourcePlan *plan);

Text currency_code(Text written); /* Returns "EUR" for "€", and an unknown currency as it is written. */
bool currency_equal(Text a, Text b); /* Treats a sign and its code, such as "€" and "EUR", as equal. */
