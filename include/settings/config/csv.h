/* csv.h - reads a table as spreadsheets, CRMs and HR systems export it. The content is UTF-8, or has a byte
 * order mark.
 * Columns are found by heading, in any order. Titles, footers, other columns and duplicate rows are skipped. In optional
 * columns, "NULL" and similar words are empty.
 * Owns:    nothing; the cells live in the arena, and the array of rows in the report's.
 * Errors:  reported with the line on which the row begins. */
#pragma once

#include "config/setting.h"
#include "values/datetime.h"

typedef struct CsvColumn {
        const char *name;
        bool is_required;     /* has to be in the header */
        const char *sentence; /* for the manual */
        const char *aliases;  /* other headings, best first, separated by '|' */
        bool takes_all_headings; /* the cells under all its headings are joined with " | ". Must be the last column. */
        bool takes_bounds;    /* two headings with ascending codes of equal length are joined as a range */
        bool is_named_by_user; /* The name is a heading from the configuration, so `columns` does not map it. */
} CsvColumn;

typedef struct CsvLayout {
        const char *name; /* of the table in the `columns` option; NULL if users have named all columns */
        const CsvColumn *columns;
        size_t column_count;
        uint32_t date_columns; /* bit n: column n holds dates */
        bool keeps_misfits;    /* a row whose cells do not fit the header is returned with a fault, and is no error */
} CsvLayout;

typedef struct CsvRow {
        unsigned line;
        Text *cells; /* in the order of the layout; absent where the file has no such column */
        const char *fault; /* NULL: the cells fit the header */
        TextList raw;      /* with a fault, or surplus empty cells: the cells as the file has them */
} CsvRow;

typedef struct CsvTable {
        CsvRow *rows;
        size_t count, capacity;
        DateOrder date_order;
} CsvTable;

/* options: the main file, for `columns` and `date_order`; may be NULL. 0, or -EINVAL after reporting. */
int csv_read(Arena *arena, Text file, Text content, const CsvLayout *layout, const Setting *options, Report *report,
             CsvTable *ret) MUST_CHECK;

/* Like csv_read(), for a large table: passes each row to `visit`, duplicates too, and reuses the array of cells. An error
 * may follow rows that were visited. */
typedef void CsvVisit(const CsvRow *row, void *userdata);
int csv_visit(Arena *arena, Text file, Text content, const CsvLayout *layout, const Setting *options, Report *report,
              CsvVisit *visit, void *userdata) MUST_CHECK;

/* Returns why the cell of the column `name` cannot be used, such as a rounded number or a formula error, or NULL. */
const char *csv_cell_fault(const char *name, Text cell, Arena *arena);

typedef struct CsvHeader {
        const Text *headings;
        const bool *is_taken; /* by a column of the layout */
        size_t count;
        uint32_t found_columns; /* bit n: the file has column n of the layout */
} CsvHeader;

/* How csv_read() would use the headings, also if it would refuse them. None if the file is no table. */
CsvHeader csv_header_read(Arena *arena, Text content, const CsvLayout *layout, const Setting *options);

/* Returns the table as UTF-8 CSV with only the columns and rows that csv_read() uses. A row that does not fit the header
 * is not copied; its line and fault are added to `left_out`. Returns TEXT_NONE, and reports nothing, if csv_read()
 * refuses the table. */
Text csv_copy_used_columns(Arena *arena, Text file, Text content, const CsvLayout *layout, const Setting *options,
                           Report *report, CsvTable *left_out);

void csv_cell_write(Buffer *copy, Text cell); /* in quotes, if csv_read() would need them */

DateOrder csv_configured_date_order(const Setting *options);
