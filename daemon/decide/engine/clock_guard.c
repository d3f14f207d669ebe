/* clock_guard.c - what a turn does about a clock that was set: who is told, what is held, what may wait no longer. */
#include "engine/clock_guard.h"

#include <stdlib.h>

#include "base/clock.h"
#include "cases/stranded.h"
#include "cluster/cluster.h"
#include "outbox/problem_log.h"
#include "store/meta.h"
#include "store/outbox.h"
#include "store/responses.h"
#include "txn/last_run.h"
#include "txn/scheduler.h"

/* The sum of the clock's steps since it was last known to be right, in microseconds. */
static const char LEAD_KEY[] = "clock lead";

typedef struct DatabaseClock {
        bool is_followed; /* else, among instances, time is virtual ... */
        WallTime at_boot; /* ... and was this by the last turn */
        Span steps;       /* all together, as the store had them last */
        Span unsaved;     /* seen here since */
} DatabaseClock;

struct ClockGuard {
        Session *session;
        Doubt doubt;
        DatabaseClock database;
        Span shift;      /* still to be applied to pending rows */
        DoubtNews says;  /* still to be sent to operators */
        bool is_trusted; /* by an operator */
        bool is_confirmed; /* likewise, also without a doubt, until that is committed */
        Span gap;          /* across a reboot, which may be a step forward; still to be added to the lead */
        WallTime saved_at;
};

int clock_guard_new(Session *session, Arena *memory, ClockGuard **ret)
{
        ClockGuard *guard = *ret = arena_new_of(memory, ClockGuard);
        guard->session = session;
        CLEANUP(arena_freep) Arena *arena = arena_new(256);
        Text text = TEXT_NONE;
        const int r = store_meta_get(session_store(guard->session), LAST_RUN_KEY, arena, &text);
        guard->doubt = doubt_new(last_run_parse(r >= 0 ? text : TEXT_NONE));
        return r;
}

void clock_guard_note_move(ClockGuard *guard)
{
        guard->doubt.past.is_moved = true;
}

const Doubt *clock_guard_doubt(const ClockGuard *guard)
{
        return &guard->doubt;
}

void clock_guard_invalidate(ClockGuard *guard)
{
        guard->saved_at = WALL_NONE;
}

static void timers_reset(const ClockGuard *guard)
{
        scheduler_invalidate(session_writer(guard->session)->scheduler, STALE_TIME);
        channels_look_again(session_channels(guard->session));
}

static void clock_look(ClockGuard *guard, Batch *batch, ClockReading now)
{
        batch->result.clock_news = doubt_look(&guard->doubt, now, session_config(guard->session)->clock);
        if (guard->is_trusted && guard->doubt.is_open)
                batch->result.clock_news = doubt_trust(&guard->doubt);
        guard->is_trusted = false;
        guard->shift.us += guard->doubt.stepped.us;
        bool is_old = batch->result.clock_news == DOUBT_BEGAN && guard->doubt.is_resumed; /* told before the restart */
        if (batch->result.clock_news == DOUBT_BEGAN && !is_old && guard->doubt.why == DOUBT_AHEAD)
                guard->gap = guard->doubt.by;
        bool is_turn = batch->result.clock_news == DOUBT_BEGAN || batch->result.clock_news == DOUBT_ENDED;
        if (is_turn && !is_old && (!guard->doubt.is_quiet || batch->result.clock_news == DOUBT_ENDED))
                guard->says = batch->result.clock_news;
        if (guard->doubt.stepped.us != 0 || batch->result.clock_news != DOUBT_SAME) {
                timers_reset(guard);
                guard->saved_at = WALL_NONE;
        }
        batch->result.clock = guard->doubt;
}

void clock_guard_check(ClockGuard *guard, Batch *batch)
{
        batch->result.clock_news = DOUBT_SAME;
        batch->result.cases_held = -1;
        if (session_writer(guard->session)->cluster) {
                batch->is_synchronised = false; /* that is this machine's */
                batch->result.clock = guard->doubt;
        } else if (batch->boot.us != 0) {
                if (batch->is_synchronised && !guard->doubt.last.is_synchronised)
                        guard->saved_at = WALL_NONE;
                clock_look(guard, batch,
                           (ClockReading){ batch->now, batch->boot, batch->boot_id, batch->is_synchronised });
                if (guard->doubt.stepped.us != 0)
                        channels_shift(session_channels(guard->session), batch->now, guard->doubt.stepped);
        }
}

/* ---- the database's ---------------------------------------------------------------------------------------------
 * Instances have no boot in common. In its place they count the database's time less all steps that were seen of it. Each
 * sees a step against its own machine; the first to have a turn adds it, and the others find that done. Each look begins
 * from the store, as after a restart: so there is one doubt, told once, and ended from anywhere. */

int clock_guard_follow_database(ClockGuard *guard)
{
        const MonoTime asked_at = clock_boot();
        StoreTurn seen;
        int r = store_peek(session_store(guard->session), &seen);
        if (r < 0)
                return r;
        (void)clock_follow(seen.now, asked_at);
        guard->database.is_followed = true;
        return 0;
}

/* It may have waited long for the others. Its lease counts from here, too: by both clocks, and by its own no later. */
static Span time_ask(Txn *tx)
{
        const Span step = clock_follow(store_turn(tx->store).now, tx->batch->boot);
        tx->began_at = tx->batch->boot = clock_boot();
        tx->now = tx->batch->now = clock_wall();
        return step;
}

/* In virtual time the batch has the database's. */
static Span time_compare(DatabaseClock *c, const Batch *batch)
{
        const WallTime before = c->at_boot;
        c->at_boot.us = batch->now.us - batch->boot.us;
        return wall_is_set(before) ? wall_since(c->at_boot, before) : SPAN_ZERO;
}

/* Each turn hears the database's time. Pauses of channels may have been moved by another instance
 * already, so they are only ever made shorter. */
void clock_guard_sync(ClockGuard *guard, Txn *tx)
{
        DatabaseClock *c = &guard->database;
        const Span step = c->is_followed ? time_ask(tx) : time_compare(c, tx->batch);
        if (llabs(step.us) <= SPAN_SECOND.us)
                return;
        c->unsaved.us += step.us;
        guard->saved_at = WALL_NONE;
        if (step.us < 0)
                channels_shift(tx->channels, tx->now, step);
}

static Span steps_of(ClockReading reading)
{
        return (Span){ reading.wall.us - reading.boot.us };
}

static int database_look(Txn *tx, ClockGuard *guard)
{
        const DatabaseClock *c = &guard->database;
        Text text;
        int r = store_meta_get(tx->store, LAST_RUN_SHARED_KEY, tx->arena, &text);
        if (r < 0)
                return r;
        const ClockPast past = last_run_parse(text);
        const WallTime now = tx->now;
        const bool was_open = guard->doubt.is_open;
        Span steps = steps_of((ClockReading){ past.shown, past.boot });
        if (llabs(steps.us - c->steps.us) <= SPAN_SECOND.us)
                steps.us += c->unsaved.us;
        guard->doubt = doubt_new(past);
        guard->shift = SPAN_ZERO;
        guard->says = DOUBT_SAME;
        clock_look(guard, tx->batch, (ClockReading){ now, { MAX_OF(now.us - steps.us, past.boot.us) }, .boot_id = 1 });
        if (guard->says != DOUBT_SAME || guard->shift.us != 0)
                cluster_invalidate(tx->writer->cluster, STALE_CLOCK);
        if (was_open == guard->doubt.is_open) {
                tx->batch->result.clock_news = DOUBT_SAME;
        } else if (tx->batch->result.clock_news == DOUBT_SAME) {
                tx->batch->result.clock_news = DOUBT_ENDED;
                tx->batch->result.clock.end = DOUBT_ELSEWHERE;
        }
        if (c->unsaved.us != 0 || was_open != guard->doubt.is_open)
                timers_reset(guard);
        guard->saved_at = WALL_NONE;
        return 0;
}

void clock_guard_committed(ClockGuard *guard)
{
        guard->shift = guard->gap = guard->database.unsaved = SPAN_ZERO;
        guard->is_confirmed = false;
        guard->says = DOUBT_SAME;
        guard->database.steps = steps_of(guard->doubt.last);
}

/* ---- either ----------------------------------------------------------------------------------------------------- */

bool clock_guard_trust(ClockGuard *guard)
{
        guard->is_trusted = guard->doubt.is_open;
        guard->is_confirmed = true;
        return guard->doubt.is_open;
}

WallTime clock_guard_wake_at(const ClockGuard *guard, const Batch *batch)
{
        if (batch->boot.us == 0 || !guard->doubt.is_open)
                return WALL_NEVER;
        return wall_add(guard->doubt.last.wall, mono_since(guard->doubt.ends_at, guard->doubt.last.boot));
}

bool clock_guard_writes(const ClockGuard *guard, const Batch *batch)
{
        if (batch->boot.us == 0)
                return false;
        if (guard->is_confirmed || clock_guard_wake_at(guard, batch).us <= batch->now.us)
                return true;
        return !wall_is_set(guard->saved_at) || guard->saved_at.us > batch->now.us ||
               wall_since(batch->now, guard->saved_at).us >= SPAN_MINUTE.us;
}

Text clock_words(const Doubt *doubt, Arena *arena)
{
        bool is_back = doubt->by.us < 0;
        int64_t seconds =
                ((is_back ? -doubt->by.us : doubt->by.us) + 500000) / 1000000; /* the clocks are read in turn */
        Text by = span_text(arena, span_times(SPAN_SECOND, seconds));
        if (doubt->why == DOUBT_BEHIND)
                return arena_textf(arena, "the clock is " TEXT_F " behind the latest time in the database", TEXT_ARG(by));
        if (doubt->why == DOUBT_AHEAD)
                return arena_textf(arena,
                                   "the clock is " TEXT_F " ahead of the latest time in the database, and there is "
                                                          "no evidence that the machine was off for that long",
                                   TEXT_ARG(by));
        return arena_textf(arena, "the clock was set %s by " TEXT_F, is_back ? "back" : "forward", TEXT_ARG(by));
}

static int clock_tell(Txn *tx, ClockGuard *guard)
{
        const Doubt *doubt = &guard->doubt;
        const bool is_shared = tx->writer->cluster != NULL;
        ProblemRow row = problem_row(is_shared ? NOTICE_DATABASE_CLOCK : NOTICE_CLOCK_DOUBT, NULL, TEXT_NONE, TEXT_NONE);
        if (guard->says != DOUBT_ENDED) {
                row.detail = arena_join(tx->arena, clock_words(doubt, tx->arena), TEXT(", and clock.hold is "),
                                        span_text(tx->arena, tx->config->clock.hold));
                return problem_begin(tx, &row);
        }
        const Text why = arena_textf(tx->arena, "the clock is trusted again: %s. Held reminders and escalations are "
                                                "now being sent",
                                     doubt_end_text(doubt->end));
        row.detail = why;
        return doubt->end == DOUBT_HELD_LONG_ENOUGH ? problem_close(tx, &row, why.data) : problem_end(tx, &row);
}

/* A step back is a correction if it undoes steps forward, or once the clock is confirmed. Otherwise the clock may be behind,
 * and cases that were rescheduled by it would all be overdue when it is right again. */
static int lead_update(Txn *tx, const ClockGuard *guard)
{
        const int64_t step = llabs(guard->shift.us) > tx->config->clock.step.us ? guard->shift.us : 0;
        const bool is_right = guard->is_confirmed || tx->batch->is_synchronised;
        int64_t before = 0;
        int r = step != 0 || guard->gap.us != 0 || is_right ? txn_number_get(tx, LEAD_KEY, &before) : 0;
        const int64_t lead = is_right ? 0 : before + step + guard->gap.us;
        const bool was_behind = before < -SPAN_HOUR.us, is_behind = lead < -SPAN_HOUR.us;
        if (r >= 0 && lead != before)
                r = txn_number_set(tx, LEAD_KEY, lead);
        /* Operators also confirm a clock just to end the hold. Steps that are a few hours late are the lesser risk then. */
        const bool is_minor = guard->is_confirmed && was_behind && before > -SPAN_DAY.us;
        if (r >= 0 && !is_minor && (step < 0 || was_behind != is_behind || guard->is_confirmed))
                r = stranded_request_job(tx, !is_behind);
        return r;
}

int clock_guard_save(ClockGuard *guard, Txn *tx)
{
        const bool is_shared = tx->writer->cluster != NULL;
        int r = is_shared && clock_guard_writes(guard, tx->batch) ? database_look(tx, guard) : 0;
        if (r >= 0 && guard->shift.us != 0)
                r = store_deliveries_shift(tx->store, guard->shift);
        if (r >= 0 && guard->shift.us < 0) {
                r = store_responses_shift(tx->store, guard->shift);
        }
        if (r >= 0 && guard->says != DOUBT_SAME)
                r = clock_tell(tx, guard);
        if (r < 0 || !clock_guard_writes(guard, tx->batch))
                return r;
        guard->saved_at = tx->now;
        ClockPast past = doubt_past(&guard->doubt);
        r = lead_update(tx, guard);
        return r < 0 ? r : store_meta_set(tx->store, is_shared ? LAST_RUN_SHARED_KEY : LAST_RUN_KEY, last_run_format(&past, tx->arena));
}
