/* summary.h - assembles a daily summary at the moment when it leaves.
 *
 * The summary's queue holds news and reminders (case/daily_summary.h), which decide whether it is sent. What it says
 * about work comes from case_work() at that moment. Each case gets one line, and each line is stored as a delivery
 * (guarantee S4).
 * Errors:  negative errno from the store. */
#pragma once

#include "case/daily_summary.h"
#include "txn/subject.h"

/* Returns 1 if the list is a summary, and an escalation to its reader is just being sent. The summary waits for the
 * result, for at most a minute, because it omits the case only if that escalation is accepted. */
int summary_awaits_escalation(Txn *tx, const Delivery *list) MUST_CHECK;

/* Returns the number of lines to show, in reading order, or 0 if nothing is worth a message. The lines are in
 * tx->arena, and their rewritten notes in `memory`. */
int summary_assemble(Txn *tx, const Delivery *list, Arena *memory, Delivery **ret_lines,
                     SummaryCounts *ret_counts) MUST_CHECK;

/* Adds to s->occasion who has the case's work, and why they had no chance to do it in time. */
int summary_line_describe(Txn *tx, Subject *s, const Delivery *line) MUST_CHECK;

/* Returns the count of the reminders that the case needs if it stays open and no escalation step reports its missed
 * deadline first (guarantee L6). Each is due with a summary after `after`, and is not stored yet. Absences count as of
 * `at`. */
int summary_miss_reminders(Txn *tx, const Subject *s, WallTime after, WallTime at, Delivery **ret) MUST_CHECK;
