/* transfer_parts.h - the parts of a transfer. Code outside this folder uses cases/transfer.h instead. */
#pragma once

#include "cases/owners.h"
#include "cases/transfer.h"

/* assignment.c: each function may replace the owner, and records the result and its reason in the event. */
void choice_add(const Txn *tx, CaseEvent *event, Text more); /* one more reason, for `why` */
/* A deadline that the event resumes keeps its end, even if the owner or the calendar has changed. */
bool deadline_resumes(const Case *c, const CaseEvent *event);
/* Returns the deadline that the event starts for the scene's owner, or else the one that the case has. */
WallTime deadline_for(const LadderScene *scene, const Case *c, const CaseEvent *event);
/* Returns the owner, or their substitute if they are away. */
Party owner_cover(Txn *tx, Party owner, CaseEvent *event);
/* Replaces a group with the member whose turn it is, unless its members claim their cases. */
int owner_choose_member(Txn *tx, const Subject *s, Party *owner, CaseEvent *event) MUST_CHECK;
/* Returns the owner, or their delegate if a day off leaves too little time before the deadline. An owner who is the
 * event's author is at work. */
Party owner_cover_day_off(Txn *tx, const Subject *s, Party owner, CaseEvent *event);
/* Counts a new case, or gives it to somebody who has room for it. Sets *ret_waits if nobody has. */
int owner_apply_budget(Txn *tx, const Subject *s, Party *owner, CaseEvent *event, bool *ret_waits) MUST_CHECK;

/* duty_cover.c */
/* Gives t->to their own shift of duty, if they have enough time before the deadline only with it. Whoever staff have
 * chosen also gets a shift that is running. Returns 1 if it has given one. */
int owner_keep_on_own_duty(Txn *tx, const Subject *s, bool is_staffs_choice, CaseTransfer *t,
                           CaseEvent *event) MUST_CHECK;
/* If t->to has too little time before the deadline, gives them their shift of duty or, if may_replace, gives the case to
 * somebody on duty who has more. Returns 1 if it has done either. */
int owner_cover_by_duty(Txn *tx, const Subject *s, bool may_replace, CaseTransfer *t, CaseEvent *event) MUST_CHECK;

/* work_transfer.c */
/* Completes an event that changes the owner: the former owner's items move or end, as their kind says. */
int work_move_with_case(Txn *tx, const Subject *s, CaseEvent *event) MUST_CHECK;
/* Tells the new owner of a customer's message that awaits a reply, which follows the case in any event. */
void reply_announce(const Txn *tx, const Subject *s, CaseEvent *event);

/* former_owner.c */
/* Notifies whoever loses an unclosed case by this event. */
void former_owner_notify(const Txn *tx, const Subject *s, CaseEvent *event);
/* Notifies whoever would have got the case, if the event gives it to somebody on duty. */
void usual_owner_notify(const Txn *tx, const Subject *s, CaseEvent *event);
