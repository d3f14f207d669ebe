/* workbook.h - converts one sheet of an Excel workbook (.xlsx) to CSV. Only values are read; dates become ISO 8601.
 * Owns:    nothing; results and messages are in the arena. Only the shared strings are held in memory.
 * Errors:  a message that names the cause; NULL means success.
 * Called:  by closedloopctl only: the daemon does not link libzip and Expat.
 * Source:  ECMA-376, parts 1 (SpreadsheetML) and 2 (packaging). */
#pragma once

#include <stdio.h>

#include "base/arena.h"

typedef struct WorkbookResult {
        Text sheet;          /* absent: the archive is no workbook, and nothing was written */
        Text other_sheets;   /* a warning, if the sheet was chosen among several */
        Text formulas;       /* a warning, if some have no saved result */
        bool needs_sheet;    /* the error is about the choice of the sheet */
} WorkbookResult;

typedef struct SheetWanted {
        Text name; /* or its number; absent: the one that has by far the most cells */
        /* Optional. If the first rows of some sheets pass this test, the choice is among those. */
        bool (*has_score)(const void *userdata, Text csv);
        const void *userdata;
} SheetWanted;

/* The result is set also after an error. */
const char *workbook_convert(int fd, SheetWanted sheet, FILE *csv, Arena *arena, WorkbookResult *result) MUST_CHECK;
