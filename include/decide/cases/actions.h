/* actions.h - what people have done becomes events. The sources are in daemon/decide/cases/actions. */
#pragma once

#include "txn/subject.h"

/* action.c */
#define DOOR_REPLY "customer-reply" /* marks a contact that was recorded because the customer replied */
#define CASE_COVERED_WARNING PHRASE("the person you chose has a day off, so the case has gone to their delegate")
int case_on_action(Txn *tx, Act *act) MUST_CHECK;
/* Stores nothing. If one of the actions would be refused after those before it, it and the first have the reason. */
int case_check_actions(Txn *tx, Act *first) MUST_CHECK;
/* A close that is nobody's act; by and outcome are given. The owner is told why, others that it is closed. */
int case_close(Txn *tx, Subject *s, CaseEvent *event, Message why) MUST_CHECK;
/* Nothing has come of it yet: what had lived in the batch's arena. */
void act_clear(Act *act);
int resolve_attempt(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
/* Who hears that a case is over although nobody has closed it: whoever was asked to call. */
int case_notify_end(Txn *tx, Subject *s, CaseEvent *event) MUST_CHECK;

/* plans.c */
/* Returns what the author of a referral has to know about its assignee, as a phrase, or NULL. */
const char *referral_warning(const Roster *roster, const CaseEvent *event);
/* "ana" has the id ..." where somebody with this name or address is meant. */
int act_refuse_unknown(const Txn *tx, Act *act, Text given, const char *reason);
int act_refuse_stranger(const Txn *tx, Act *act, Text given);
int resolve_cancel(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_plan(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_appointment(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_commit(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_refer(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_kept(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_reschedule(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_decline(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
/* Whom the next route names that matches and has not had the case yet, else the catch-all. */
int owner_next(Txn *tx, Subject *s, Party *ret) MUST_CHECK;

/* former_owner_call.c */
/* Returns 1 if the call that a former owner reports counts as a contact, 0 if not, or a negative errno. Limits the
 * action to the customer's messages from before the hand-over. */
int former_owner_call_counts(Txn *tx, const Case *c, Act *act) MUST_CHECK;
Act former_owner_call_as_note(const Txn *tx, const Act *call);

/* help.c */
int resolve_escalate(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_note(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
/* Returns 1 if the person can answer the request: the helper, their substitute, another superior of the asker, or
 * anybody who was sent it. Otherwise 0, or a negative errno. */
int help_may_answer(Txn *tx, const Case *c, const FollowUp *request, Text asker, Text person) MUST_CHECK;
int help_answer(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK; /* ends the requests that it answers */

/* help_end.c */
/* After an event: notifies those who had received a request for help that the event ends, unless they know of that. */
int help_end_notify(Txn *tx, Subject *s, const CaseEvent *event, const CaseOutcome *outcome) MUST_CHECK;

/* outcome.c */
int outcome_check(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK; /* of a close or an amendment */
int resolve_amend(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
const char *outcome_warning(const Case *c, Outcome outcome); /* what closing leaves open, as a phrase; NULL: nothing */
/* What closing means for the customer, likewise; c is the case before. */
int closing_warning(const Txn *tx, const Case *c, const char **ret) MUST_CHECK;
/* Notifies the manager of a claimed resolution with a commitment beyond resolution.at_most: the customer is not asked until then. */
void outcome_delay_report(Txn *tx, Subject *s, CaseEvent *event);

/* details.c */
const char *detail_parse(ContactDetail detail, Text typed, Arena *arena, Text *ret); /* the problem; NULL: valid */
/* Asks for the call again after a new phone number or email address. It reopens an unreachable case, and reminds the
 * owner of an open one. Call it once the correction has been applied. */
int correction_resume_call(Txn *tx, Subject *s, const Case *before, const CaseEvent *event, Act *act) MUST_CHECK;
int resolve_correct(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
bool correction_is_repeated(const Txn *tx, const Act *act, const CaseEvent *known);
int bounce_record(Txn *tx, Subject *s, CaseEvent *event) MUST_CHECK; /* of an attempt: which number or address is dead */

/* undo.c: fill the event from the circumstances, or refuse the act. */
int reopening_resolve(Txn *tx, Subject *s, WallTime asked_at, CaseEvent *event) MUST_CHECK;
int resolve_undo(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
/* Returns, by sequence number, which events no longer stand: those that were undone, and the actions that depended on them, such as a
 * closing after a mistaken contact. */
const bool *events_find_undone(const EventRow *newest, int count, Arena *arena);
int resolve_reopen(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
