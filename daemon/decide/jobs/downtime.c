#include "jobs/downtime.h"

#include "cluster/cluster.h"
#include "config/source_poll.h"
#include "outbox/outbox.h"
#include "store/discontinuities.h"
#include "store/meta.h"
#include "store/polls.h"
#include "txn/last_run.h"
#include "txn/scheduler.h"

enum {
        NOTICE_WAIT_MINUTES = 2, /* for the backlog, so that the notice can give its size */
        POLL_SETTLE_SECONDS = 5, /* for the records of a finished poll to show in the consumer's lag */
};

/* Meta keys. A database that no start of this release has seen lacks FROM_KEY. */
static const char FROM_KEY[] = "downtime_from", LENGTH_KEY[] = "downtime_length", END_KEY[] = "downtime_end",
                  RESPONSES_KEY[] = "downtime_responses", REPORTED_KEY[] = "downtime_reported";

typedef struct Downtime {
        WallTime from;     /* when an instance last ran; unset: no backlog is awaited */
        Span length;       /* 0: only the wall clock can tell, once it is trusted */
        WallTime ended_at; /* unset until the clock is trusted */
        int64_t responses; /* read since then */
        int64_t is_reported;
} Downtime;

typedef struct DowntimeJob {
        bool is_active;      /* This start has found a downtime. Otherwise the job costs no query. */
        MonoTime started_at; /* since boot */
        WallTime polled_at;  /* when the polled sources were first seen to be up to date */
} DowntimeJob;

static int downtime_load(Txn *tx, Downtime *ret)
{
        Downtime d = { 0 };
        int r = txn_number_get(tx, FROM_KEY, &d.from.us);
        if (r >= 0 && wall_is_set(d.from)) {
                r = txn_number_get(tx, LENGTH_KEY, &d.length.us);
                if (r >= 0)
                        r = txn_number_get(tx, END_KEY, &d.ended_at.us);
                if (r >= 0)
                        r = txn_number_get(tx, RESPONSES_KEY, &d.responses);
                if (r >= 0)
                        r = txn_number_get(tx, REPORTED_KEY, &d.is_reported);
        }
        if (r >= 0)
                *ret = d;
        return r;
}

static int downtime_save(Txn *tx, const Downtime *d)
{
        int r = txn_number_set(tx, FROM_KEY, d->from.us);
        if (r >= 0)
                r = txn_number_set(tx, LENGTH_KEY, d->length.us);
        if (r >= 0)
                r = txn_number_set(tx, END_KEY, d->ended_at.us);
        if (r >= 0)
                r = txn_number_set(tx, RESPONSES_KEY, d->responses);
        return r < 0 ? r : txn_number_set(tx, REPORTED_KEY, d->is_reported);
}

static int downtime_clear(Txn *tx)
{
        return txn_number_set(tx, FROM_KEY, 0);
}

/* ---- at the start ------------------------------------------------------------------------------------------------ */

/* Returns 1 if a backlog is awaited. */
static int downtime_record(Txn *tx, ClockReading now)
{
        /* Not every earlier release recorded the time while it was idle. */
        int64_t from_us = -1;
        int r = txn_number_get(tx, FROM_KEY, &from_us);
        if (r < 0 || from_us < 0)
                return r < 0 ? r : downtime_clear(tx);

        Downtime known;
        r = downtime_load(tx, &known);
        if (r < 0)
                return r;
        ClockPast past;
        r = last_run_load(tx->store, tx->arena, &past);
        if (r < 0)
                return r;

        /* Within one boot, the uptime gives the length whatever was done to the wall clock. A wall clock that is
         * behind hides the length until it is corrected, so the job decides then. */
        const bool is_exact = !tx->writer->cluster && doubt_is_same_boot(&past, now, tx->config->clock);
        const Span gap = is_exact ? mono_since(now.boot, past.boot) : wall_since(now.wall, past.believed);
        const bool may_be_long = gap.us > SPAN_HOUR.us || gap.us < -tx->config->clock.step.us;
        if (!wall_is_set(past.believed) || !may_be_long)
                return wall_is_set(known.from);

        Downtime found = { .from = past.believed, .length = is_exact ? gap : SPAN_ZERO };
        if (wall_is_set(known.from) && !known.is_reported) /* It ran too briefly to report, so the two count as one. */
                found = (Downtime){ .from = known.from, .responses = known.responses };
        if (wall_is_set(known.from) && known.from.us == past.believed.us) /* Another instance has just found it. */
                return 1;
        r = downtime_save(tx, &found);
        return r < 0 ? r : 1;
}

int downtime_detect(Session *session, ClockReading now)
{
        Txn tx = txn_new(session, session_scratch(session), now.wall);
        int found = cluster_begin(&tx);
        if (found >= 0)
                found = downtime_record(&tx, now);
        const int r = cluster_end(&tx, MIN_OF(found, 0));
        if (r < 0)
                return r;

        DowntimeJob *job = job_state(session, JOB_DOWNTIME);
        *job = (DowntimeJob){ .is_active = found > 0, .started_at = now.boot };
        scheduler_hint(tx.writer->scheduler, JOB_DOWNTIME, WALL_NONE);
        return found;
}

/* ---- while the backlog is read ----------------------------------------------------------------------------------- */

int downtime_count_responses(Txn *tx)
{
        if (tx->batch->backlog_responses == 0)
                return 0;
        int64_t before = 0;
        const int r = txn_number_get(tx, RESPONSES_KEY, &before);
        return r < 0 ? r : txn_number_set(tx, RESPONSES_KEY, before + tx->batch->backlog_responses);
}

/* The responses of a polled source wait on the survey platform. Returns 1 if no poll that was due at the start is
 * still missing. */
static int polls_are_current(Txn *tx, const Downtime *d)
{
        PollRow *rows;
        const int count = store_polls(tx->store, tx->arena, &rows);
        if (count < 0)
                return count;
        for (size_t i = 0; i < tx->config->source_count; i++) {
                const Source *source = &tx->config->sources[i];
                for (int j = 0; source->poll && j < count; j++) {
                        const WallTime due_at = wall_add(rows[j].polled_at, source->poll->every);
                        if (text_equal(rows[j].topic, source->topic) && wall_before(due_at, d->ended_at))
                                return 0;
                }
        }
        return 1;
}

/* Returns 1 if every instance has read its partitions to their ends, after the polls. */
static int backlog_is_read(Txn *tx, DowntimeJob *job, const Downtime *d)
{
        if (config_has_polls(tx->config)) {
                const int r = polls_are_current(tx, d);
                if (r <= 0)
                        return r;
                if (!wall_is_set(job->polled_at) || wall_before(tx->now, job->polled_at))
                        job->polled_at = tx->now;
                if (wall_since(tx->now, job->polled_at).us < POLL_SETTLE_SECONDS * SPAN_SECOND.us)
                        return 0;
        }
        return !cluster_is_behind(tx);
}

static Text notice_text(const Downtime *d, bool is_read, Arena *arena)
{
        char digits[ISO8601_BYTES];
        const WallTime from = { d->from.us - d->from.us % SPAN_SECOND.us };
        const char *noun = d->responses == 1 ? "response" : "responses";
        Buffer b = buffer_in(arena);
        buffer_putf(&b, "closedloopd was down for " TEXT_F " and is running again.\n",
                    TEXT_ARG(span_text(arena, d->length)));
        buffer_putf(&b, "It sent no alerts after " TEXT_F ". ", TEXT_ARG(wall_format(from, digits)));
        if (is_read && d->responses == 0)
                buffer_put_literal(&b, "No responses were waiting. ");
        else if (is_read)
                buffer_putf(&b, "%lld %s arrived during the outage and %s now been read. ", (long long)d->responses,
                            noun, d->responses == 1 ? "has" : "have");
        else
                buffer_putf(&b,
                            "The size of the backlog is not known yet: %lld %s been read so far. closedloopctl "
                            "status shows what is delaying the rest. ",
                            (long long)d->responses, d->responses == 1 ? "has" : "have");
        buffer_put_literal(&b, "Alerts and escalations that fell due during the outage are sent late. If the stop "
                               "was not planned, look for the cause with journalctl -u closedloopd.");
        return buffer_text(&b);
}

/* A restored database does not know how long the daemon ran after the backup. The operators are told of the restore
 * instead. */
static int operators_notify(Txn *tx, const Downtime *d, bool is_read)
{
        Discontinuity restore;
        const int r = store_last_restore(tx->store, WALL_NEVER, &restore);
        if (r < 0 || wall_before(d->from, restore.at))
                return r;
        return outbox_notify_operators(tx, notice_text(d, is_read, tx->arena));
}

/* A clock that was set back must not make a wait longer. */
static bool has_waited(const Downtime *d, WallTime now, Span limit)
{
        const Span waited = wall_since(now, d->ended_at);
        return waited.us >= limit.us || waited.us <= -limit.us;
}

static int downtime_run(Txn *tx, void *state)
{
        DowntimeJob *job = state;
        if (!job->is_active)
                return 0;
        Downtime d;
        int r = downtime_load(tx, &d);
        if (r < 0)
                return r;
        if (!wall_is_set(d.from)) {
                job->is_active = false;
                tx->batch->result.is_backlog_read = true;
                return 0;
        }

        /* This job runs only while the clock is trusted, which may be minutes after the start. */
        const bool is_new = !wall_is_set(d.ended_at);
        if (is_new) {
                d.ended_at = wall_sub(tx->now, mono_since(tx->batch->boot, job->started_at));
                if (d.length.us == 0)
                        d.length = wall_since(d.ended_at, d.from);
        }
        if (d.length.us <= SPAN_HOUR.us)
                return downtime_clear(tx);

        const int is_read = backlog_is_read(tx, job, &d);
        if (is_read < 0)
                return is_read;
        const bool is_overdue = has_waited(&d, tx->now, span_times(SPAN_MINUTE, NOTICE_WAIT_MINUTES));
        const bool reports = !d.is_reported && (is_read || is_overdue);
        if (reports) {
                r = operators_notify(tx, &d, is_read);
                if (r < 0)
                        return r;
                d.is_reported = true;
        }
        if (is_read)
                return downtime_clear(tx);
        return is_new || reports ? downtime_save(tx, &d) : 0;
}

static int downtime_next_due(Txn *tx, void *state, WallTime *ret)
{
        const DowntimeJob *job = state;
        if (job->is_active)
                *ret = wall_add(tx->now, SPAN_SECOND);
        return 0;
}

const JobType DOWNTIME_JOB = {
        .needs_clock = true,
        .state_bytes = sizeof(DowntimeJob),
        .next_due = downtime_next_due,
        .run = downtime_run,
};

/* ---- digests ----------------------------------------------------------------------------------------------------- */

int downtime_leaves_unread(Store *store, WallTime end, Arena *arena)
{
        WallTime from = WALL_NONE;
        const int r = store_meta_integer(store, FROM_KEY, arena, &from.us);
        return r < 0 ? r : wall_is_set(from) && wall_before(from, end);
}

int downtime_digest_time(Txn *tx, WallTime end, WallTime *ret)
{
        Downtime d;
        const int r = downtime_load(tx, &d);
        if (r < 0)
                return r;

        const bool is_affected = wall_is_set(d.from) && wall_before(d.from, end);
        const bool has_ended = wall_is_set(d.ended_at);
        if (!is_affected || (has_ended && has_waited(&d, tx->now, SPAN_HOUR)))
                *ret = tx->now;
        else if (has_ended && !has_waited(&d, tx->now, SPAN_MINUTE)) /* Most backlogs take only seconds. */
                *ret = wall_add(tx->now, span_times(SPAN_SECOND, 5));
        else
                *ret = wall_add(tx->now, SPAN_MINUTE);
        return 0;
}
