/* customer_health.h - detects from delivery results that messages do not reach customers at all. One mistyped
 * address is not a fault. A rejected sender is, and so are many rejected addresses in a row. A fault ends when a
 * message is accepted and does not bounce, or when an operator dismisses it.
 * Owns:    one row of the meta table, so that the faults survive a restart and other instances see them.
 * Errors:  negative errno from the store. */
#pragma once

#include "txn/subject.h"

enum {
        CUSTOMER_REFUSALS_IN_A_ROW = 30
};

typedef enum CustomerFaultKind {
        CUSTOMER_FAULT_SENDER,
        CUSTOMER_FAULT_ADDRESSES,
        CUSTOMER_FAULT_MAX,
} CustomerFaultKind;

typedef struct CustomerFault {
        WallTime since; /* when the fault began; unset: there is no fault */
        Text detail;
} CustomerFault;

/* Records that a message to a customer was accepted, which may end a fault. */
int customer_health_record_acceptance(Txn *tx, const Delivery *row, Text address) MUST_CHECK;
/* Records a rejected message, using the blame and the detail of row->fate. came_back says that it bounced after
 * being accepted. The address may be absent. */
int customer_health_record_refusal(Txn *tx, const Delivery *row, Text address, bool came_back) MUST_CHECK;
/* Records that a message was not sent because the address is invalid. A response without any address does not count. */
int customer_health_record_invalid_address(Txn *tx, const Subject *s) MUST_CHECK;

int customer_faults_load(Store *store, WallTime now, Arena *arena,
                         CustomerFault ret[static CUSTOMER_FAULT_MAX]) MUST_CHECK;
int customer_faults_dismiss(Store *store, Arena *arena) MUST_CHECK;
