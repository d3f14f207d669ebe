/* stage.h - a service in virtual time: the real classifier and the real turn, without threads, network or clock. Time moves
 * only when it is told to, and whatever becomes due on the way is done then. Nothing is sent: whoever plays on it says
 * what becomes of each message. Rehearsals and stories both do.
 * Owns:    a reference to the configuration, a classifier, a turn with its store, the messages that are on their way.
 * Errors:  negative errno, with words in `fault`; the stage is good for stage_end() only. So it is when a hook does not
 *          come back.
 * Called:  from one thread. */
#pragma once

#include "classify/classifier.h"
#include "engine/engine.h"
#include "txn/batch.h"

/* Each may be NULL. */
typedef struct StageHooks {
        void (*prepare)(void *userdata, Batch *batch);       /* before a turn: more inputs, what the machine knows */
        WallTime (*send)(void *userdata, const Delivery *d); /* when its receiver will have answered; without: at once */
        void (*answer)(void *userdata, Delivery *d);         /* now it does: it has accepted, unless d->fate is changed */
        void (*review)(void *userdata, const Batch *batch);  /* after a turn; may set wake_at sooner */
} StageHooks;

typedef struct StageFlight {
        Delivery *delivery;
        WallTime answer_at;
        size_t instance;
} StageFlight;

enum {
        STAGE_INSTANCES_MAX = 4
};

/* One of several on one store. */
typedef struct StageInstance {
        Engine *engine; /* NULL: it does not run */
        WallTime wake_at;
        bool listens; /* something has happened at another one since its last turn */
        int64_t polled_second;
        bool is_stalled;
        Presence presence;
        Tenure tenure;
} StageInstance;

typedef struct Stage {
        /* to be set before stage_start() */
        Arena *arena;
        Config *config; /* taken over */
        StageHooks hooks;
        void *userdata;
        WallTime now;
        size_t outbox_room; /* messages that one turn may hand out */
        size_t instance_count; /* 0: the store is not shared */
        Span lease;

        StageInstance instances[STAGE_INSTANCES_MAX];
        size_t instance; /* that has the floor: turn and wake_at are its own */
        const char *path;
        Store *store; /* an embedded one is lent to each of them */
        Engine *engine;
        Session *session;
        Classifier *classifier;
        WallTime wake_at;
        Batch *batch; /* see stage_batch() */
        Batch *last;  /* of the last turn: what came of its inputs is good until the next one */
        StageFlight *flights;
        size_t flight_count, flight_capacity;
        Text fault;
        bool is_shared; /* the path of its store is a connection string */
        bool is_busy; /* no turn is made: what comes meanwhile is one batch */
} Stage;

/* path: of the store; NULL: one that is thrown away. Once more it is a start after kill -9: what was on its way is
 * forgotten. */
int stage_start(Stage *s, const char *path) MUST_CHECK;
/* Discards the counts that are not committed, and loads the IDs of the counted responses, as a daemon does. */
int stage_reload_counts(Stage *s) MUST_CHECK;
void stage_end(Stage *s); /* also one that has not started */

/* What comes from now on comes to this instance, or to the next one that works. */
void stage_switch(Stage *s, size_t instance);
int stage_instance_start(Stage *s, size_t instance) MUST_CHECK;
void stage_instance_kill(Stage *s, size_t instance); /* not the last */
int stage_adopt(Stage *s, const Config *config, Text *reterr_message) MUST_CHECK; /* all of them do */

Batch *stage_batch(Stage *s); /* the inputs of the next turn */
/* Judged now, and what comes of it is among them. */
RecordClass stage_record(Stage *s, const Source *source, const Place *place, Text value);
/* Now, with these inputs, the answers of receivers and whatever is due. */
int stage_turn(Stage *s) MUST_CHECK;
/* Everything that becomes due before `until`, or also then, each at its own time; afterwards it is that late. */
int stage_advance(Stage *s, WallTime until, bool also_then) MUST_CHECK;
