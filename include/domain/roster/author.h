/* author.h - the names that the system records as an event's author, where it otherwise records a person's ID.
 * They are stored in events and shown by the API, so they must not change. Pure. */
#pragma once

#define AUTHOR_ADMINISTRATOR "administrator" /* A command without --by. */
#define AUTHOR_CALENDAR "calendar"           /* Changed holidays or time zones. */
#define AUTHOR_CLOCK "clock"                 /* A due time. */
#define AUTHOR_COOLDOWN "quarantine"         /* The contact cooldown. */
#define AUTHOR_CUSTOMER "customer"           /* The customer's page, or their reply. */
#define AUTHOR_POLICY "policy"               /* An escalation step or a route that reassigns the case. */
#define AUTHOR_ROSTER "roster"               /* An absence or a departure. */
#define AUTHOR_SURVEY "survey"               /* A survey response. */
