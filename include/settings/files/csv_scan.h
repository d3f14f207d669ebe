/* csv_scan.h - splits UTF-8 text into rows and cells: RFC 4180, with any line end and with , ; | or a tab as separator.
 * Cells are trimmed, and spreadsheet escapes (="0049", '+49) are removed. Empty rows are skipped.
 * Owns:    nothing; cells point into the text or the arena. The array of cells is reused for each row.
 * Errors:  broken quoting or too many columns end the scan and set `fault`. */
#pragma once

#include "base/arena.h"

enum {
        CSV_TITLE_ROWS_MAX = 50,
        CSV_COLUMNS_MAX = 16384, /* as in Excel */
};

typedef struct CsvScanner {
        Arena *arena;
        Text rest;
        char separator;
        unsigned line;
        bool keeps_empty_rows; /* the caller may set it after the header */
        const char *fault; /* The error at `line`, or NULL. */
        bool is_in_quote;  /* The error is that the text ends inside a quoted cell. */
        /* The current row. */
        Text *cells;
        size_t count, capacity;
        size_t used; /* The number of cells, not counting empty ones at the end. */
        unsigned row_line;
        bool follows_gap, has_line_end;
} CsvScanner;

typedef bool CsvIsHeading(const void *userdata, Text cell);

/* Detects the separator and skips title rows, so that the next row is the header. The header is the first row with
 * the most known headings, or the first row if no heading is known. */
CsvScanner csv_scan_begin(Arena *arena, Text content, CsvIsHeading *is_heading, const void *userdata);
/* Reads the next row into s->cells. Returns false at the end of the text, or with s->fault set. */
bool csv_scan_row(CsvScanner *s);
/* Returns false for a row of ASCII symbols: a ruler, a row of units or the end of a code block. "*" is content, because it
 * names a territory. */
bool csv_row_has_content(const CsvScanner *s);
/* Returns whether the row has a word like "Total" in its first filled cell, and then only numbers. */
bool csv_row_is_total(const CsvScanner *s);

/* Compares two headings, ignoring case, spaces and punctuation: "E-Mail" equals "email". */
bool csv_heading_equal(Text a, Text b);
