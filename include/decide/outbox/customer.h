/* customer.h - messages to the customer: when they are decided, and what keeps them from being sent.
 *
 * They are rows of the outbox like any other, on a channel of their own (CustomerPlan). A row has no address. The address, the
 * limits and whether events have overtaken the message are looked up when it leaves. A message that is not sent is dropped
 * with the reason, which the case's history shows.
 * Errors:  those of the store. */
#pragma once

#include "deliver/link.h"
#include "txn/subject.h"

/* Whether the case of this response gets messages. */
bool customer_may_be_informed(const Txn *tx, const Answer *answer);

/* s->c is the case before the event. */
int customer_messages_decide(Txn *tx, const Subject *s, const CaseEvent *event, const Case *next) MUST_CHECK;
bool customer_message_is_obsolete(const Txn *tx, const Case *c, const Delivery *row);
/* Sends, postpones or drops a row that is due. */
int customer_message_dispatch(Txn *tx, Delivery *row) MUST_CHECK;
/* Ends a mail that was refused or has come back. If its address does not exist, that gets no more. The caller saves the row. */
int customer_message_bounced(Txn *tx, Delivery *row) MUST_CHECK;

/* A keyed hash of the address that the subject's customer has now; absent: they have no valid one. */
Text customer_address_hash(const Txn *tx, const Subject *s);
const Language *customer_language(const Config *config, Response *response);
/* Staff must not see the link, also where the customer quotes it. */
Text customer_links_remove(Text text, Arena *arena);
/* 1: the address gets no messages. */
int customer_is_unsubscribed(Store *store, Text address_hash, Arena *arena) MUST_CHECK;
/* In a transaction of its own. case_number 0: unknown. */
int customer_unsubscribe(Session *session, Text address_hash, int64_t case_number, WallTime now) MUST_CHECK;

/* A customer's link names the hash of the address that it was sent to, behind a colon, which no person's id has.
 * Absent: it is a link for staff. */
static inline Text link_address_hash(const Link *link)
{
        return text_starts(link->person, TEXT(":")) ? text_from_offset(link->person, 1) : TEXT_NONE;
}

#define CUSTOMER_SIGNER ":customer" /* in place of a person's id, in the address for bounces */
