/* customer_history.h - loads a case's events and messages, and works out what its customer has been told and may be
 * told. The messages and the customer's page both take their names and dates from here.
 * Owns:    nothing; results are in the transaction's arena or in the configuration.
 * Errors:  negative errno from the store. */
#pragma once

#include "outbox/customer_address.h"

/* Parts of the `detail` of a dropped message. */
#define CUSTOMER_UNSENT "not sent: " /* the prefix, which a translatable reason follows */
#define CUSTOMER_OBSOLETE "the case has changed"
#define CUSTOMER_UNSURE "; it may have arrived, and is not repeated" /* the suffix if the result is unknown */

typedef struct CustomerHistory {
        const EventRow *events; /* the case's events, newest first */
        Delivery *rows;         /* all the case's deliveries, newest first */
        const CustomerLogRow *log;
        int event_count, row_count, log_count;
} CustomerHistory;

int customer_history_load(const Txn *tx, int64_t case_number, CustomerHistory *ret) MUST_CHECK;
const CaseEvent *customer_history_event(const CustomerHistory *h, int32_t sequence);         /* NULL if there is no such event */
/* Returns the log entry of the delivery's last attempt, or NULL if it was never sent. */
const CustomerLogRow *customer_history_last_log_row(const CustomerHistory *h, const Delivery *row);
/* Returns whether the message was accepted for this address. If the log no longer has the message's address, it is
 * assumed to be the same. */
bool message_was_accepted_for_address(const CustomerHistory *h, const Delivery *row, Text address_hash);

/* Returns the person's name if the customer may be told that they will act: the person knows of the case, from a
 * notification or their own action, and is not away at `at`. Otherwise, and for a group, returns absent, and the
 * text should say "we". */
Text customer_visible_assignee_name(const Txn *tx, const CustomerHistory *h, Text person, WallTime at);
/* Returns the name of whoever recorded the last action of this kind that was not undone; absent if there is none, or
 * its author is not a person. */
Text customer_history_last_actor_name(const Txn *tx, const CustomerHistory *h, EventKind kind);

typedef struct AppointmentTold {
        WallTime at;     /* the appointment's time; unset if it is past or was cancelled */
        bool is_certain; /* false if it is unknown whether a message about it has arrived */
} AppointmentTold;

/* Returns the last appointment that was announced to this address, ignoring the message `before`. */
AppointmentTold customer_last_announced_appointment(const Txn *tx, const CustomerHistory *h, const Delivery *before,
                                                    Text address_hash);
/* Returns whether the customer was told that somebody would contact them, and nobody has tried yet. */
bool customer_awaits_promised_contact(const CustomerHistory *h, const Case *c);
