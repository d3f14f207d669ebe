/* customer_view.h - what the customer's page says about a case.
 * Called:  on a reader connection. */
#pragma once

#include "message/wording.h"
#include "query/conversation.h"

const Zone *customer_view_zone(const Subject *s, const Config *config); /* of the page's times: the owner's */
bool customer_view_takes_wish(const Case *c, WallTime now);             /* else what they write is a message */

/* One JSON object. */
void customer_view_write(const Txn *tx, const Subject *s, const Conversation *all, const Language *language,
                         JsonWriter *w);
