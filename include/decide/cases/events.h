/* events.h - an event of a case is stored, with all that follows from it. */
#pragma once

#include "cases/outlook.h"
#include "txn/subject.h"

/* apply.c */
/* Stores what case_step() decided. */
int case_apply(Txn *tx, Subject *s, CaseEvent *event, CaseOutcome *ret) MUST_CHECK;
/* The clock's decision about an open case; `more` are steps that it owes besides those that wait. */
int case_apply_due(Txn *tx, Subject *s, Text by, Text note, StepList more) MUST_CHECK;
/* Has its owner been told? */
int case_alert_state(Txn *tx, const Case *c, AlertState *ret, WallTime *ret_told_at) MUST_CHECK;

/* kept_work.c */
/* Finds the resolution deadline that the commitments and appointments kept since the contact justify, also by this event.
 * It is never later than the present deadline; unset: there are none. */
int kept_work_until(Txn *tx, const Subject *s, const CaseEvent *event, WallTime *ret) MUST_CHECK;

/* escalation.c */
int case_on_timer(Txn *tx, int64_t case_number) MUST_CHECK;
/* The case and what its ladder will say until then. */
int case_forecast(Txn *tx, const Subject *s, WallTime until, size_t max, Arena *arena, CaseOutlook *ret) MUST_CHECK;

/* postscript.c: what follows for a case although nobody has done anything with it */
/* The owner hears a postscript: once an hour, unless it is urgent, and not what an alert is still to say. */
int case_postscript(Txn *tx, const Subject *s, Message message, bool is_urgent, StepList *ret) MUST_CHECK;
/* It is open again, with an alert, as for an answer that was given then. */
int case_reopen(Txn *tx, Subject *s, Text by, WallTime submitted) MUST_CHECK;

/* If the rule's policy is stricter than the case's, the event and the subject change to it. */
void policy_tighten(Subject *s, const Rule *rule, CaseEvent *event);
/* The steps of an open case whose policy the event changes, for a response that was given or edited then. */
int escalation_replan(Txn *tx, Subject *s, WallTime submitted, CaseEvent *event) MUST_CHECK;

/* cooldown.c */
/* An open case needs no call for that reason. */
int cooldown_close(Txn *tx, Subject *s, int64_t reached_in) MUST_CHECK;
/* A person's act has changed a case: what follows for the customer's others. */
int cooldown_on_action(Txn *tx, const Act *act) MUST_CHECK;

/* measuring.c */
/* What the figures have to know of this moment goes into the event. */
int case_measure(Txn *tx, const Subject *s, CaseEvent *event) MUST_CHECK;
int second_score_record(Txn *tx, Response *r) MUST_CHECK; /* of a new response */

/* following.c */
int cohort_add(Txn *tx, const Subject *s, const CaseEvent *flagged, Party routed) MUST_CHECK;
int cohort_on_response(Txn *tx, const KeptResponse *kept, const CaseResult *result) MUST_CHECK; /* any, also a satisfied one */
int cohort_on_event(Txn *tx, const Case *before, const Case *next, const CaseEvent *event) MUST_CHECK;

/* confirmation.c */
int confirmation_sample(Txn *tx, const Case *before, const Case *c) MUST_CHECK; /* after any step */
int confirmation_record(Txn *tx, Response *r) MUST_CHECK;                      /* any answer */

/* tallies.c */
int tallies_store(Txn *tx, TallyList list) MUST_CHECK; /* skips those without a name */
int tally_cause(Txn *tx, const Case *before, const Case *next) MUST_CHECK;
