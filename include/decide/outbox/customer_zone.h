/* customer_zone.h - finds the one time zone in which a case's customer reads and enters times.
 * Owns:    nothing; the result is in the given arena or in the configuration.
 * Errors:  none. A zone that the system does not know is skipped. */
#pragma once

#include "outbox/customer_history.h"

/* Returns the zone of the customer's first message. That is the response's field time_zone if it names a zone, and
 * otherwise the zone of the case's owner at that time. The Subject must have been loaded with its response. */
const Zone *customer_zone(const Txn *tx, const Subject *s, const CustomerHistory *h, Arena *arena);
