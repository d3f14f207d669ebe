/* owners.h - finds out when a case needs another owner, and who that should be. cases/transfer.h makes the change. */
#pragma once

#include "txn/subject.h"

/* assignment.c */
void event_owner(CaseEvent *event, Party owner);
/* Gives the event's owner the case's shift, if that is their group's and they have none of their own. */
void event_inherit_shift(const Txn *tx, const Case *c, CaseEvent *event);
/* Returns the party, or their substitute for new work if they are away. */
Party party_or_substitute(Txn *tx, Party party);
const Person *person_or_stand_in(Txn *tx, Text id); /* they, or the one person who stands in; NULL: they have left */

/* former_owner.c */
/* Moves the waiting notices of a lost case to their recipients' return, after absences have changed. */
int former_owner_notices_reschedule(Txn *tx) MUST_CHECK;

/* handover.c */
/* Returns the owner with this ID or, if they have left, whom the routes name for the subject. */
Party owner_or_successor(Txn *tx, const Subject *s, Text id);
/* Has its owner left, are they away, or is `away` back, for whom they stand in? */
bool handover_is_possible(Txn *tx, Text owner, Text away);
/* Who would get it now, and why; nobody: it stays. */
int handover_resolve(Txn *tx, Subject *s, CaseEvent *event, Party *ret) MUST_CHECK;
/* After an event: hands the case over in this transaction if it has stopped waiting for its absent owner. */
void handover_recheck(Txn *tx, const Case *before, const Case *after);
/* Not done: it stays with whom it is, there is nobody better. */
int case_hand_over(Txn *tx, Subject *s, bool *ret_is_done) MUST_CHECK;
/* Starts the escalation of a case that had none, for its owner or their substitute. */
int event_restart_escalation(Txn *tx, Subject *s, Party owner, WallTime submitted, CaseEvent *event) MUST_CHECK;
/* A ladder that begins with what the customer said then. */
void event_start_escalation(Txn *tx, Subject *s, CaseMode mode, WallTime submitted, CaseEvent *event);

/* reroute.c */
/* Would the same response have gone to somebody else at that severity? */
bool severity_changes_owner(const Txn *tx, const Case *c, Response *r, Severity before, const Routed *routed);
/* If the response has raised the severity, a route that tests it takes the case, and the route's `inform` is alerted. */
int case_reroute(Txn *tx, Subject *s, Response *r, Severity before) MUST_CHECK;
