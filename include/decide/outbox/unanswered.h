/* unanswered.h - works out from a case's events which of the customer's messages staff have answered.
 * Owns:    nothing. Pure. `newest` holds the events, newest first, and `index` counts in it. */
#pragma once

#include "store/events.h"

bool event_is_reported_undelivered(const EventRow *newest, int index);
bool event_cancels_appointments(const CaseEvent *event);
/* Returns whether the event still counts as a reply by staff. It does not if it was undone or not delivered, or if
 * it is an appointment that was cancelled or replaced. */
bool event_counts_as_reply(const EventRow *newest, int index);
/* Returns how many of the customer's messages await a reply, and points *ret_first at the oldest. The reply with the
 * sequence `undelivered` is ignored; pass 0 to ignore none. */
int unanswered_messages_count(const EventRow *newest, int count, int32_t undelivered, const EventRow **ret_first);
/* Returns whether the customer has confirmed the resolution with a comment or after a message, and staff have not
 * replied since. No reply is due then, but staff may still send one or dismiss it. */
bool confirmation_comment_lacks_staff_reply(const EventRow *newest, int count);
/* Returns whether a message or an appointment with this sequence number answers something that the customer wrote.
 * The number may be that of the next event, count + 1. */
bool event_answers_customer(const EventRow *newest, int count, int32_t sequence);
