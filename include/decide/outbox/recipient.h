/* recipient.h - decides who gets a notification, at the moment when it leaves (guarantee S11).
 * Owns:    nothing; results are in the transaction's arena.
 * Errors:  those of the store. */
#pragma once

#include "txn/subject.h"

typedef enum Handling {
        HANDLING_SEND,
        HANDLING_DROP,
        HANDLING_WAIT,    /* for the recipient's return */
        HANDLING_FORWARD, /* the copies replace it */
} Handling;

typedef struct Addressing {
        Handling handling;
        Text reason;      /* for administrators; absent with HANDLING_SEND */
        Delivery *copies; /* not stored yet, and without a channel */
        size_t copy_count;
        bool has_role_moved;
} Addressing;

/* recipient.c. In all of these, s->c is the case as it is now, and may be none. Nothing is written. */

/* Steps 1, 2 and 4 for a message that leaves at `at`, which may be in the future. */
Addressing recipient_decide(Txn *tx, const Subject *s, const Delivery *row, WallTime at);
/* Step 1 alone: why the message is no longer needed; NULL: it is needed. */
const char *recipient_drop_reason(const Txn *tx, const Case *c, const Delivery *row);
/* Step 2 alone, for a message that the current event has caused. */
Addressing recipient_address(Txn *tx, const Subject *s, const Delivery *row, WallTime at);

typedef enum Quoting {
        QUOTING_ALL,
        QUOTING_WITHOUT_NOTES,    /* a team channel that is the only way to bring a customer's message to the recipient */
        QUOTING_WITHOUT_MESSAGES, /* any other team channel: neither notes nor the customer's messages */
        QUOTING_COMMITMENTS, /* neither notes, nor the customer's words, contact details and value */
        QUOTING_NONE,
} Quoting;
Quoting recipient_quoting(const Txn *tx, const Subject *s, const Case *c, const Delivery *row); /* step 3; c replaces s->c */

/* Who has to do this work, substitutes aside. work NULL: the case itself. */
Party recipient_assignee(Txn *tx, const Subject *s, const FollowUp *work);
/* Why somebody else gets this person's messages; COVER_NONE: nobody does. */
CoverWhy recipient_cover(const Txn *tx, Text person, WallTime at);
CoverWhy recipient_message_cover(const Txn *tx, const Delivery *row, Text person, WallTime at); /* or just this one */
/* Who gets them then; it may be nobody. `row` may be NULL, and `excluded` absent. */
Party recipient_substitute(Txn *tx, const Delivery *row, Text person, Text excluded, WallTime at);
/* Who takes this escalation from `at` on, because `meant` has a day off. */
DayOffCover recipient_day_off_cover(Txn *tx, const Subject *s, const Delivery *row, Text meant, WallTime at);
TextList recipient_operators(Txn *tx); /* with their substitutes */

/* forward.c */

/* Decides about a stored message, and drops, postpones or forwards it. Returns 1 then, and 0 if it is to be sent. */
int outbox_readdress(Txn *tx, Subject *s, Delivery *row, WallTime at) MUST_CHECK;
/* Passes a failed message to the substitute, if its recipient has no channel left. Of a summary, the overdue lines. */
int outbox_forward_failed(Txn *tx, const Delivery *row) MUST_CHECK;
/* Updates the queued messages of a case after an event. s->c is the case before it. */
int outbox_follow_case(Txn *tx, const Subject *s, const CaseOutcome *outcome) MUST_CHECK;
