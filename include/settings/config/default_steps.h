/* default_steps.h - fits the default escalation steps to a policy's response deadline.
 * Owns:    nothing; the new values live in the arena, which must be that of the settings. */
#pragma once

#include "config/setting.h"

/* Shortens the default steps and the default least_notice of a checked policy if its window is under eight hours.
 * Written values stay. So do the number and order of the steps, to which stored cases refer. */
void default_steps_fit(Setting *policy, Arena *arena);
