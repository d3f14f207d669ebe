/* transfer.h - changes a case's owner.
 *
 * A transfer has two steps, and both complete an event that the caller applies afterwards:
 *
 *     transfer_choose()   Who gets the case in place of the wanted person or group?
 *     transfer_plan()     What becomes of the escalation and the open work, and who is notified?
 *
 * In these two steps, the reasons for a transfer differ only in the rows of RULES, in owner/transfer.c. The reason is not
 * stored: the event's `by`, `cover` and `choice` say why the owner changed, and txn/reassignment.h words that.
 * Errors:  negative errno, from the store. */
#pragma once

#include "txn/subject.h"

typedef enum TransferReason {
        /* The event starts or resumes the escalation, and the caller plans its steps. */
        TRANSFER_NEW_CASE,  /* A response opens a case that counts towards its owner's budget. */
        TRANSFER_RESPONSE,  /* A response opens any other case, or reopens one. */
        TRANSFER_REOPENING, /* Staff or the customer reopen a case. */
        TRANSFER_RESTART,   /* An edit, the end of a cooldown or a corrected clock starts the escalation. */
        TRANSFER_UNDO,
        TRANSFER_UNDO_OF_ASSIGNMENT,

        /* The event changes the owner, and the escalation goes on. */
        TRANSFER_CLAIM,      /* A member takes a case of their group. */
        TRANSFER_ASSIGNMENT, /* Staff name the new owner. */
        TRANSFER_BULK,       /* Staff name the new owner of many cases. */
        TRANSFER_NOT_MINE,   /* The owner passes the case on to the next route. */
        TRANSFER_ABSENCE,    /* The owner is away, or the usual owner is back. */
        TRANSFER_DEPARTURE,  /* The owner has left, or no longer leads the unit that the case is about. */
        TRANSFER_STEP,       /* An escalation step has `reassign`. */
        TRANSFER_SEVERITY,   /* A higher severity routes an open case elsewhere. */
        TRANSFER_REASON_MAX,
} TransferReason;

typedef struct CaseTransfer {
        TransferReason reason;
        Party to;            /* the wanted owner; after transfer_choose(), the chosen one */
        Text named;          /* optional: a person who gets the case even on a day off */
        uint8_t step;        /* TRANSFER_STEP: the step's index in the policy */
        Party wanted;        /* set by transfer_choose(): what `to` was before */
        IntervalList shift;  /* set by transfer_choose(): the hours in which `to` is on duty for this case */
        bool is_over_budget; /* set by transfer_choose(): nobody has room, so the alert waits for the next day */
} CaseTransfer;

/* Chooses the person, and records the choice and its reasons in the event. */
int transfer_choose(Txn *tx, const Subject *s, CaseTransfer *t, CaseEvent *event) MUST_CHECK;
/* Makes t->to, with their shift, the owner in the subject's scene. A caller that plans the steps needs this first. */
void transfer_scene(Txn *tx, Subject *s, const CaseTransfer *t);
/* Completes the event. Where the caller plans the steps, it calls this afterwards. Otherwise this function also makes
 * t->to the owner in the event and in the subject's scene. */
int transfer_plan(Txn *tx, Subject *s, const CaseTransfer *t, CaseEvent *event) MUST_CHECK;
/* Plans a transfer that has an event of its own, and applies the event. */
int transfer_apply(Txn *tx, Subject *s, const CaseTransfer *t, CaseEvent *event) MUST_CHECK;

/* Returns an event for a transfer that no person has asked for. `author` is a name from roster/author.h. */
static inline CaseEvent transfer_event(const Txn *tx, Text author)
{
        return (CaseEvent){ .kind = EVENT_ASSIGN, .engine = CASE_ENGINE, .at = tx->now, .by = author };
}

/* ---- items of open work that change their assignee without their case: owner/work_transfer.c ---- */

/* Transfers the case's open items whose assignees have left. Reads only the CASE_WORK columns of `listed`. */
int leavers_work_transfer(Txn *tx, const Case *listed) MUST_CHECK;
/* The same for all cases. Safe to repeat. */
int leavers_work_transfer_all(Txn *tx) MUST_CHECK;
/* Sets *ret to who would get the commitment or appointment, or to nobody if it is not a leaver's. Changes nothing. */
int leavers_work_preview(Txn *tx, const Case *listed, const FollowUp *f, Party *ret) MUST_CHECK;

/* Returns whether the item is open, is assigned to `from`, and is of a kind that a bulk reassignment moves. */
bool work_is_reassignable(const Case *c, const FollowUp *f, Text from);
/* Returns 1 if the item is a task that was referred to its present assignee, 0 if not, or a negative errno. Such a task
 * is theirs for what they can do, so a bulk reassignment leaves it. */
int work_is_referred_task(Store *store, Arena *arena, const Case *c, const FollowUp *f) MUST_CHECK;
/* Moves the item act->event from act->from to act->to, and notifies both. Sets the action's result. */
int work_reassign(Txn *tx, Subject *s, Act *act) MUST_CHECK;
