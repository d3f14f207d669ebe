/* lookup.h - tables that supply the fields which a response lacks, such as an account's manager or revenue.
 *
 * A field's value is the record's, or else that of the first lookup that has one, or else its default. response.c applies
 * that rule. This module has the definitions, and the index of a table's rows.
 * Owns:    nothing; all of it lives in the Config's arena, and is immutable once loaded. */
#pragma once

#include "rules/response.h"

/* A response's field that selects the row. An earlier lookup may supply it. */
typedef struct LookupKey {
        FieldId field;
        size_t column; /* index in FieldLookup.headings */
} LookupKey;

typedef struct LookupField {
        FieldPlace place;      /* has no paths */
        const size_t *columns; /* the first with a value counts, or all with place.join */
        size_t column_count;
} LookupField;

typedef struct LookupRow {
        uint64_t key;
        uint32_t line;
        uint32_t conflict_line; /* of a row with this key and other values, so that neither matches; 0: none */
} LookupRow;

typedef struct LookupTable {
        LookupRow *rows;
        size_t count, capacity;
        Value *values; /* `width` for each row, in the order of FieldLookup.fields */
        size_t width;
        uint32_t *slots; /* open addressing: a row's index plus 1, or 0 */
        size_t slot_count;
} LookupTable;

typedef struct FieldLookup {
        Text file;       /* as the configuration names it */
        Text copy_name;  /* see config/table_copy.h; absent for the territories */
        uint64_t checksum; /* of the cells that are read */
        const Text *headings; /* of the columns that are read, each once */
        size_t heading_count;
        const LookupKey *keys;
        size_t key_count;
        const LookupField *fields;
        size_t field_count;
        uint64_t key_fields, filled_fields; /* bit n: field n */
        bool is_of_territories; /* Its row is the response's row of territories.csv, with Territory.values. */
        LookupTable table;
} FieldLookup;

/* Returns the lookup that reads territories.csv, or NULL. There is at most one. */
const FieldLookup *lookup_of_territories(const FieldTable *fields);
/* Returns the position of the field in lookup->fields. The lookup must fill it. */
size_t lookup_field_index(const FieldLookup *lookup, FieldId field);
/* Returns a checksum of the tables that these fields depend on; 0 if there are none. */
uint64_t lookups_checksum(const FieldTable *fields, uint64_t reads);

/* Adds one part to a key, which begins as LOOKUP_KEY_START. Parts match as account names do, and whole numbers by
 * their value. Returns 0, which is no key, if the part is empty. A table has no rows for placeholders. */
enum {
        LOOKUP_KEY_START = 1
};
uint64_t lookup_key_add(uint64_t key, Text part, Arena *scratch);

LookupTable lookup_table_new(size_t rows_max, size_t width, Arena *arena);
/* Adds a row and returns NULL, unless the key is taken. Then it returns the earlier row, and marks it as conflicting if its
 * values differ. */
const LookupRow *lookup_table_add(LookupTable *table, uint64_t key, uint32_t line, const Value *values);
const LookupRow *lookup_table_find(const LookupTable *table, uint64_t key); /* also a conflicting one; NULL: none */

static inline const Value *lookup_row_values(const LookupTable *table, const LookupRow *row)
{
        return &table->values[(size_t)(row - table->rows) * table->width];
}

/* What a lookup finds for a response. */
typedef struct LookupMatch {
        const LookupRow *row;              /* of a file; may be conflicting */
        const struct Territory *territory; /* of territories.csv */
        const Value *values;               /* NULL: no row applies */
} LookupMatch;

/* response.c */
const LookupMatch *response_lookup_match(Response *r, const FieldLookup *lookup);

/* lookup_trail.c: writes the member "lookups", with a sentence for each, for `map test` and `why`. */
void lookups_write_trail(Response *r, Arena *scratch, JsonWriter *w);
