/* time_limits.h - the part of case_step() that applies the limits of a rescheduling event: see reschedule.h. */
#pragma once

#include "case/case.h"

/* Caps the times in *c, except those of its steps and follow-ups, at the event's limits. Returns whether the case
 * changed. */
bool time_limits_apply(const CaseEvent *event, Arena *arena, Case *c);
