/* resend.c - queues the messages that an outage has failed, once their channel works again. See outbox/resend.h.
 * Only an accepted message shows that a channel works. So if no other is being tried, one of these is queued as a probe. */
#include "outbox/resend.h"

#include "case/delivery_key.h"
#include "outbox/channel_problem.h"
#include "store/outbox.h"
#include "txn/scheduler.h"

enum {
        ROWS_AT_ONCE = 256
};

/* One pass over the waiting messages, which may take several transactions. */
typedef struct ResendPass {
        int64_t after_row;
        bool has_waiting;    /* A message that the pass has seen still waits. */
        bool probes_at_once; /* A start or a reload may have fixed the channel. */
} ResendPass;

/* Ends the wait. The failure then counts as new, so that the problem notifications_given_up reports it. */
static int message_give_up(Txn *tx, Delivery *row)
{
        row->obstacle = OBSTACLE_NONE;
        row->ended_at = tx->now;
        return store_delivery_save(tx->store, row);
}

static int is_needed_as_probe(Txn *tx, const ResendPass *pass, const Delivery *row, FailureScope scope)
{
        if (!pass->probes_at_once && wall_since(tx->now, row->ended_at).us < RESEND_INTERVAL.us)
                return 0;

        const Text recipient = scope == FAILURE_OF_RECIPIENT ? row->recipient : TEXT_NONE;
        const int r = store_channel_has_probe(tx->store, row->channel, recipient, wall_add(tx->now, SPAN_DAY));
        return r < 0 ? r : r == 0;
}

/* Returns 1 if the message was queued, and otherwise 0. */
static int message_check(Txn *tx, ResendPass *pass, Delivery *row)
{
        if (wall_since(tx->now, row->ended_at).us > span_times(SPAN_DAY, RESEND_DAYS).us)
                return message_give_up(tx, row);

        const int scope = channel_failure_scope(tx, row);
        if (scope < 0)
                return scope;
        const int r = scope == FAILURE_NONE ? 1 : is_needed_as_probe(tx, pass, row, (FailureScope)scope);
        if (r < 0)
                return r;
        if (r > 0)
                return resend_enqueue(tx, row);
        pass->has_waiting = true;
        return 0;
}

/* A message may have failed on several channels, and is queued on only one. Later pages need no such check, because
 * the query omits a message that has a pending copy. */
static bool is_queued_on_other_channel(const Delivery *rows, int index)
{
        for (int i = 0; i < index; i++)
                if (rows[i].state == DELIVERY_PENDING && delivery_is_same_notification(&rows[i], &rows[index]))
                        return true;
        return false;
}

static int resend_next_due(Txn *tx, void *state, WallTime *ret)
{
        ResendPass *pass = state;
        WallTime due_at;
        const int r = resend_due_load(tx, &due_at);
        if (r < 0)
                return r;

        pass->probes_at_once &= wall_is_set(due_at);
        if (wall_is_set(due_at))
                *ret = pass->probes_at_once || pass->after_row > 0 ? tx->now : due_at;
        return 0;
}

/* A pass begins by scheduling the next, so that a channel that recovers meanwhile can bring that one forward. */
static int pass_begin(Txn *tx, ResendPass *pass)
{
        pass->has_waiting = false;
        return resend_due_save(tx, wall_add(tx->now, RESEND_INTERVAL));
}

/* After several transactions, a message may have failed behind the pass. The next pass then has the last word. */
static int pass_end(Txn *tx, ResendPass *pass)
{
        const bool is_finished = !pass->has_waiting && pass->after_row == 0;
        *pass = (ResendPass){ 0 };
        return is_finished ? resend_due_save(tx, WALL_NONE) : 0;
}

static int resend_run(Txn *tx, void *state)
{
        ResendPass *pass = state;
        WallTime due_at = WALL_NEVER;
        int r = resend_next_due(tx, pass, &due_at);
        if (r < 0 || wall_before(tx->now, due_at))
                return r;
        r = pass->after_row == 0 ? pass_begin(tx, pass) : 0;
        if (r < 0)
                return r;

        Delivery *rows;
        const int count = store_deliveries_awaiting_resend(tx->store, pass->after_row, ROWS_AT_ONCE, tx->arena, &rows);
        if (count < 0)
                return count;
        const int64_t last_row = count > 0 ? rows[count - 1].row : 0; /* A message that moves gets a new row. */
        for (int i = 0; i < count; i++) {
                const ArenaMark start = arena_mark(tx->arena);
                r = is_queued_on_other_channel(rows, i) ? 0 : message_check(tx, pass, &rows[i]);
                arena_rewind(tx->arena, start);
                if (r < 0)
                        return r;
        }
        if (count < ROWS_AT_ONCE)
                return pass_end(tx, pass);
        pass->after_row = last_row;
        return 0;
}

static void resend_reset(void *state, const Session *session UNUSED, unsigned stale UNUSED)
{
        *(ResendPass *)state = (ResendPass){ .probes_at_once = true };
}

const JobType RESEND_JOB = {
        .needs_clock = true,
        .state_bytes = sizeof(ResendPass),
        .resets_on = STALE_ROLLBACK | STALE_RELOAD,
        .next_due = resend_next_due,
        .run = resend_run,
        .reset = resend_reset,
};
