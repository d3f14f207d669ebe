/* graph.h - the Microsoft Graph back end of the mail reader: lists new messages oldest first, fetches their MIME and
 * marks them as read.
 * Errors:  false, with the fault in the reader's session.
 * Source:  Microsoft Graph v1.0: list, get, update and delete message; throttling.
 * Called:  from a thread that may wait. */
#pragma once

#include "reader.h"

/* Marks the previously processed message as read, or deletes it, and then fetches the next message. */
bool graph_step(MailReader *r, Arena *scratch);
/* Marks the processed message r->taken as read, or deletes it if the inbox is configured to. */
bool graph_mark_taken(MailReader *r, Arena *scratch);
/* Checks read and write access without changing a message. */
bool graph_probe(MailReader *r, Arena *scratch);
