/* customer.h - messages to the customer: when they are decided, and what keeps them from being sent.
 *
 * They are rows of the outbox like any other, on a channel of their own (CustomerPlan). A row has no address. The address, the
 * limits and whether events have overtaken the message are looked up when it leaves. A message that is not sent is dropped
 * with the reason, which the case's history shows.
 * Errors:  those of the store. */
#pragma once

#include "deliver/link.h"
#include "outbox/customer_history.h"
#include "text/phrase.h"

/* Whether the case of this response gets messages. */
bool customer_may_be_informed(const Txn *tx, const Response *response);

/* The case has an appointment that is confirmed to the customer. */
bool customer_expects_appointment(const Txn *tx, const Case *c);
/* A silence for this customer, which holds their messages whatever the case's state. NULL: there is none. */
const Silence *customer_silence(const Txn *tx, const Case *c);

/* s->c is the case before the event. */
int customer_messages_decide(Txn *tx, const Subject *s, const CaseEvent *event, const Case *next) MUST_CHECK;
bool customer_message_is_obsolete(const Txn *tx, const Case *c, const Delivery *row);
/* The owner has the alert, so an acknowledgement that waits for that can name them. */
int customer_acknowledgement_release(Txn *tx, int64_t case_number) MUST_CHECK;
/* Sends, postpones or drops a row that is due. */
int customer_message_dispatch(Txn *tx, Delivery *row) MUST_CHECK;

/* These run in a transaction of their own. */
/* The customer allows messages again, and gets the current one. It also ends a stop by staff, and a bounce, which their link has
 * disproved. case_number 0: the link is no longer valid for a case. */
int customer_resume(Session *session, Text address_hash, int64_t case_number, WallTime now) MUST_CHECK;
/* Unsubscribes the address that got the message which this event of the case caused. */
int customer_spam_report(Session *session, int64_t case_number, int32_t sequence, WallTime now) MUST_CHECK;
/* Notifies operators, at most once a day. case_number 0: unknown. */
int customer_mail_refusal_report(Session *session, int64_t case_number, WallTime now) MUST_CHECK;

/* Whether this case's appointments are normally confirmed, but the address or a silence prevents that now. */
int customer_appointment_is_blocked(const Txn *tx, const Subject *s, bool *ret) MUST_CHECK;
#define APPOINTMENT_BLOCKED_WARNING \
        PHRASE("the customer will not be notified about the appointment; please tell them yourself")
#define DECLINE_WARNING PHRASE("the customer will not be notified about this; please tell them yourself")
const Language *customer_language(const Config *config, Response *response);

/* A customer's link names the hash of the address that it was sent to, behind a colon, which no person's id has.
 * Absent: it is a link for staff. */
static inline Text link_address_hash(const Link *link)
{
        return text_starts(link->person, TEXT(":")) ? text_from_offset(link->person, 1) : TEXT_NONE;
}

#define CUSTOMER_SIGNER ":customer" /* in place of a person's id, in the address for bounces */
