/* committer.h - what has to be stored, on its way to the turn thread and back. Group commit by itself: a batch is what
 * was gathered while the last one was being committed. What the store cannot take now is tried again, and what people do
 * and ask goes before it meanwhile.
 * Owns:    the turn thread with the store, the batches, and what is known of the store's health.
 * Errors:  a store that is damaged or whose disk has failed ends the loop, with the exit code for it.
 * Called:  from the loop thread only. */
#pragma once

#include <systemd/sd-event.h>

#include "base/notice.h"
#include "base/job_thread.h"
#include "engine/engine.h"

typedef struct Committer Committer;

/* What others add to a batch before it leaves, and what they make of one that is back. */
typedef struct CommitterOps {
        void (*offsets)(void *userdata, Batch *batch); /* up to which was read, join it */
        void (*room)(void *userdata, Batch *batch);    /* how many messages may come of it */
        void (*returns)(void *userdata, const Batch *batch); /* also one that could not be committed */
        void (*committed)(void *userdata, Batch *batch);     /* before whoever has acted or called hears of it */
        /* Another instance, or an operator, has moved an offset: what was read since is dropped and read again. */
        void (*fenced)(void *userdata);
        /* The instances go by another configuration now; what was read by the one before is dropped and read again. */
        void (*follow)(void *userdata, const Config *config);
        void (*idle)(void *userdata);      /* the turn thread is free: there may be room for more */
        size_t (*awaited)(void *userdata); /* messages for whose places others wait; 0: nothing waits */
} CommitterOps;

/* Takes the session's engine over, unless it fails. */
int committer_new(sd_event *event, Session *session, const Config *config, const CommitterOps *ops, void *userdata,
                  Committer **ret) MUST_CHECK;
/* False: the turn under way did not come back in time. Nothing was freed then; the process should end without more ado. */
bool committer_stop(Committer *committer, Span patience);
Committer *committer_free(Committer *committer); /* after it has stopped */
DEFINE_CLEANUP(Committer, committer_free)

/* Joins what is gathered; its texts go into committer_arena(), which is another one after committer_submit(). */
Input *committer_add(Committer *committer, InputKind kind);
Arena *committer_arena(const Committer *committer);
const Batch *committer_gather(const Committer *committer);
/* Sends it off if it is time; after whatever was added. */
void committer_submit(Committer *committer);
/* The same, though nothing may have been gathered: something may be due. */
void committer_wake(Committer *committer);
/* The next batch asks the database what is due. Call this or committer_probe() every second. */
void committer_poll(Committer *committer);
/* Whatever leaves next looks whether the database is there; done is called when the turn thread has come round. */
void committer_probe(Committer *committer, void (*done)(void *userdata), void *userdata);
/* A result was added, which may wait a moment for company: a commit of its own costs as much as a case. */
void committer_result_added(Committer *committer);
/* Such results wait, and could be stored at once. */
bool committer_has_results(const Committer *committer);
void committer_call(Committer *committer, Call call);
void committer_act(Committer *committer, Act *act);
/* One message to each operator. */
void committer_tell(Committer *committer, const char *format, ...) PRINTF_LIKE(2, 3);

/* What was gathered so far was judged by the old configuration, and goes to the store with it before anything else does.
 */
void committer_reconfigure(Committer *committer, const Config *config);
bool committer_is_changing(const Committer *committer); /* that has not left yet */
/* What was read is forgotten, up to the offsets that are stored. */
void committer_forget_records(Committer *committer);

/* Not when its lease is about to end, or has: others take over what it has in hand. */
bool committer_may_send(const Committer *committer);
/* Is it this instance's now? Always, where the store is not shared. To ask is to apply for it: one that is free, or
 * becomes so, is ours a tenth of a second later. So ask before each piece of the work, and again soon after a no. */
bool committer_has_duty(Committer *committer, Duty duty);
void committer_resign(Committer *committer, Duty duty); /* until it is asked for again */
/* For this instance's row, see InstanceRow; copied. Another hash is stored at once, the state with the next renewal. */
void committer_describe(Committer *committer, Text config_hash, Text state);

/* From now on everything leaves at once. */
void committer_finish(Committer *committer);
/* Last of all: the other instances need not wait for its lease to end. False: there is nothing more to store for that. */
bool committer_leave(Committer *committer);
bool committer_is_settled(const Committer *committer); /* nothing waits, nothing is out */

/* Answers on their way to the store. */
size_t committer_answers(const Committer *committer);
size_t committer_answers_max(const Committer *committer); /* that should be gathered for one turn */
bool committer_can_write(const Committer *committer); /* the last batch went well, and there is room on the disk */
bool committer_takes_acts(const Committer *committer); /* they would be stored now, and it is not about to stop */
bool committer_is_failing(const Committer *committer);
bool committer_is_low(const Committer *committer); /* the disk */
/* "" when all is well; else why nothing can be stored or no answer is read. ret_notice (may be NULL): which says more. */
const char *committer_trouble(const Committer *committer, NoticeId *ret_notice);
/* Called each second: is the disk still there? */
void committer_watch(Committer *committer);
