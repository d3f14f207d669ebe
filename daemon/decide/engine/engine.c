#include "engine/engine.h"

#include <errno.h>

#include "base/clock.h"
#include "cases/actions.h"
#include "cases/events.h"
#include "cases/prefetch.h"
#include "classify/growing.h"
#include "cluster/cluster.h"
#include "engine/clock_guard.h"
#include "engine/config_sync.h"
#include "engine/in_force.h"
#include "engine/renumbering.h"
#include "input_tokens.h"
#include "jobs/jobs.h"
#include "outbox/channel_problem.h"
#include "outbox/outbox.h"
#include "outbox/state.h"
#include "stages.h"
#include "store/cases.h"
#include "store/channels.h"
#include "store/file.h"
#include "store/policies.h"
#include "txn/scheduler.h"

struct Engine {
        Arena *memory;
        Session *session;
        Store *store;
        WriterModules modules;
        ClockGuard *clock;
        ConfigSync *sync;
        bool is_low; /* the disk is full */
};

#define JOB_ROW(id, type) [id] = &(type),
static const JobType *const JOB_TYPES[JOB_MAX] = { JOBS(JOB_ROW) };

/* Everything that a transaction may have changed in memory. */
static const unsigned STALE_UNCOMMITTED =
        STALE_ROLLBACK | STALE_WORK | STALE_FAILURES | STALE_ADDRESSES | STALE_SILENCES | STALE_FORGETTING | STALE_CLOCK;

static int modules_invalidate(Session *session, unsigned stale)
{
        Engine *engine = engine_of(session);
        if (stale & STALE_CONFIG)
                config_sync_invalidate(engine->sync);
        if (stale & STALE_CLOCK)
                clock_guard_invalidate(engine->clock);
        const int cached = session_reload(session, stale), queued = outbox_reload(session, stale);
        scheduler_invalidate(engine->modules.scheduler, stale);
        return cached < 0 ? cached : queued;
}

int engine_new(Store *store, Arena *arena, Engine **ret, Text *reterr_message)
{
        Arena *memory = arena_new(4096);
        Channels *channels = channels_new();
        CLEANUP(engine_freep) Engine *engine = arena_new_of(memory, Engine);
        *engine = (Engine){ memory, session_new(store, channels), store, .sync = config_sync_new(memory) };
        (void)channels_unref(channels);
        engine->modules = (WriterModules){ .engine = engine,
                                           .outbox = outbox_new(),
                                           .scheduler = scheduler_new(engine->session, JOB_TYPES),
                                           .growing = growing_new() };
        int r = clock_guard_new(engine->session, memory, &engine->clock);
        if (r >= 0)
                r = session_attach(engine->session, &engine->modules);
        if (r >= 0)
                r = modules_invalidate(engine->session, STALE_UNCOMMITTED | STALE_HEALTH);
        if (r < 0) {
                *reterr_message = arena_textf(arena, "could not read the database: %s%s", store_error(store),
                                              r == -EUCLEAN ? ". " STORE_WAY_OUT : "");
                (void)session_steal_store(engine->session);
                return r;
        }
        engine->modules.doubt = clock_guard_doubt(engine->clock);
        *ret = steal(engine);
        return 0;
}

Engine *engine_free(Engine *engine)
{
        if (!engine)
                return NULL;
        (void)session_free(engine->session);
        (void)cluster_free(engine->modules.cluster);
        (void)outbox_free(engine->modules.outbox);
        (void)scheduler_free(engine->modules.scheduler);
        (void)growing_free(engine->modules.growing);
        config_sync_done(engine->sync);
        (void)arena_free(engine->memory);
        return NULL;
}

Session *engine_session(const Engine *engine)
{
        return engine->session;
}

Engine *engine_of(const Session *writer)
{
        must(session_writer(writer)->engine != NULL);
        return session_writer(writer)->engine;
}

void engine_note_move(Engine *engine)
{
        clock_guard_note_move(engine->clock);
}

bool engine_trust_clock(Engine *engine)
{
        scheduler_invalidate(engine->modules.scheduler, STALE_DISTRUST);
        cluster_invalidate(engine->modules.cluster, STALE_DISTRUST);
        return clock_guard_trust(engine->clock);
}

/* On a full disk, releases the reserved space. True if another attempt is worthwhile. */
static bool reserve_release(Engine *engine, int error)
{
        if (error != -ENOSPC)
                return false;
        engine->is_low = true;
        return store_room_release(engine->store);
}

/* ---- configuration ---------------------------------------------------------------------------------------------- */

/* Archives the policies, follows changed IDs, and forgets the failures of channels that were removed. */
static int config_store(Txn *tx, const Config *config, Text *reterr_message)
{
        int r = cluster_begin(tx);
        for (size_t i = 0; i < config->policy_count && r >= 0; i++) {
                const Policy *p = &config->policies[i];
                r = store_policy_keep(tx->store, p, tx->now);
                if (r == -EEXIST)
                        *reterr_message = policies_changed(config, tx->store, NULL, tx->arena);
                else if (r < 0)
                        *reterr_message = arena_textf(tx->arena, "could not store policy \"" TEXT_F "\": %s",
                                                      TEXT_ARG(p->name), store_error(tx->store));
        }
        /* Until the files are in force, other instances go by the previous IDs. */
        if (r >= 0 && !config_sync_will_enact(engine_of(tx->session)->sync))
                r = renumbering_apply(tx, config);
        for (Text name; r >= 0 && (name = channels_gone(tx->channels, config)).data;)
                r = store_channel_forget(tx->store, name);
        return cluster_end(tx, r < 0 ? r : channel_problems_close(tx, config));
}

int engine_reload(Engine *engine, const Config *config, WallTime now, Arena *arena, Text *reterr_message)
{
        Txn tx = txn_new(engine->session, arena, now);
        int r = config_store(&tx, config, reterr_message);
        if (reserve_release(engine, r)) {
                *reterr_message = TEXT_NONE;
                r = config_store(&tx, config, reterr_message);
        }
        if (r < 0) {
                if (!reterr_message->data)
                        *reterr_message = arena_textf(arena, "%s", store_error(tx.store));
                return r;
        }
        const Config *before = session_config(engine->session);
        const unsigned stale = !before || roster_renumbers(&config->roster, &before->roster) ? STALE_PERSON_IDS : 0;
        session_configure(engine->session, config);
        channels_aim(tx.channels, config);
        (void)modules_invalidate(engine->session, STALE_RELOAD | STALE_ADDRESSES | stale); /* the next transaction loads what fails here */
        const Config *files = config_sync_own(engine->sync) ?: config;
        if (!files->rescued.data) /* a failure only costs one more confirmation at the next start */
                (void)!in_force_write(tx.store, config);
        return 0;
}

/* ---- cluster ---------------------------------------------------------------------------------------------------- */

int engine_start_shared(Engine *engine, Config *own, Arena *arena, Text *reterr_message)
{
        CLEANUP(config_unrefp) Config *config = NULL;
        int r = clock_guard_follow_database(engine->clock);
        Txn tx = txn_new(engine->session, arena, clock_wall());
        if (r < 0)
                *reterr_message = arena_textf(arena, "%s", store_error(tx.store));
        else
                r = config_sync_start(engine->sync, &tx, own, &config, reterr_message);
        if (r < 0)
                return r;
        return engine_reload(engine, config, tx.now, arena, reterr_message);
}

int engine_offer(Engine *engine, const Config *own, Arena *arena, Text *ret_awaited)
{
        Txn tx = txn_new(engine->session, arena, WALL_NONE);
        return config_sync_offer(engine->sync, &tx, own, ret_awaited);
}

static void config_follow(Engine *engine, Batch *batch)
{
        Txn tx = txn_new(engine->session, batch->arena, batch->now);
        CLEANUP(config_unrefp) Config *config = NULL;
        batch->result.error_text = TEXT_NONE;
        int r = config_sync_load(&tx, config_sync_own(engine->sync), &config, &batch->result.error_text);
        if (r >= 0 && !text_equal(config->edition.mark, tx.config->edition.mark))
                r = engine_reload(engine, config, batch->now, batch->arena, &batch->result.error_text);
        batch->result.error = r < 0 ? r : -ESTALE;
        batch->result.in_force = r < 0 ? NULL : session_config(engine->session);
}

static void change_apply(Session *session, const ClusterEvent *item)
{
        const WriterModules *modules = session_writer(session);
        if (item->kind == CLUSTER_UPDATABLE)
                growing_mark_add(modules->growing, (uint32_t)item->numbers[0],
                                 (WallTime){ item->numbers[1] * SPAN_DAY.us });
        else if (item->kind == CLUSTER_DRILL)
                drill_on_produced(session, item->numbers[0]);
}

void engine_join(Engine *engine, Text name, int64_t seat, Span lease)
{
        const ClusterListener listener = { modules_invalidate, change_apply };
        engine->modules.cluster = cluster_new(engine->session, listener, name, seat, lease);
}

int engine_listen(Engine *engine, WallTime now)
{
        int r = engine->modules.cluster ? cluster_listen(engine->modules.cluster) : 0;
        if (r < 0 || !engine->modules.cluster)
                return r;
        growing_set_known(engine->modules.growing, wall_add(now, SPAN_SECOND));
        channels_pass_over(session_channels(engine->session), now);
        return r;
}

/* ---- one transaction -------------------------------------------------------------------------------------------- */

static int transaction_begin(Engine *engine, Txn *tx)
{
        channels_begin(tx->channels);
        prefetch_begin(tx);
        int r = cluster_begin(tx);
        if (r >= 0 && engine->modules.cluster) {
                clock_guard_sync(engine->clock, tx);
                r = cluster_attend(tx);
                growing_set_known(engine->modules.growing, wall_add(tx->now, SPAN_SECOND));
        }
        if (r >= 0)
                r = config_sync_check(engine->sync, tx);
        if (r >= 0 && config_sync_will_enact(engine->sync) && (r = renumbering_apply(tx, tx->config)) >= 0)
                r = modules_invalidate(engine->session, r > 0 ? STALE_PERSON_IDS : STALE_ADDRESSES);
        return r < 0 ? r : clock_guard_save(engine->clock, tx);
}

static int woken_run(Txn *tx)
{
        int r = 0;
        while (tx->effects.woken_done < tx->effects.woken_count && r >= 0)
                r = case_on_timer(tx, tx->effects.woken[tx->effects.woken_done++]);
        return r;
}

/* No longer out once this is committed, and perhaps due: this turn has passed over it, whatever has made it so. */
static void returned_expect(Txn *tx)
{
        for (size_t i = 0; i < tx->batch->input_count; i++) {
                const Delivery *sent = tx->batch->inputs[i].kind == INPUT_RESULT ? tx->batch->inputs[i].sent : NULL;
                if (sent && (sent->fate.kind != FATE_ACCEPTED || cluster_is_late(tx->writer->cluster, sent->row)))
                        channels_expect(tx->channels, sent->channel, tx->now);
        }
}

static int transaction_run(Engine *engine, Txn *tx)
{
        Scheduler *scheduler = engine->modules.scheduler;
        int r = transaction_begin(engine, tx);
        if (r >= 0)
                r = offsets_store(tx);
        if (r >= 0)
                r = scheduler_run(scheduler, tx, JOB_PHASE_BEFORE_INPUTS);
        if (r >= 0)
                r = inputs_apply(tx);
        if (r >= 0)
                r = scheduler_run(scheduler, tx, JOB_PHASE_AFTER_INPUTS);
        if (r >= 0)
                r = woken_run(tx);
        if (r >= 0)
                r = scheduler_run(scheduler, tx, JOB_PHASE_TIMERS);
        if (r >= 0 && !tx->batch->is_urgent)
                r = dispatch_due(tx);
        if (r >= 0)
                r = woken_run(tx); /* by alerts that no channel could take */
        returned_expect(tx);
        return r < 0 ? r : cluster_commit(tx);
}

/* A batch may be tried again for days, while a disk is full. */
static void batch_rewind(Batch *batch, ArenaMark start)
{
        for (size_t i = 0; i < batch->input_count; i++) {
                Input *input = &batch->inputs[i];
                if (input->kind == INPUT_RESPONSE) {
                        input->response.kept.response->folded = NULL;
                        arena_rewind(input->response.kept.memory, input->response.kept.end);
                } else if (input->kind == INPUT_ACT) {
                        act_clear(input->act);
                }
        }
        batch->result.letters = NULL;
        batch->result.withdrawals = NULL;
        batch->result.withdrawal_count = batch->result.withdrawal_capacity = 0;
        arena_rewind(batch->arena, start);
}

static void transaction_rollback(Txn *tx, int error, ArenaMark start)
{
        Batch *batch = tx->batch;
        outbox_rolled_back(tx);
        batch_rewind(batch, start);
        batch->result.error = error;
        batch->result.error_text = arena_textf(batch->arena, "%s", store_error(tx->store));
        if (store_doubt(tx->store) != 0 && !inputs_are_stored(tx)) {
                batch->result.doubt = store_doubt(tx->store);
                batch->result.figures_in_doubt = batch->result.figures;
        }
        store_rollback(tx->store);
        batch->result.delivery_count = batch->result.letter_count = 0;
        batch->result.delivery_bytes = 0;
        batch->result.figures = (BatchCounts){ 0 };
        batch->result.has_more = false;
        cluster_rolled_back(tx->writer->cluster);
        (void)modules_invalidate(tx->session, STALE_UNCOMMITTED);
}

static int transaction_try(Engine *engine, Batch *batch)
{
        Txn tx = txn_new(engine->session, session_scratch(engine->session), batch->now);
        tx.batch = batch;
        tx.config = batch->config;
        batch->result.error = 0;
        batch->result.error_text = TEXT_NONE;
        inputs_tokens_remove(batch);
        const ArenaMark start = arena_mark(batch->arena);
        const size_t deliveries_wanted = batch->deliveries_wanted;
        const MonoTime started = clock_mono();
        int r = transaction_run(engine, &tx);
        batch->result.commit_took = mono_since(clock_mono(), started);
        batch->deliveries_wanted = deliveries_wanted; /* the escalation job lowers it during a backlog */
        if (r < 0) {
                transaction_rollback(&tx, r, start);
                return r;
        }
        clock_guard_committed(engine->clock);
        outbox_committed(&tx);
        return 0;
}

/* ---- one batch -------------------------------------------------------------------------------------------------- */

static WallTime engine_wake_at(const Engine *engine, const Batch *batch)
{
        WallTime at = scheduler_wake_at(engine->modules.scheduler);
        at = wall_earlier(at, channels_wake_at(session_channels(engine->session), batch_room(batch)));
        at = wall_earlier(at, cluster_wake_at(engine->modules.cluster, batch));
        return wall_earlier(at, clock_guard_wake_at(engine->clock, batch));
}

static bool batch_writes(const Engine *engine, const Batch *batch)
{
        for (size_t i = 0; i < batch->input_count; i++)
                if (batch->inputs[i].kind != INPUT_CALL)
                        return true;
        return !batch->is_urgent &&
               (batch_has_moved(batch) || config_sync_is_stale(engine->sync) ||
                clock_guard_writes(engine->clock, batch) || !wall_before(batch->now, engine_wake_at(engine, batch)));
}

/* Reads without the write lock. It comes first, because a batch must not fail after its commit. */
static int database_poll(Engine *engine, const Batch *batch)
{
        Txn tx = txn_new(engine->session, session_scratch(engine->session), batch->now);
        int r = batch->wants_probe ? store_probe(tx.store, tx.now) : 0;
        if (r >= 0 && batch->wants_probe)
                engine->is_low = store_room_keep(tx.store, batch->config->ballast_bytes) == -ENOSPC;
        if (r >= 0 && engine->modules.cluster && (batch_is_empty(batch) || !batch_writes(engine, batch)))
                r = engine_listen(engine, tx.now);
        if (r < 0 || batch->is_urgent || !(batch->wants_poll || batch->wants_probe))
                return r;
        r = scheduler_poll(engine->modules.scheduler, &tx);
        if (r >= 0)
                r = outbox_poll(&tx);
        channels_pass_over(tx.channels, tx.now);
        return r;
}

/* Not after a failure that ends the process, nor when the whole batch is run again at once. */
static void calls_run(Engine *engine, Batch *batch)
{
        batch->result.calls_ran = batch->result.error != -ESTALE && store_failure(engine->store) == 0;
        for (size_t i = 0; i < batch->input_count && batch->result.calls_ran; i++)
                if (batch->inputs[i].kind == INPUT_CALL && batch->inputs[i].call.run)
                        batch->inputs[i].call.run(batch->inputs[i].call.userdata, engine->session, batch->now);
}

void engine_run(Engine *engine, Batch *batch)
{
        must(session_config(engine->session) != NULL);
        clock_guard_check(engine->clock, batch);
        batch->result.error = database_poll(engine, batch);
        batch->result.error_text = TEXT_NONE;
        if (batch->result.error == 0 && batch_writes(engine, batch) &&
            reserve_release(engine, transaction_try(engine, batch)))
                (void)transaction_try(engine, batch);
        if (batch->result.error == -EKEYEXPIRED)
                config_follow(engine, batch);
        if (batch->result.error != 0 && !batch->result.error_text.data)
                batch->result.error_text = arena_textf(batch->arena, "%s", store_error(engine->store));
        const WallTime wipe_at = retention_wipe(engine->session, batch->now);
        calls_run(engine, batch);
        if (engine->modules.doubt->is_open && batch->wants_probe && batch->result.error == 0)
                batch->result.error = store_count_due(engine->store, batch->now, &batch->result.cases_held);
        batch->result.wake_at = wall_earlier(wipe_at, engine_wake_at(engine, batch));
        cluster_report(engine->modules.cluster, batch);
        batch->result.is_low = engine->is_low;
        batch->result.store_failure = store_failure(engine->store);
        if (batch->result.store_failure != 0 && batch->result.error == 0)
                batch->result.error_text = arena_textf(batch->arena, "%s", store_error(engine->store));
}
