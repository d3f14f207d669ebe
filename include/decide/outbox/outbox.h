/* outbox.h - messages: decided, handed to the loop, and what became of them. */
#pragma once

#include "txn/subject.h"

/* queue.c */
/* Stores a message for its recipient's first working channel, and hands it to the event loop if it is due. s->c is the case
 * before the event that caused the message, and c the case after it; c is NULL for a promoter or a review. */
int outbox_enqueue(Txn *tx, Subject *s, const Case *c, const Delivery *message) MUST_CHECK;
/* Stores a message that needs no subject. The caller sets recipient, why, message, due_at and note. */
int outbox_enqueue_plain(Txn *tx, Delivery *row) MUST_CHECK;
/* Notifies somebody who runs the programme. The text's first line is its title. */
int outbox_notify_person(Txn *tx, const Person *reader, WallTime at, Text text) MUST_CHECK;
/* Stops the messages of a case that the store has dropped but that already wait in the event loop of any instance. */
int outbox_cancel(Txn *tx, Withdrawal withdrawal) MUST_CHECK;

/* operators.c */
/* Reports a single event. A condition that lasts belongs in problem_log.h. */
int outbox_notify_operators(Txn *tx, Text text) MUST_CHECK;
/* The same, but only once a day for each key. */
int outbox_notify_operators_daily(Txn *tx, const char *key, Text text) MUST_CHECK;

/* content.c */
/* A copy with all that it is about, in the subject's memory; c NULL: it is about no case. */
Delivery *outbox_prepare(const Txn *tx, const Subject *s, const Case *c, const Delivery *row);
/* Such a copy goes to the loop. */
void outbox_send(Txn *tx, const Subject *s, const Case *c, const Delivery *row);
Text outbox_note(const Txn *tx, const Subject *subject, const Delivery *row); /* in the recipient's language */

/* result.c */
int outbox_record_result(Txn *tx, const Delivery *sent) MUST_CHECK;
/* For good, or given up. has_ended: no other channel is asked. */
int outbox_fail(Txn *tx, Delivery *row, bool is_of_target, bool has_ended) MUST_CHECK;
/* Not tried, because its channel does not work: its patience runs. until unset: a successful probe wakes it. */
int outbox_defer(Txn *tx, Delivery *row, WallTime until) MUST_CHECK;
/* Its channel is no longer in the configuration. */
int outbox_channel_removed(Txn *tx, Delivery *row) MUST_CHECK;

/* retry.c */
/* Returns the delivery's own channel or, if it had none or that was removed, the recipient's first working channel. */
const Channel *outbox_retry_channel(const Txn *tx, const Delivery *row);
/* Makes a failed delivery pending on that channel. It stays failed if it has been tried there already. */
int outbox_requeue(Txn *tx, Delivery *row) MUST_CHECK;

/* overtaken.c */
int outbox_find_thread(Txn *tx, const Delivery *row, Text *ret) MUST_CHECK; /* see Subject.thread */
/* Messages in chats that speak of how it was before this event say how it is now. */
int outbox_edit_sent(Txn *tx, const Subject *s, const CaseEvent *event, const Case *now) MUST_CHECK;
/* The same for one that was accepted when the case had moved on since it left. */
int outbox_edit_late(Txn *tx, const Delivery *sent, const Delivery *row) MUST_CHECK;
/* It would say what is no longer so; a later one has said how it is. */
bool outbox_edit_is_obsolete(const Txn *tx, const Case *c, const Delivery *change);

/* recipient.c */
int delivery_has_ended(Txn *tx, const Delivery *row, bool *ret) MUST_CHECK; /* obsolete, or no longer pending */
/* The first usable channel of a person or a system; NULL: none. */
const Channel *outbox_first_channel(const Txn *tx, const Delivery *row);
/* The reader's next channel; NULL: none. */
const Channel *outbox_next_channel(const Txn *tx, const Delivery *row);
/* The first of the person's channels that works and is no team channel. NULL: there is none. */
const Channel *outbox_private_channel(const Txn *tx, Text person);
