/* scores.h - NPS, CSAT and CES over all responses, worded for the reader. A score from fewer than reports.at_least
 * responses is hidden. The comparison is with the whole previous period.
 * Errors:  those of the store. */
#pragma once

#include "report/request.h"
#include "stats/scores.h"

int scores_write(const ReportRequest *request, const ScoreSelection *selection) MUST_CHECK; /* the answer of `scores` */
/* The members "responses" and "scores": [{"title", "n", "text", "range", "before", "trend"}]. */
int scores_cards_write(const ReportRequest *request, const ScoreSelection *selection) MUST_CHECK;

/* "NPS +20, CSAT 81 %", of the period and of the previous one; absent if no score can be shown. */
typedef struct ScoreLine {
        Text current, previous;
        int64_t responses;
} ScoreLine;
int scores_line(const ReportRequest *request, const ScoreSelection *selection, ScoreLine *ret) MUST_CHECK;
