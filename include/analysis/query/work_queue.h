/* work_queue.h - builds a person's to-do list, in working order. The page, the command and the API all show this
 * queue.
 *
 * - It has the items of case_work() whose assignee the person is, or on which they act as a substitute.
 * - Drills, shadow and control cases are in no queue. A case that was too old to alert appears only once somebody
 *   works on it.
 * Owns:    nothing; results are in the arena. The caller must check access.
 * Errors:  those of the store.
 * Called:  on a reader connection, inside its transaction. */
#pragma once

#include "case/work.h"
#include "txn/session.h"

typedef enum WorkSection {
        WORK_NOW,
        WORK_LATER,
        WORK_OUTCOME,
        WORK_REFERRED, /* For information only: somebody else's work in the person's case. */
        WORK_SECTION_MAX,
} WorkSection;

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
        Text substitute; /* who acts for the assignee now; absent if nobody does */
        Text territory;
        Severity severity;
} WorkItem;

typedef struct WorkQueue {
        /* The items, ordered by section. Within a section, due appointments come first, then critical cases, then the earliest
         * due time. */
        WorkItem *items;
        size_t count, capacity;
        size_t counts[WORK_SECTION_MAX];
        int64_t attempts; /* in the person's own unclosed cases */
        /* Set only by work_queue_build_first_items(): cases with later deadlines are missing. */
        bool is_partial;
} WorkQueue;

/* Sets *ret to an array with one queue for each person; an unknown person's queue is empty. One call for a whole
 * team is much cheaper than one call per person. */
int work_queues(Session *session, TextList people, WallTime now, Arena *arena, WorkQueue **ret) MUST_CHECK;

/* Builds enough of a person's queue to find the next item, without reading a backlog of thousands. */
int work_queue_build_first_items(Session *session, Text person, WallTime now, Arena *arena, WorkQueue **ret) MUST_CHECK;

/* Loads the event that c->unread_note refers to. Sets *ret to NULL if there is none. */
int work_unread_note_load(Store *store, const Case *c, Arena *arena, const CaseEvent **ret) MUST_CHECK;

/* Returns the item without its section. Its texts point into the case and the roster. */
WorkItem work_item_new(const Case *c, const Work *work);
/* Completes a request for help or a customer's message from its event, which alone has the text and who asked. */
int work_item_load_text(Store *store, Arena *arena, WorkItem *item) MUST_CHECK;
