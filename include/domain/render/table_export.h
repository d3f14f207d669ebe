/* table_export.h - exports JSON lists as CSV, with translated headings for people or with the JSON keys for
 * programs.
 * Owns:    nothing. Pure. */
#pragma once

#include "base/json.h"
#include "text/phrase.h"

/* Writes the list `table` of the page's JSON `data` as CSV for people. An empty name selects the page's main table.
 * Returns false if the page has no such table. */
bool table_export(Buffer *out, const char *page, Text table, const JsonValue *data, const Language *language);
/* Writes CSV for programs, with a column for each member of the first row. Members of nested objects get dotted
 * names, such as "in_time.low". */
void table_export_raw(Buffer *out, const JsonValue *rows);
