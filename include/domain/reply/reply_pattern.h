/* reply_pattern.h - recognises replies that name the colleague who should call, or the commitment that is done. The
 * reply's first sentence must match a pattern exactly, in any supported language. Pure. */
#pragma once

#include "reply/reply.h"
#include "roster/people.h"
#include "text/phrase.h"

#define REPLY_KEPT_PATTERN PHRASE("Commitment no. %n% is done")

/* Returns the event number from a reply that matches REPLY_KEPT_PATTERN, or an absent text for any other reply. */
Text reply_kept_event(Text reply, Arena *arena);

/* Returns the name from a reply such as "Vera should call" or "Assign to Vera", or an absent text for any other
 * reply. */
Text reply_assignee(Text reply, Arena *arena);
/* Finds the person with this full name, email address, ID or first name. Returns NULL if nobody or several people
 * match, or if the name could also mean the customer. */
const Person *reply_colleague(const Roster *roster, Text name, Text customer, WallTime now, Arena *arena);

/* Returns whether the reply's first sentence is the label of the one-tap reply of this kind. */
bool reply_begins_with(Text reply, ReplyKind kind, Arena *arena);
