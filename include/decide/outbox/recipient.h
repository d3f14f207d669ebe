/* recipient.h - decides who gets a notification, at the moment when it leaves (guarantee S11).
 * Owns:    nothing; results are in the transaction's arena.
 * Errors:  those of the store. */
#pragma once

#include "txn/subject.h"

typedef enum Handling {
        HANDLING_SEND,
        HANDLING_DROP,
        HANDLING_WAIT,    /* wait for the recipient's return */
        HANDLING_FORWARD, /* replace the message with Addressing.copies */
} Handling;

typedef struct Addressing {
        Handling handling;
        Text reason;      /* the reason, for administrators; absent with HANDLING_SEND */
        Delivery *copies; /* the copies for the new recipients; not stored yet, and without a channel */
        size_t copy_count;
        bool has_role_moved;
} Addressing;

/* recipient.c. A message passes four checks: (1) is it still needed, (2) who should get it now, (3) what may that
 * person read, and (4) which channel does it take? In all these functions, s->c is the current case, and may be
 * empty. They write nothing. */

/* Decides whether a message that is sent at `at` is still needed, and who gets it (checks 1, 2 and 4). `at` may be
 * in the future. */
Addressing recipient_decide(Txn *tx, const Subject *s, const Delivery *row, WallTime at);
/* Returns why the message is no longer needed, or NULL if it is needed (check 1). */
const char *recipient_drop_reason(const Txn *tx, const Case *c, const Delivery *row);
/* Decides who gets a message that is known to be needed, such as one that the current event has caused (check 2). */
Addressing recipient_address(Txn *tx, const Subject *s, const Delivery *row, WallTime at);

/* How much of a case's text a message may quote. */
typedef enum Quoting {
        QUOTING_ALL,
        QUOTING_WITHOUT_NOTES,    /* no notes: a team channel that is the only way to show the customer's message */
        QUOTING_WITHOUT_MESSAGES, /* any other team channel: neither notes nor the customer's messages */
        QUOTING_COMMITMENTS, /* only commitments: no notes, and nothing of the customer's words, contact details or value */
        QUOTING_NONE,
} Quoting;
/* Returns what the message may quote to its recipient (check 3). It uses c instead of s->c. */
Quoting recipient_quoting(const Txn *tx, const Subject *s, const Case *c, const Delivery *row);

/* Returns why a substitute gets this person's messages at `at`, or COVER_NONE if the person gets them. */
CoverWhy recipient_cover_reason(const Txn *tx, Text person, WallTime at);
/* Like recipient_cover_reason(), but also counts the person as unreachable if this message has failed on all their
 * channels. */
CoverWhy recipient_message_cover_reason(const Txn *tx, const Delivery *row, Text person, WallTime at);
/* Returns the substitute who gets the person's messages at `at`, which may be nobody. `excluded` is never chosen,
 * and may be absent. `row` may be NULL. */
Party recipient_substitute(Txn *tx, const Delivery *row, Text person, Text excluded, WallTime at);
/* Returns the delegate who takes this escalation or customer's message, and from when, if `meant` has a day off at `at`. */
DayOffCover recipient_day_off_cover(Txn *tx, const Subject *s, const Delivery *row, Text meant, WallTime at);
/* Returns whether the message asks for an item of this person that a substitute has. That outlasts an absence if days
 * off follow it. */
bool recipient_work_is_covered(Txn *tx, const Subject *s, const Delivery *row, Text person, WallTime at);
/* Returns the operators and their substitutes or, if none of them can be reached, those of operators_fallback(). */
TextList recipient_operators(Txn *tx);
/* Returns whether a notice for the operators could reach any of these persons. */
bool recipient_any_is_reachable(const Txn *tx, const Text *ids, size_t count);

/* forward.c */

/* Applies recipient_decide() to a stored message. Returns 1 if it was dropped, postponed or forwarded, and 0 if it
 * is to be sent. */
int outbox_readdress(Txn *tx, Subject *s, Delivery *row, WallTime at) MUST_CHECK;
/* Returns 1 if the copy's recipient has or will get that message already, and 0 if it must be queued. A message that returns
 * to an earlier recipient reuses its dropped row, which has the same key. */
int outbox_reuse_copy(Txn *tx, const Delivery *copy) MUST_CHECK;
/* Forwards a failed message to the substitute if its recipient has no channel left. From a daily summary, it
 * forwards the lines about other people's overdue work. */
int outbox_forward_failed(Txn *tx, const Delivery *row) MUST_CHECK;
/* Drops or forwards a case's queued messages after an event has overtaken them or changed the owner. s->c is the
 * case before the event. */
int outbox_follow_case(Txn *tx, const Subject *s, const CaseOutcome *outcome) MUST_CHECK;
