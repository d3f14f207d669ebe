/* table_export.h - lists in JSON as CSV: for people with translated headings, for programs with the JSON keys.
 * Owns:    nothing. Pure. */
#pragma once

#include "base/json.h"
#include "text/phrase.h"

/* data: the page's JSON. table: one of its lists; empty: the main one. False: the page has no such table. */
bool table_export(Buffer *out, const char *page, Text table, const JsonValue *data, const Language *language);
/* A column for each member of the first row; those of an object in it are called "in_time.low". */
void table_export_raw(Buffer *out, const JsonValue *rows);
