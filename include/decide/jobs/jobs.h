/* jobs.h - what the engine needs from individual jobs besides their row in txn/job_tbl.h. */
#pragma once

#include "store/dead_letters.h"
#include "store/improvements.h"
#include "txn/txn.h"

int digest_dispatch(Txn *tx, Delivery *row) MUST_CHECK;
int drill_on_record(Txn *tx, const DeadLetterRow *record) MUST_CHECK;
void drill_on_produced(Session *session, int64_t drill); /* by another instance */
/* Stores an edit, notifies a new owner and schedules the reminder. by: the editor; before: all zeros for a new improvement. */
int improvement_save(Txn *tx, Text by, const Improvement *before, Improvement *m) MUST_CHECK;
/* Removes erased bytes from the files, outside a transaction. Returns when to try again. */
WallTime retention_wipe(Session *session, WallTime now);
void retention_wipe_request(Session *session); /* for another job that has erased something */

/* What a reload would do to open cases. */
typedef struct RosterPlan {
        int64_t handed, retimed;
        int64_t commitments; /* of leavers, in cases that stay where they are */
        bool is_more; /* not all cases were examined */
        Text lines;
} RosterPlan;
int roster_plan(Session *session, const Config *next, WallTime now, Arena *arena, RosterPlan *ret) MUST_CHECK;
