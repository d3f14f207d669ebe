/* downtime.h - follows a downtime of over an hour until its backlog is read: the operators are told once how long no
 * instance ran and how many responses waited, and digests wait meanwhile. The state is in the meta table, so a crash
 * or a second instance neither repeats nor loses the notice.
 * Errors:  those of the store.
 * Called:  on the writer, except for downtime_leaves_unread(). */
#pragma once

#include "txn/txn.h"

/* Records a downtime that ends with this start. Call it before the first batch, which overwrites the time of the last
 * run. `now` is this machine's reading. Returns 1 if a backlog may be unread, also one of an earlier start. */
int downtime_detect(Session *session, ClockReading now) MUST_CHECK;

/* Adds the batch's responses to those that have waited. */
int downtime_count_responses(Txn *tx) MUST_CHECK;

/* Returns 1 if responses from before `end` may be unread because of a downtime, and otherwise 0. */
int downtime_leaves_unread(Store *store, WallTime end, Arena *arena) MUST_CHECK;

/* Sets *ret to when a digest of the period before `end` should ask again. That is tx->now if it need not wait, or has
 * waited for an hour. */
int downtime_digest_time(Txn *tx, WallTime end, WallTime *ret) MUST_CHECK;
