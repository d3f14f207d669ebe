/* outdated.h - turns a failing check in a scenario test into a warning if the scenario was written for an earlier
 * release and a deliberate change of behaviour explains the difference. A statement that is about to fail looks up
 * such a change here, and passes the result to mismatch().
 * Errors:  none; a case that cannot be read explains nothing. */
#pragma once

#include "rehearsal/world.h"

/* The functions that return a BehaviourChange give NULL if no change explains the difference, and always in strict
 * mode. */

/* Explains an expected message that did not come. If another message came in its place, marks that one as expected. */
const BehaviourChange *outdated_missing(World *w, const Wanted *wanted);
/* Explains a message that was not expected. */
const BehaviourChange *outdated_extra(World *w, const Told *t);
/* Explains an unexpected value in a field of a case. */
const BehaviourChange *outdated_field(World *w, int64_t case_number, Text field);
/* Explains the difference between the expected work queue and the actual one, `is`. */
const BehaviourChange *outdated_queue(World *w, Text wanted, Text is);
/* Explains why the last action succeeded although the scenario expected the refusal `wanted`. */
const BehaviourChange *outdated_refusal(World *w, Text wanted);
/* Explains different content in the most recently expected message. */
const BehaviourChange *outdated_content(World *w);
/* Returns the change that shifted the case numbers, if it applies. It explains any failure, because the numbers now
 * mean other cases. */
const BehaviourChange *outdated_numbering(World *w);
/* Explains why the text `said` does not contain the expected quote. */
const BehaviourChange *outdated_quote(World *w, Text quote, Text said);
/* Renders a message as releases up to 0.5.0 did: mail and chat had the short text of the other channels, with only
 * one of the customer's contact details. Returns TEXT_NONE if the scenario is newer. */
Text outdated_short_words(World *w, const Delivery *d);
/* Renders a message as releases up to 0.6.0 did: a comment was one line, the first score came first, a chat summary
 * repeated its headings, and chat rooms saw times in UTC. Returns TEXT_NONE if the scenario is newer. */
Text outdated_flat_words(World *w, const Delivery *d);
/* Returns the change of layout if the most recently expected message would have passed the check in one of these two
 * older renderings. is_wanted says whether the quote must be present or absent. */
const BehaviourChange *outdated_layout(World *w, Text quote, bool is_wanted);

/* Reports a failed check. If change is not NULL, it records a warning and returns. Otherwise it fails the scenario
 * with the formatted message, followed by the details. */
void mismatch(World *w, const BehaviourChange *change, Text details, const char *format, ...) PRINTF_LIKE(4, 5);
