/* committer.h - collects inputs into batches, passes each batch to the writer thread, and returns its results to the
 * event loop. A batch holds whatever arrived while the previous one was being committed, which gives group commit. A
 * batch that fails is retried; meanwhile, people's actions and calls overtake it.
 * Owns:    the writer thread with the store, the batches, and the state of the store's health.
 * Errors:  a damaged database or a failed disk ends the event loop with the matching exit code.
 * Called:  from the event loop only. */
#pragma once

#include <systemd/sd-event.h>

#include "base/notice.h"
#include "base/job_thread.h"
#include "engine/engine.h"

typedef struct Committer Committer;

/* Callbacks that complete a batch before it goes to the writer, and that handle its results. */
typedef struct CommitterOps {
        void (*offsets)(void *userdata, Batch *batch); /* Adds the Kafka offsets that were reached to the batch. */
        void (*room)(void *userdata, Batch *batch);    /* Sets how many deliveries the batch may hand out. */
        void (*returns)(void *userdata, const Batch *batch); /* Called for every batch that returns, even a failed one. */
        /* Called after a commit, before the `done` callbacks of the batch's actions and calls. */
        void (*committed)(void *userdata, Batch *batch);
        /* Called when another instance or an operator has moved an offset. Uncommitted records must be dropped and
         * read again. */
        void (*fenced)(void *userdata);
        /* Called when the cluster has switched to another configuration. Records that were read under the previous
         * one must be dropped and read again. */
        void (*follow)(void *userdata, const Config *config);
        void (*idle)(void *userdata);      /* Called when the writer thread is free, so more input may fit. */
        /* Returns the number of outstanding deliveries if others are waiting for their slots, or else 0. */
        size_t (*awaited)(void *userdata);
} CommitterOps;

/* On success, the committer owns the session's engine. */
int committer_new(sd_event *event, Session *session, const Config *config, const CommitterOps *ops, void *userdata,
                  Committer **ret) MUST_CHECK;
/* Stops the writer thread. Returns false if the running transaction did not end within the timeout `patience`.
 * Nothing is freed then, and the process should exit at once. */
bool committer_stop(Committer *committer, Span patience);
Committer *committer_free(Committer *committer); /* Call committer_stop() first. */
DEFINE_CLEANUP(Committer, committer_free)

/* Appends an input to the next batch. Allocate the input's strings in committer_arena(), which may return a
 * different arena after committer_submit(). */
Input *committer_add(Committer *committer, InputKind kind);
Arena *committer_arena(const Committer *committer);
/* Returns the batch that is being collected. */
const Batch *committer_gather(const Committer *committer);
/* Passes the collected batch to the writer, if the writer is free and the batch should not wait. Call it after
 * adding inputs. */
void committer_submit(Committer *committer);
/* Like committer_submit(), but submits even an empty batch, because timed work may be due. */
void committer_wake(Committer *committer);
/* Makes the next batch query the database for due work. Call this or committer_probe() every second. */
void committer_poll(Committer *committer);
/* Makes the next batch check that the database is available. `done` is called when the writer has processed that
 * batch. */
void committer_probe(Committer *committer, void (*done)(void *userdata), void *userdata);
/* Call this after adding a delivery result. The result may wait briefly to share a commit with other inputs, because
 * a commit of its own costs as much as opening a case. */
void committer_result_added(Committer *committer);
/* Returns whether delivery results are waiting although the writer is free to store them. */
bool committer_has_results(const Committer *committer);
void committer_call(Committer *committer, Call call);
void committer_act(Committer *committer, Act *act);
/* Adds a notification for each operator to the next batch. */
void committer_tell(Committer *committer, const char *format, ...) PRINTF_LIKE(2, 3);

/* Switches to a new configuration. The inputs collected so far were classified under the old one, so they are
 * committed first, in a batch that still uses it. */
void committer_reconfigure(Committer *committer, const Config *config);
/* Returns whether the batch from before committer_reconfigure() is still waiting for the writer. */
bool committer_is_changing(const Committer *committer);
/* Discards the Kafka records in the collected batch, so that they can be read again from the stored offsets. */
void committer_forget_records(Committer *committer);

/* Returns whether this instance may send notifications. It may not once its lease has expired or is about to,
 * because other instances then take over its deliveries. */
bool committer_may_send(const Committer *committer);
/* Returns whether this instance holds the duty, which it always does if the database is not shared. The call also
 * applies for the duty: a free duty is granted about 0.1 s later. So call it before each piece of the work, and
 * again soon after a false result. */
bool committer_has_duty(Committer *committer, Duty duty);
void committer_resign(Committer *committer, Duty duty); /* Gives up the duty until committer_has_duty() is called again. */
/* Sets the configuration hash and the state that this instance publishes in its InstanceRow; both are copied. A
 * changed hash is stored at once, and the state with the next lease renewal. */
void committer_describe(Committer *committer, Text config_hash, Text state);

/* Begins the shutdown: from now on, inputs are submitted without delay. */
void committer_finish(Committer *committer);
/* Leaves the cluster, so that the other instances need not wait for the lease to expire. Call it last. Returns false
 * if there is nothing to store: the database is not shared, or the instance has left already. */
bool committer_leave(Committer *committer);
bool committer_is_settled(const Committer *committer); /* Returns whether no new input is waiting and the writer is idle. */

/* Returns the number of survey responses that are not committed yet. */
size_t committer_answers(const Committer *committer);
size_t committer_answers_max(const Committer *committer); /* Returns the most responses that one batch should have. */
/* Returns whether no failed batch awaits a retry, and the disk is not full. */
bool committer_can_write(const Committer *committer);
/* Returns whether an action would be stored now: the database works, and no shutdown has begun. */
bool committer_takes_acts(const Committer *committer);
bool committer_is_failing(const Committer *committer);
bool committer_is_low(const Committer *committer); /* Returns whether the database's disk is full. */
/* Returns why nothing can be stored or why consumption is paused, or "" if all is well. *ret_notice is the log
 * message with the details; ret_notice may be NULL. */
const char *committer_trouble(const Committer *committer, NoticeId *ret_notice);
/* Returns the database error that has ended the event loop, or NULL. */
const char *committer_fatal_error(const Committer *committer, NoticeId *ret_notice);
/* Detects and logs that the writer has been blocked for several seconds, as by a hanging disk. Call it every second. */
void committer_watch(Committer *committer);
