/* engine.h - runs a batch: its inputs and all due work in one transaction. The only writer of cases.
 * Owns:    the writer's session and modules. All they keep in memory can be rebuilt from the database.
 * Errors:  a failed batch has had no effect and may be run again. Messages are in the arena.
 * Called:  from one thread: the writer thread, or a simulation's. */
#pragma once

#include "txn/batch.h"
#include "txn/session.h"

typedef struct Engine Engine;

/* On success, the engine owns the store. */
int engine_new(Store *store, Arena *arena, Engine **ret, Text *reterr_message) MUST_CHECK;
Engine *engine_free(Engine *engine);
DEFINE_CLEANUP(Engine, engine_free)
Session *engine_session(const Engine *engine);
Engine *engine_of(const Session *writer);

/* Applies a configuration and archives its policies. -EEXIST: a policy changed without a new version. */
int engine_reload(Engine *engine, const Config *config, WallTime now, Arena *arena, Text *reterr_message) MUST_CHECK;
void engine_run(Engine *engine, Batch *batch);
/* Records that an operator has confirmed the clock. Returns false if the clock was not in doubt. */
bool engine_trust_clock(Engine *engine);

/* Replaces engine_start() for a shared database. The cluster's configuration may differ from `own`: see
 * config_sync.h. */
int engine_start_shared(Engine *engine, Config *own, Arena *arena, Text *reterr_message) MUST_CHECK;
/* Makes the engine a member of the cluster. Call it after applying the first configuration, and before the first
 * batch. For `seat`, see InstanceRow. */
void engine_join(Engine *engine, Text name, int64_t seat, Span lease);
/* Proposes a checked configuration to the cluster. *ret_awaited names the instances that still have other files, as
 * in "b, c". If it is absent, all agree, and the caller should reload now. */
int engine_offer(Engine *engine, const Config *own, Arena *arena, Text *ret_awaited) MUST_CHECK;
/* Reads the other instances' changes from the change log, as engine_run() does. */
int engine_listen(Engine *engine, WallTime now) MUST_CHECK;
/* Records, before the first batch, that the database was copied since its last use, as in a move to another machine. */
void engine_note_move(Engine *engine);
