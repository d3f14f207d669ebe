#include "work_rows.h"

#include <stdlib.h>

/* A case is listed in the first of its sections in this order, so that work which is due is never under "Later". */
static const int SECTION_RANKS[WORK_SECTION_MAX] = {
        [WORK_NOW] = 0,
        [WORK_OUTCOME] = 1,
        [WORK_LATER] = 2,
        [WORK_REFERRED] = 3,
};

static int queue_position_compare(const WorkItem *x, const WorkItem *y)
{
        return (x > y) - (x < y);
}

static int item_compare_by_case(const void *a, const void *b)
{
        const WorkItem *x = *(const WorkItem *const *)a, *y = *(const WorkItem *const *)b;
        if (x->case_number != y->case_number)
                return x->case_number < y->case_number ? -1 : 1;
        if (x->section != y->section)
                return SECTION_RANKS[x->section] - SECTION_RANKS[y->section];
        return queue_position_compare(x, y);
}

static int row_compare(const void *a, const void *b)
{
        const WorkRow *x = a, *y = b;
        return queue_position_compare(x->items[0], y->items[0]);
}

WorkRows work_rows_group(const WorkQueue *queue, Arena *arena)
{
        WorkRows all = { 0 };
        if (queue->count == 0)
                return all;

        const WorkItem **items = arena_array(arena, const WorkItem *, queue->count);
        for (size_t i = 0; i < queue->count; i++)
                items[i] = &queue->items[i];
        qsort((void *)items, queue->count, sizeof(const WorkItem *), item_compare_by_case);

        all.rows = arena_array(arena, WorkRow, queue->count);
        for (size_t i = 0; i < queue->count; i++) {
                if (i == 0 || items[i]->case_number != items[i - 1]->case_number) {
                        all.rows[all.count++] = (WorkRow){ .items = &items[i] };
                        all.counts[items[i]->section]++;
                }
                all.rows[all.count - 1].count++;
        }
        qsort(all.rows, all.count, sizeof(WorkRow), row_compare);
        return all;
}
