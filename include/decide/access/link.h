/* link.h - decides what access a signed link, reply address or chat button gives. It proves who its holder is, and
 * the rights follow from their part in the case now. In addition to what access_decide() allows, a case opens to
 * whoever has work in it or stands in for such a person, to those whom a route informs or a step names, and to the
 * owner of a drill.
 * Errors:  negative errno from the store.
 * Called:  on a reader connection. */
#pragma once

#include "access/access.h"
#include "case/work.h"
#include "deliver/link.h"
#include "txn/subject.h"

/* Returns principal_of_person(), extended by the teams of the absent managers for whom the person stands in now. */
Principal principal_at_work(Session *session, Text id, WallTime now);

/* Returns whether the principal has one of these items, or is a manager of its assignee. */
bool principal_has_part_in_work(const Principal *p, WorkList list);

/* Gives a person the owner's rights in this case if they substitute for the owner now and were sent work in it, or if
 * the customer's message waits for their reply. Only the latter applies to a personal token, and neither
 * to a team link. */
int principal_add_cover(Session *session, const Case *c, Arena *arena, Principal *p) MUST_CHECK;

/* Returns the person's current role in the case. RECIPIENT_INFORM means that they have none, and may not see the
 * customer's words. */
RecipientKind access_role(const Subject *s, Text person);
/* Returns whether this person has to reply to a message from the customer. They may then read the whole history,
 * even as a former owner. */
bool access_has_to_answer(const Subject *s, Text person);

typedef struct CaseLink {
        const Principal *holder;
        const Case *c;
        RecipientKind role; /* from access_role() */
} CaseLink;

/* Sets *ret to whether the holder has a part in the case now; if not, they may only learn who has it. Returns -ENOENT
 * for a shadow or control case, which no link opens. */
int access_link_opens(Session *session, const CaseLink *link, Arena *arena, bool *ret) MUST_CHECK;
/* Returns 1 if the person has owned the case or was sent work in it, 0 if not, or a negative errno. They may have
 * spoken to the customer, and can report that after their rights have ended. */
int access_had_work(Store *store, int64_t number, Text person, Arena *arena) MUST_CHECK;
/* For a person who is signed in and presents no link. Returns -ENOENT if there is no such case, or if they could have
 * no link to it. */
int access_check_without_link(Session *session, const Principal *p, int64_t number, Arena *arena) MUST_CHECK;
/* Sets *ret to the sequence of the event that took the case from the link's holder, or to INT32_MAX if they may see
 * all events. They may see that this event happened, but not its note, nor what others wrote later. */
int access_history_end(Store *store, const CaseLink *link, Arena *arena, int32_t *ret) MUST_CHECK;

/* Returns the principal for the holder of a team link who claims to be `actor`. Unless `actor` belongs to the
 * channel, the principal can only read. */
Principal principal_of_team_link(const Config *config, const Link *link, Text actor, WallTime now);
/* Restricts a principal from principal_of_team_link() unless the case has belonged to people of the channel ever since
 * the link's message. The link then opens the case only while the work or role for which that message was sent lasts,
 * no further than its recipient's personal link would, and not at all once the recipient has left the channel. */
int access_team_narrow(Session *session, const Link *link, Arena *arena, Principal *p) MUST_CHECK;
