/* cluster_id.c - which Kafka cluster the stored offsets belong to, and `cluster accept`.
 * Accepting a cluster takes one transaction: it stores the cluster's ID, marks every topic as moved, and fences off
 * instances that still read the former cluster. move.c then translates the offsets of each marked topic before that
 * topic is read, so neither a restart nor a topic that does not exist yet lets an old offset through. */
#include <errno.h>
#include <stdlib.h>

#include "base/buffer.h"
#include "base/clock.h"
#include "feeding.h"
#include "store/meta.h"

enum {
        ACCEPTANCE_TICKS = 20 /* how long the command waits for the brokers, and then for the new offsets */
};

static void id_replace(char **id, Text new_id)
{
        free(*id);
        *id = strndup(new_id.data, new_id.len);
        must(*id != NULL);
}

bool cluster_differs(const Feed *f, Text stored)
{
        return stored.data && !(f->cluster && text_is(stored, f->cluster));
}

void cluster_follow(Feed *f, Text stored)
{
        if (!cluster_differs(f, stored))
                return;
        id_replace(&f->cluster, stored);
        if (f->intake)
                intake_meet_again(f->intake);
}

bool on_cluster(void *userdata, Text id)
{
        Feed *f = userdata;
        id_replace(&f->met_cluster, id);
        if (!f->cluster) {
                id_replace(&f->cluster, id);
                feed_keep(f, CLUSTER_KEY, id);
        }
        return text_is(id, f->cluster);
}

/* ---- cluster accept --------------------------------------------------------------------------------------------- */

static int acceptance_store(const ClusterAcceptance *a, Store *store, const Config *config, WallTime now)
{
        Text stored = TEXT_NONE;
        int r = store_meta_get(store, CLUSTER_KEY, a->arena, &stored);
        if (r < 0 || text_equal(stored, a->id)) /* another instance has accepted it already */
                return r;

        OffsetRow *rows;
        const int count = store_offsets(store, a->arena, &rows);
        if (count < 0)
                return count;
        Discontinuity change = { .kind = DISCONTINUITY_CLUSTER, .at = now };
        Buffer topics = buffer_in(a->arena);
        for (int i = 0; i < count; i++) {
                if (i == 0 || !text_equal(rows[i].topic, rows[i - 1].topic))
                        buffer_putf(&topics, TEXT_F " ", TEXT_ARG(rows[i].topic));
                /* The doubt begins at the last record of the partition that is furthest behind. */
                if (wall_is_set(rows[i].anchor_time) && config_source_of(config, rows[i].topic))
                        change.since = wall_is_set(change.since) ? wall_earlier(change.since, rows[i].anchor_time)
                                                                 : rows[i].anchor_time;
        }

        r = store_meta_set(store, CLUSTER_KEY, a->id);
        if (r >= 0)
                r = store_meta_set(store, MOVED_TOPICS_KEY, count > 0 ? buffer_text(&topics) : TEXT_NONE);
        if (r >= 0)
                r = store_offsets_fence(store);
        return r < 0 ? r : store_discontinuity_add(store, &change);
}

static void acceptance_store_on_writer(void *userdata, Session *session, WallTime now)
{
        ClusterAcceptance *a = userdata;
        Store *store = session_store(session);
        const int r = store_begin(store);
        a->error = store_end(store, r < 0 ? r : acceptance_store(a, store, session_config(session), now));
}

static void acceptance_end(Feed *f, int error)
{
        ClusterAcceptance *a = steal(f->acceptance);
        a->error = error;
        a->done(a);
}

static void on_acceptance_stored(void *userdata)
{
        ClusterAcceptance *a = userdata;
        Feed *f = a->feed;
        a->stage = ACCEPTANCE_STORED;
        a->ticks_left = ACCEPTANCE_TICKS;
        if (!f->is_stopping)
                feed_forget(f); /* loads the cluster's ID and the marked topics */
        if (a->error < 0 || f->is_stopping)
                acceptance_end(f, a->error);
}

/* Right after a restart, the brokers may not have answered yet. */
static void acceptance_start_if_connected(Feed *f, ClusterAcceptance *a)
{
        Text words;
        const KafkaHealth health = intake_health(f->intake, &words);
        if (!f->met_cluster && health == KAFKA_CONNECTING && a->ticks_left > 0)
                return;
        if (!intake_is_foreign(f->intake)) {
                acceptance_end(f, f->met_cluster || health == KAFKA_OK ? -EALREADY : -ENOTCONN);
                return;
        }
        a->id = arena_text(a->arena, text_from(f->met_cluster));
        a->stage = ACCEPTANCE_STORING;
        committer_call(f->committer,
                       (Call){ .run = acceptance_store_on_writer, .done = on_acceptance_stored, .userdata = a });
}

static bool own_partitions_are_moved(Feed *f)
{
        Text words;
        if (!f->is_continued || intake_is_foreign(f->intake) || intake_health(f->intake, &words) == KAFKA_CONNECTING)
                return false;
        for (PartitionView view = { 0 }; intake_partition_next(f->intake, &view);)
                if (topic_awaits_move(f, view.topic))
                        return false;
        return true;
}

/* The reply waits for the new offsets, so that `status` shows the result. If they take longer, the move goes on. */
void acceptance_tick(Feed *f)
{
        ClusterAcceptance *a = f->acceptance;
        if (!a || a->stage == ACCEPTANCE_STORING)
                return;
        a->ticks_left = f->is_stopping ? 0 : a->ticks_left - 1;
        if (a->stage == ACCEPTANCE_CONNECTING && f->is_stopping)
                acceptance_end(f, -ECANCELED);
        else if (a->stage == ACCEPTANCE_CONNECTING)
                acceptance_start_if_connected(f, a);
        else if (a->ticks_left <= 0 || own_partitions_are_moved(f))
                acceptance_end(f, 0);
}

bool feed_accept_cluster(Feed *f, ClusterAcceptance *a)
{
        if (f->acceptance || f->is_stopping)
                return false;
        a->feed = f;
        a->stage = ACCEPTANCE_CONNECTING;
        a->ticks_left = ACCEPTANCE_TICKS;
        f->acceptance = a;
        return true;
}
