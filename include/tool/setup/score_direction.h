/* score_direction.h - checks whether the high end of a scale is the good one, against the rest of the sample.
 * Owns:    nothing. */
#pragma once

#include "detect/score_detect.h"
#include "text/phrase.h"

/* Sets score->evidence. If the direction was only assumed and the comments speak against it, it is reversed, with a
 * doubt that needs an answer. other: a score of the same responses; may be NULL. */
void score_direction_check(const ResponseSample *s, LeafList comments, const ScoreChoice *other, ScoreChoice *score);

/* What the user must check about the scale, as a phrase; NULL: nothing. */
const char *score_warning(const ScoreChoice *score);
/* With the phrase's %question%, %scale% and %reversed% filled in; absent for NULL. */
Text score_phrase(const ScoreChoice *score, Text question, const char *english, const Language *language, Arena *arena);
