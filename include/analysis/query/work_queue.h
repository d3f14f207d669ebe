/* work_queue.h - builds a person's to-do list, in working order. The page, the command and the API all show this
 * queue.
 *
 * - A case is in the queue of its owner, or of each member of the owning group.
 * - A commitment, planned call or appointment is in the queue of its assignee, of the assignee's substitute during
 *   an absence, and of the case's owner if the assignee has left.
 * - A message from the customer is in the queue of the owner and of the substitute, in any state of the case.
 * - A request for help is in the queue of the person asked, and of their substitute.
 * - Drills, shadow and control cases are in no queue. A case that was too old to alert appears only once somebody
 *   works on it.
 * Owns:    nothing; results are in the arena. The caller must check access.
 * Errors:  those of the store.
 * Called:  on a reader connection, inside its transaction. */
#pragma once

#include "txn/session.h"

typedef enum WorkKind {
        WORK_APPOINTMENT,
        WORK_CALL, /* A first call, a retry or a planned call. */
        WORK_COMMITMENT,
        WORK_REVIEW, /* A review of an organisational unit whose scores have shifted. */
        WORK_RESULT, /* The outcome must be recorded, or confirmed after a declined commitment. */
        WORK_HELP, /* Somebody has asked this person for help. */
        WORK_REPLY, /* A message from the customer needs a reply. */
        WORK_KIND_MAX,
} WorkKind;

typedef enum WorkSection {
        WORK_NOW,
        WORK_LATER,
        WORK_OUTCOME,
        WORK_REFERRED, /* For information only: a commitment in the person's case that is assigned to somebody else. */
        WORK_SECTION_MAX,
} WorkSection;

const char *work_kind_text(WorkKind kind);
const char *work_section_text(WorkSection section);

typedef struct WorkItem {
        int64_t case_number;
        WorkKind kind;
        WorkSection section;
        /* The response deadline, or the time of the retry, planned call, appointment or commitment. For an outcome that is
         * waiting to be recorded, it is the time of the contact. */
        WallTime due;
        bool is_overdue;
        /* The sequence number of the event that created the commitment, plan, appointment or request; 0 if there is
         * none. */
        int32_t event;
        /* `who` is the assignee, the person who asks for help, or else the case's owner. `what` is the text of the
         * commitment or request. */
        Text who, what;
        Text territory;
        Severity severity;
        int32_t attempts;
} WorkItem;

typedef struct WorkQueue {
        /* The items, ordered by section. Within a section, due appointments come first, then critical cases, then the earliest
         * due time. */
        WorkItem *items;
        size_t count, capacity;
        size_t counts[WORK_SECTION_MAX];
        /* Set only by work_queue_build_first_items(): cases with later deadlines are missing, and a planned call may be listed
         * twice. */
        bool is_partial;
} WorkQueue;

/* Sets *ret to an array with one queue for each person; an unknown person's queue is empty. One call for a whole
 * team is much cheaper than one call per person. */
int work_queues(Session *session, TextList people, WallTime now, Arena *arena, WorkQueue **ret) MUST_CHECK;

/* Builds enough of a person's queue to find the next item, without reading a backlog of thousands. */
int work_queue_build_first_items(Session *session, Text person, WallTime now, Arena *arena, WorkQueue **ret) MUST_CHECK;

/* Loads the event that c->unread_note refers to. Sets *ret to NULL if there is none. */
int work_unread_note_load(Store *store, const Case *c, Arena *arena, const CaseEvent **ret) MUST_CHECK;

/* Returns true if the follow-up is a planned call or appointment that has not happened yet. A contact attempt at or
 * after its due time counts as that call. */
bool work_is_pending_call(const Case *c, const FollowUp *f);
