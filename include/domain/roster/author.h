/* author.h - the names that the system records as an event's author, where it otherwise records a person's ID.
 * They are stored in events and shown by the API, so they must not change. Pure. */
#pragma once

#include "base/text.h"

#define AUTHOR_ADMINISTRATOR "administrator" /* A command without --by. */
#define AUTHOR_CALENDAR "calendar"           /* Changed holidays or time zones. */
#define AUTHOR_CLOCK "clock"                 /* A due time. */
#define AUTHOR_COOLDOWN "quarantine"         /* The contact cooldown. */
#define AUTHOR_CUSTOMER "customer"           /* The customer's page, or their reply. */
#define AUTHOR_POLICY "policy"               /* An escalation step or a route that reassigns the case. */
#define AUTHOR_ROSTER "roster"               /* An absence or a departure. */
#define AUTHOR_SURVEY "survey"               /* A survey response. */

/* No person or group has one of those names as their ID, because their actions would pass for the system's. One that
 * a table gives such an ID gets the replacement. */
typedef struct ReservedId {
        const char *author, *replacement;
} ReservedId;

enum {
        RESERVED_ID_COUNT = 8
};

extern const ReservedId RESERVED_IDS[RESERVED_ID_COUNT];

bool id_is_reserved(Text id);
/* Returns the replacement of a reserved ID, such as "administrator-staff", and any other ID unchanged. */
Text id_avoid_reserved(Text id);
