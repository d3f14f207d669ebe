/* channel_problem.h - records failing hosts, channels and recipients as problems, until a delivery there is accepted.
 * One host, channel or recipient is one problem, whatever the receiver answers each time.
 * Errors:  those of the store.
 * Called:  inside a transaction. */
#pragma once

#include "outbox/problem_log.h"

NoticeId channel_problem_notice(FateKind fate, bool is_blocked);
bool is_channel_problem(const ProblemType *type); /* it is one of these; type may be NULL */

/* key: its subject is the channel, and its item the recipient unless all of them are affected. If the channel's host is
 * down, the host is recorded instead. has_lasted: otherwise it is left out within an hour of its last notification. */
int channel_problem_begin(Txn *tx, ProblemRow key, bool has_lasted) MUST_CHECK;
/* The recipient has no channel that works for this message. */
int channel_problem_unreachable(Txn *tx, const Delivery *row) MUST_CHECK;
/* accepted: NULL if the host has only answered. */
int channel_problems_end(Txn *tx, const Channel *channel, const Delivery *accepted) MUST_CHECK;
/* Closes those of channels and people that are not in this configuration. */
int channel_problems_close(Txn *tx, const Config *config) MUST_CHECK;
