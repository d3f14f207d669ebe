/* digests.c - decides each digest once: a row, whose key is reader, kind and days, and a message in the outbox. No figure is
 * worked out here. */
#include <errno.h>

#include "case/delivery_key.h"
#include "cluster/cluster.h"
#include "jobs/commands.h"
#include "jobs/downtime.h"
#include "jobs/jobs.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"
#include "outbox/state.h"
#include "store/cases.h"
#include "store/digests.h"
#include "txn/scheduler.h"

enum {
        READERS_AT_ONCE = 32, /* a turn */
        WAIT_SECONDS = 5      /* for one of the places of those that are out */
};

/* Through the readers of digests, when a day begins for one of them. All zeros: one is due. */
typedef struct DigestRound {
        WallTime at, next_at;
        size_t done;
        int64_t in_flight[4]; /* the deliveries that were dispatched last */
} DigestRound;

static int digest_decide(Txn *tx, Digest *digest)
{
        int r = store_digest_add(tx->store, digest);
        if (r <= 0)
                return r;
        Delivery row = {
                .key = delivery_key_of_digest(digest->row),
                .recipient = digest->reader,
                .why = RECIPIENT_PERSON,
                .message = MESSAGE_DIGEST,
                .due_at = digest->due_at,
                .note = text_from(digest_kind_text(digest->kind)),
        };
        return outbox_enqueue_plain(tx, &row);
}

/* began: when the first case was opened. Of the time before there is nothing to say. */
static int reader_look(Txn *tx, DigestRound *round, const DigestReader *plan, WallTime began)
{
        const Roster *roster = &session_config(tx->session)->roster;
        const Person *reader = roster_person(roster, plan->id, tx->now);
        if (!reader)
                return 0;
        const int64_t today = zone_day(reader->zone, tx->now);
        int r = 0;
        round->next_at = wall_earlier(round->next_at, zone_day_begins(reader->zone, today + 1));
        for (DigestKind kind = 0; kind < DIGEST_KIND_MAX && r >= 0; kind++) {
                Digest digest = { .reader = reader->id, .kind = kind, .end = digest_owed(roster, reader, kind, today) };
                if (!plan->gets[kind] || !wall_before(began, zone_day_begins(reader->zone, digest.end)))
                        continue;
                digest.due_at = wall_later(tx->now, digest_morning(reader, today));
                r = digest_decide(tx, &digest);
        }
        return r;
}

static int digests_run(Txn *tx, void *state)
{
        const DigestPlan *plan = &session_config(tx->session)->digest;
        DigestRound *round = state;
        Case first;
        if (plan->reader_count == 0)
                round->at = WALL_NEVER;
        if (wall_before(tx->now, round->at))
                return 0;
        if (round->done == 0)
                round->next_at = wall_add(tx->now, SPAN_DAY);
        int r = store_case_load(tx->store, 1, tx->arena, &first);
        const WallTime began = r < 0 ? WALL_NEVER : first.opened_at;
        if (r == -ENOENT)
                r = 0;
        for (int i = 0; i < READERS_AT_ONCE && round->done < plan->reader_count && r >= 0; i++)
                r = reader_look(tx, round, &plan->readers[round->done++], began);
        if (round->done == plan->reader_count) {
                round->at = round->next_at;
                round->done = 0;
        }
        return r;
}

/* Each waits for its figures with a place of its channel: hundreds of them on a Monday would leave none to alerts. */
static bool place_take(const Txn *tx, int64_t row)
{
        DigestRound *round = job_state(tx->session, JOB_DIGESTS);
        for (size_t i = 0; i < COUNT_OF(round->in_flight); i++) {
                int64_t *place = &round->in_flight[i];
                if (*place == 0 || !outbox_is_in_flight(tx, *place)) {
                        *place = row;
                        return true;
                }
        }
        return false;
}

int digest_dispatch(Txn *tx, Delivery *row)
{
        Digest digest;
        if (!digest_reader(&session_config(tx->session)->digest, row->recipient) ||
            !config_channel(tx->config, row->channel)->driver->takes_digests)
                return outbox_drop(tx, row, TEXT("not sent: the recipient no longer gets the digest on this channel"));
        int r = store_digest_load(tx->store, delivery_digest_number(row), tx->arena, &digest);
        if (r < 0)
                return r;
        const Person *reader = txn_recipient(tx, row);
        const WallTime there = hours_next_open(&reader->hours, reader->zone, tx->now);
        if (!digest.is_asked_for && wall_before(tx->now, there))
                return outbox_postpone(tx, row, there);
        WallTime complete_at;
        r = downtime_digest_time(tx, zone_day_begins(reader->zone, digest.end), &complete_at);
        if (r < 0)
                return r;
        if (!digest.is_asked_for && wall_before(tx->now, complete_at))
                return outbox_postpone(tx, row, complete_at);
        if (!place_take(tx, row->row))
                return outbox_postpone(tx, row, wall_add(tx->now, span_times(SPAN_SECOND, WAIT_SECONDS)));
        CLEANUP(arena_freep) Arena *memory = arena_new(4096);
        outbox_send(tx, &(Subject){ .memory = memory }, NULL, row);
        return 0;
}

int digest_request(Session *session, Digest *digest, WallTime now)
{
        Txn tx = txn_new(session, session_scratch(session), now);
        digest->is_asked_for = true;
        digest->due_at = now;
        int r = cluster_begin(&tx);
        if (r >= 0)
                r = digest_decide(&tx, digest);
        return cluster_end(&tx, r);
}

static int digests_next_due(Txn *tx UNUSED, void *state, WallTime *ret)
{
        *ret = ((const DigestRound *)state)->at;
        return 0;
}

const JobType DIGESTS_JOB = {
        .needs_clock = true,
        .state_bytes = sizeof(DigestRound),
        .resets_on = STALE_ROLLBACK | STALE_RELOAD | STALE_TIME,
        .next_due = digests_next_due,
        .run = digests_run,
};
