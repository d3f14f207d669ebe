/* drills.h - synthetic end-to-end checks.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "store/connection.h"

typedef struct DrillRow {
        int64_t row;
        WallTime began_at, read_at, told_at; /* Each is unset until the drill gets that far. A drill with told_at has passed. */
        WallTime until;
        int64_t case_number; /* 0: none */
        Text fault;          /* absent: it has not failed */
        bool is_over;        /* its case was closed */
} DrillRow;
int store_drill_add(Store *store, DrillRow *row) MUST_CHECK;
int store_drill_save(Store *store, const DrillRow *row) MUST_CHECK;
int store_drills(Store *store, size_t limit, Arena *arena, DrillRow **ret_rows) MUST_CHECK; /* the newest first */
