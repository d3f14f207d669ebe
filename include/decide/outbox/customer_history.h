/* customer_history.h - what has happened in a case as far as its customer is concerned, and so what may be said to them.
 * Messages and the customer's page both take their names and dates from here.
 * Owns:    nothing; results are in the transaction's arena or in the configuration.
 * Errors:  those of the store. */
#pragma once

#include "outbox/customer_address.h"

/* In the detail of a dropped row. */
#define CUSTOMER_UNSENT "not sent: " /* it begins so, and a phrase follows */
#define CUSTOMER_OBSOLETE "the case has changed"
#define CUSTOMER_UNSURE "; it may have arrived, and is not repeated" /* it ends so */

typedef struct CustomerHistory {
        const EventRow *events; /* the newest first */
        Delivery *rows;         /* all of the case, likewise */
        const CustomerLogRow *log;
        int event_count, row_count, log_count;
} CustomerHistory;

int customer_history_load(const Txn *tx, int64_t case_number, CustomerHistory *ret) MUST_CHECK;
const CaseEvent *customer_history_event(const CustomerHistory *h, int32_t sequence);         /* NULL: there is none */
const CustomerLogRow *customer_history_entry(const CustomerHistory *h, const Delivery *row); /* NULL: it has not left */
/* It was accepted for this address. Where the log no longer knows the address, it is taken to be the same. */
bool customer_has_received(const CustomerHistory *h, const Delivery *row, Text address_hash);

/* The name of somebody who is going to act: they know of the case, by a notification or an action of their own, and are at
 * work at that time. Absent: they do not, or it is a group; say "we". */
Text customer_name_to_act(const Txn *tx, const CustomerHistory *h, Text person, WallTime at);
/* The name of whoever recorded the last action of this kind that was not undone. Absent: nobody, or not a person. */
Text customer_name_of_action(const Txn *tx, const CustomerHistory *h, EventKind kind);

typedef struct AppointmentTold {
        WallTime at;     /* unset: none that is still to come, or it was withdrawn */
        bool is_certain; /* else a message about it may or may not have arrived */
} AppointmentTold;

/* The appointment that this address was last told of, by other messages than `before`. */
AppointmentTold customer_appointment_told(const Txn *tx, const CustomerHistory *h, const Delivery *before,
                                          Text address_hash);
/* The customer was told that somebody would contact them, and nobody has tried since. */
bool customer_contact_is_promised(const CustomerHistory *h, const Case *c);
