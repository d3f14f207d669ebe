/* resolution_deadline.h - computes the deadline for closing a contacted case. overdue.h has its reminder and
 * escalation.
 * The deadline is the policy's delay after the contact, or the time of the last open or kept commitment or
 * appointment if that is later, but never more than `at_most` after the contact.
 * Owns:    nothing. Pure; case_step() stores the result with the event. */
#pragma once

#include "case/ladder.h"

/* Returns the deadline that this follow-up justifies; unset if it is neither a commitment nor an appointment. An
 * appointment gets least_notice on top, because it must be over before its result can be recorded. */
WallTime resolution_time_for_work(const LadderScene *scene, const FollowUp *work);

/* Adds the resolution deadline to the event if the deadline is new, has moved or has a new owner. next is the case
 * after the event, and kept_until the deadline that finished work justifies, if any. Returns true if the event was
 * changed; the caller must then pass it to case_step() again. */
bool resolution_update(const LadderScene *scene, const Case *next, WallTime kept_until, Arena *arena, CaseEvent *event);

/* Returns the latest deadline that the policy allows without extensions, taking the contact to be no later than now.
 * It is used by reschedule.h. */
WallTime resolution_limit_without_extensions(const LadderScene *scene, const Case *c);
/* Returns the resolution follow-up f corrected for reschedule.h: its deadline is capped at by_policy plus the
 * allowed extensions, and its reminder is scheduled again if it was reported as overdue too early. */
FollowUp resolution_limit(const LadderScene *scene, const Case *c, WallTime by_policy, FollowUp f);
