/* channel_problem.h - records a failing host, channel or recipient as a problem, until a delivery there is accepted.
 * Each has a single problem, even if the receiver's error changes between attempts.
 * Errors:  negative errno from the store.
 * Called:  inside a transaction. */
#pragma once

#include "outbox/problem_log.h"

/* Returns "40 minutes" or "3 days". */
Text outage_duration_text(Arena *arena, Span duration);
/* Returns the log message that describes this kind of failure. */
NoticeId channel_problem_notice(FateKind fate, bool is_blocked);
/* Returns whether this module records problems of this type, which may be NULL. */
bool is_channel_problem(const ProblemType *type);

/* Records the problem and notifies the operators, unless it is open already. key.subject is the channel, and
 * key.item the recipient, or empty if all recipients are affected. If the channel's host is down, the host is
 * recorded instead. Unless has_lasted, a problem that recurs within an hour of its last notification is ignored. */
int channel_problem_begin(Txn *tx, ProblemRow key, bool has_lasted) MUST_CHECK;
/* Records the problem that none of the recipient's channels works for this message. */
int unreachable_person_problem_begin(Txn *tx, const Delivery *row) MUST_CHECK;

typedef enum FailureScope {
        FAILURE_NONE,
        FAILURE_OF_RECIPIENT, /* The channel fails for this recipient, and may work for others. */
        FAILURE_OF_CHANNEL,   /* The channel or its host fails for everybody. */
} FailureScope;

/* Returns the FailureScope of the open problems that affect the message's channel and recipient, or a negative errno. */
int channel_failure_scope(Txn *tx, const Delivery *row) MUST_CHECK;

/* Ends the problems that the accepted delivery disproves. If `accepted` is NULL, the host has merely responded, and
 * only its own problem ends. */
int channel_problems_end(Txn *tx, const Channel *channel, const Delivery *accepted) MUST_CHECK;
/* Silently ends the problems of channels and people that are not in this configuration. */
int channel_problems_close(Txn *tx, const Config *config) MUST_CHECK;
