/* reschedule.h - corrects the times in a case after the system clock has been ahead. Recorded times that lie in the
 * future become now, and no deadline, pause or step stays further ahead than the policy allows from now. Dates that
 * people have chosen are kept. Times only become earlier, so a second run changes nothing, and it does not matter
 * how far off the clock was.
 *
 * The correction is an EVENT_DUE with `reschedules` set. Its window_ends_at, paused_until and resolve_by_policy are
 * the upper limits. */
#pragma once

#include "case/ladder.h"

/* Builds the correcting event in *ret. Returns false if the event would change nothing. */
bool reschedule_event_build(const LadderScene *scene, const Case *c, Arena *arena, CaseEvent *ret);
