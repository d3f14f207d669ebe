/* wording_names.h - the names a template may use, each with what it stands for; one row a name.
 * The order is that of wording_values(). The list in conf/templates/README is made of these rows (a test compares). */
#pragma once

#include "message/wording.h"

/* X(constant, name, what it is) */
#define WORDING_ROWS(X)                                                                                 \
        X(NUMBER, "number", "the case's number")                                                        \
        X(CUSTOMER, "customer", "the customer's name; if there is none, \"customer ID\" or \"a customer\"")  \
        X(CUSTOMER_FIRST, "Customer", "the same at the start of a sentence")                            \
        X(ACCOUNT, "account", "the customer's company")                                                 \
        X(TERRITORY, "territory", "the territory")                                                      \
        X(PHONE, "phone", "the customer's phone number")                                                \
        X(EMAIL, "email", "the customer's email address")                                                \
        X(REACH, "reach", "phone, else email, else \"No phone number provided\"")           \
        X(SCORE, "score", "the score that opened the case: \"2 of 10\"")                                \
        X(TOUCHPOINT, "touchpoint", "what the survey was about: \"installation\"")                      \
        X(ANSWER, "answer", "score and touchpoint: \"2 of 10, after installation\"")                    \
        X(RATING, "rating", "the same with the question: \"Likelihood to recommend: 2 of 10, after installation\"") \
        X(VALUE, "value", "\"Account value: 240 000 USD\", for recipients who get the comment")         \
        X(COMMENT, "comment", "the customer's own words, at most 140 characters; quoted unless the template quotes them")    \
        X(FLAGGED_FOR, "flagged_for", "\"Flagged for: “rude”, “waited”\", if the comment's words opened the case") \
        X(SEVERITY, "severity", "\"low\", \"normal\", \"high\" or \"critical\"")                        \
        X(SEVERE, "severe", "\"High\" or \"Critical\"; not set for lower severities")                   \
        X(RULE, "rule", "the rule that decided")                                                        \
        X(SINCE, "since", "when the customer responded")                                                 \
        X(BY, "by", "\"by Fri 16:40\", or \"as soon as you can\" once that has passed; before an appointment, \"on Fri at 11:00\"")                 \
        X(ENDS, "ends", "the response deadline, while it is still to come; neither it nor ended is set before an appointment")                             \
        X(ENDED, "ended", "the response deadline, once that has passed")                                \
        X(LEFT, "left", "how long until the deadline: \"2 h\"")                                         \
        X(NEXT, "next", "when reminders resume: \"tomorrow 10:00\"")                                    \
        X(SILENCED, "silenced", "\"Notifications for this case were paused until Fri 09:00.\", after a silence") \
        X(OWNER, "owner", "the owner's name, or \"the group desk\"")                                    \
        X(OWNER_FIRST, "Owner", "the same at the start of a sentence")                                  \
        X(MANAGER, "manager", "the manager's name, or \"your manager\"")                                \
        X(MANAGER_FIRST, "Manager", "the same at the start of a sentence")                              \
        X(OUR_NAME, "our_name", "in messages to the customer: company.name")                              \
        X(READER, "reader", "the recipient's name")                                                     \
        X(TOLD, "told", "when the owner was notified")                                                  \
        X(ATTEMPT, "attempt", "the last attempt: \"voicemail at 11:10\"")                                  \
        X(HISTORY, "history", "\"Ana Lima was notified at 09:02\"")                           \
        X(WHO, "who", "who has claimed the case or reached the customer")                               \
        X(WHO_FIRST, "Who", "the same at the start of a sentence")                                      \
        X(REACHED, "reached", "when the customer was reached")                                          \
        X(RESOLVE_BY, "resolve_by", "the resolution deadline")                                          \
        X(LINKED, "linked", "who else is in touch with the customer or their company: a sentence")      \
        X(OUTCOME, "outcome", "how the case was closed: \"recovered\", \"no call wanted\"")             \
        X(WIN, "win", "the same, only if the customer was recovered")                                                       \
        X(CALLER, "caller", "after a recovery: who reached the customer, or \"a colleague\"")                   \
        X(HELPERS, "helpers", "after a recovery: who else helped")                                          \
        X(FIXERS, "fixers", "after a recovery: the departments that provided the fix")                               \
        X(CAUSE, "cause", "the root cause given when the case was closed")                                          \
        X(PROMISED, "promised", "what was promised to the customer, as entered")                        \
        X(DUE, "due", "due time of the commitment or planned call")                                     \
        X(FORMER, "former", "in messages to the customer: the appointment that is moved or cancelled")  \
        X(APPOINTMENT, "appointment", "set if that call is an appointment with the customer")           \
        X(KEEPER, "keeper", "who is late with it; not set in messages to that person")                             \
        X(HEADLINE, "headline", "title of a signal, digest or daily summary")                           \
        X(NOTE, "note", "the text of a message to operators or of a test, or why a case continues or needs help") \
        X(COUNT, "count", "number of entries in a list, or of new responses in an update if there are several") \
        X(LATE, "late", "how late this message is: \"3 h\"")                                            \
        X(HELD, "held", "how long it has waited on a list; always shown below the message")             \
        X(OF_ALERTS, "of_alerts", "set in a list of alerts")                                            \
        X(OF_UPDATES, "of_updates", "set in a list of reminders, escalations and updates")                 \
        X(OF_WAITING, "of_waiting", "set in the daily list of waiting customers")                       \
        X(OF_TOO_OLD, "of_too_old", "set in the daily list of responses that came too late to alert")   \
        X(OF_THANKS, "of_thanks", "set in the weekly list of promoters")                                \
        X(OF_COMMITMENTS, "of_commitments", "set in a manager's daily list of overdue commitments")     \
        X(OF_REVIEWS, "of_reviews", "set in the daily list of responses to review")                     \
        X(OF_SUMMARY, "of_summary", "set in the daily summary")                                         \
        X(OTHER_WORK, "other_work", "set in a list of alerts that also shows handed-over work")         \
        X(IN_FULL, "in_full", "body only: what had to be shortened in the title, in full")              \
        X(TO_OWNER, "to_owner", "set if the recipient is the owner or stands in for them")              \
        X(TO_GROUP, "to_group", "set if the case belongs to a group, so that somebody has to claim it") \
        X(TO_ACT, "to_act", "set if the recipient is asked to do something")                            \
        X(BY_MAIL, "by_mail", "set if the message is an email, so the recipient can reply")                  \
        X(BUTTON, "button", "set if a button links to the recipient's case page; the commands are then not set") \
        X(CONTACT_COMMAND, "contact_command", "command to run after reaching the customer")             \
        X(ATTEMPT_COMMAND, "attempt_command", "command to run after an attempt")                            \
        X(CLAIM_COMMAND, "claim_command", "command to run to take a group's case")                      \
        X(CLOSE_COMMAND, "close_command", "command to run to close the case")                          \
        X(KEPT_COMMAND, "kept_command", "command to run when a commitment is kept")                \
        X(ASSIGN_COMMAND, "assign_command", "command to run to reassign the case")              \
        X(CASE_COMMAND, "case_command", "command to run to see the case") \
        X(WORDS, "words", "the whole comment with its line breaks, quoted, up to 4,000 characters; only in mail, chat and custom webhook bodies") \
        X(FACTS, "facts", "a table of scores, value, phone, email and labelled fields; only in mail, chat and custom webhook bodies") \
        X(DETAILS, "details", "where there is no table: the email address beside a phone number, other scores and the labelled fields") \
        X(LOST, "lost", "set if the outcome is that the customer is lost") \
        X(QUESTIONED, "questioned", "set if the outcome has to be confirmed or corrected") \
        X(AUTHOR, "author", "the colleague who wrote the note, closed the case or assigned the task") \
        X(FROM_CUSTOMER, "from_customer", "set if the message passes on something that the customer has sent") \
        X(CUSTOMER_YES, "customer_yes", "set if that confirms the resolution") \
        X(CUSTOMER_NO, "customer_no", "set if that denies it") \
        X(ADVICE, "advice", "in the receipt for a reply: why it was refused, or a question about the time of the call") \
        X(ASKS_BACK, "asks_back", "set if the receipt for a reply asks what has happened") \
        X(HOW_TO_ASSIGN, "how_to_assign", "how this recipient can assign the case to a colleague: by reply, link or command") \
        X(HOW_TO_MARK, "how_to_mark", "how this recipient can mark the customer's message as yes, no or stop") \
        X(BY_REPLY, "by_reply", "set if an email reply is recorded") \
        X(REVIEW_COMMAND, "review_command", "command to run to open the case of a response to review") \
        X(AMEND_COMMAND, "amend_command", "command to run to correct the outcome; set whenever there is no link") \
        X(OVERDUE, "overdue", "\"(overdue)\" once due has passed, for a commitment or an answer; otherwise once resolve_by has") \
        X(REOPEN_COMMAND, "reopen_command", "command to run to reopen the case; set whenever there is no link") \
        X(ACCOUNT_VALUE, "account_value", "value, in the number format of the recipient's language: \"Account value: $240,000\"") \
        X(REACHED_AT, "reached_at", "reached, with its preposition: \"at 09:02\", \"on Fri at 09:02\"") \
        X(TOLD_AT, "told_at", "told, with its preposition") \
        X(DUE_AT, "due_at", "due, with its preposition") \
        X(SINGLE, "single", "set if a list has only one entry") \
        X(APPOINTMENT_RESULT, "appointment_result", "in an open case: \"The appointment was cancelled\", or what else became of it") \
        X(DEADLINE_MET, "deadline_met", "set if an appointment has met the deadline of an open case") \
        X(NOT_TRIED, "not_tried", "set if an open case has no attempt or appointment, and no note by its owner") \
        X(NOT_REACHED, "not_reached", "set instead if attempts have not reached the customer") \
        X(NO_RESULT, "no_result", "set instead if the appointment has passed without a recorded result") \
        X(CANCELLED, "cancelled", "set instead if the appointment was cancelled") \
        X(KEEPS_WORK, "keeps_work", "set if the reader has an appointment or an open commitment in the case")

#define WORDING_CONSTANT(constant, name, meaning) WORDING_##constant,
enum {
        WORDING_ROWS(WORDING_CONSTANT) WORDING_MAX
};

/* What each name stands for, in the same order. */
extern const char *const WORDING_MEANINGS[];
