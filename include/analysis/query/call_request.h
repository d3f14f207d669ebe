/* call_request.h - finds what the customer has asked of the next call, such as a time or another number.
 * Owns:    nothing; results point into the events. Pure. */
#pragma once

#include "store/events.h"

/* The customer's messages since staff last spoke to them. All members are zero if there are none, or no call is to come. */
typedef struct CallRequest {
        const EventRow *first, *latest;
        const EventRow *timed; /* The latest message that names a time, or NULL. */
        bool is_time_answered; /* An appointment has been booked since `timed`, whatever became of it. */
} CallRequest;

/* Returns whether the case awaits its first call, a planned call or an appointment. */
bool case_awaits_call(const Case *c);
CallRequest call_request_find(const Case *c, const EventRow *newest, int count);
/* Returns whether the event is one of the request's messages. */
bool call_request_includes(const CallRequest *request, const EventRow *row);
