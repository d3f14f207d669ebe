/* score_guess.h - lets the audit use the score detection of `init`. */
#pragma once

#include "audit/audit.h"

/* Returns the paths in these JSON responses that seem to hold a score, with their scales. Effort scores and reversed
 * scales are left out. This function is the audit's ScoreDetector. */
ScoreGuesses score_guesses(const Text *responses, size_t count, Arena *arena);
