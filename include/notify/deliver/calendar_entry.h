/* calendar_entry.h - a customer's appointment as an iCalendar object, for their own calendar.
 * It is published, not requested: it has no attendee, so no calendar program sends an acceptance that would become work. Calendars
 * are often shared, so it has neither the customer's link nor anything from the response.
 * Source:  RFC 5545; RFC 5546, 3.2.1 and 3.2.5. */
#pragma once

#include "deliver/about.h"

typedef struct CalendarEntry {
        const char *method; /* "PUBLISH" or "CANCEL"; NULL: the message is not about an appointment */
        Text text;          /* the iCalendar text, in the arena; identical for each retry */
} CalendarEntry;

CalendarEntry calendar_entry_make(const Delivery *d, Arena *arena);
