/* workbook.h - converts one sheet of an Excel workbook (.xlsx) to CSV. Only values are read; dates become ISO 8601.
 * Owns:    nothing; results and messages are in the arena. Only the shared strings are held in memory.
 * Errors:  a message that names the cause; NULL means success.
 * Called:  by closedloopctl only: the daemon does not link libzip and Expat.
 * Source:  ECMA-376, parts 1 (SpreadsheetML) and 2 (packaging). */
#pragma once

#include <stdio.h>

#include "base/arena.h"

typedef struct WorkbookResult {
        /* The name of the converted sheet; absent if the archive is not a workbook, in which case nothing was
         * written. */
        Text sheet;
        Text other_sheets;   /* a warning, if the sheet was chosen among several */
        Text formulas;       /* a warning, if some formulas have no saved result */
        Text dates;          /* a warning, if dates without a format would be misread */
        bool needs_sheet;    /* the error is about the choice of the sheet */
} WorkbookResult;

typedef struct SheetWanted {
        Text name; /* The sheet's name or number. If absent, the sheet with by far the most cells is chosen. */
        /* An optional test of a sheet's first rows. If any sheets pass it, the choice is made among those. */
        bool (*has_score)(const void *userdata, Text csv);
        const void *userdata;
} SheetWanted;

/* Writes the chosen sheet of the workbook in fd to csv. *result is set even after an error. */
const char *workbook_convert(int fd, SheetWanted sheet, FILE *csv, Arena *arena, WorkbookResult *result) MUST_CHECK;
