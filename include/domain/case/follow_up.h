/* follow_up.h - what people are asked about a case beside its ladder: whether a planned call took place, how a
 * conversation ended, whether a promise to the customer was kept.
 *
 * A call and an outcome are asked about once, in working hours. Work with a due time follows overdue.h. work.h says
 * whose each one is.
 * Pure; called before case_step(), which stores what is found here with the event. */
#pragma once

#include "case/ladder.h"

/* Of the event that is being made, which follows the case's last one. */
void follow_up_call(const LadderScene *scene, const Case *c, Text who, WallTime at, Arena *arena, CaseEvent *event);
void follow_up_call_made(const Case *c, Arena *arena, CaseEvent *event); /* ends a plan or appointment that was due */
void follow_up_outcome(const LadderScene *scene, const Case *c, Arena *arena, CaseEvent *event);
/* is_new_to_them: somebody else has promised it; they are told at once. */
void follow_up_commitment(const LadderScene *scene, const Case *c, Party keeper, bool is_new_to_them, Arena *arena,
                          CaseEvent *event);
/* To the event's due_at. */
void follow_up_reschedule(const LadderScene *scene, const Case *c, const FollowUp *f, Arena *arena, CaseEvent *event);
/* An appointment or a commitment gets another keeper, who is notified unless the event is their own or hands
 * the case over to them. */
void follow_up_move(const LadderScene *scene, const FollowUp *f, Party keeper, Arena *arena, CaseEvent *event);
void follow_up_add(CaseEvent *event, FollowUp f, Arena *arena); /* as it is */
/* There is nothing more to ask. */
void follow_up_end(const FollowUp *f, Arena *arena, CaseEvent *event);

/* Those that are due: who is asked, and when again. */
void follow_ups_ask(const LadderScene *scene, const Case *c, Arena *arena, CaseEvent *event);

/* What leads from one list to the other. What both have stays as it is in the first, unless it was rescheduled. */
void follow_ups_restore(FollowUpList from, FollowUpList to, Arena *arena, CaseEvent *event);

/* For reschedule.h: adds those to the event that are due or asked about later than they can be by now. */
void follow_ups_limit(const LadderScene *scene, const Case *c, Arena *arena, CaseEvent *event);
