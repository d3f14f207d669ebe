/* absence_table.h - absences from a CSV file.
 * Errors:  reported. A row about an unknown person is skipped with a warning. */
#pragma once

#include "config/loader.h"

/* Adds those that end after `since` to the configuration. */
void absence_table_read(Loader *l, Text file, Text content, WallTime since);
