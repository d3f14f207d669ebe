/* work.h - lists a case's open work, and says whose each item is.
 *
 * Queues, pages, access rights, summaries and the recipients of messages all read this list, so they agree. The
 * differences between the kinds of work are the rows of one table, in work_rules.c. docs/start/open-work.md gives the
 * rules to users.
 *
 * An item has an assignee, and somebody who acts on it now. The two differ while the assignee is away or has a day off,
 * and nothing is stored for that. To change the assignee takes an event: see cases/transfer.h.
 * Owns:    nothing; the functions are pure. Of a case they read only the columns of CASE_WORK in store/case_scan.c. */
#pragma once

#include "case/substitute.h"

typedef enum WorkKind {
        WORK_CALL,   /* Reach the customer of an open case: the first call, or a retry. */
        WORK_REVIEW, /* Look into an organisational unit whose scores have shifted. */
        WORK_PLANNED_CALL,
        WORK_APPOINTMENT,
        WORK_COMMITMENT,        /* Promised to the customer, or referred to a colleague. */
        WORK_HELP,              /* Answer a request for help. */
        WORK_REPLY,             /* Answer the customer's message. */
        WORK_RESOLUTION,        /* Close a contacted case by its resolution deadline. */
        WORK_RESULT,            /* Close a contacted case that has no such deadline. */
        WORK_QUESTIONED_RESULT, /* Confirm or amend a closed case's outcome, after a commitment was declined. */
        WORK_KIND_MAX,
} WorkKind;

/* When a substitute acts for an assignee who is away. */
typedef enum AbsenceRule {
        ABSENCE_RULE_WAIT,
        ABSENCE_RULE_COVER_IF_WITHIN, /* if its time falls within the absence; of an earlier call, only the assignee knows the result */
        ABSENCE_RULE_COVER_IF_DUE,    /* if it is due before the assignee is back, or overdue */
        ABSENCE_RULE_COVER,
} AbsenceRule;

/* What becomes of an item of the former owner when the case is transferred. */
typedef enum TransferRule {
        TRANSFER_RULE_STAY,
        TRANSFER_RULE_END,
        TRANSFER_RULE_MOVE,
        TRANSFER_RULE_FOLLOW, /* case_step() moves it with every change of the owner, so no event lists it. */
} TransferRule;

/* Who gets an item whose assignee has left, if it has not moved with its case. */
typedef enum DepartureRule {
        DEPARTURE_RULE_OWNER,   /* the case's owner, or else whom the routes name */
        DEPARTURE_RULE_MANAGER, /* the next superior of whoever asked for it */
} DepartureRule;

typedef struct WorkRules {
        const char *name; /* in queues, JSON and scenarios; several kinds share one */
        bool is_owners;   /* The assignee is whoever owns the case, and not the person whom the follow-up names. */
        TransferRule if_transferred;
        DepartureRule if_left;
        AbsenceRule if_away;
        bool is_covered_on_day_off;
        bool excludes_owner; /* The case's owner is never the substitute. */
        bool is_shown_to_owner; /* The case's owner sees it in their queue, as a colleague's work. */
        bool has_due_time;
        bool can_be_overdue; /* A call at a chosen time cannot: what is overdue then is the case's own item. */
        bool can_be_silenced; /* case_step() reads this, so changing it for an existing kind needs a new CASE_ENGINE. */

        Message announcement; /* tells a new assignee or a substitute of the item */
        Message reminder;     /* asks the assignee to do it; after a call, asks how it went */
        Message overdue;
        int repeat_days; /* For work that follows overdue.h: the working days between repeats, unless the policy sets them. */
} WorkRules;

const WorkRules *work_rules(WorkKind kind);
/* For code that schedules a follow-up's messages, which do not depend on the state of its case. */
const WorkRules *follow_up_rules(const FollowUp *f);
/* Returns the kind of work that a follow-up stands for, whatever its case says. */
WorkKind follow_up_kind(const FollowUp *f);

static inline bool follow_up_can_be_silenced(const FollowUp *f)
{
        return wall_is_set(f->next_at) && follow_up_rules(f)->can_be_silenced;
}

typedef struct Work {
        WorkKind kind;
        const FollowUp *follow_up; /* points into the case; NULL if the item follows from the case's state alone */
        Party assignee;            /* the catch-all, if the named person has left and the item has not moved yet */
        Party acting;              /* the assignee, or their substitute */
        CoverWhy cover;            /* COVER_AWAY or COVER_DAY_OFF if a substitute acts; otherwise COVER_NONE */
        WallTime starts_at;        /* There is nothing to do before; may be unset. */
        WallTime due_at;           /* may be unset */
        WallTime back_at;          /* when an absent assignee is at work again for this case; otherwise the present */
        bool is_overdue, is_silenced;
        bool is_scheduled; /* A planned call or an appointment of the same list stands for this item. */
} Work;

typedef struct WorkList {
        Work *items;
        size_t count;
} WorkList;

/* Returns the open work at staff->now. An unclosed case's own item comes first: the call, the review or the closing.
 * The other items follow in the order of the case's follow-ups. */
WorkList case_work(const Case *c, const Staff *staff, Arena *arena);
/* Returns the item of one follow-up, whether or not it is open. With NULL, returns the case's own item. */
Work work_of(const Case *c, const FollowUp *f, const Staff *staff, Arena *arena);

WorkKind work_kind_of(const Case *c, const FollowUp *f); /* f may be NULL */
/* Returns whether anything is left to do for the follow-up. A call is done once an attempt was made for it. */
bool follow_up_is_open(const Case *c, const FollowUp *f);
/* Returns whether the item would wait for its assignee if they were away at staff->now. */
bool work_waits_for_assignee(const Work *work, const Staff *staff);

/* Returns the first item of the kind, or NULL. */
const Work *work_find(WorkList list, WorkKind kind);
/* Returns whether any item belongs to the person. */
bool work_list_involves(WorkList list, Text person);

/* Returns whether the person is the item's assignee or acts on it, also as a member of a group. */
static inline bool work_belongs_to(const Work *work, Text person)
{
        return party_includes(work->assignee, person) || party_includes(work->acting, person);
}

/* Returns whether the item is a planned call or an appointment. */
static inline bool work_is_timed_call(const Work *work)
{
        return work->kind == WORK_PLANNED_CALL || work->kind == WORK_APPOINTMENT;
}
