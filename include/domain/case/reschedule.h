/* reschedule.h - takes back what a clock that was ahead has done to a case. What is recorded as having happened after now
 * has happened now, and no deadline, pause or step lies further ahead than the policy allows from then. Dates that people
 * have chosen stay. Times only become earlier, so a second run changes nothing, and it does not matter how far off the clock
 * was.
 *
 * The event is an EVENT_DUE with `reschedules`. Its window_ends_at, paused_until and resolve_by_policy are the limits. */
#pragma once

#include "case/ladder.h"

/* False: the event would change nothing. */
bool reschedule_event(const LadderScene *scene, const Case *c, Arena *arena, CaseEvent *ret);
