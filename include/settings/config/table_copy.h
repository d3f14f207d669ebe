/* table_copy.h - reads a table that others maintain, such as a lookup's or a rota, and keeps a copy of what was used.
 *
 * The copy stands in for the file wherever that cannot be read: on other instances, which get it with the edition, and at a
 * start with a broken file, which finds it beside the database. The roster's tables have Config.lists for that.
 * Errors:  reported against the setting that names the file. */
#pragma once

#include "config/loader.h"

#define TABLE_COPY_PREFIX "table-"

/* Returns the name of the copy that has these columns of the file. It is safe as a file name. */
Text table_copy_name(Text file, const Text *headings, size_t heading_count, Arena *arena);
Text table_copy_find(const TableCopy *first, Text name); /* its content; absent: there is none */

/* Returns the bytes of the file that the setting names, or of the copy that stands in for it. They are valid until the load
 * ends. Absent after reporting. */
Text loader_table_read(Loader *l, const Setting *file, Text copy_name);
/* `content` must live in the configuration's arena. */
void loader_table_keep(Loader *l, Text file, Text copy_name, Text content);
/* Keeps the copy only beside the database, for a file that the edition has under its own name. Returns whether it is new. */
bool loader_copy_add(Loader *l, Text copy_name, Text content);
