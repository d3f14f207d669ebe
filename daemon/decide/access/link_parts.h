/* link_parts.h - what personal links (link.c) and team links (team_link.c) have in common. */
#pragma once

#include "txn/subject.h"

/* Returns whether `person` is `other`, or stands in for `other` during an absence or a day off. The owner never stands
 * in for their own manager or colleague. */
bool is_or_stands_in_for(const Subject *s, Text person, Text other);
/* Returns whether a route's `inform` or a step has named the message's recipient. Steps that tell the owner or a
 * superior name only a role. */
bool names_recipient(const Subject *s, const Delivery *row);
/* Returns whether the person for whom a forwarded message was meant still cannot get it: all their channels are
 * disabled, or their own copy has failed. */
bool intended_recipient_is_unreachable(const Txn *tx, const Delivery *forwarded);
