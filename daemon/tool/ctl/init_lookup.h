/* init_lookup.h - an entry of the option `lookups`, as init plans it.
 * Owns:    nothing; everything is in the arena. */
#pragma once

#include "config/csv.h"

#define INIT_ACCOUNTS_FILE "accounts.csv"
#define INIT_ACCOUNT_MANAGER "account_manager"

typedef struct InitLookupField {
        Text name, heading; /* Both are NUL-terminated. */
        Text options;       /* Further settings, each with a space before it; may be empty. */
} InitLookupField;

typedef struct InitLookup {
        const char *file;    /* NULL: territories.csv */
        InitLookupField key; /* Only for a file. */
        InitLookupField *fields;
        size_t count, capacity; /* Without fields, there is no lookup. */
} InitLookup;

/* Adds a text field. It is shown under its heading, unless the program or a route already uses it. */
void init_lookup_add_text(InitLookup *lookup, Text name, Text heading, Arena *arena);
void init_lookup_add(InitLookup *lookup, InitLookupField field, Arena *arena);
bool init_lookup_fills(const InitLookup *lookup, const char *name);

/* Returns the layout, extended by the columns that the lookup reads. */
CsvLayout init_lookup_layout(const InitLookup *lookup, CsvLayout layout, Arena *arena);

/* Writes the option `lookups`, unless neither has fields. */
void init_lookups_put(Buffer *b, const InitLookup *accounts, const InitLookup *territories);
