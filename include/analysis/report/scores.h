/* scores.h - reports NPS, CSAT and CES over all responses, in the reader's language. A score from fewer than
 * reports.at_least responses is hidden. Scores are compared with the whole previous period.
 * Errors:  those of the store. */
#pragma once

#include "report/request.h"
#include "stats/scores.h"

/* Writes the JSON result of the `scores` command. is_widened: the period was extended to whole months. */
int scores_write(const ReportRequest *request, const ScoreSelection *selection, bool is_widened) MUST_CHECK;

/* Returns whether a page may show the selection. One person's scores would reveal a hidden row, and people's scores for
 * a day or a week would reveal single responses. */
bool scores_page_may_show(const ScoreSelection *selection);
/* Writes the JSON members "responses" and "scores": [{"title", "n", "text", "range", "before", "trend",
 * "counts", "counts_before"}]. */
int scores_cards_write(const ReportRequest *request, const ScoreSelection *selection) MUST_CHECK;

/* One-line summaries such as "NPS +20 (60 responses), CSAT 81% (49 of 60)", for the period and the previous one. A line is absent if no score
 * can be shown. */
typedef struct ScoreLine {
        Text current, previous;
} ScoreLine;
int scores_line(const ReportRequest *request, const ScoreSelection *selection, ScoreLine *ret) MUST_CHECK;
