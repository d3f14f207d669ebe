/* score_direction.h - checks whether the high end of a scale is the good one, against the rest of the sample.
 * Owns:    nothing. */
#pragma once

#include "detect/score_detect.h"
#include "text/phrase.h"

/* Checks the scale's direction against the comments and `other`, an optional second score of the same responses, and
 * sets score->evidence. If the direction was only assumed and they contradict it, reverses the scale and sets a
 * doubt that the user must resolve. */
void score_direction_check_and_correct(const ResponseSample *s, LeafList comments, const ScoreChoice *other, ScoreChoice *score);

/* Returns a warning about the scale, as an English template for score_phrase_format(), or NULL if there is none. */
const char *score_warning_template(const ScoreChoice *score);
/* Translates the template and fills in %question%, %scale% and %reversed%. Returns TEXT_NONE if `english` is NULL. */
Text score_phrase_format(const ScoreChoice *score, Text question, const char *english, const Language *language, Arena *arena);
