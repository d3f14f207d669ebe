/* lookup_load.h - loads the option `lookups` and its tables. rules/lookup.h says what they do.
 * Errors:  reported. A file that cannot be read, or lacks a column, is an error. A bad row or cell is a fault: it is
 *          skipped, and the other rows apply. Faults reach the log, so they quote nothing about a customer. */
#pragma once

#include "config/csv.h"
#include "config/loader.h"
#include "rules/lookup.h"

/* sections/lookup_load.c */
void load_lookups(Loader *l, Source *sources); /* once the sources' own fields are read */
void load_lookups_complete(Loader *l);         /* after load_kept_numbers() */
/* Replaces the rows with those of the lookup's copy in l->purpose.copies, if that differs and can be read. */
void lookup_rows_recall(Loader *l, FieldLookup *lookup);

/* tables/lookup_table.c */
/* Sets the lookup's table, and returns a copy of the used columns, in the scratch arena. Absent after an error. */
Text lookup_rows_read(Loader *l, FieldLookup *lookup, Text content);
/* Returns the layout of territories.csv, followed by the columns of its lookup. */
CsvLayout lookup_extend_territory_layout(const Loader *l, CsvLayout layout);
/* Returns the values for Territory.values, from a row that was read with that layout. */
const Value *lookup_territory_values(const RosterRow *row);

/* tables/lookup_owners.c */
void load_lookup_owners(Loader *l); /* after the routes; sets Config.table_owners */
