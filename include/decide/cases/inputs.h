/* inputs.h - answers, and what people have done, become events. */
#pragma once

#include "outbox/customer_address.h"
#include "store/dead_letters.h"
#include "store/responses.h"
#include "txn/subject.h"

/* response.c */
int case_on_response(Txn *tx, Answer *answer) MUST_CHECK;
/* 1: *ret is the case that this live response would join or reopen. 0: it would open a new one. */
int case_find_joined(Txn *tx, const Answer *answer, Case *ret) MUST_CHECK;
int response_skip_duplicate(Txn *tx, Answer *answer); /* it is known already, and nothing is done: 0 */
int dead_letter_record(Txn *tx, DeadLetterRow *row) MUST_CHECK;
/* Their bytes fit into the budget again, as far as that is allowed. */
int dead_letters_trim(Txn *tx) MUST_CHECK;
/* As it is stored, but for its case and its trail. */
ResponseRow response_to_row(Txn *tx, Response *r);

/* update.c */
/* Any answer from a record: it waits, changes one that is known, or is one for case_on_response(). */
int response_ingest(Txn *tx, Answer *answer) MUST_CHECK;
/* Classifies the partial response that has waited longest. 1: done; 0: none is due. */
int response_settle_next(Txn *tx) MUST_CHECK;

/* contact_wish.c */
int contact_wish_record(Txn *tx, const Answer *answer) MUST_CHECK;

/* thanks.c */
int promoter_record(Txn *tx, Answer *answer) MUST_CHECK;

/* action.c */
#define DOOR_REPLY "customer-reply" /* marks a contact that was recorded because the customer replied */
int case_on_action(Txn *tx, Act *act) MUST_CHECK;
/* Stores nothing. If one of the actions would be refused after those before it, it and the first have the reason. */
int case_check_actions(Txn *tx, Act *first) MUST_CHECK;
/* A close that is nobody's act; by and outcome are given. The owner is told why, others that it is closed. */
int case_close(Txn *tx, Subject *s, CaseEvent *event, Message why) MUST_CHECK;
/* Nothing has come of it yet: what had lived in the batch's arena. */
void act_clear(Act *act);
/* "ana" has the id ..." where somebody with this name or address is meant. */
void reopening_resolve(Txn *tx, Subject *s, WallTime asked_at, CaseEvent *event);
int resolve_attempt(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_customer(Txn *tx, Subject *s, Act *act, CaseEvent *event);
int customer_no_resolve(Txn *tx, Subject *s, Text words, CaseEvent *event) MUST_CHECK; /* words: quoted, or absent */
int act_refuse_unknown(const Txn *tx, Act *act, Text given, const char *reason);
int act_refuse_stranger(const Txn *tx, Act *act, Text given);
/* Who hears that a case is over although nobody has closed it: whoever was asked to call. */
int case_notify_end(Txn *tx, Subject *s, CaseEvent *event) MUST_CHECK;

/* conversation.c */
/* How many messages of the customer await an answer, if the answer `undelivered` (0: none) does not count. */
int unanswered_find(const EventRow *newest, int count, int32_t undelivered, const EventRow **ret_first);
Text unanswered_threat(const EventRow *newest, int count, Arena *arena); /* a threat to leave in them; absent: none */
void owner_replace_leaver(Txn *tx, Subject *s); /* only as the recipient of notifications */
/* Makes the customer's event `number` open work, unless an earlier one is. */
void unanswered_begin(Txn *tx, Subject *s, int32_t number, WallTime written_at, CaseEvent *event);
int unread_check(Txn *tx, const Subject *s, Act *act) MUST_CHECK; /* may refuse the action */
int unanswered_settle(Txn *tx, Subject *s, const Act *act, CaseEvent *event) MUST_CHECK; /* sets CaseEvent.answers */
const char *message_refusal(const Txn *tx, const Case *c, AddressState state); /* a phrase; NULL: staff can write */
/* 1: the customer's action is a contact, because it replies to this message by staff. 0: it is not. */
int replied_message_find(Txn *tx, const Subject *s, const Act *act, const CaseEvent **ret) MUST_CHECK;
int resolve_message(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_dismiss(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
/* Warns if the event ends or moves a confirmed appointment, and no message can say so. */
int appointment_change_warn(Txn *tx, Subject *s, Act *act, const CaseEvent *event) MUST_CHECK;
int resolve_consent(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
/* For each message by staff that has not arrived: notifies them, and what it has answered is open work again. */
int messages_undelivered_record(Txn *tx, Subject *s) MUST_CHECK;

/* plans.c */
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

/* help.c */
int resolve_escalate(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_note(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int help_answer(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK; /* ends the requests that it answers */

/* outcome.c */
int outcome_check(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK; /* of a close or an amendment */
int resolve_amend(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
const char *outcome_warning(const Case *c, Outcome outcome); /* what closing leaves open, as a phrase; NULL: nothing */
/* What closing means for the customer, likewise; c is the case before. */
int closing_warning(const Txn *tx, const Case *c, const char **ret) MUST_CHECK;
/* Notifies the manager of a claimed resolution with a commitment beyond resolution.at_most: the customer is not asked until then. */
void outcome_delay_report(Txn *tx, Subject *s, CaseEvent *event);

/* outcome_triggers.c */
/* Adds the manager to those who hear of a doubtful outcome, such as one that overrides the customer's no. */
int outcome_doubt_report(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
void outcome_question(Txn *tx, const Subject *s, CaseEvent *event); /* a commitment is declined */

/* details.c */
const char *detail_parse(ContactDetail detail, Text typed, Arena *arena, Text *ret); /* the problem; NULL: valid */
/* After a correction: a case that was closed as unreachable reopens with a new number or address. */
int correction_reopen(Txn *tx, Subject *s, const CaseEvent *event, Act *act) MUST_CHECK;
int resolve_correct(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
bool correction_is_repeated(const Txn *tx, const Act *act, const CaseEvent *known);
int bounce_record(Txn *tx, Subject *s, CaseEvent *event) MUST_CHECK; /* of an attempt: which number or address is dead */

/* undo.c: fill the event from the circumstances, or refuse the act. */
int resolve_undo(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
int resolve_reopen(Txn *tx, Subject *s, Act *act, CaseEvent *event) MUST_CHECK;
