/* subject.h - what a decision or a message is about, and what is looked up for it. */
#pragma once

#include "store/events.h"
#include "store/responses.h"
#include "txn/txn.h"

/* What a decision is about; made for each case that is touched. */
typedef struct Subject {
        Case c;             /* as it was before */
        Response *response; /* NULL if none could be read, or none was wanted yet */
        const Policy *policy;
        LadderScene scene;
        Arena *memory;  /* of the response and of the deliveries; the subject is one of its users */
        StepList asked; /* what those hear who were asked for help, when that is over */
        Text note;      /* for the messages that this decision sends */
        const char *saying; /* a phrase with %who% and %what%, in which the note is the latter; NULL: it stands alone */
        Text sayer;         /* id of who says it */
        WallTime when;      /* for %when% in it */
        bool is_note_phrase; /* The note in the saying is translated too, if the catalogue has it. */
        Text answered_by, answer; /* the event answers a request for help: in a MESSAGE_NOTE, these replace the note */
        RecipientKind asker_role; /* but only for this recipient */
        const char *doubt;        /* a phrase that replaces the note in a MESSAGE_OUTCOME_CHECK */
        Text thread;    /* the receipt of the first message that its reader got of the case, for news that stand below it */
        const EventRow *last_act; /* of a person, if it can be taken back and somebody has to know it */
        const Linked *linked;     /* see subject_link() */
        bool is_only_case;        /* the case is opening, and its customer ID has no other */
        Credit *credit;           /* see subject_credit() */
        const AboutList *list;    /* of a list, which has nothing else but its memory */
        const AboutCustomer *customer; /* of a message to the customer */
        Text handover, next_steps; /* see reassignment_describe() */
        Text unquoted_next_steps;  /* the same without the customer's words */
        Occasion occasion;         /* see occasion_and_next_steps_describe() */
} Subject;

/* NULL: it is a response to be thanked for or reviewed. */
static inline const Case *subject_case(const Subject *s)
{
        return s->c.number > 0 ? &s->c : NULL;
}

/* subject.c */
/* with_answer: what the customer said is wanted in any case; else subject_answer() reads it when it is, and most rungs
 * are decided without. -ENOENT */
int subject_load(Txn *tx, int64_t case_number, bool with_answer, Subject *ret) MUST_CHECK;
int subject_answer(Txn *tx, Subject *s) MUST_CHECK;
void subject_done(Subject *s);
/* As it is stored, but for its case and its trail. */
ResponseRow response_to_row(Txn *tx, Response *r);
void response_restore(Txn *tx, const ResponseRow *row, Arena *arena, Response *r); /* points into the row */
/* Of its case there is only contacted_at: when they were thanked. -ENOENT: there is nobody to thank any more. */
int subject_of_promoter(Txn *tx, int64_t number, Arena *memory, Subject *ret) MUST_CHECK;
/* *ret_case: the case that the response is in by now, or 0. -ENOENT */
int subject_of_review(Txn *tx, int64_t number, Arena *memory, Subject *ret, int64_t *ret_case) MUST_CHECK;
/* The case with its answer, or the response without one, in memory that stays the caller's. -ENOENT */
int subject_of_message(Txn *tx, const Delivery *row, Arena *memory, Subject *ret) MUST_CHECK;
/* The note's words, for each reader in their language. */
static inline void subject_say(Subject *s, const char *saying, Text by, Text what)
{
        s->saying = saying;
        s->sayer = by;
        s->note = what;
        s->is_note_phrase = false;
}
Text txn_actor_name(const Txn *tx, Text by); /* "an administrator" */
/* The contact that counts, or the act that has closed it; *ret NULL: it is open, or nobody knows any more. */
int case_settled_by(Txn *tx, const Case *c, const CaseEvent **ret) MUST_CHECK;
/* Fills the scene for this owner; the response's route gives the list of whom to inform. */
void subject_scene(Txn *tx, Subject *s, Party owner);
Party txn_catch_all(const Txn *tx);
Staff txn_staff(const Txn *tx);
Party owner_successor(Txn *tx, const Subject *s); /* whom a new response like this one would go to */
const Person *txn_recipient(const Txn *tx, const Delivery *row); /* NULL: a channel, or they have left */
bool owner_is_gone(const Txn *tx, Text owner);
/* Lives as long as the batch's Config, or as the turn: a delivery, which holds the former, may point to it. */
const Policy *txn_policy(Txn *tx, Text name, int version);

/* credit.c */
int subject_credit(Txn *tx, Subject *s, const Case *c, const Delivery *row) MUST_CHECK; /* if this message thanks */
int win_announce(Txn *tx, const Subject *s, CaseEvent *event) MUST_CHECK; /* rooms hear of a win, and of its undoing */
bool delivery_is_win(const Txn *tx, const Delivery *row);                      /* told to a room */

/* linked.c */
int linked_find(Txn *tx, const Case *c, Linked **ret) MUST_CHECK; /* returns the count */
/* Finds the nearest other case, for a message that is about to leave. */
int subject_link(Txn *tx, Subject *s, const Case *c) MUST_CHECK;
/* For a response to review: finds the customer's unclosed live case, of the same source or entered by staff. */
int subject_link_review(Txn *tx, Subject *s) MUST_CHECK;
/* The case whose contact stands for a call of this severity to the author of r, too; 0: none, the customer is to be
 * called. r may be NULL. */
int cooldown_find_contact(Txn *tx, Text customer, Response *r, Severity severity, int64_t *ret) MUST_CHECK;
