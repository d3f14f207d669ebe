/* absence_table.h - reads absences from a CSV file.
 * Errors:  are added to the loader's report. A row about an unknown person is skipped with a warning. */
#pragma once

#include "config/loader.h"

/* Adds the file's absences that end after `since` to the configuration. */
void absence_table_read(Loader *l, Text file, Text content, WallTime since);
