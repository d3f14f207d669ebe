/* retention.c - when what is erased: at once for who has asked, and in one round a day what has grown too old.
 * All of it waits in the store by its age, not by when it is due: a round looks at nothing but what it erases, however many
 * cases there are, and a reload that changes a period has nothing to work out again. */
#include <errno.h>
#include <limits.h>

#include "cases/erasure.h"
#include "cluster/cluster.h"
#include "jobs/commands.h"
#include "jobs/jobs.h"
#include "store/cases.h"
#include "store/retention.h"
#include "txn/scheduler.h"

enum {
        ROWS_A_TURN = 256,
        ROWS_OF_A_STEP = 4, /* what one costs beside those that it erases */
        LEAP_DAYS_MAX = 7   /* by which a round is later than the last one, if nobody vouches for the clock */
};

static const char NEXT_ROUND[] = "retention_due"; /* in the meta table */

typedef struct RetentionJob {
        Erasing erasing;
        bool is_asked; /* a customer's erasure request may be unfinished */
        bool is_unbounded; /* it is finished in one transaction */
        bool is_in_round;
        bool is_current;   /* a round has ended since the configuration was loaded */
        bool trusts_clock; /* an operator has vouched for it since the last round */
        bool is_in_files;  /* erased bytes may still be on disk */
        WallTime wipe_at;
} RetentionJob;

/* All of the work can be repeated, so a rollback simply starts over. */
static void retention_reset(void *state, const Session *session, unsigned stale)
{
        RetentionJob *job = state;
        const ForgettingRow row = session_erasures(session);
        if (stale & STALE_ROLLBACK)
                *job = (RetentionJob){ .is_in_files = wall_is_set(row.round_at) };
        if (stale & (STALE_ROLLBACK | STALE_CUSTOMER))
                job->is_asked = wall_is_set(row.asked_at);
        if (stale & (STALE_FORGETTING | STALE_DISTRUST))
                job->trusts_clock = stale & STALE_DISTRUST;
        if (stale & STALE_RELOAD) {
                job->is_in_files |= job->is_in_round; /* it may have been the last round */
                job->is_in_round = job->is_current = false;
        }
}

/* ---- one that waits --------------------------------------------------------------------------------------------- */

/* Somebody still has to call the customer, to keep a promise or to say how it ended: they need to know who it is. */
static bool is_in_use(const Case *c)
{
        bool has_promise = false;
        for (size_t i = 0; i < c->follow_ups.count; i++)
                has_promise |= c->follow_ups.items[i].kind == FOLLOW_UP_COMMITMENT;
        return has_promise || wall_is_set(c->due_at) || (c->state == CASE_OPEN && c->mode == MODE_LIVE);
}

/* since WALL_NEVER: nothing is left to wait. */
static int wait_on(const Txn *tx, AgeingRow row, WallTime since)
{
        int r = store_ageing_take(tx->store, &row);
        row.since = since;
        return r < 0 || since.us == WALL_NEVER.us ? r : store_ageing_add(tx->store, &row);
}

/* A case with many answers takes many steps. Gives how many rows this one has looked at. */
static int rows_erase(Txn *tx, RetentionJob *job, const AgeingRow *row, const Case *c, Erasure erasure, WallTime before)
{
        Erasing *e = &job->erasing;
        if (e->is_done || e->case_number != row->number || e->before.us != before.us)
                *e = (Erasing){ row->number, erasure, before, .oldest_left = WALL_NEVER };
        int count = case_erase_rows(tx, e, c), r = count >= 0 && e->is_done ? wait_on(tx, *row, e->oldest_left) : 0;
        return r < 0 ? r : count;
}

/* Words are as old as each of them is; a person as their last answer. */
static int case_age(Txn *tx, RetentionJob *job, const AgeingRow *row, WallTime before)
{
        Case c;
        WallTime answered_at = WALL_NONE;
        int r = store_case_load(tx->store, row->number, tx->arena, &c);
        if (r < 0)
                return r;
        if (row->kind != AGEING_ASKED && is_in_use(&c))
                return wait_on(tx, *row, before);
        if (row->kind == AGEING_COMMENTS)
                return case_is_forgotten(&c) ? wait_on(tx, *row, WALL_NEVER)
                                             : rows_erase(tx, job, row, &c, ERASURE_COMMENTS, before);
        if (!case_is_forgotten(&c)) {
                r = store_case_answered_at(tx->store, c.number, &answered_at);
                if (r >= 0 && answered_at.us >= before.us)
                        return wait_on(tx, *row, answered_at);
                if (r >= 0)
                        r = case_anonymise(tx, &c,
                                           row->kind == AGEING_ASKED ? TEXT(AUTHOR_ADMINISTRATOR) : TEXT(AUTHOR_CLOCK));
        }
        return r < 0 ? r : rows_erase(tx, job, row, &c, ERASURE_PERSON, WALL_NEVER);
}

static int letter_age(const Txn *tx, const AgeingRow *row)
{
        int r = store_dead_letter_erase(tx->store, row->number);
        return r < 0 ? r : wait_on(tx, *row, WALL_NEVER);
}

/* ---- all of them ------------------------------------------------------------------------------------------------ */

/* A dead letter has all in one, and goes with what goes first; that of an act may be about any source. */
static WallTime too_old_before(const Txn *tx, const AgeingRow *row)
{
        const Config *config = tx->config;
        WallTime now = session_erasures(tx->session).round_at;
        Erasure erasure = row->kind == AGEING_PERSON ? ERASURE_PERSON : ERASURE_COMMENTS;
        const Source *source =
                row->kind == AGEING_LETTER ? config_source_of(config, row->source) : config_source(config, row->source);
        if (row->kind == AGEING_ASKED)
                return WALL_NEVER;
        WallTime before = retention_start(source ? &source->retention : &config->retention, erasure, now);
        for (size_t i = 0; source && source == config->acts && i < config->source_count; i++)
                before = wall_later(before, retention_start(&config->sources[i].retention, erasure, now));
        return before;
}

/* Source by source, the oldest first, until nothing is too old or *left is used up. */
static int kind_age(Txn *tx, RetentionJob *job, AgeingKind kind, int *left)
{
        Text after = TEXT("");
        while (*left > 0) {
                AgeingRow row;
                ArenaMark start = arena_mark(tx->arena);
                int r = store_ageing_oldest(tx->store, kind, after, tx->arena, &row);
                if (r < 0)
                        return r == -ENOENT ? 0 : r;
                WallTime before = too_old_before(tx, &row);
                if (!wall_is_set(before) || row.since.us >= before.us) {
                        after = row.source;
                        continue;
                }
                r = kind == AGEING_LETTER ? letter_age(tx, &row) : case_age(tx, job, &row, before);
                if (r < 0)
                        return r;
                *left -= ROWS_OF_A_STEP + r;
                arena_rewind(tx->arena, start);
        }
        return 0;
}

static int beside_age(const Txn *tx, int *left)
{
        Text *names;
        int count = store_sources(tx->store, tx->arena, &names), r = count;
        for (int i = 0; i < count && r >= 0 && *left > 0; i++) {
                const Source *source = config_source(tx->config, names[i]);
                r = store_beside_age(tx->store, names[i], source ? &source->retention : &tx->config->retention,
                                     session_erasures(tx->session).round_at, *left);
                *left -= MAX_OF(r, 0);
        }
        return r;
}

/* What is erased by a wrong clock does not come back when that is set right. */
static WallTime round_time(const Txn *tx, RetentionJob *job)
{
        const ForgettingRow row = session_erasures(tx->session);
        if (tx->batch->is_synchronised || job->trusts_clock || !wall_is_set(row.round_at))
                return tx->now;
        return wall_earlier(tx->now, wall_add(row.round_at, span_times(SPAN_DAY, LEAP_DAYS_MAX)));
}

static int round_step(Txn *tx, RetentionJob *job, int *left)
{
        ForgettingRow row = session_erasures(tx->session);
        if (!job->is_in_round)
                row.round_at = round_time(tx, job);
        job->is_in_round = true;
        job->trusts_clock = false;
        int r = store_ageing_fill(tx->store, ROWS_A_TURN * 4, &row);
        if (r > 0)
                *left = 0;
        if (r >= 0)
                r = store_forgetting_save(tx->store, &row);
        if (r >= 0)
                r = session_reload(tx->session, STALE_FORGETTING);
        cluster_invalidate(tx->writer->cluster, STALE_FORGETTING);
        for (AgeingKind kind = AGEING_PERSON; kind < AGEING_KIND_MAX && r >= 0; kind++)
                r = kind_age(tx, job, kind, left);
        if (r >= 0)
                r = beside_age(tx, left);
        if (r < 0 || *left <= 0)
                return r;
        job->is_in_round = false;
        job->is_in_files = job->is_current = true;
        return txn_number_set(tx, NEXT_ROUND, wall_add(tx->now, SPAN_DAY).us);
}

static int round_due(Txn *tx, const RetentionJob *job, WallTime *ret)
{
        WallTime at = WALL_NONE;
        if (!session_config(tx->session)->has_retention || txn_clock_in_doubt(tx))
                return 0;
        int r = job->is_current && !job->is_in_round ? txn_number_get(tx, NEXT_ROUND, &at.us) : 0;
        *ret = wall_since(at, tx->now).us > SPAN_DAY.us + SPAN_SECOND.us ? WALL_NONE : at; /* the clock was set back */
        return r;
}

/* 1: cases wait to be erased on request. */
static int request_find(Txn *tx, const RetentionJob *job)
{
        if (job->is_asked || !wall_is_set(session_erasures(tx->session).asked_at))
                return job->is_asked;
        int r = store_ageing_oldest(tx->store, AGEING_ASKED, TEXT(""), tx->arena, &(AgeingRow){ 0 });
        return r == -ENOENT ? 0 : r < 0 ? r : 1;
}

static int retention_next_due(Txn *tx, void *state, WallTime *ret)
{
        int r = request_find(tx, state);
        if (r > 0)
                *ret = WALL_NONE;
        return r != 0 ? r : round_due(tx, state, ret);
}

/* A batch from before a reload goes by periods that may just have been corrected. */
static int retention_run(Txn *tx, void *state)
{
        RetentionJob *job = state;
        WallTime due = WALL_NEVER;
        int left = ROWS_A_TURN, r = request_find(tx, job);
        if (r > 0) {
                left = job->is_unbounded ? INT_MAX : left;
                job->is_unbounded = false;
                r = kind_age(tx, job, AGEING_ASKED, &left);
                tx->batch->result.has_forgotten = true;
                job->is_asked = left <= 0;
                job->is_in_files |= !job->is_asked;
        } else if (r == 0 && tx->config == session_config(tx->session)) {
                r = round_due(tx, job, &due);
                if (r >= 0 && !wall_before(tx->now, due))
                        r = round_step(tx, job, &left);
        }
        return r;
}

WallTime retention_wipe(Session *session, WallTime now)
{
        RetentionJob *job = job_state(session, JOB_RETENTION);
        const Span pause = { SPAN_SECOND.us / 10 };
        if (!job->is_in_files)
                return WALL_NEVER;
        if (now.us < job->wipe_at.us && wall_since(job->wipe_at, now).us <= pause.us)
                return job->wipe_at;
        job->is_in_files = store_wipe(session_store(session)) < 0; /* what is worse than a reader ends the process */
        job->wipe_at = job->is_in_files ? wall_add(now, pause) : WALL_NONE;
        return job->is_in_files ? job->wipe_at : WALL_NEVER;
}

void retention_wipe_request(Session *session)
{
        ((RetentionJob *)job_state(session, JOB_RETENTION))->is_in_files = true;
}

void retention_erase_at_once(Session *session)
{
        ((RetentionJob *)job_state(session, JOB_RETENTION))->is_unbounded = true;
}

ForgetState erasure_state(const Session *session)
{
        const RetentionJob *job = job_state(session, JOB_RETENTION);
        return job->is_asked ? FORGET_IN_TABLES : job->is_in_files ? FORGET_IN_FILES : FORGET_DONE;
}

/* Before the inputs, so that no response joins a case that is about to be erased. */
const JobType RETENTION_JOB = {
        .phase = JOB_PHASE_BEFORE_INPUTS,
        .state_bytes = sizeof(RetentionJob),
        .resets_on = STALE_ROLLBACK | STALE_RELOAD | STALE_CUSTOMER | STALE_FORGETTING | STALE_DISTRUST,
        .next_due = retention_next_due,
        .run = retention_run,
        .reset = retention_reset,
};
