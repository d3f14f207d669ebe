/* overdue.h - reminders and escalation of work that has a due time: resolving a contacted case, keeping a commitment, and
 * answering a customer's message. (The first contact follows the policy's escalation steps instead: see ladder.h.)
 *
 * One rule covers all three:
 *   1. The assignee gets a reminder before the due time, if there is time for one, and a notice when it passes.
 *   2. Their manager is notified once the work is overdue and the assignee has had the policy's least_notice since the first
 *      of these messages.
 *   3. Both are notified again at an interval, until the work is done.
 * A message waits for its recipient's working hours. Both delays count from then, so nothing piles up over a weekend.
 *
 * In every function, scene->owner is the assignee.
 * Pure; called before case_step(), which stores the result with the event. */
#pragma once

#include "case/ladder.h"

/* Returns whether this kind of follow-up gets reminders and escalations by the rule above. */
bool overdue_applies(const FollowUp *work);
/* Returns the interval at which the notifications about overdue work repeat. */
Delay overdue_interval(const Policy *policy, const FollowUp *work);

/* Returns the commitment or resolution with its reminder scheduled and its notification state reset. Call it
 * whenever due_at is new. */
FollowUp overdue_schedule(const LadderScene *scene, FollowUp work);
/* Returns a new follow-up for replying to the customer's message in event `number`. It is due after the policy's
 * response deadline. */
FollowUp reply_follow_up_new(const LadderScene *scene, const Case *c, int32_t number, WallTime written_at);

/* Returns whether the work is overdue, and the notice of that still waits for the assignee's working hours. */
bool overdue_notice_waits(const FollowUp *work, WallTime now);
/* Returns the work with its new assignee. They get a notice that waits, so least_notice counts in their hours. */
FollowUp overdue_reassign(const LadderScene *scene, FollowUp work, Text assignee);

/* Returns the messages to send now, and sets work->next_at to the time of the next ones. Call it at work->next_at. */
StepList overdue_notify(const LadderScene *scene, FollowUp *work, Arena *arena);
