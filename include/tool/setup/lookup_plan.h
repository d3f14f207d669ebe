/* lookup_plan.h - an entry of the option `lookups`, as init plans it.
 * Owns:    nothing; everything is in the arena. */
#pragma once

#include "config/csv.h"

#define INIT_ACCOUNTS_FILE "accounts.csv"
#define INIT_ACCOUNT_MANAGER "account_manager"

typedef struct LookupPlanField {
        Text name, heading; /* Both are NUL-terminated. */
        Text options;       /* Further settings, each with a space before it; may be empty. */
} LookupPlanField;

typedef struct LookupPlan {
        const char *file;    /* NULL: territories.csv */
        Text encoding;       /* Absent: UTF-8. */
        LookupPlanField key; /* Only for a file. */
        LookupPlanField *fields;
        size_t count, capacity; /* Without fields, there is no lookup. */
} LookupPlan;

/* Adds a text field. It is shown under its heading, unless the program or a route already uses it. */
void lookup_plan_add_text(LookupPlan *lookup, Text name, Text heading, Arena *arena);
void lookup_plan_add(LookupPlan *lookup, LookupPlanField field, Arena *arena);
bool lookup_plan_fills(const LookupPlan *lookup, const char *name);

/* Returns the layout, extended by the columns that the lookup reads. */
CsvLayout lookup_plan_layout(const LookupPlan *lookup, CsvLayout layout, Arena *arena);

/* Writes the option `lookups`, unless neither has fields. */
void lookup_plans_put(Buffer *b, const LookupPlan *accounts, const LookupPlan *territories);
