/* move.c - translates a topic's offsets to a cluster that an operator has accepted. For each partition:
 *
 *     the anchor is the last record before the offset there too    the offset stays
 *     otherwise, if the source has an id                           it resumes by time; repeats are recognised
 *     otherwise, and for kafka.acts                                it has no offset until `partition` gives one
 *
 * The steps are callbacks: read the rows (writer), ask for offsets (worker), compare the anchors (loop), store all
 * partitions in one transaction (writer). Several instances may do this at once; the first to store wins. After a
 * failure the topic stays marked, and the move starts again. */
#include <errno.h>

#include "base/buffer.h"
#include "base/notice.h"
#include "feeding.h"
#include "store/meta.h"

typedef struct MovedPartition {
        OffsetRow row;    /* on the former cluster; topic absent: the partition did not exist there */
        bool is_verified; /* the last record that was seen before row.next_offset is the anchor */
        int64_t to;
} MovedPartition;

struct TopicMove {
        TopicMove *next;
        Feed *feed;
        Arena *arena; /* holds this */
        Config *config;
        const Source *source;
        Text cluster;
        int32_t count;        /* of partitions on the new cluster */
        int32_t former_count; /* at least `count` entries of `partitions` exist, and at least this many */
        MovedPartition *partitions;
        WallTime since;                   /* unset: from the beginning */
        int64_t *begins, *ends, *by_time; /* one for each partition on the new cluster */
        LookBack *reader;
        int error; /* -ESTALE: another instance has changed the offsets */
};

/* ---- marked topics ---------------------------------------------------------------------------------------------- */

static bool topics_have(Text topics, Text topic)
{
        for (Text each; text_split(&topics, ' ', &each);)
                if (text_equal(each, topic))
                        return true;
        return false;
}

static Text topics_without(Text topics, Text topic, Arena *arena)
{
        Buffer b = buffer_in(arena);
        for (Text each; text_split(&topics, ' ', &each);)
                if (each.len > 0 && !text_equal(each, topic))
                        buffer_putf(&b, TEXT_F " ", TEXT_ARG(each));
        return b.len > 0 ? buffer_text(&b) : TEXT_NONE;
}

bool topic_awaits_move(const Feed *f, Text topic)
{
        return f->moved_topics.data && topics_have(f->moved_topics, topic);
}

/* Returns -ESTALE unless the topic is still to be moved to this cluster. */
static int marked_topics_load(const TopicMove *m, Store *store, Text *ret)
{
        Text cluster = TEXT_NONE;
        int r = store_meta_get(store, CLUSTER_KEY, m->arena, &cluster);
        if (r >= 0)
                r = store_meta_get(store, MOVED_TOPICS_KEY, m->arena, ret);
        if (r < 0)
                return r;
        return text_equal(cluster, m->cluster) && topics_have(*ret, m->source->topic) ? 0 : -ESTALE;
}

/* ---- storing the result ----------------------------------------------------------------------------------------- */

static bool repeats_are_recognised(const TopicMove *m)
{
        return m->source != m->config->acts && m->source->place_of[FIELD_ID];
}

static int partition_store(TopicMove *m, int32_t number, Store *store)
{
        MovedPartition *p = &m->partitions[number];
        if (p->is_verified)
                return 0;
        if (number >= m->count)
                p->to = 0; /* Should the partition be added again, all of it is new. */
        else
                p->to = repeats_are_recognised(m) ? m->by_time[number] : OFFSET_NONE;

        if (!p->row.topic.data) {
                const OffsetRow row = {
                        .topic = m->source->topic, .partition = number, .next_offset = p->to, .anchor_offset = -1
                };
                return store_offset_add(store, &row);
        }
        const int r = store_offset_place(store, &p->row, p->to, p->row.log + 1);
        return r < 0 ? r : store_offset_marks_delete(store, p->row.topic, number);
}

static void move_store_on_writer(void *userdata, Session *session, WallTime now UNUSED)
{
        TopicMove *m = userdata;
        Store *store = session_store(session);
        Text topics = TEXT_NONE;
        int r = store_begin(store);
        if (r >= 0)
                r = marked_topics_load(m, store, &topics);
        for (int32_t i = 0; r >= 0 && i < MAX_OF(m->count, m->former_count); i++)
                r = partition_store(m, i, store);
        if (r >= 0)
                r = store_meta_set(store, MOVED_TOPICS_KEY, topics_without(topics, m->source->topic, m->arena));
        m->error = store_end(store, r);
}

static void move_log(const TopicMove *m)
{
        const Text topic = m->source->topic;
        for (int32_t i = 0; i < m->count; i++) {
                const MovedPartition *p = &m->partitions[i];
                const int64_t offset = p->is_verified ? p->row.next_offset : p->to;
                if (offset != OFFSET_NONE)
                        notice_log(NOTICE_PARTITION_PLACED, about_record(topic, i, offset),
                                   "\"" TEXT_F "\" partition %d resumes at offset %lld of the new cluster, %s",
                                   TEXT_ARG(topic), i, (long long)offset,
                                   p->is_verified ? "the same position as before" : "chosen by timestamp");
        }
}

static void move_free(TopicMove *m)
{
        TopicMove **at = &m->feed->moves;
        while (*at != m)
                at = &(*at)->next;
        *at = m->next;
        (void)lookback_free(m->reader);
        (void)config_unref(m->config);
        (void)arena_free(m->arena);
}

static void move_end(void *userdata)
{
        TopicMove *m = userdata;
        Feed *f = m->feed;
        if (m->error == 0)
                move_log(m);
        if (m->error == 0 || m->error == -ESTALE)
                feed_forget(f);
        else
                intake_ask_again(f->intake, m->source->topic);
        move_free(m);
}

static void move_store(TopicMove *m)
{
        const Feed *f = m->feed;
        if (m->error == 0 && !text_is(m->cluster, f->met_cluster))
                m->error = -EAGAIN; /* The answers may have come from other brokers. */
        committer_call(f->committer,
                       (Call){ .run = m->error < 0 ? NULL : move_store_on_writer, .done = move_end, .userdata = m });
}

/* ---- comparing the anchors -------------------------------------------------------------------------------------- */

/* A record between the anchor and the offset has not been read: a mirror may have one where the former cluster had a
 * transaction marker. */
static void on_anchor_records(void *userdata)
{
        TopicMove *m = userdata;
        Text words;
        for (Record record; lookback_next(m->reader, &record);) {
                MovedPartition *p = &m->partitions[record.place.partition];
                p->is_verified =
                        record.place.offset == p->row.anchor_offset && record_hash(&record) == p->row.anchor_hash;
        }
        if (lookback_fetch(m->reader))
                return;
        m->error = lookback_error(m->reader, &words);
        move_store(m);
}

static void anchors_compare(void *userdata)
{
        TopicMove *m = userdata;
        LookRange *ranges = arena_array(m->arena, LookRange, (size_t)m->count);
        size_t count = 0;
        for (int32_t i = 0; m->error == 0 && i < m->count; i++) {
                const OffsetRow *row = &m->partitions[i].row;
                const bool is_in_log = row->anchor_offset >= m->begins[i] && row->next_offset <= m->ends[i];
                if (row->topic.data && is_in_log)
                        ranges[count++] = (LookRange){ i, row->anchor_offset, row->next_offset };
        }
        if (m->feed->is_stopping)
                m->error = -ECANCELED;
        if (m->error == 0 && count > 0)
                m->error = lookback_new(m->feed->event, m->config, m->source->topic, ranges, count, WALL_NONE,
                                        on_anchor_records, m, &m->reader);
        if (m->error < 0)
                move_end(m);
        else if (count == 0)
                move_store(m);
}

/* ---- resuming by time ------------------------------------------------------------------------------------------- */

static int64_t *offsets_look_up(TopicMove *m, Source where)
{
        int64_t *offsets = arena_array(m->arena, int64_t, (size_t)m->count);
        where.topic = m->source->topic;
        if (m->error == 0)
                m->error =
                        intake_find_starts(m->feed->intake, &where, 0, m->count, true, KAFKA_REQUEST_TIMEOUT, offsets);
        return offsets;
}

static void offsets_look_up_on_worker(void *userdata)
{
        TopicMove *m = userdata;
        m->begins = offsets_look_up(m, (Source){ .start = START_EARLIEST });
        m->ends = offsets_look_up(m, (Source){ .start = START_LATEST });
        m->by_time = offsets_look_up(m, (Source){ .start = START_TIME, .start_time = m->since });
        /* A lookup by time passes over records without a timestamp, and some brokers cannot do it at all. */
        const int64_t *first_dated = offsets_look_up(m, (Source){ .start = START_TIME });
        for (int32_t i = 0; m->error == 0 && i < m->count; i++)
                if (first_dated[i] > m->begins[i])
                        m->by_time[i] = m->begins[i];
}

/* One time serves the whole topic, because a mirror may distribute the records differently: the last record of the
 * partition that is furthest behind. A producer may date a record earlier than those before it, so the time is also
 * at least max_age before the newest record. History that the source skipped at its start stays skipped. */
static WallTime resume_time(const TopicMove *m, WallTime source_start)
{
        WallTime oldest = WALL_NEVER, newest = WALL_NONE;
        for (const MovedPartition *p = m->partitions; p < m->partitions + m->former_count; p++) {
                const WallTime read_until = wall_is_set(p->row.anchor_time) ? p->row.anchor_time : source_start;
                oldest = wall_earlier(oldest, read_until);
                newest = wall_later(newest, read_until);
        }
        if (!wall_is_set(newest))
                return WALL_NONE;
        return wall_earlier(oldest, wall_later(source_start, wall_sub(newest, m->source->max_age)));
}

static int former_offsets_load(TopicMove *m, Store *store)
{
        Text topics = TEXT_NONE;
        int r = marked_topics_load(m, store, &topics);
        if (r < 0)
                return r;

        OffsetRow *rows;
        const int count = store_offsets(store, m->arena, &rows);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++)
                if (text_equal(rows[i].topic, m->source->topic))
                        m->former_count = MAX_OF(m->former_count, rows[i].partition + 1);
        const int32_t most = MAX_OF(m->count, m->former_count);
        m->partitions = arena_array(m->arena, MovedPartition, (size_t)most);
        for (int32_t i = 0; i < most; i++)
                m->partitions[i] = (MovedPartition){ 0 };
        for (int i = 0; i < count; i++)
                if (text_equal(rows[i].topic, m->source->topic))
                        m->partitions[rows[i].partition].row = rows[i];

        WallTime source_start = m->source->start == START_TIME ? m->source->start_time : WALL_NONE;
        if (m->source->start == START_LATEST)
                r = store_first_start(store, m->source->topic, &source_start);
        m->since = resume_time(m, source_start);
        return MIN_OF(r, 0);
}

static void former_offsets_load_on_writer(void *userdata, Session *session, WallTime now UNUSED)
{
        TopicMove *m = userdata;
        m->error = former_offsets_load(m, session_store(session));
}

static void on_former_offsets_loaded(void *userdata)
{
        TopicMove *m = userdata;
        if (m->feed->is_stopping)
                m->error = -ECANCELED;
        if (m->error < 0)
                move_end(m);
        else
                job_thread_add(m->feed->worker, (Job){ offsets_look_up_on_worker, anchors_compare, m });
}

void move_start(Feed *f, Text topic, int32_t partition_count)
{
        for (const TopicMove *m = f->moves; m; m = m->next)
                if (text_equal(m->source->topic, topic))
                        return;
        if (!f->met_cluster) {
                intake_ask_again(f->intake, topic);
                return;
        }
        Arena *arena = arena_new(4096);
        TopicMove *m = arena_new_of(arena, TopicMove);
        *m = (TopicMove){ .next = f->moves,
                          .feed = f,
                          .arena = arena,
                          .config = config_ref(f->config),
                          .source = config_source_of(f->config, topic),
                          .cluster = arena_text(arena, text_from(f->met_cluster)),
                          .count = partition_count };
        f->moves = m;
        committer_call(f->committer,
                       (Call){ .run = former_offsets_load_on_writer, .done = on_former_offsets_loaded, .userdata = m });
}

void moves_free(Feed *f)
{
        while (f->moves)
                move_free(f->moves);
}

/* ---- partitions that wait for an operator ----------------------------------------------------------------------- */

static bool awaits_offset(const Feed *f, const Bookmark *b)
{
        return b < f->bookmarks + f->bookmark_count && b->at.next_offset == OFFSET_NONE &&
               config_source_of(f->config, b->at.topic);
}

static bool is_next_partition(const Bookmark *b, const Bookmark *before)
{
        return text_equal(b->at.topic, before->at.topic) && b->at.partition == before->at.partition + 1;
}

const char *missing_offsets_text(const Feed *f, Arena *arena)
{
        enum {
                LISTED_MAX = 8 /* more consecutive partitions are written as a range */
        };
        Buffer text = buffer_in(arena);
        Text topic = TEXT_NONE;
        buffer_put_literal(&text, "records without an ID could be processed twice on the new cluster. Run "
                                  "closedloopctl partition TOPIC PARTITION --from beginning|end|OFFSET for each of "
                                  "these partitions");
        for (const Bookmark *b = f->bookmarks; b < f->bookmarks + f->bookmark_count; b++) {
                if (!awaits_offset(f, b))
                        continue;
                if (text_equal(topic, b->at.topic))
                        buffer_putf(&text, ", %d", b->at.partition);
                else
                        buffer_putf(&text, "%s topic \"" TEXT_F "\" partition %d", topic.data ? ";" : ":",
                                    TEXT_ARG(b->at.topic), b->at.partition);
                topic = b->at.topic;
                const Bookmark *last = b;
                while (awaits_offset(f, last + 1) && is_next_partition(last + 1, last))
                        last++;
                if (last - b >= LISTED_MAX) {
                        buffer_putf(&text, " to %d", last->at.partition);
                        b = last;
                }
        }
        return buffer_text(&text).data;
}
