/* clock_watch.h - hears at once when somebody sets the machine's clock, and says what the turns make of it.
 * Owns:    a timer that only a step of the clock ends.
 * Called:  from the loop thread. */
#pragma once

#include "runtime/committer.h"

typedef struct ClockWatch {
        Committer *committer;
        sd_event_source *io;
        int fd;             /* valid if there is an io */
        Doubt doubt;        /* as of the last turn */
        int64_t cases_held; /* by it */
} ClockWatch;

int clock_watch(ClockWatch *c, sd_event *event, Committer *committer) MUST_CHECK;
void clock_forget(ClockWatch *c);
/* True: it was set. */
bool clock_note(ClockWatch *c, const Batch *batch);
void clock_status(const ClockWatch *c, JsonWriter *w);
