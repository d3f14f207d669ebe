/* file_encoding.h - converts the configuration's files to UTF-8, as the options `encodings` and `lookups.encoding` say.
 * Errors:  false after reporting the file, the line and the remedies. */
#pragma once

#include "config/loader.h"

/* Checks the option `encodings`. */
void load_encodings(Loader *l);

/* These replace the bytes in *content with text. `table` is the file's key in `encodings`, or NULL if it has none. */
bool loader_decode(Loader *l, Arena *arena, const char *table, Text file, Text *content) MUST_CHECK;
bool loader_decode_lookup(Loader *l, const Setting *lookup, Text *content) MUST_CHECK;
/* The result is only for ics_read(). */
bool loader_decode_calendar(Loader *l, const char *table, Text file, Text *content) MUST_CHECK;
