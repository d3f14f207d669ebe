/* sync.c - queues the existing cases for a channel with `sync`: when the option is switched on, after a restore, and
 * on request. */
#include "outbox/sync.h"
#include "store/cases.h"
#include "store/meta.h"
#include "store/sync.h"
#include "txn/scheduler.h"

enum {
        NUMBERS_MAX = 1024, /* per transaction and channel */
        CASES_MAX = 64,
};

/* The meta key of the sync channels' names. Each name is enclosed in line feeds. */
static const char CHANNELS_KEY[] = "sync channels";

typedef struct SyncJob {
        bool knows_channels; /* The stored names are known to match the configuration. */
} SyncJob;

static Text channel_set_stored_key(const Txn *tx, const Channel *const *channels, size_t count)
{
        Buffer b = buffer_in(tx->arena);
        for (size_t i = 0; i < count; i++)
                buffer_putf(&b, "\n" TEXT_F "\n", TEXT_ARG(channels[i]->name));
        return count > 0 ? buffer_text(&b) : TEXT_NONE;
}

/* Returns 1 if the configured sync channels differ from the stored ones, 0 if not, or a negative errno. */
static int sync_channels_have_changed(Txn *tx, SyncJob *job, Text *ret_stored, Text *ret_configured)
{
        if (job->knows_channels || tx->config != session_config(tx->session))
                return 0;
        const int r = store_meta_get(tx->store, CHANNELS_KEY, tx->arena, ret_stored);
        if (r < 0)
                return r;
        *ret_configured = channel_set_stored_key(tx, tx->config->sync_channels, tx->config->sync_channel_count);
        job->knows_channels = text_equal(*ret_stored, *ret_configured);
        return !job->knows_channels;
}

static int new_channels_start_sync(Txn *tx, SyncJob *job)
{
        Text stored = TEXT_NONE, configured = TEXT_NONE;
        int r = sync_channels_have_changed(tx, job, &stored, &configured);
        if (r <= 0)
                return r;
        for (size_t i = 0; i < tx->config->sync_channel_count; i++) {
                const Text name = channel_set_stored_key(tx, &tx->config->sync_channels[i], 1);
                const bool is_known = stored.data && memmem(stored.data, stored.len, name.data, name.len);
                if (is_known)
                        continue;
                r = sync_pass_start(tx, tx->config->sync_channels[i], false);
                if (r < 0)
                        return r;
        }
        return store_meta_set(tx->store, CHANNELS_KEY, configured);
}

static int sync_next_due(Txn *tx, void *state, WallTime *ret)
{
        Text stored, configured;
        int r = sync_channels_have_changed(tx, state, &stored, &configured);
        for (size_t i = 0; i < tx->config->sync_channel_count && r == 0; i++) {
                SyncPass pass;
                r = sync_pass_load(tx, tx->config->sync_channels[i], &pass) ?: pass.after >= 0;
        }
        if (r > 0)
                *ret = WALL_NONE;
        return r;
}

static int sync_pass_advance(Txn *tx, const Channel *channel)
{
        SyncPass pass;
        int64_t next = 0, *numbers = NULL;
        int r = sync_pass_load(tx, channel, &pass);
        if (r < 0 || pass.after < 0)
                return r;
        const int count = store_cases_to_sync(tx->store, pass.after, pass.after + NUMBERS_MAX, pass.wants_all,
                                              tx->arena, &numbers);
        if (count < 0)
                return count;
        r = store_case_next(tx->store, &next);
        if (r < 0)
                return r;
        for (int i = 0; i < MIN_OF(count, (int)CASES_MAX); i++) {
                Case c;
                r = store_case_load(tx->store, numbers[i], tx->arena, &c);
                if (r < 0)
                        return r;
                r = sync_resend(tx, &c, channel);
                if (r < 0)
                        return r;
        }
        pass.after = count > CASES_MAX ? numbers[CASES_MAX - 1] : pass.after + NUMBERS_MAX;
        return sync_pass_save(tx, channel, pass.after >= next ? (SyncPass){ .after = -1 } : pass);
}

static int sync_run(Txn *tx, void *state)
{
        int r = new_channels_start_sync(tx, state);
        if (r < 0)
                return r;
        for (size_t i = 0; i < tx->config->sync_channel_count; i++) {
                r = sync_pass_advance(tx, tx->config->sync_channels[i]);
                if (r < 0)
                        return r;
        }
        return r;
}

/* The job runs before the inputs, so that the first pass of a new installation does not queue the cases that those
 * inputs open. */
const JobType SYNC_JOB = { .phase = JOB_PHASE_BEFORE_INPUTS,
                           .state_bytes = sizeof(SyncJob),
                           .resets_on = STALE_ROLLBACK | STALE_RELOAD | STALE_CONFIG,
                           .next_due = sync_next_due,
                           .run = sync_run };
