/* summary_wording.h - the title and the lines of the daily summary.
 * Pure; results are in the arena. */
#pragma once

#include "case/daily_summary.h"
#include "message/wording.h"

/* "Your team: 3 overdue, 1 outcome to check" */
Text summary_wording_title(const SummaryCounts *counts, const Language *language, Arena *arena);
/* The customer as the label, and the present state as the value. It shows no more than the entry's own message would. */
TableRow summary_wording_row(const Facts *entry, SummarySection section, const Roster *roster, Arena *arena);
