/* table_profile.h - all columns of a user's table with their values, for finding out what each column contains.
 * Owns:    nothing; everything is in the arena. */
#pragma once

#include "config/csv.h"
#include "rules/lookup.h"

typedef struct TableColumn {
        Text heading, words; /* The latter as split by words_from(). */
        /* The value in each row, which may be empty. NULL if the column cannot be used, because its heading is empty or
         * occurs twice. */
        const Text *values;
        size_t filled;
        bool is_taken; /* The column already has a use. */
} TableColumn;

typedef struct TableProfile {
        Arena *arena;
        TableColumn *columns; /* In the order of the file. */
        size_t count, row_count;
} TableProfile;

/* Reads the columns under these headings with the daemon's reader, and leaves out the rows that do not fit them. The
 * reader's problems go to `report`, under the name `file`. */
TableProfile table_profile_read(Arena *arena, Text file, Text content, const CsvHeader *header, Report *report);

/* Returns the column that `given` names by its heading or its number, or NULL. */
TableColumn *table_profile_find(const TableProfile *t, Text given);
Text table_column_example(const TableProfile *t, const TableColumn *column); /* Returns its first value, or "". */
/* Returns whether at least three quarters of the values differ, as in a column that identifies the rows. */
bool table_column_is_mostly_distinct(const TableProfile *t, const TableColumn *column);
/* Returns the index that a lookup with this column as its key would have. Its rows have no values. */
LookupTable table_column_index(const TableProfile *t, const TableColumn *column, Arena *arena);
