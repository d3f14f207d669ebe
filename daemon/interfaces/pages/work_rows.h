/* work_rows.h - groups the items of a work queue by case, so that a page has one row for each case.
 * Owns:    nothing; the rows are in the arena and point into the queue. */
#pragma once

#include "query/work_queue.h"

typedef struct WorkRow {
        /* The case's items, most pressing first. The first one decides the row's section and its place there. */
        const WorkItem *const *items;
        size_t count;
} WorkRow;

typedef struct WorkRows {
        WorkRow *rows; /* Ordered like the queue, and therefore by section. */
        size_t count;
        size_t counts[WORK_SECTION_MAX];
} WorkRows;

WorkRows work_rows_group(const WorkQueue *queue, Arena *arena);
