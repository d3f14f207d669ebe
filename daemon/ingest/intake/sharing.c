/* sharing.c - a feed among those of other instances: partitions come and go, and what it keeps in memory of the store may
 * be changed by others. So it looks there each second, beside the turns. */
#include "base/clock.h"
#include "feeding.h"
#include "store/instances.h"
#include "store/meta.h"
#include "store/offsets.h"

/* ---- partitions come and go ------------------------------------------------------------------------------------- */

bool can_store(void *userdata)
{
        const Feed *f = userdata;
        return committer_trouble(f->committer, NULL)[0] == '\0';
}

bool others_can_read(void *userdata)
{
        const Feed *f = userdata;
        return f->members > intake_share(f->intake).is_dealt;
}

void on_given(void *userdata)
{
        Feed *f = userdata;
        PartitionShare share = intake_share(f->intake);
        notice_log(NOTICE_PARTITIONS_GIVEN, ABOUT_NOTHING, "this instance reads %lld of %lld partitions", (long long)share.own,
                   (long long)share.all);
        feed_forget(f);
}

static void yield_done(void *userdata)
{
        intake_yield(((Feed *)userdata)->intake);
}

/* The call takes the offsets along, so the next reader finds them. */
void on_recalled(void *userdata)
{
        Feed *f = userdata;
        committer_call(f->committer, (Call){ .done = yield_done, .userdata = f });
}

void on_lost(void *userdata, const char *why)
{
        Feed *f = userdata;
        notice_log(NOTICE_PARTITIONS_LOST, ABOUT_NOTHING, "%s", why);
        f->events.is_stale = true;
        feed_forget(f);
}

/* The client may believe that it has what another one has, too: only a new one is sure to know better. */
void feed_fenced(Feed *f)
{
        intake_resign(f->intake, "another process changed a partition's stored offset");
        feed_forget(f);
}

bool feed_may_publish(Feed *f, Duty duty)
{
        if (!intake_is_cut_off(f->intake))
                return committer_has_duty(f->committer, duty);
        committer_resign(f->committer, duty);
        return false;
}

/* ---- what the others have done ---------------------------------------------------------------------------------- */

static int readers_count(GroupCensus *c, Store *store, WallTime now)
{
        const JsonLimits limits = { 64 * 1024, 8 };
        InstanceRow *rows;
        int count = store_instances(store, c->arena, &rows);
        for (int i = 0; i < count; i++) {
                const JsonValue *state;
                int64_t partitions;
                if (wall_before(now, rows[i].expires_at) && rows[i].state.data &&
                    json_read(c->arena, rows[i].state, limits, &state) == JSON_FAULT_NONE &&
                    json_integer(json_get(state, TEXT("partitions")), &partitions)) {
                        c->read += partitions;
                        c->members += json_is_true(json_get(state, TEXT("is_in_group")));
                }
        }
        return count;
}

static void census_run(void *userdata, Session *session, WallTime now)
{
        GroupCensus *c = &((Feed *)userdata)->census;
        Store *store = session_store(session);
        int r = c->offset_count = store_offsets(store, c->arena, &c->offsets);
        if (r >= 0)
                r = store_gaps_count(store, &c->gaps, &c->gap_records);
        if (r >= 0)
                r = store_meta_get(store, CLUSTER_KEY, c->arena, &c->cluster);
        if (r >= 0)
                r = store_meta_get(store, PASSED_KEY, c->arena, &c->passed);
        if (r >= 0)
                r = recent_ids_read(session, c->counted_after, c->arena, &c->counted);
        if (r >= 0)
                r = readers_count(c, store, now);
        c->error = MIN_OF(r, 0);
}

/* An operator may have moved one of ours at another instance: while nothing comes of it, no fence would say so. */
static void offsets_follow(Feed *f, const GroupCensus *c)
{
        for (int i = 0; i < c->offset_count && f->is_continued; i++) {
                const OffsetRow *row = &c->offsets[i];
                const Bookmark *b = bookmark_find(f, row->topic, row->partition);
                const bool is_own = intake_reads(f->intake, row->topic, row->partition);
                const bool is_reset = b && row->generation > b->at.generation;
                /* Each instance lists all partitions that lack an offset, also those of the others. */
                if (is_reset && (is_own || b->at.next_offset == OFFSET_NONE))
                        feed_forget(f);
                else if (!is_own)
                        bookmark_follow(f, row);
        }
}

/* A record without a key may be repeated in another partition, which another instance reads. */
static void counted_ids_follow(Feed *f, const GroupCensus *c)
{
        if (!f->is_continued || f->counted_position != c->counted_after)
                return;
        observer_load_ids(f->classifier->observer, &c->counted);
        f->counted_position = c->counted.position;
}

/* A rebalance is asked for all the same: brokers make none for a static member that comes back with other topics. */
static void unread_follow(Feed *f, int64_t unread)
{
        Text words;
        Span patience = { MAX_OF(f->config->kafka.stuck_after.us, 3 * f->config->kafka.lease.us) };
        if (unread <= 0 || intake_health(f->intake, &words) != KAFKA_OK) {
                f->unread = 0;
                f->all_read_at = clock_mono();
        }
        if (f->unread > 0 || mono_since(clock_mono(), f->all_read_at).us < patience.us)
                return;
        f->unread = unread;
        intake_rebalance(f->intake);
        notice_log(NOTICE_PARTITIONS_UNREAD, ABOUT_NOTHING, "%lld unassigned", (long long)unread);
}

static void census_done(void *userdata)
{
        Feed *f = userdata;
        GroupCensus *c = &f->census;
        int64_t all = intake_share(f->intake).all;
        f->members = c->error == 0 ? c->members : 0;
        f->is_all_read = c->error == 0 && c->read >= all;
        unread_follow(f, c->error == 0 && can_store(f) ? all - c->read : 0);
        if (c->error == 0) {
                offsets_follow(f, c);
                if (f->is_continued && cluster_differs(f, c->cluster)) /* accepted at another instance */
                        feed_forget(f);
                counted_ids_follow(f, c);
                if (!c->is_passed_stale)
                        passed_set(f, c->passed);
                f->gaps = c->gaps;
                f->gap_records = c->gap_records;
        }
        c->arena = arena_free(c->arena);
        if (c->is_for_reread)
                reread_begin(f, c->error);
}

void census_ask(Feed *f)
{
        if (f->census.arena)
                return;
        f->census = (GroupCensus){ .arena = arena_new(4096), .is_for_reread = f->reread_waits, .counted_after = f->counted_position };
        viewer_ask_short(f->viewer, f->config, (Call){ .run = census_run, .done = census_done, .userdata = f });
}
