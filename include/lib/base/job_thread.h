/* job_thread.h - a worker thread that runs jobs one at a time, in the order in which they were added, and reports
 * their completion on the event loop. Split long work into several jobs, so that other jobs can run in between.
 * Owns:    the thread and the queued jobs, but not their userdata.
 * Called:  from the loop thread. */
#pragma once

#include <systemd/sd-event.h>

#include "base/instant.h"

typedef struct Job {
        void (*run)(void *userdata);  /* Runs on the worker thread. */
        void (*done)(void *userdata); /* Runs on the event loop after run() has returned; may be NULL. */
        void *userdata;
} Job;

typedef struct JobThread JobThread;

/* Starts the thread. A positive `nice` lowers its CPU priority by that much; 0 leaves it unchanged. Returns 0 or
 * -errno. */
int job_thread_new(sd_event *event, const char *name, int nice, JobThread **ret) MUST_CHECK;
/* Waits at most `patience` for the running job, then frees the thread and returns true. Queued jobs are not run, and
 * pending done() callbacks are not called. On a timeout it frees nothing and returns false, and the process should
 * exit at once. Accepts NULL. It may be called from the done() callback of the thread's only job. */
bool job_thread_stop(JobThread *thread, Span patience);

void job_thread_add(JobThread *thread, Job job);
