/* time_limits.h - the part of case_step() that applies the limits of a rescheduling event: see reschedule.h. */
#pragma once

#include "case/case.h"

/* To all times of the case but those of its steps and follow-ups. False: nothing has changed. */
bool time_limits_apply(const CaseEvent *event, Arena *arena, Case *c);
