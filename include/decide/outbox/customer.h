/* customer.h - decides which messages are sent to a customer, and holds back those that must not be.
 *
 * These messages are ordinary outbox rows, on the channel that CustomerPlan names. A row stores no address. The
 * address, the limits, and whether the message is still true are checked when it is sent. A message that is not sent
 * is dropped with a reason, which the case's history shows.
 * Errors:  negative errno from the store.
 * Sources: customer/customer.c, customer/customer_send.c. */
#pragma once

#include "deliver/link.h"
#include "outbox/customer_history.h"
#include "text/phrase.h"

/* Returns whether the customer may get messages about this response's case: a channel is configured, and the
 * response is recent. */
bool customer_may_be_informed(const Txn *tx, const Response *response);

/* Returns whether the case has an upcoming appointment, and appointments are confirmed to its customer. */
bool case_has_announceable_appointment(const Txn *tx, const Case *c);
/* Returns the silence for this customer, or NULL. It holds their messages whatever the case's state. */
const Silence *customer_silence(const Txn *tx, const Case *c);

/* Queues the messages to the customer that the event causes. s->c is the case before the event, and `next` the case
 * after it. */
int customer_messages_decide(Txn *tx, const Subject *s, const CaseEvent *event, const Case *next) MUST_CHECK;
bool customer_message_is_obsolete(const Txn *tx, const Case *c, const Delivery *row);
/* Releases the acknowledgement to the customer, which waits for the owner's alert so that it can name the owner.
 * Call it when that alert is accepted. */
int customer_acknowledgement_release(Txn *tx, int64_t case_number) MUST_CHECK;
/* Sends, postpones or drops a row that is due. */
int customer_message_dispatch(Txn *tx, Delivery *row) MUST_CHECK;

/* These run in a transaction of their own. */
/* Subscribes the address again at the customer's request, and queues a message about the case's current state. This
 * also lifts a stop by staff and a bounce, since the customer has received the link. case_number is 0 if the link is
 * no longer valid for a case. */
int customer_resubscribe(Session *session, Text address_hash, int64_t case_number, WallTime now) MUST_CHECK;
/* Notifies the operators, at most once a day, that an incoming mail could not be added to its case. case_number is 0
 * if the case is unknown. */
int customer_mail_refusal_report(Session *session, int64_t case_number, WallTime now) MUST_CHECK;

/* Sets *ret to whether the case's appointments are normally confirmed to the customer, but the address or a silence
 * prevents that now. */
int appointment_confirmation_is_blocked(const Txn *tx, const Subject *s, bool *ret) MUST_CHECK;
#define APPOINTMENT_BLOCKED_WARNING \
        PHRASE("the customer will not be notified about the appointment; please tell them yourself")
#define DECLINE_WARNING PHRASE("the customer will not be notified about this; please tell them yourself")
const Language *customer_language(const Config *config, Response *response);

/* Returns the hash of the address to which a customer's link was sent, or absent for a link for staff. The link
 * stores the hash in `person` after a colon, which no person's ID contains. */
static inline Text link_address_hash(const Link *link)
{
        return text_starts(link->person, TEXT(":")) ? text_from_offset(link->person, 1) : TEXT_NONE;
}

#define CUSTOMER_SIGNER ":customer" /* replaces a person's ID in the return address for bounces */
