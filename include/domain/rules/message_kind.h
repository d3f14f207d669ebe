/* message_kind.h - the kinds of notification and their properties.
 * A new kind needs a row at the end of MESSAGE_KINDS, because the numbers are stored, and a file in conf/templates. */
#pragma once

#include "base/text.h"

/* The kinds of grouped notification. Alerts are grouped separately, so that reminders never delay a new alert. The
 * numbers are stored. */
typedef enum ListKind {
        LIST_OF_ALERTS,
        LIST_OF_UPDATES, /* reminders, escalations, news */
        LIST_OF_WAITING, /* This list and the next are sent each morning. */
        LIST_OF_TOO_OLD,
        LIST_OF_THANKS, /* Sent on the first morning of the week. */
        LIST_OF_COMMITMENTS, /* The overdue commitments of a manager's team, sent each morning. */
        LIST_OF_REVIEWS,     /* Sent each morning. */
        LIST_OF_SUMMARY,     /* Sent each morning; see case/daily_summary.h. */
        LIST_KIND_MAX,  /* As MessageKind.list, this means that the message is never grouped. */
} ListKind;

typedef enum MessageProperty {
        KIND_ASKS_FOR_CALL = 1 << 0,      /* asks the owner to call */
        KIND_ASKS_FOR_RESULT = 1 << 1,    /* asks the owner what has happened */
        KIND_ASKS_ANY_RECIPIENT = 1 << 2, /* recipients other than the owner are asked to act too, and see the customer's data */
        KIND_IS_NEWS = 1 << 3,            /* stays true when the case changes, so a chat's copy is not edited */
        KIND_FOR_ROOMS = 1 << 4,          /* may go to a shared chat room, with the template NAME.shared.mustache */
        KIND_FOR_CUSTOMER = 1 << 5,       /* see outbox/customer.h */
        /* The message is about no case. Its occurrence is the number of its list, response or digest, and its
         * sequence is the number of its improvement. */
        KIND_NO_CASE = 1 << 6,
        KIND_SHOWS_NOTE = 1 << 7,         /* the delivery's note is text for the recipient, even if there is a case */
        KIND_HAS_HEADLINE = 1 << 8,       /* the note's first line is the title */
        KIND_OF_FOLLOW_UP = 1 << 9,       /* the occurrence is the number of a follow-up */
        KIND_OF_COMMITMENT = 1 << 10,
        KIND_IS_POSTSCRIPT = 1 << 11,     /* reports a later response that needs no call; sent in any state of the case */
        KIND_OUTLASTS_CONTACT = 1 << 12,  /* stays queued after a contact, a closing or a reassignment */
        KIND_IS_PRIVATE = 1 << 13,        /* never goes to a team channel */
        KIND_FOR_TEAMS = 1 << 14,         /* may go to a team channel; other kinds do so only if no private channel works */
        KIND_OF_RESPONSE = 1 << 15,       /* shows a response that has no case */
        KIND_IS_RELISTED = 1 << 16,       /* if delivery fails, it goes on the next list, as no escalation would follow */
} MessageProperty;

typedef struct MessageKind {
        const char *name;        /* The kind's name in policies, JSON and template files. */
        const char *description; /* The description that administrators see. */
        const char *event_type;  /* The event type in webhooks; NULL if it depends on the delivery: see delivery_type(). */
        ListKind list;           /* The grouped notification that the message may join. */
        unsigned properties;
} MessageKind;

/* X(constant, the members of MessageKind) */
#define MESSAGE_KINDS(X) \
        X(ALERT, "alert", "alert", NULL, LIST_OF_ALERTS, \
          KIND_ASKS_FOR_CALL | KIND_FOR_ROOMS | KIND_FOR_TEAMS) \
        X(REMINDER, "reminder", "reminder", NULL, LIST_OF_UPDATES, \
          KIND_ASKS_FOR_CALL | KIND_FOR_TEAMS) \
        X(HELP_NEEDED, "help-needed", "request for help", NULL, LIST_OF_UPDATES, \
          KIND_ASKS_ANY_RECIPIENT | KIND_SHOWS_NOTE | KIND_FOR_TEAMS) \
        X(HELP_TOLD, "help-told", "notice that the manager is asked to help", NULL, LIST_OF_UPDATES, \
          KIND_ASKS_FOR_CALL | KIND_FOR_TEAMS) \
        X(WINDOW_MISSED, "window-missed", "missed deadline", NULL, LIST_OF_UPDATES, \
          KIND_ASKS_FOR_CALL | KIND_ASKS_ANY_RECIPIENT | KIND_FOR_TEAMS) \
        X(WAITING_LIST, "waiting-list", "daily list of waiting customers", NULL, LIST_OF_WAITING, \
          KIND_FOR_TEAMS) \
        X(JOINED, "joined", "another complaint by the same customer", "case.updated", LIST_OF_UPDATES, \
          KIND_ASKS_FOR_CALL | KIND_FOR_TEAMS) \
        X(REOPENED, "reopened", "alert for a reopened case", "case.reopened", LIST_OF_ALERTS, \
          KIND_ASKS_FOR_CALL | KIND_SHOWS_NOTE | KIND_FOR_TEAMS) \
        X(CLAIMED, "claimed", "notice of a new owner", "case.updated", LIST_OF_UPDATES, \
          KIND_IS_NEWS | KIND_FOR_ROOMS | KIND_FOR_TEAMS) \
        X(CONTACTED, "contacted", "notice of the contact", "case.contacted", LIST_OF_UPDATES, \
          KIND_IS_NEWS | KIND_FOR_ROOMS | KIND_FOR_TEAMS) \
        X(CLOSED, "closed", "notice of the closing", "case.closed", LIST_OF_UPDATES, \
          KIND_IS_NEWS | KIND_FOR_ROOMS | KIND_FOR_TEAMS) \
        X(TOO_OLD, "too-old", "response that arrived too late for a deadline", "case.opened", LIST_OF_TOO_OLD, \
          KIND_ASKS_FOR_CALL | KIND_ASKS_ANY_RECIPIENT | KIND_IS_RELISTED | KIND_FOR_TEAMS) \
        X(OPERATOR, "operator", "message to operators", "operator", LIST_KIND_MAX, \
          KIND_NO_CASE | KIND_SHOWS_NOTE | KIND_FOR_TEAMS) \
        X(TEST, "test", "test message", "test", LIST_KIND_MAX, \
          KIND_NO_CASE | KIND_SHOWS_NOTE | KIND_FOR_ROOMS | KIND_FOR_TEAMS) \
        X(DID_YOU_MEET, "did-you-meet", "question after a planned call", "case.reminded", LIST_KIND_MAX, \
          KIND_ASKS_FOR_RESULT | KIND_OF_FOLLOW_UP | KIND_FOR_TEAMS) \
        X(HOW_IT_ENDED, "how-it-ended", "request for the outcome", "case.reminded", LIST_OF_UPDATES, \
          KIND_ASKS_FOR_RESULT | KIND_OF_FOLLOW_UP | KIND_FOR_TEAMS) \
        X(COMMITMENT, "commitment", "assigned commitment", "case.reminded", LIST_KIND_MAX, \
          KIND_ASKS_ANY_RECIPIENT | KIND_OF_FOLLOW_UP | KIND_OF_COMMITMENT | KIND_OUTLASTS_CONTACT) \
        X(COMMITMENT_DUE, "commitment-due", "commitment due", NULL, LIST_OF_COMMITMENTS, \
          KIND_ASKS_FOR_RESULT | KIND_ASKS_ANY_RECIPIENT | KIND_OF_FOLLOW_UP | KIND_OF_COMMITMENT | KIND_OUTLASTS_CONTACT) \
        X(COMMITMENT_SETTLED, "commitment-settled", "update on a commitment", "case.updated", LIST_KIND_MAX, \
          KIND_SHOWS_NOTE | KIND_OF_FOLLOW_UP | KIND_OF_COMMITMENT | KIND_OUTLASTS_CONTACT) \
        X(LINK, "link", "sign-in link", "link", LIST_KIND_MAX, \
          KIND_NO_CASE | KIND_IS_PRIVATE) \
        X(ANSWER, "answer", "receipt for a reply", "case.updated", LIST_KIND_MAX, \
          KIND_IS_NEWS | KIND_SHOWS_NOTE | KIND_OUTLASTS_CONTACT) \
        X(CHANGED, "changed", "changed response", NULL, LIST_OF_UPDATES, \
          KIND_IS_NEWS | KIND_SHOWS_NOTE | KIND_IS_POSTSCRIPT | KIND_OUTLASTS_CONTACT) \
        X(SIGNAL, "signal", "signal", "signal", LIST_KIND_MAX, \
          KIND_NO_CASE | KIND_HAS_HEADLINE | KIND_IS_PRIVATE) \
        X(NO_SECOND_CALL, "no-second-call", "complaint during the contact cooldown", NULL, LIST_OF_UPDATES, \
          KIND_IS_NEWS | KIND_IS_POSTSCRIPT | KIND_OUTLASTS_CONTACT) \
        X(HANDED_ON, "handed-on", "notice to somebody who has left", "cases.handed-on", LIST_KIND_MAX, \
          KIND_NO_CASE | KIND_IS_PRIVATE) \
        X(LIST, "list", "grouped notification", NULL, LIST_KIND_MAX, \
          KIND_NO_CASE | KIND_FOR_ROOMS | KIND_FOR_TEAMS) \
        X(THANKS, "thanks", "promoter to thank", "promoter", LIST_OF_THANKS, \
          KIND_NO_CASE | KIND_OF_RESPONSE) \
        X(SHIFT, "shift", "rise in a unit's negative responses", "unit.shifted", LIST_KIND_MAX, \
          KIND_IS_NEWS | KIND_SHOWS_NOTE | KIND_OUTLASTS_CONTACT) \
        X(DIGEST, "digest", "digest", "digest", LIST_KIND_MAX, \
          KIND_NO_CASE | KIND_HAS_HEADLINE | KIND_IS_PRIVATE) \
        X(WIN_UNDONE, "win-undone", "correction of an announced recovery", "case.updated", LIST_KIND_MAX, \
          KIND_FOR_ROOMS | KIND_OUTLASTS_CONTACT) \
        X(APPOINTMENT, "appointment", "appointment taken over", "case.reminded", LIST_KIND_MAX, \
          KIND_ASKS_ANY_RECIPIENT | KIND_OF_FOLLOW_UP | KIND_OUTLASTS_CONTACT | KIND_FOR_TEAMS) \
        X(IMPROVEMENT, "improvement", "improvement", "improvement", LIST_KIND_MAX, \
          KIND_NO_CASE | KIND_HAS_HEADLINE | KIND_IS_PRIVATE) \
        X(RESOLUTION_DUE, "resolution-due", "reminder of the resolution deadline", "case.reminded", LIST_OF_UPDATES, \
          KIND_ASKS_FOR_RESULT | KIND_OF_FOLLOW_UP | KIND_FOR_TEAMS) \
        X(UNRESOLVED, "unresolved", "missed resolution deadline", NULL, LIST_OF_UPDATES, \
          KIND_ASKS_FOR_RESULT | KIND_ASKS_ANY_RECIPIENT | KIND_OF_FOLLOW_UP | KIND_FOR_TEAMS) \
        X(OUTCOME_QUESTIONED, "outcome-questioned", "customer's no, for the manager", NULL, LIST_KIND_MAX, \
          KIND_IS_NEWS | KIND_ASKS_ANY_RECIPIENT | KIND_SHOWS_NOTE | KIND_OUTLASTS_CONTACT) \
        X(NOTE, "note", "note or customer's message", "case.updated", LIST_KIND_MAX, \
          KIND_IS_NEWS | KIND_SHOWS_NOTE | KIND_OUTLASTS_CONTACT) \
        X(HANDED_OVER, "handed-over", "assignment of a contacted case", "case.updated", LIST_OF_ALERTS, \
          KIND_OUTLASTS_CONTACT | KIND_FOR_TEAMS) \
        X(CUSTOMER_RECEIVED, "customer-received", "acknowledgement", "customer.received", LIST_KIND_MAX, \
          KIND_FOR_CUSTOMER | KIND_OUTLASTS_CONTACT) \
        X(CUSTOMER_TRIED, "customer-tried", "notice of an attempt", "customer.tried", LIST_KIND_MAX, \
          KIND_FOR_CUSTOMER | KIND_OUTLASTS_CONTACT) \
        X(CUSTOMER_APPOINTMENT, "customer-appointment", "confirmation of an appointment", "customer.appointment", LIST_KIND_MAX, \
          KIND_FOR_CUSTOMER | KIND_OUTLASTS_CONTACT) \
        X(CUSTOMER_RESOLVED, "customer-resolved", "closing question", "customer.resolved", LIST_KIND_MAX, \
          KIND_FOR_CUSTOMER | KIND_OUTLASTS_CONTACT) \
        X(CUSTOMER_CANCELLED, "customer-cancelled", "cancellation of an appointment", "customer.cancelled", LIST_KIND_MAX, \
          KIND_FOR_CUSTOMER | KIND_OUTLASTS_CONTACT) \
        X(CUSTOMER_UPDATE, "customer-update", "new link for the customer", "customer.update", LIST_KIND_MAX, \
          KIND_FOR_CUSTOMER | KIND_OUTLASTS_CONTACT) \
        X(CUSTOMER_MESSAGE, "customer-message", "message from staff", "customer.message", LIST_KIND_MAX, \
          KIND_FOR_CUSTOMER | KIND_OUTLASTS_CONTACT) \
        X(UNANSWERED, "unanswered", "unanswered customer message", NULL, LIST_OF_UPDATES, \
          KIND_ASKS_ANY_RECIPIENT | KIND_OF_FOLLOW_UP | KIND_OUTLASTS_CONTACT) \
        X(SYNC, "sync", "the case's state, for a system", NULL, LIST_KIND_MAX, \
          KIND_OUTLASTS_CONTACT) \
        X(REVIEW, "review", "response to review", "review", LIST_OF_REVIEWS, \
          KIND_NO_CASE | KIND_OF_RESPONSE | KIND_IS_RELISTED | KIND_IS_PRIVATE) \
        X(LOST, "lost", "notice of a lost customer", "case.closed", LIST_KIND_MAX, \
          KIND_IS_NEWS | KIND_ASKS_ANY_RECIPIENT | KIND_SHOWS_NOTE | KIND_OUTLASTS_CONTACT) \
        X(OUTCOME_CHECK, "outcome-check", "outcome to check", "case.updated", LIST_OF_SUMMARY, \
          KIND_IS_NEWS | KIND_ASKS_ANY_RECIPIENT | KIND_SHOWS_NOTE | KIND_OUTLASTS_CONTACT) \
        X(ALERT_FAILED, "alert-failed", "notice that the owner's alert was not delivered", "case.escalated", LIST_OF_UPDATES, \
          KIND_ASKS_ANY_RECIPIENT | KIND_FOR_TEAMS) \
        X(LOSS_UNDONE, "loss-undone", "correction of a reported loss", "case.updated", LIST_KIND_MAX, \
          KIND_IS_NEWS | KIND_SHOWS_NOTE | KIND_OUTLASTS_CONTACT)

#define MESSAGE_CONSTANT(constant, ...) MESSAGE_##constant,
typedef enum Message {
        MESSAGE_KINDS(MESSAGE_CONSTANT) MESSAGE_MAX,
} Message;

const MessageKind *message_kind(Message message);
const char *message_text(Message message); /* Returns the kind's name. */
bool message_parse(Text text, Message *ret);

/* Returns whether the kind has at least one of these MessageProperty bits. */
static inline bool message_has(Message message, unsigned properties)
{
        return message_kind(message)->properties & properties;
}

static inline bool is_for_customer(Message message)
{
        return message_has(message, KIND_FOR_CUSTOMER);
}

static inline bool is_of_follow_up(Message message)
{
        return message_has(message, KIND_OF_FOLLOW_UP);
}

static inline bool is_of_commitment(Message message)
{
        return message_has(message, KIND_OF_COMMITMENT);
}

/* Returns whether the message reports a later response that needs no call of its own. */
static inline bool is_postscript(Message message)
{
        return message_has(message, KIND_IS_POSTSCRIPT);
}

/* Returns whether a queued message of this kind is still sent after a contact, a closing or a reassignment. */
static inline bool outlasts_contact(Message message)
{
        return message_has(message, KIND_OUTLASTS_CONTACT);
}
