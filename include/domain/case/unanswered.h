/* unanswered.h - the deadline and the escalation of a message from the customer (FOLLOW_UP_REPLY).
 *
 * The message has the policy's response window, and whoever the policy's steps name is notified at their times. From the
 * deadline on, the owner and their manager are notified each working day, whatever the policy says. While the case is open its
 * own escalation runs, so the steps before the deadline are left out.
 * Pure; called before case_step(), which stores the result with the event. */
#pragma once

#include "case/ladder.h"

/* For the event `number`, recorded at written_at. scene->owner has to answer it. */
FollowUp unanswered_new(const LadderScene *scene, const Case *c, int32_t number, WallTime written_at);

/* It is due: returns who is notified, and sets when it is due again. */
StepList unanswered_ask(const LadderScene *scene, const Case *c, FollowUp *f, Arena *arena);
