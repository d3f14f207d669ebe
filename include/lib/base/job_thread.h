/* job_thread.h - a thread that does one job after the other, in the order in which they were asked for, and gives them
 * back to the loop. A long one is cut into steps, each a job of its own: then what others ask for comes in between.
 * Owns:    the thread, and jobs that were asked for; not what their userdata stands for.
 * Called:  from the loop thread. */
#pragma once

#include <systemd/sd-event.h>

#include "base/instant.h"

typedef struct Job {
        void (*run)(void *userdata);  /* on the thread */
        void (*done)(void *userdata); /* on the loop; NULL: nobody waits for it */
        void *userdata;
} Job;

typedef struct JobThread JobThread;

/* nice: how much others go before it where there are too few processors; 0: nobody does. */
int job_thread_new(sd_event *event, const char *name, int nice, JobThread **ret) MUST_CHECK;
/* Waits for the job under way, at most `patience`, and frees everything; what was not begun is never run, and of nothing
 * is it said that it is done. False: it did not end in time, nothing was freed, and the process should end without more
 * ado. NULL: there is none. Also from the done of its only job. */
bool job_thread_stop(JobThread *thread, Span patience);

void job_thread_add(JobThread *thread, Job job);
