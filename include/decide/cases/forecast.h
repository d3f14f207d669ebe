/* forecast.h - what a case's ladder will say, and when, if nobody does anything: the clock's own decisions, taken ahead of
 * their time. So what is shown to people is what happens.
 * It writes nothing. It knows nothing of channels that fail, and of people only what the roster says today. */
#pragma once

#include "txn/txn.h"

/* In order, at most `max` messages, none after `until`. due_at is when one is said; of several rungs in one message, the
 * step is the one that it is. alert, told_at: of the owner, as for ladder_refit(); of a pending
 * one when it is to arrive. */
StepList forecast_make(const Txn *tx, const LadderScene *scene, const Case *c, AlertState alert, WallTime told_at, WallTime until,
                       size_t max, Arena *arena);

/* When its owner's row ends, they go on leave, or it returns to who is back: the forecast ends there. Or WALL_NEVER. */
WallTime forecast_hand_over(const LadderScene *scene, const Case *c);
