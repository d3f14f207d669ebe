/* deciding.h - an event of a case is stored, with all that follows from it. */
#pragma once

#include "txn/subject.h"

/* case_write.c */
/* Stores what case_step() decided. */
int work_decide(Work *w, Subject *s, CaseEvent *event, CaseOutcome *ret) MUST_CHECK;
/* The clock's decision about an open case; `more` are steps that it owes besides those that wait. */
int work_decide_due(Work *w, Subject *s, Text by, Text note, StepList more) MUST_CHECK;
/* Has its owner been told? */
int work_alert(Work *w, const Case *c, AlertState *ret, WallTime *ret_told_at) MUST_CHECK;

/* ladder_turn.c */
int work_due(Work *w, int64_t case_number) MUST_CHECK;
/* The case and what its ladder will say until then. */
int work_forecast(Work *w, const Subject *s, WallTime until, size_t max, Arena *arena, CaseOutlook *ret) MUST_CHECK;

/* postscript.c: what follows for a case although nobody has done anything with it */
/* The owner hears a postscript: once an hour, unless it is urgent, and not what an alert is still to say. */
int work_postscript(Work *w, const Subject *s, Message message, bool is_urgent, StepList *ret) MUST_CHECK;
/* It is open again, with an alert, as for an answer that was given then. */
int work_go_on(Work *w, Subject *s, Text by, WallTime submitted) MUST_CHECK;

/* quarantine.c */
/* An open case needs no call for that reason. */
int work_spare(Work *w, Subject *s, int64_t reached_in) MUST_CHECK;
/* A person's act has changed a case: what follows for the customer's others. */
int work_quarantine(Work *w, const Act *act) MUST_CHECK;

/* measuring.c */
/* What the figures have to know of this moment goes into the event. */
int work_measure(Work *w, const Subject *s, CaseEvent *event) MUST_CHECK;
int work_second_score(Work *w, const Answer *answer) MUST_CHECK; /* once it is known whether it is a new one */

/* following.c */
int work_follow_begin(Work *w, const Subject *s, const CaseEvent *flagged, Party routed) MUST_CHECK;
int work_follow_answer(Work *w, const Answer *answer) MUST_CHECK; /* any, also a satisfied one */
int work_follow_event(Work *w, const Case *next, const CaseEvent *event) MUST_CHECK;

/* confirmation.c */
int work_sample(Work *w, const Case *before, const Case *c) MUST_CHECK; /* after any step */
int work_confirm(Work *w, const Answer *answer) MUST_CHECK;             /* any answer */
