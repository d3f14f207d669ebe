/* value_column.h - finds the column with the customers' values in an export, with its currency and account, and reads it.
 * Owns:    nothing; everything is in the sample's arena. */
#pragma once

#include "setup/source_plan.h"

typedef struct ValueColumn {
        const SampleLeaf *leaf;    /* NULL: there is none */
        const SampleLeaf *account; /* NULL: a value belongs to the customer */
        bool is_per_case;          /* each response has a value of its own, such as an order's */

        LeafList rivals; /* other columns with amounts, unless the user has chosen */
        bool is_guessed;
        const SampleLeaf *possible_account; /* without an account: a column that determines the value; NULL: none */
        const SampleLeaf *currencies; /* the column that names each row's; NULL: none */
        Text currency, label;         /* by the heading, and by the user; absent: none */
        double factor;                /* 1,000 if the heading says that the amounts are thousands */
        char decimal_mark;            /* 0: the sample does not show it */
} ValueColumn;

typedef struct Amount {
        double value;
        Text currency; /* as the cell writes it; empty: it has none */
} Amount;

/* The first three members of v hold the user's choices; a leaf without a path stands for "none". */
void value_column_complete(const ResponseSample *s, const SourcePlan *plan, Text currency, ValueColumn *v);
bool value_column_read(const ValueColumn *v, const JsonValue *cell, Arena *arena, Amount *ret);
bool leaf_holds_amounts(const ResponseSample *s, const SampleLeaf *leaf); /* numbers, but not counts, ratings or years */
bool value_column_is_readable(const ResponseSample *s, const SampleLeaf *leaf); /* most of its values are numbers */
/* Makes the plan map a completed column, so that the daemon reads the same amounts in the same unit. */
void value_column_map(const ResponseSample *s, const ValueColumn *v, SourcePlan *plan);

bool currency_equal(Text a, Text b); /* "€" is "EUR" */
