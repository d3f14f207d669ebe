/* owners.h - who gets a case, and who when that one is gone. */
#pragma once

#include "txn/subject.h"

/* assignment.c: each makes somebody the event's owner, and says there why */
void event_owner(CaseEvent *event, Party owner);
/* Who it is, or who stands in for them. */
Party owner_cover(Txn *tx, Party owner, CaseEvent *event);
const Person *person_or_stand_in(Txn *tx, Text id); /* they, or the one person who stands in; NULL: they have left */
/* The same, and of a group whose turn it is. */
int owner_choose_member(Txn *tx, const Subject *s, Party *owner, CaseEvent *event) MUST_CHECK;
/* For an event that starts a deadline at event->submitted_at: the owner, or who covers their day off. An owner who is
 * the event's author is at work. May change the subject's scene. */
Party owner_cover_day_off(Txn *tx, Subject *s, Party owner, CaseEvent *event);
/* Counts a new case, or gives it to who has room for it. *ret_waits: nobody has, it is for the morning's list. */
int owner_apply_budget(Txn *tx, const Subject *s, Party *owner, CaseEvent *event, bool *ret_waits) MUST_CHECK;

/* cover.c */
/* Completes an event that changes the owner: the former owner's appointment and commitments go to the new one. */
int follow_ups_hand_over(Txn *tx, const Subject *s, CaseEvent *event) MUST_CHECK;
/* Who inherits the commitments and appointments of leavers in this case; nobody: there are none. */
int follow_ups_heir(Txn *tx, const Case *c, Party *ret) MUST_CHECK;
/* Hands those over, and notifies the delegates of those who are away of what falls due meanwhile. Safe to repeat. */
int follow_ups_cover(Txn *tx) MUST_CHECK;

/* former_owner.c */
/* Completes an event that may change the owner: whoever loses an unclosed case is notified. */
void former_owner_notify(const Txn *tx, const Subject *s, CaseEvent *event);
/* Moves the waiting notices to their recipients' return, after absences have changed. */
int former_owner_notices_reschedule(Txn *tx) MUST_CHECK;

/* handover.c */
/* Has its owner left, are they away, or is `away` back, for whom they stand in? */
bool handover_is_possible(Txn *tx, Text owner, Text away);
/* Who would get it now, and why; nobody: it stays. */
int handover_resolve(Txn *tx, Subject *s, CaseEvent *event, Party *ret) MUST_CHECK;
/* After an event: hands the case over in this transaction if it has stopped waiting for its absent owner. */
void handover_recheck(Txn *tx, const Case *before, const Case *after);
/* Not done: it stays with whom it is, there is nobody better. */
int case_hand_over(Txn *tx, Subject *s, bool *ret_is_done) MUST_CHECK;
/* A ladder that begins with what the customer said then. */
void event_start_escalation(Txn *tx, Subject *s, CaseMode mode, WallTime submitted, CaseEvent *event);

/* reroute.c */
/* Would the same response have gone to somebody else at that severity? */
bool severity_changes_owner(const Txn *tx, const Case *c, Response *r, Severity before, const Routed *routed);
/* If the response has raised the severity, a route that tests it takes the case, and the route's `inform` is alerted. */
int case_reroute(Txn *tx, Subject *s, Response *r, Severity before) MUST_CHECK;
