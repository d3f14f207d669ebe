/* small_groups.h - decides which of a report's computed figures its reader may see, by setting is_enough and
 * shows_part. See "Small groups" in docs/reports/reports.md.
 * Owns:    nothing. Pure. */
#pragma once

#include "stats/figures.h"

typedef struct SmallGroups {
        int64_t at_least;     /* reports.at_least */
        Grouping scope;       /* of the query */
        const Figures *total; /* of the report */
} SmallGroups;

void small_groups_hide(const SmallGroups *rules, FigureGroups groups, Grouping by);
void small_total_hide(const SmallGroups *rules, Figures *total);
