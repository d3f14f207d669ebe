/* customer_address.h - the address to which a customer's messages go, and whether it takes any.
 * The store knows an address only by a keyed hash, which outlasts erasure.
 * Errors:  those of the store. */
#pragma once

#include "store/customer_log.h"
#include "txn/subject.h"

enum {
        CUSTOMER_LIMIT_DAYS = 7 /* of per_address */
};

bool customer_uses_email(const Config *config); /* else SMS */
/* Absent: the response does not have exactly one valid address. */
Text customer_address(const Config *config, Response *response, Arena *arena);
bool customer_address_is_staffs(const Txn *tx, Text address);
Text customer_address_digest(const Txn *tx, Text address);
/* Whether a link with this hash was sent to the address that the subject's customer has now. */
bool customer_address_has_hash(const Txn *tx, const Subject *s, Text hash);
/* Of the address that the subject's customer has now; absent: they have no valid one. */
Text customer_address_hash(const Txn *tx, const Subject *s);
int customer_log_add(Txn *tx, CustomerLogRow entry) MUST_CHECK;

/* 1: the address gets no messages. */
int customer_is_unsubscribed(Store *store, Text address_hash, Arena *arena) MUST_CHECK;
/* In a transaction of its own. case_number 0: unknown. */
int customer_unsubscribe(Session *session, Text address_hash, int64_t case_number, WallTime now) MUST_CHECK;
/* Ends a mail that was refused or has come back. If its address does not exist, that gets no more. The caller saves the row. */
int customer_message_bounced(Txn *tx, Delivery *row) MUST_CHECK;
