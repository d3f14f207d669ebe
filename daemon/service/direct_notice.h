/* direct_notice.h - notifies the operators without the database. Each channel of an operator is tried once, in order,
 * until one accepts the message.
 * Owns:    the deliveries that it creates, until they end.
 * Called:  from the thread that runs the notifier's event loop. */
#pragma once

#include "deliver/notifier.h"

void direct_notice_send(Notifier *notifier, const Config *config, TextList operators, Text text);
/* Call it from the notifier's callback. It frees the delivery or, after a failure, tries the next channel. */
void direct_notice_continue(Notifier *notifier, Delivery *delivery);
