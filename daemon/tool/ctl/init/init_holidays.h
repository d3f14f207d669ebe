/* init_holidays.h - chooses the holiday calendar that init writes, from the time zone's country.
 * Owns:    nothing; results live in the arena. */
#pragma once

#include "init_files.h"

/* Sets the country and the holidays of `a` from its time zone and working hours. */
void init_holidays_choose(Arena *arena, InitAnswers *a);
/* Returns lines that say which holidays are days off, and how to change that. */
Text init_holidays_explain(Arena *arena, const InitAnswers *a);
