/* work_queue.h - what a person has to do, in working order. The page, the command and the API all show this queue.
 *
 * A case is in the queue of its owner, or of each member of the owning group. A commitment, plan or appointment is in the
 * queue of whoever has to keep it, also of their stand-in while they are away, and of the case's owner if they have left.
 * A message from the customer is in the queue of the owner and of whoever stands in, in any state of the case.
 * A request for help is in the queue of whoever was asked, and of their stand-in.
* Drills, shadow and control cases are in no queue; a case that was too old to alert only once somebody works on it.
 * Owns:    nothing; results are in the arena. Access is the caller's to check.
 * Errors:  those of the store.
 * Called:  on a reader connection, inside its transaction. */
#pragma once

#include "txn/session.h"

typedef enum WorkKind {
        WORK_APPOINTMENT,
        WORK_CALL, /* the first one, a retry or a planned one */
        WORK_COMMITMENT,
        WORK_REVIEW, /* of a unit whose responses have shifted */
        WORK_RESULT, /* the outcome is to be recorded, or confirmed after a declined commitment */
        WORK_HELP, /* somebody has asked this person for help */
        WORK_REPLY, /* the customer has written */
        WORK_KIND_MAX,
} WorkKind;

typedef enum WorkSection {
        WORK_NOW,
        WORK_LATER,
        WORK_OUTCOME,
        WORK_REFERRED, /* not their work: a commitment in their case that somebody else has to keep */
        WORK_SECTION_MAX,
} WorkSection;

const char *work_kind_text(WorkKind kind);
const char *work_section_text(WorkSection section);

typedef struct WorkItem {
        int64_t case_number;
        WorkKind kind;
        WorkSection section;
        WallTime
                due; /* the deadline; or the time of the retry, plan, appointment or commitment; of an outcome: the contact */
        bool is_overdue;
        int32_t event;  /* of the commitment, plan, appointment or request; 0: none */
        Text who, what; /* its keeper, who asks, or else the case's owner; what was promised or asked */
        Text territory;
        Severity severity;
        int32_t attempts;
} WorkItem;

typedef struct WorkQueue {
        WorkItem *
                items; /* by section; in each, appointments that are due come first, then critical cases, then the earliest */
        size_t count, capacity;
        size_t counts[WORK_SECTION_MAX];
        bool is_partial; /* only from work_queue_head(): cases with later deadlines are missing, and a plan may repeat */
} WorkQueue;

/* One queue for each person; it is empty for an unknown one. One call for a whole team is much cheaper than one each. */
int work_queues(Session *session, TextList people, WallTime now, Arena *arena, WorkQueue **ret) MUST_CHECK;

/* Enough of a queue to find the next item, without reading a backlog of thousands. */
int work_queue_head(Session *session, Text person, WallTime now, Arena *arena, WorkQueue **ret) MUST_CHECK;

/* The note in Case.unread_note. *ret is NULL if there is none. */
int work_unread_note(Store *store, const Case *c, Arena *arena, const CaseEvent **ret) MUST_CHECK;

/* A plan or appointment that is still to be kept. An attempt at or after its time was that call. */
bool work_is_pending_call(const Case *c, const FollowUp *f);
