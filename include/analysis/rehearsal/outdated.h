/* outdated.h - checks of a scenario test that held in an earlier release, and that a deliberate change has outdated.
 * A statement that is about to fail asks for the change that explains it, and passes that to mismatch().
 * Errors:  none; a case that cannot be read explains nothing. */
#pragma once

#include "rehearsal/world.h"

/* Each returns NULL if no change explains the difference, and always if the scenario is played strictly. */
const BehaviourChange *outdated_missing(World *w, const Wanted *wanted); /* takes the message that came instead */
const BehaviourChange *outdated_extra(World *w, const Told *t);
const BehaviourChange *outdated_field(World *w, int64_t case_number, Text field);
const BehaviourChange *outdated_queue(World *w, Text wanted, Text is);
const BehaviourChange *outdated_refusal(World *w, Text wanted); /* of the last action, which was done */
const BehaviourChange *outdated_content(World *w);              /* of the message that was expected last */
const BehaviourChange *outdated_numbering(World *w);            /* explains any failure, as the cases are others now */
const BehaviourChange *outdated_quote(World *w, Text quote, Text said);
/* Up to 0.5.0, mail and chat had the short text of the other channels, with one way to reach the customer. */
Text outdated_short_words(World *w, const Delivery *d);
/* Up to 0.6.0, a comment was one line, the first score led, a chat's summary repeated its headings, and a room read UTC. */
Text outdated_flat_words(World *w, const Delivery *d);
/* Would the message that was expected last have met the expectation in one of these forms? */
const BehaviourChange *outdated_layout(World *w, Text quote, bool is_wanted);

/* With a change, it warns and returns. Without, it fails with these words, followed by the details. */
void mismatch(World *w, const BehaviourChange *change, Text details, const char *format, ...) PRINTF_LIKE(4, 5);

/* former_wording.c: the quote differs from what was said only by words that an earlier release used. */
bool wording_is_former(Text quote, Text said, Arena *arena);
