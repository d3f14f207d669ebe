/* link.h - what a signed link, reply address or chat button opens. Beyond what access_decide() gives its holder, it opens its
 * case to whoever is involved in it: stand-ins, people who were asked for help or informed, and the owner of a drill.
 * Errors:  those of the store.
 * Called:  on a reader connection. */
#pragma once

#include "access/access.h"
#include "deliver/link.h"
#include "txn/subject.h"

/* principal_of_person(), with the teams of the absent managers whose delegate the person is now. */
Principal principal_at_work(Session *session, Text id, WallTime now);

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
/* For a person who is signed in and has no link: the sequence of the best link that they have, or could get from a page.
 * -ENOENT: there is no such case, or they never had anything to do with it. */
int access_own_sequence(Session *session, const Principal *p, int64_t number, Arena *arena, int32_t *ret) MUST_CHECK;
/* The last event that the holder may see; INT32_MAX: all of them. */
int access_history_end(Store *store, const CaseLink *link, Arena *arena, int32_t *ret) MUST_CHECK;

/* The holder of a team link, who says that they are `actor`. Unless that is one of the channel's people, they can only read. */
Principal principal_of_team(const Config *config, const Link *link, Text actor, WallTime now);
/* Narrows that principal if the case's owner is outside the channel: the link then opens no more than its recipient's own
 * link would, and nothing once the recipient has left the channel. */
int access_team_narrow(Session *session, const Link *link, Arena *arena, Principal *p) MUST_CHECK;
