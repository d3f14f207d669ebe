/* customer_view.h - produces the data about a case that the customer's page shows.
 * Called:  on a reader connection. */
#pragma once

#include "message/wording.h"
#include "query/conversation.h"

/* Returns whether the customer can still request a time for the call. If not, their input is recorded as an ordinary
 * message. */
bool customer_view_accepts_call_time(const Case *c, WallTime now);

/* Writes the case's progress, dates and conversation as one JSON object. */
void customer_view_write(const Txn *tx, const Subject *s, const Conversation *all, const Reader *reader,
                         JsonWriter *w);
