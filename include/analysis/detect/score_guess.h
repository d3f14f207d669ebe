/* score_guess.h - the score detection of `init`, as the audit's ScoreDetector. */
#pragma once

#include "audit/audit.h"

ScoreGuesses score_guesses(const Text *responses, size_t count, Arena *arena);
