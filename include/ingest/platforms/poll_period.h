/* poll_period.h - computes the period that a poll covers. A regular poll continues at the cursor. The daily recheck
 * reads the last `max_age` again, to find responses that the platform listed late. It uses no clock and does no I/O. */
#pragma once

#include "config/source_poll.h"
#include "store/polls.h"

/* Returns the initial cursor of a source that was never polled. */
WallTime poll_first_cursor(const Source *source, WallTime now);
/* Returns the time from which a regular poll requests responses, normally the cursor minus poll.overlap. */
WallTime poll_since(const Source *source, WallTime cursor);

typedef struct PollCutoff {
        WallTime at;        /* responses submitted before this time count as historical */
        bool expects_older; /* older items are expected, as this is the first poll or its query reaches back to `at` */
} PollCutoff;

/* Returns the cut-off for historical items. lost_since is the time from which a lost database may have missed
 * responses, or WALL_NEVER. */
PollCutoff poll_cutoff(const Source *source, const PollRow *row, WallTime lost_since, WallTime now);

/* Returns whether a recheck should follow the poll that began at `now`. `row` is the state before that poll. */
bool poll_recheck_is_due(const Source *source, const PollRow *row, WallTime now);
WallTime poll_recheck_since(const Source *source, WallTime cursor);
/* Returns how many requests the recheck may make in a day, including retries. */
int64_t poll_recheck_daily_request_limit(const SourcePoll *poll);
