/* customer_health.h - whether messages reach customers at all, judged by their results. One mistyped address is no fault;
 * a refused sender is, and so are many different addresses in a row. A fault ends with an accepted message that does not
 * come back, or when it is dismissed.
 * Owns:    one row of the table meta, so that a restart and other instances know the faults too.
 * Errors:  those of the store. */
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
        WallTime since; /* unset: there is none */
        Text detail;
} CustomerFault;

int customer_health_accepted(Txn *tx, const Delivery *row, Text address) MUST_CHECK;
/* Of row->fate, its blame and detail count. came_back: it had been accepted. The address may be absent. */
int customer_health_refused(Txn *tx, const Delivery *row, Text address, bool came_back) MUST_CHECK;
/* The message was not sent for lack of a valid address. A response without any address does not count. */
int customer_health_no_address(Txn *tx, const Subject *s) MUST_CHECK;

int customer_faults_load(Store *store, WallTime now, Arena *arena,
                         CustomerFault ret[static CUSTOMER_FAULT_MAX]) MUST_CHECK;
int customer_faults_dismiss(Store *store, Arena *arena) MUST_CHECK;
