/* conversation.h - handles the customer's actions and messages, and the replies of staff. The sources are in
 * daemon/decide/cases/customer.
 * The resolve_*() functions check an action and fill in the event that records it. They report a refusal in the Act.
 * Errors:  negative errno from the store. */
#pragma once

#include "outbox/customer_history.h"
#include "txn/subject.h"

/* customer_action.c
 * Prepares the event for an action by the customer: a message, a preferred time, or a yes or no to "Is it
 * resolved?". */
int resolve_customer(Txn *tx, Subject *s, Act *act, CaseEvent *event);
/* Prepares the event for the customer's "not resolved". It reopens the case, or is passed on to the customer's other
 * unclosed case. `words` is an excerpt of their message, or absent. */
int not_resolved_event_prepare(Txn *tx, Subject *s, Text words, CaseEvent *event) MUST_CHECK;

/* conversation.c */
/* Returns a threat to leave from the customer's unanswered messages; absent if there is none. */
Text unanswered_threat(const EventRow *newest, int count, Arena *arena);
/* If the owner has left, addresses the subject's notifications to their successor. The case's owner is not changed. */
void subject_use_successor_if_owner_left(Txn *tx, Subject *s);
/* Starts the reply deadline for the customer's message with the sequence `number`, unless an earlier message already
 * has one. */
void reply_deadline_start(Txn *tx, Subject *s, int32_t number, WallTime written_at, CaseEvent *event);
/* Refuses a reply, a dismissal or a mark if the customer has written something that the actor has not seen. */
int unread_check(Txn *tx, const Subject *s, Act *act) MUST_CHECK;
/* Decides whether the event counts as a reply to the customer's waiting messages, and sets event->answers. */
int unanswered_settle(Txn *tx, Subject *s, const Act *act, CaseEvent *event) MUST_CHECK;
/* Returns a translatable reason why staff cannot write to the customer, or NULL if they can. */
const char *message_refusal(const Txn *tx, const Case *c, const CustomerHistory *h, AddressState state);
/* Checks whether the customer's action replies to a message from staff, and so counts as a contact. Returns 1 and
 * points *ret at that message if so, or else 0. */
int replied_message_find(Txn *tx, const Subject *s, const Act *act, const CaseEvent **ret) MUST_CHECK;
int resolve_message(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_dismiss(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
/* Warns the actor if the event makes, moves or ends an appointment, and the customer cannot be sent a message about
 * it. */
int appointment_change_warn(Txn *tx, Subject *s, Act *act, const CaseEvent *event) MUST_CHECK;
/* Checks a request by staff to stop messages to the customer's address, or to allow them again. */
int resolve_consent(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
/* Records an event for each message from staff that has failed to reach the customer. Its author and the owner are
 * notified, and the messages that it answered await a reply again. */
int messages_undelivered_record(Txn *tx, Subject *s) MUST_CHECK;
