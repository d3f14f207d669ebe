/* digests.c - decides each digest once: a row, whose key is reader, kind and days, and a message in the outbox. No figure is
 * worked out here. */
#include <errno.h>

#include "cluster/cluster.h"
#include "jobs/jobs.h"
#include "outbox/lists.h"
#include "outbox/outbox.h"

enum {
        READERS_AT_ONCE = 32, /* a turn */
        WAIT_SECONDS = 5      /* for one of the places of those that are out */
};

static int digest_decide(Work *w, Digest *digest)
{
        int r = store_digest_add(w->store, digest);
        if (r <= 0)
                return r;
        Delivery row = {
                .rung = RUNG_OF_DIGESTS,
                .occurrence = (int32_t)digest->row,
                .recipient = digest->reader,
                .why = RECIPIENT_PERSON,
                .message = MESSAGE_DIGEST,
                .due_at = digest->due_at,
                .note = text_from(digest_kind_text(digest->kind)),
        };
        return work_tell_apart(w, &row);
}

/* began: when the first case was opened. Of the time before there is nothing to say. */
static int reader_look(Work *w, const DigestReader *plan, WallTime began)
{
        const Roster *roster = &w->turn->config->roster;
        const Person *reader = roster_person(roster, plan->id, w->now);
        DigestRound *round = &w->turn->digests;
        if (!reader)
                return 0;
        const int64_t today = zone_day(reader->zone, w->now);
        int r = 0;
        round->next_at = wall_earlier(round->next_at, zone_day_begins(reader->zone, today + 1));
        for (DigestKind kind = 0; kind < DIGEST_KIND_MAX && r >= 0; kind++) {
                Digest digest = { .reader = reader->id, .kind = kind, .end = digest_owed(roster, reader, kind, today) };
                if (!plan->gets[kind] || !wall_before(began, zone_day_begins(reader->zone, digest.end)))
                        continue;
                digest.due_at = wall_later(w->now, digest_morning(reader, today));
                r = digest_decide(w, &digest);
        }
        return r;
}

int work_digests(Work *w)
{
        const DigestPlan *plan = &w->turn->config->digest;
        DigestRound *round = &w->turn->digests;
        Case first;
        if (plan->reader_count == 0)
                round->at = WALL_NEVER;
        if (work_holds(w) || wall_before(w->now, round->at))
                return 0;
        if (round->done == 0)
                round->next_at = wall_add(w->now, SPAN_DAY);
        int r = store_case_load(w->store, 1, w->arena, &first);
        const WallTime began = r < 0 ? WALL_NEVER : first.opened_at;
        if (r == -ENOENT)
                r = 0;
        for (int i = 0; i < READERS_AT_ONCE && round->done < plan->reader_count && r >= 0; i++)
                r = reader_look(w, &plan->readers[round->done++], began);
        if (round->done == plan->reader_count)
                *round = (DigestRound){ .at = round->next_at };
        return r;
}

/* Each waits for its figures with a place of its channel: hundreds of them on a Monday would leave none to alerts. */
static bool place_take(const Work *w, int64_t row)
{
        for (size_t i = 0; i < COUNT_OF(w->turn->digests_out); i++) {
                int64_t *place = &w->turn->digests_out[i];
                if (*place == 0 || !work_is_out(w, *place)) {
                        *place = row;
                        return true;
                }
        }
        return false;
}

int work_digest_hand_out(Work *w, Delivery *row)
{
        Digest digest;
        if (!digest_reader(&w->turn->config->digest, row->recipient) ||
            config_channel(w->config, row->channel)->type != CHANNEL_EMAIL)
                return work_drop(w, row, TEXT("not sent: they get no digest this way any more"));
        int r = store_digest_load(w->store, row->occurrence, w->arena, &digest);
        if (r < 0)
                return r;
        const Person *reader = work_reader(w, row);
        const WallTime there = hours_next_open(&reader->hours, reader->zone, w->now);
        if (!digest.is_asked_for && wall_before(w->now, there))
                return work_postpone(w, row, there);
        if (!place_take(w, row->row))
                return work_postpone(w, row, wall_add(w->now, span_times(SPAN_SECOND, WAIT_SECONDS)));
        CLEANUP(arena_freep) Arena *memory = arena_new(4096);
        work_send(w, &(Subject){ .memory = memory }, NULL, row);
        return 0;
}

int turn_digest_send(Turn *turn, Digest *digest, WallTime now)
{
        arena_reset(turn->scratch);
        Work w = work_alone(turn, turn->scratch, now);
        digest->is_asked_for = true;
        digest->due_at = now;
        int r = turn_begin(turn);
        if (r >= 0)
                r = digest_decide(&w, digest);
        return turn_end(turn, r);
}
