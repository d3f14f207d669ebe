/* missed_deadlines.c - whenever somebody's working day starts, queues a summary reminder for each missed deadline that no
 * escalation has reported to them, because a pause or least_notice holds it (guarantee L6). */
#include "outbox/outbox.h"
#include "outbox/summary.h"
#include "store/case_scan.h"
#include "txn/scheduler.h"

#define CHECKED_UNTIL "missed deadlines checked until"

enum {
        CASES_AT_ONCE = 256
};

/* One pass over the overdue cases, for the working days that began in (after, until]. A zeroed state makes the job
 * check whether a pass is due. */
typedef struct DeadlineRound {
        WallTime due_at, after, until;
        MissedDeadline last;
} DeadlineRound;

static WallTime next_summary_time(const Txn *tx, WallTime after)
{
        const Roster *roster = &tx->config->roster;
        WallTime next = WALL_NEVER;
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count; p++)
                if (p->gets_daily_summary && wall_before(after, p->until))
                        next = wall_earlier(next, list_morning(LIST_OF_SUMMARY, p, (WallTime){ after.us + 1 }));
        return next;
}

static int missed_deadline_enqueue_lines(Txn *tx, const DeadlineRound *round, const MissedDeadline *miss)
{
        const Party owner = roster_party(&tx->config->roster, miss->owner, tx->now);
        if (miss->notified_manager.data && party_is_somebody(owner) &&
            text_equal(miss->notified_manager, party_manager(owner)))
                return 0; /* Usually the manager was notified, so the case need not be loaded. */
        Subject s;
        Delivery *lines;
        int r = subject_load(tx, miss->number, false, &s);
        if (r < 0)
                return r;
        const int count = summary_miss_reminders(tx, &s, round->after, tx->now, &lines);
        r = MIN_OF(count, 0);
        for (int i = 0; i < count && r >= 0; i++)
                if (!wall_before(round->until, lines[i].due_at))
                        r = outbox_enqueue(tx, &s, &s.c, &lines[i]);
        subject_done(&s);
        return r;
}

static int round_end(Txn *tx, DeadlineRound *round, WallTime until)
{
        *round = (DeadlineRound){ .due_at = next_summary_time(tx, until) };
        return txn_number_set(tx, CHECKED_UNTIL, until.us);
}

/* Begins a pass by setting round->until, unless some instance has already checked the latest working day. */
static int round_begin(Txn *tx, DeadlineRound *round)
{
        const int r = txn_number_get(tx, CHECKED_UNTIL, &round->after.us);
        if (r < 0)
                return r;
        if (!wall_is_set(round->after) || wall_before(tx->now, round->after)) /* first run, or the clock was ahead */
                return round_end(tx, round, tx->now);
        round->due_at = next_summary_time(tx, round->after);
        round->until = wall_before(tx->now, round->due_at) ? WALL_NONE : tx->now;
        return 0;
}

/* Due escalation steps run before this job. The daily summaries wait for both, through tx->effects.has_backlog. */
static int missed_deadlines_run(Txn *tx, void *state)
{
        DeadlineRound *round = state;
        if (!tx->config->quiet.has_daily_summary)
                round->due_at = WALL_NEVER;
        if (wall_before(tx->now, round->due_at) || tx->effects.has_backlog)
                return 0;
        int r = wall_is_set(round->until) ? 0 : round_begin(tx, round);
        if (r < 0 || !wall_is_set(round->until))
                return r;
        MissedDeadline *cases;
        const int count =
                store_missed_deadlines(tx->store, round->last, round->until, CASES_AT_ONCE, tx->arena, &cases);
        r = MIN_OF(count, 0);
        for (int i = 0; i < count && r >= 0; i++) {
                round->last = (MissedDeadline){ cases[i].window_ends_at, cases[i].number };
                const ArenaMark start = arena_mark(tx->arena);
                r = missed_deadline_enqueue_lines(tx, round, &cases[i]);
                arena_rewind(tx->arena, start);
        }
        tx->effects.has_backlog = count == CASES_AT_ONCE;
        tx->batch->result.has_more |= tx->effects.has_backlog;
        return r < 0 || tx->effects.has_backlog ? r : round_end(tx, round, round->until);
}

static int missed_deadlines_next_due(Txn *tx UNUSED, void *state, WallTime *ret)
{
        *ret = ((const DeadlineRound *)state)->due_at;
        return 0;
}

const JobType MISSED_DEADLINES_JOB = {
        .needs_clock = true,
        .state_bytes = sizeof(DeadlineRound),
        .resets_on = STALE_ROLLBACK | STALE_RELOAD | STALE_TIME,
        .next_due = missed_deadlines_next_due,
        .run = missed_deadlines_run,
};
