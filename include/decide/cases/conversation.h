/* conversation.h - the customer's actions and messages, and what staff do about them. The sources are in
 * daemon/decide/cases/customer.
 * Errors:  those of the store. */
#pragma once

#include "outbox/customer_address.h"
#include "txn/subject.h"

/* customer_action.c */
int resolve_customer(Txn *tx, Subject *s, Act *act, CaseEvent *event);
int customer_no_resolve(Txn *tx, Subject *s, Text words, CaseEvent *event) MUST_CHECK; /* words: quoted, or absent */

/* conversation.c */
/* How many messages of the customer await an answer, if the answer `undelivered` (0: none) does not count. */
int unanswered_find(const EventRow *newest, int count, int32_t undelivered, const EventRow **ret_first);
Text unanswered_threat(const EventRow *newest, int count, Arena *arena); /* a threat to leave in them; absent: none */
void owner_replace_leaver(Txn *tx, Subject *s); /* only as the recipient of notifications */
/* Makes the customer's event `number` open work, unless an earlier one is. */
void unanswered_begin(Txn *tx, Subject *s, int32_t number, WallTime written_at, CaseEvent *event);
int unread_check(Txn *tx, const Subject *s, Act *act) MUST_CHECK; /* may refuse the action */
int unanswered_settle(Txn *tx, Subject *s, const Act *act, CaseEvent *event) MUST_CHECK; /* sets CaseEvent.answers */
const char *message_refusal(const Txn *tx, const Case *c, AddressState state); /* a phrase; NULL: staff can write */
/* 1: the customer's action is a contact, because it replies to this message by staff. 0: it is not. */
int replied_message_find(Txn *tx, const Subject *s, const Act *act, const CaseEvent **ret) MUST_CHECK;
int resolve_message(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_dismiss(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
/* Warns if the event ends or moves a confirmed appointment, and no message can say so. */
int appointment_change_warn(Txn *tx, Subject *s, Act *act, const CaseEvent *event) MUST_CHECK;
int resolve_consent(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
/* For each message by staff that has not arrived: notifies them, and what it has answered is open work again. */
int messages_undelivered_record(Txn *tx, Subject *s) MUST_CHECK;
