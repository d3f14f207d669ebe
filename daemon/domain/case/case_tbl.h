/* case_tbl.h - the whole behaviour of a case on one page: state x event -> what is done, next state.
 * Every cell is written, also the dull ones; a missing one does not compile (the count), nor does a double one
 * (-Woverride-init). The drawing stands in case.h. A REJECT reopens a contacted case, so that it outlasts an undo of the close. */
#pragma once

#include "text/phrase.h"

/*        verb     function      description; no function: nothing is done */
#define CASE_VERBS(X)                                                                                          \
        X(START,   verb_start,   "start escalation")                                                           \
        X(JOIN,    verb_join,    "add the response")                                                           \
        X(AGAIN,   verb_again,   "reopen, unless the response predates the contact")                           \
        X(FOLLOW,  verb_follow,  "apply the edited response")                                                  \
        X(CLIMB,   verb_climb,   "run the next escalation step")                                               \
        X(PAUSE,   verb_pause,   "pause escalation")                                                           \
        X(REACH,   verb_reach,   "stop escalation")                                                            \
        X(NOTE,    verb_note,    "add to the history")                                                         \
        X(TRACK,   verb_note,    "remind of the commitment")                                                   \
        X(SETTLE,  verb_note,    "update the commitment")                                                      \
        X(ENTER,   verb_note,    "ask later whether it took place")                                            \
        X(TAKE,    verb_take,    "take over")                                                                  \
        X(GIVE,    verb_give,    "hand over")                                                                  \
        X(END,     verb_end,     "close")                                                                      \
        X(BACK,    verb_back,    "revert the action")                                                          \
        X(GO_ON,   verb_go_on,   "restart escalation")                                                         \
        X(WAIT,    verb_wait,    "defer escalation")                                                           \
        X(HELP,    verb_help,    "request help from the next level")                                           \
        X(ASK,     verb_ask,     "send due reminders")                                                         \
        X(CORRECT, verb_correct, "use the corrected contact details")                                          \
        X(AMEND,   verb_amend,   "correct the outcome, cause and amount")                                      \
        X(CONFIRM, verb_confirm, "count the recovery as confirmed")                                            \
        X(OBJECT,  verb_object,  "reopen, or join the customer's other unclosed case")                         \
        X(ADOPT,   verb_object,  "take over a no from the customer's earlier case")                            \
        X(RESUME,  verb_resume,  "resume escalation")                                                          \
        X(ANSWER,  verb_answer,  "add to the history, if it answers the customer or is the earliest contact")  \
        X(FORGET,  verb_forget,  "erase the customer, permanently")                                            \
        X(REFUSE,  NULL,         "refuse")

/*        state      event        verb    next state reason, where it is refused */
#define CASE_CELLS(X)                                                                               \
        X(NEW,       FLAGGED,     START,  OPEN,      NULL)                                          \
        X(NEW,       CHANGED,     REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       DUE,         REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       ATTEMPT,     REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       CONTACT,     REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       CLAIM,       REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       ASSIGN,      REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       CLOSE,       REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       FORGET,      REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       UNDO,        REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       REOPEN,      REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       PLAN,        REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       APPOINTMENT, REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       COMMIT,      REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       REFER,       REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       KEPT,        REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       ESCALATE,    REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       CORRECT,     REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       RESCHEDULE,  REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       DECLINE,     REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       AMEND,       REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       PREFER,      REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       CONFIRM,     REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       REJECT,      REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       MESSAGE,     REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       UNDELIVERED, REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       DISMISS,     REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       CANCEL,      REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       UNSUBSCRIBE, REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       UNBLOCK,     REFUSE, NEW,       "there is no such case")                       \
        X(NEW,       NOTE,        REFUSE, NEW,       "there is no such case")                       \
        X(OPEN,      FLAGGED,     JOIN,   OPEN,      NULL)                                          \
        X(OPEN,      CHANGED,     FOLLOW, OPEN,      NULL)                                          \
        X(OPEN,      DUE,         CLIMB,  OPEN,      NULL)                                          \
        X(OPEN,      ATTEMPT,     PAUSE,  OPEN,      NULL)                                          \
        X(OPEN,      CONTACT,     REACH,  CONTACTED, NULL)                                          \
        X(OPEN,      CLAIM,       TAKE,   OPEN,      NULL)                                          \
        X(OPEN,      ASSIGN,      GIVE,   OPEN,      NULL)                                          \
        X(OPEN,      CLOSE,       END,    CLOSED,    NULL)                                          \
        X(OPEN,      FORGET,      FORGET, CLOSED,    NULL)                                          \
        X(OPEN,      UNDO,        BACK,   OPEN,      NULL)                                          \
        X(OPEN,      REOPEN,      REFUSE, OPEN,      "the case is already open")                    \
        X(OPEN,      PLAN,        WAIT,   OPEN,      NULL)                                          \
        X(OPEN,      APPOINTMENT, WAIT,   OPEN,      NULL)                                          \
        X(OPEN,      COMMIT,      TRACK,  OPEN,      NULL)                                          \
        X(OPEN,      REFER,       TRACK,  OPEN,      NULL)                                          \
        X(OPEN,      KEPT,        SETTLE, OPEN,      NULL)                                          \
        X(OPEN,      ESCALATE,    HELP,   OPEN,      NULL)                                          \
        X(OPEN,      CORRECT,     CORRECT, OPEN,      NULL)                                         \
        X(OPEN,      RESCHEDULE,  SETTLE, OPEN,      NULL)                                          \
        X(OPEN,      DECLINE,     SETTLE, OPEN,      NULL)                                          \
        X(OPEN,      AMEND,       REFUSE, OPEN,      PHRASE("the case is not closed"))              \
        X(OPEN,      PREFER,      NOTE,   OPEN,      NULL)                                          \
        X(OPEN,      CONFIRM,     REFUSE, OPEN,      PHRASE("the case is not closed"))              \
        X(OPEN,      REJECT,      ADOPT,  OPEN,      NULL)                                          \
        X(OPEN,      MESSAGE,     PAUSE,  OPEN,      NULL)                                          \
        X(OPEN,      UNDELIVERED, NOTE,   OPEN,      NULL)                                          \
        X(OPEN,      DISMISS,     NOTE,   OPEN,      NULL)                                          \
        X(OPEN,      CANCEL,      RESUME, OPEN,      NULL)                                          \
        X(OPEN,      UNSUBSCRIBE, NOTE,   OPEN,      NULL)                                          \
        X(OPEN,      UNBLOCK,     NOTE,   OPEN,      NULL)                                          \
        X(OPEN,      NOTE,        NOTE,   OPEN,      NULL)                                          \
        X(CONTACTED, FLAGGED,     AGAIN,  OPEN,      NULL)                                          \
        X(CONTACTED, CHANGED,     FOLLOW, CONTACTED, NULL)                                          \
        X(CONTACTED, DUE,         ASK,    CONTACTED, NULL)                                          \
        X(CONTACTED, ATTEMPT,     NOTE,   CONTACTED, NULL)                                          \
        X(CONTACTED, CONTACT,     NOTE,   CONTACTED, NULL)                                          \
        X(CONTACTED, CLAIM,       REFUSE, CONTACTED, PHRASE("the customer has already been contacted"))       \
        X(CONTACTED, ASSIGN,      GIVE,   CONTACTED, NULL)                                          \
        X(CONTACTED, CLOSE,       END,    CLOSED,    NULL)                                          \
        X(CONTACTED, FORGET,      FORGET, CLOSED,    NULL)                                          \
        X(CONTACTED, UNDO,        BACK,   OPEN,      NULL)                                          \
        X(CONTACTED, REOPEN,      GO_ON,  OPEN,      NULL)                                          \
        X(CONTACTED, PLAN,        ENTER,  CONTACTED, NULL)                                          \
        X(CONTACTED, APPOINTMENT, ENTER,  CONTACTED, NULL)                                          \
        X(CONTACTED, COMMIT,      TRACK,  CONTACTED, NULL)                                          \
        X(CONTACTED, REFER,       TRACK,  CONTACTED, NULL)                                          \
        X(CONTACTED, KEPT,        SETTLE, CONTACTED, NULL)                                          \
        X(CONTACTED, ESCALATE,    HELP,   CONTACTED, NULL)                                          \
        X(CONTACTED, CORRECT,     CORRECT, CONTACTED, NULL)                                         \
        X(CONTACTED, RESCHEDULE,  SETTLE, CONTACTED, NULL)                                          \
        X(CONTACTED, DECLINE,     SETTLE, CONTACTED, NULL)                                          \
        X(CONTACTED, AMEND,       REFUSE, CONTACTED, PHRASE("the case is not closed"))              \
        X(CONTACTED, PREFER,      REFUSE, CONTACTED, PHRASE("the customer has already been contacted"))\
        X(CONTACTED, CONFIRM,     REFUSE, CONTACTED, PHRASE("the case is not closed"))              \
        X(CONTACTED, REJECT,      GO_ON,  OPEN,      NULL)                                          \
        X(CONTACTED, MESSAGE,     NOTE,   CONTACTED, NULL)                                          \
        X(CONTACTED, UNDELIVERED, NOTE,   CONTACTED, NULL)                                          \
        X(CONTACTED, DISMISS,     NOTE,   CONTACTED, NULL)                                          \
        X(CONTACTED, CANCEL,      NOTE,   CONTACTED, NULL)                                          \
        X(CONTACTED, UNSUBSCRIBE, NOTE,   CONTACTED, NULL)                                          \
        X(CONTACTED, UNBLOCK,     NOTE,   CONTACTED, NULL)                                          \
        X(CONTACTED, NOTE,        NOTE,   CONTACTED, NULL)                                          \
        X(CLOSED,    FLAGGED,     AGAIN,  OPEN,      NULL)                                          \
        X(CLOSED,    CHANGED,     FOLLOW, CLOSED,    NULL)                                          \
        X(CLOSED,    DUE,         ASK,    CLOSED,    NULL)                                          \
        X(CLOSED,    ATTEMPT,     ANSWER, CLOSED,    NULL)                                          \
        X(CLOSED,    CONTACT,     ANSWER, CLOSED,    NULL)                                          \
        X(CLOSED,    CLAIM,       REFUSE, CLOSED,    PHRASE("the case is closed"))                          \
        X(CLOSED,    ASSIGN,      REFUSE, CLOSED,    PHRASE("the case is closed"))                          \
        X(CLOSED,    CLOSE,       REFUSE, CLOSED,    "the case is already closed")                  \
        X(CLOSED,    FORGET,      FORGET, CLOSED,    NULL)                                          \
        X(CLOSED,    UNDO,        BACK,   OPEN,      NULL)                                          \
        X(CLOSED,    REOPEN,      GO_ON,  OPEN,      NULL)                                          \
        X(CLOSED,    PLAN,        REFUSE, CLOSED,    PHRASE("the case is closed"))                          \
        X(CLOSED,    APPOINTMENT, REFUSE, CLOSED,    PHRASE("the case is closed"))                          \
        X(CLOSED,    COMMIT,      TRACK,  CLOSED,    NULL)                                          \
        X(CLOSED,    REFER,       TRACK,  CLOSED,    NULL)                                          \
        X(CLOSED,    KEPT,        SETTLE, CLOSED,    NULL)                                          \
        X(CLOSED,    ESCALATE,    REFUSE, CLOSED,    PHRASE("the case is closed"))                          \
        X(CLOSED,    CORRECT,     CORRECT, CLOSED,    NULL)                                         \
        X(CLOSED,    RESCHEDULE,  SETTLE, CLOSED,    NULL)                                          \
        X(CLOSED,    DECLINE,     SETTLE, CLOSED,    NULL)                                          \
        X(CLOSED,    AMEND,       AMEND,  CLOSED,    NULL)                                          \
        X(CLOSED,    PREFER,      REFUSE, CLOSED,    PHRASE("the case is closed"))                  \
        X(CLOSED,    CONFIRM,     CONFIRM, CLOSED,    NULL)                                         \
        X(CLOSED,    REJECT,      OBJECT, OPEN,      NULL)                                          \
        X(CLOSED,    MESSAGE,     NOTE,   CLOSED,    NULL)                                          \
        X(CLOSED,    UNDELIVERED, NOTE,   CLOSED,    NULL)                                          \
        X(CLOSED,    DISMISS,     NOTE,   CLOSED,    NULL)                                          \
        X(CLOSED,    CANCEL,      REFUSE, CLOSED,    PHRASE("the case is closed"))                  \
        X(CLOSED,    UNSUBSCRIBE, NOTE,   CLOSED,    NULL)                                          \
        X(CLOSED,    UNBLOCK,     NOTE,   CLOSED,    NULL)                                          \
        X(CLOSED,    NOTE,        NOTE,   CLOSED,    NULL)
