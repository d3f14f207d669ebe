/* stranded.h - finds and reschedules cases whose next step lies further ahead than their policy allows.
 * Errors:  those of the store. */
#pragma once

#include "txn/txn.h"

/* Live cases whose next step is over a week later than it can be, or is missing although a resolution deadline or the
 * customer's message waits. Returns their count, with the numbers in order in tx->arena. Only reads. */
int stranded_find(Txn *tx, int64_t **ret_numbers) MUST_CHECK;

/* Applies case/reschedule.h, which is only right if the clock is. */
int stranded_reschedule(Txn *tx, int64_t case_number, bool is_stranded) MUST_CHECK;

/* Starts the job that reschedules all such cases, and those with events in the future; or stops it. */
int stranded_request_job(Txn *tx, bool is_wanted) MUST_CHECK;
#define STRANDED_JOB_KEY "reschedule after" /* in meta: the last case that the job has seen; -1: it is not running */
