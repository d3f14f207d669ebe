/* summary_wording.h - the title and the lines of the daily summary.
 * Pure; results are in the arena. */
#pragma once

#include "case/daily_summary.h"
#include "message/wording.h"

/* Returns a title such as "Your team: 3 overdue, 1 outcome to check". */
Text summary_wording_title(const SummaryCounts *counts, const Language *language, Arena *arena);
/* Returns one line of the summary, with the customer as its label and the case's current state as its value. The
 * line reveals no more than the entry would as a separate message. */
TableRow summary_wording_row(const Facts *entry, SummarySection section, const Roster *roster, Arena *arena);
