/* link.h - what a signed link, reply address or chat button opens. Beyond what access_decide() gives its holder, it opens its
 * case to whoever is involved in it: stand-ins, people who were asked for help or informed, and the owner of a drill.
 * Errors:  those of the store.
 * Called:  on a reader connection. */
#pragma once

#include "access/access.h"
#include "txn/subject.h"

/* Why the case concerns the person today. RECIPIENT_INFORM: it does not, and they are not shown the customer's words. */
RecipientKind access_role(const Subject *s, Text person);
/* A message from the customer waits for this person, who may therefore read the whole history, even as a former owner. */
bool access_has_to_answer(const Subject *s, Text person);

typedef struct CaseLink {
        const Principal *holder;
        const Case *c;
        RecipientKind role; /* from access_role() */
        int64_t sequence;   /* of the case when the link was issued */
} CaseLink;

/* *ret false: the case has moved on to somebody else. -ENOENT: no link opens a shadow or control case. */
int access_link_opens(Store *store, const CaseLink *link, Arena *arena, bool *ret) MUST_CHECK;
/* The last event that the holder may see; INT32_MAX: all of them. */
int access_history_end(Store *store, const CaseLink *link, Arena *arena, int32_t *ret) MUST_CHECK;
