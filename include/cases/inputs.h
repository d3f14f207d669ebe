/* inputs.h - answers, and what people have done, become events. */
#pragma once

#include "txn/subject.h"

/* answer.c */
int work_answer(Work *w, Answer *answer) MUST_CHECK;
int work_repeat(Work *w, Answer *answer); /* it is known already, and nothing is done: 0 */
int work_dead(Work *w, DeadLetterRow *row) MUST_CHECK;
/* Their bytes fit into the budget again, as far as that is allowed. */
int work_letters_trim(Work *w) MUST_CHECK;
/* As it is stored, but for its case and its trail. */
ResponseRow work_response_row(Work *w, Response *r);

/* grow.c */
/* Any answer from a record: it waits, changes one that is known, or is one for work_answer(). */
int work_grow(Work *w, Answer *answer) MUST_CHECK;
/* Those that have waited long enough. */
int work_settle(Work *w) MUST_CHECK;

/* thanks.c */
int work_promoter(Work *w, Answer *answer) MUST_CHECK;

/* act.c */
int work_act(Work *w, Act *act) MUST_CHECK;
/* A close that is nobody's act; by and outcome are given. The owner is told why, others that it is closed. */
int work_close(Work *w, Subject *s, CaseEvent *event, Message why) MUST_CHECK;
/* Nothing has come of it yet: what had lived in the batch's arena. */
void act_clear(Act *act);
/* "ana" has the id ..." where somebody with this name or address is meant. */
int act_refuse_stranger(const Work *w, Act *act, Text given);
/* Who hears that a case is over although nobody has closed it: whoever was asked to call. */
int work_tell_over(Work *w, Subject *s, CaseEvent *event) MUST_CHECK;

/* plans.c */
int resolve_plan(Work *w, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_appointment(Work *w, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_commit(Work *w, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_refer(Work *w, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_kept(Work *w, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_escalate(Work *w, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
/* Whom the next route names that matches and has not had the case yet, else the catch-all. */
int work_next_owner(Work *w, Subject *s, Party *ret) MUST_CHECK;

/* undo.c: fill the event from the circumstances, or refuse the act. */
int resolve_undo(Work *w, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_reopen(Work *w, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
