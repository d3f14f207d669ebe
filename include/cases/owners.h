/* owners.h - who gets a case, and who when that one is gone. */
#pragma once

#include "txn/subject.h"

/* assignment.c: each makes somebody the event's owner, and says there why */
void event_owner(CaseEvent *event, Party owner);
/* Who it is, or who stands in for them. */
Party work_cover(Work *w, Party owner, CaseEvent *event);
const Person *work_person_for(Work *w, Text id); /* they, or the one person who stands in; NULL: they have left */
/* The same, and of a group whose turn it is. */
int work_share(Work *w, Party *owner, CaseEvent *event) MUST_CHECK;
/* Counts a new case, or gives it to who has room for it. *ret_waits: nobody has, it is for the morning's list. */
int work_budget(Work *w, Party *owner, CaseEvent *event, bool *ret_waits) MUST_CHECK;

/* handover.c */
/* Whom a new answer like this one would go to. */
Party work_successor(Work *w, const Subject *s);
/* Has its owner left, are they away, or is `away` back, for whom they stand in? */
bool work_may_hand_over(Work *w, Text owner, Text away);
/* Who would get it now, and why; nobody: it stays. */
int work_heir(Work *w, Subject *s, CaseEvent *event, Party *ret) MUST_CHECK;
/* Not done: it stays with whom it is, there is nobody better. */
int work_hand_over(Work *w, Subject *s, bool *ret_is_done) MUST_CHECK;
/* A message waits for somebody who has left: it goes to whom its rung names today, and the case's events say so. */
int work_redirect(Work *w, Subject *s, const Delivery *row, Text note) MUST_CHECK;
/* Likewise a postscript, to whom the routes name: no ladder would ever speak of it. */
int work_postscript_hand_on(Work *w, Subject *s, const Delivery *row) MUST_CHECK;
/* A ladder that begins with what the customer said then. */
void work_event_start(Work *w, Subject *s, CaseMode mode, WallTime submitted, CaseEvent *event);

/* roster_turn.c */
/* When people, absences or calendars have changed, and when somebody leaves or is back: their cases. */
int work_roster(Work *w) MUST_CHECK;
/* What of that w->config would do, which is not in force yet. */
struct Change;
int work_roster_plan(Work *w, const Config *before, Arena *arena, struct Change *change) MUST_CHECK;
