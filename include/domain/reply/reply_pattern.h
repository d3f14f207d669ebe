/* reply_pattern.h - replies that name something: the colleague who is to call, or the commitment that is done. The first
 * sentence has to be the whole pattern, in any of our languages. Pure. */
#pragma once

#include "reply/reply.h"
#include "roster/people.h"
#include "text/phrase.h"

#define REPLY_KEPT_PATTERN PHRASE("Commitment no. %n% is done")

/* The number of the commitment's event; absent: the reply says something else. */
Text reply_kept_event(Text reply, Arena *arena);

/* What stands for "Vera" in "Vera should call"; absent: the reply says something else. */
Text reply_assignee(Text reply, Arena *arena);
/* The one person who has this full name, address, ID or first name. NULL: nobody, several, or it may be the customer. */
const Person *reply_colleague(const Roster *roster, Text name, Text customer, WallTime now, Arena *arena);

/* Is the first sentence the label of this prepared reply? */
bool reply_begins_with(Text reply, ReplyKind kind, Arena *arena);
