/* contact_wish.h - handles a response that asks for no contact while a case of that customer is not closed.
 * Errors:  those of the store. */
#pragma once

#include "txn/txn.h"

/* Adds a note about the request to each unclosed live case of the customer. */
int no_contact_request_record(Txn *tx, Response *response) MUST_CHECK;
