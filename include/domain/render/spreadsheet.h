/* spreadsheet.h - writes CSV (RFC 4180) in UTF-8. Output for people has a byte order mark and their language's
 * separators, so that it opens with a double click. In output for programs, texts are not trimmed and digit strings
 * stay as they are.
 * Owns:    nothing. Pure. */
#pragma once

#include "base/buffer.h"
#include "text/phrase.h"
#include "values/calendar.h"

#define SPREADSHEET_BOM "\xef\xbb\xbf"

typedef struct Spreadsheet {
        Buffer *out;
        const Language *language;
        bool is_for_programs;
        size_t column; /* cells in the current row */
} Spreadsheet;

/* Writes a quoted cell. Text that would be run as a formula, or mangled as a number, gets a leading apostrophe. */
void spreadsheet_put_text(Spreadsheet *s, Text text);
void spreadsheet_put_unquoted_cell(Spreadsheet *s, Text text);
void spreadsheet_put_phrase(Spreadsheet *s, const char *english);
void spreadsheet_put_number(Spreadsheet *s, double number, int decimals); /* NAN gives an empty cell. */
void spreadsheet_put_time(Spreadsheet *s, const Zone *zone, WallTime t);  /* An unset time gives an empty cell. */
void spreadsheet_end_row(Spreadsheet *s);
