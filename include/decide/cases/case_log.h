/* case_log.h - one log line for each opening, escalation, contact and closing of a case. The transaction collects the
 * lines in its batch, and the event loop writes them after the commit. They name staff and settings, never a customer.
 * Owns:    nothing. The lines are in the batch's arena, and a rollback discards them. */
#pragma once

#include "base/notice.h"
#include "txn/batch.h"

enum {
        CASE_LOG_LINES_MAX = 100 /* the limit per minute for each kind of line, so that a flood of new cases hides no contact */
};

/* The rate limiter. All zeros is its initial state. */
typedef struct CaseLog {
        MonoTime minute_ends_at;
        int64_t counts[NOTICE_MAX]; /* the lines of each kind in this minute, including suppressed ones */
} CaseLog;

/* Adds the event's log line to the batch, if it has one. The writer calls this for every stored event. */
void case_log_collect(Batch *batch, const Case *before, const CaseEvent *event, const CaseOutcome *outcome);

void case_log_write(CaseLog *log, const Batch *committed);
/* Logs the number of suppressed lines and resets the limit, if the minute is over or the process ends. */
void case_log_flush(CaseLog *log, MonoTime now, bool is_end);
