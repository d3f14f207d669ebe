/* stranded.h - finds and reschedules cases whose next step lies further ahead than their policy allows.
 * Errors:  those of the store. */
#pragma once

#include "txn/txn.h"

/* Finds the stranded live cases: their next step is over a week later than the policy allows, or they have none
 * although a resolution deadline or a customer's message is pending. Returns their count, with the sorted numbers in
 * tx->arena. Only reads. */
int cases_due_too_late_find(Txn *tx, int64_t **ret_numbers) MUST_CHECK;

/* Recomputes the case's due times from the current time (see case/reschedule.h), so the clock must be right. If
 * is_stranded, an event is recorded even if no time has changed. */
int case_due_times_recompute(Txn *tx, int64_t case_number, bool is_stranded) MUST_CHECK;

/* Starts the job that reschedules all stranded cases and those with events in the future, or stops it if is_wanted
 * is false. */
int stranded_request_job(Txn *tx, bool is_wanted) MUST_CHECK;
/* The meta key of the last case that the job has visited; the value is -1 if it is not running. */
#define STRANDED_JOB_KEY "reschedule after"
