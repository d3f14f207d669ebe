/* clock_guard.h - detects clock steps, holds escalation while the clock is in doubt, and notifies operators.
 * A cluster goes by the database's clock. */
#pragma once

#include "txn/txn.h"

typedef struct ClockGuard ClockGuard;

int clock_guard_new(Session *session, Arena *memory, ClockGuard **ret) MUST_CHECK;
/* Records, before the first batch, that the database was copied since its last use. */
void clock_guard_note_move(ClockGuard *guard);
const Doubt *clock_guard_doubt(const ClockGuard *guard);
/* Makes clock_wall() return the database server's time from now on. */
int clock_guard_follow_database(ClockGuard *guard) MUST_CHECK;
/* Records that an operator has confirmed the clock. Returns whether the clock was in doubt. */
bool clock_guard_trust(ClockGuard *guard);
void clock_guard_invalidate(ClockGuard *guard);
WallTime clock_guard_wake_at(const ClockGuard *guard, const Batch *batch);
/* Returns whether the guard's state is due to be saved with this batch. */
bool clock_guard_writes(const ClockGuard *guard, const Batch *batch);

/* The engine calls these for each batch, in this order. */
void clock_guard_check(ClockGuard *guard, Batch *batch);
void clock_guard_sync(ClockGuard *guard, Txn *tx); /* Only in a cluster, once the write lock is held. */
int clock_guard_save(ClockGuard *guard, Txn *tx) MUST_CHECK;
void clock_guard_committed(ClockGuard *guard);

Text clock_words(const Doubt *doubt, Arena *arena); /* Describes why the clock is in doubt, as in "it was set forward by 10 h". */
