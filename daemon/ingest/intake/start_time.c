/* start_time.c - stores where a source with start = "latest" begins: at the time when it was first configured, not
 * when Kafka first responded. That time is stored at once, so responses written during an outage or across a restart
 * are still read. A source that moves to another topic is not treated as new: it also reads the earlier records of
 * that topic that can still alert. */
#include "feeding.h"
#include "store/meta.h"

/* Records that the source has moved to another topic. *start becomes max_age before the old topic's last record, but
 * no earlier than the old topic's start. Counting from that record covers a period in which the old topic received
 * nothing. */
static int topic_change_record_and_set_start(Store *store, const Source *source, Text old_topic, Arena *arena,
                                             WallTime *start)
{
        Discontinuity change = { .kind = DISCONTINUITY_TOPIC, .at = *start, .topic = source->topic };
        OffsetRow *rows;
        const int r = store_first_start(store, old_topic, start);
        if (r < 0)
                return r;
        const int count = store_offsets(store, arena, &rows);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++)
                if (text_equal(rows[i].topic, old_topic) && wall_is_set(rows[i].anchor_time))
                        *start = wall_later(*start, wall_sub(rows[i].anchor_time, source->max_age));
        change.since = *start;
        return store_discontinuity_add(store, &change);
}

static int start_time_load_or_store(Store *store, const Source *source, WallTime *start)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        const char *key = arena_join(arena, TEXT("source_topic "), source->name).data;
        Text old_topic = TEXT_NONE;
        int r = store_meta_get(store, key, arena, &old_topic);
        if (r < 0)
                return r;
        const bool is_known = text_equal(old_topic, source->topic);
        if (!is_known && old_topic.data) {
                r = topic_change_record_and_set_start(store, source, old_topic, arena, start);
                if (r < 0)
                        return r;
        }
        if (!is_known) {
                r = store_meta_set(store, key, source->topic);
                if (r < 0)
                        return r;
        }
        r = store_first_start(store, source->topic, start);
        if (r != 0)
                return r;
        r = store_oldest_response_read_at(store, source->topic,
                                          start); /* releases before 0.3.0 did not record the start */
        return r < 0 ? r : store_first_start_set(store, source->topic, *start);
}

int start_time_get(Store *store, const Source *source, WallTime configured_at, WallTime *ret)
{
        int r = store_begin(store);
        r = store_end(store, r < 0 ? r : start_time_load_or_store(store, source, &configured_at));
        if (r >= 0)
                *ret = configured_at;
        return r;
}

/* A failure is harmless: the lookup of the start offsets tries again. */
void start_times_record(Store *store, const Config *config)
{
        WallTime ignored;
        for (size_t i = 0; i < config->source_count; i++)
                (void)!start_time_get(store, &config->sources[i], config->loaded_at, &ignored);
}

static void start_times_record_on_writer(void *userdata, Session *session, WallTime now UNUSED)
{
        start_times_record(session_store(session), userdata);
}

static void on_start_times_recorded(void *userdata)
{
        (void)config_unref(userdata);
}

void start_times_record_later(Feed *f)
{
        committer_add(f->committer, INPUT_CALL)->call = (Call){ .run = start_times_record_on_writer,
                                                                .done = on_start_times_recorded,
                                                                .userdata = config_ref(f->config) };
}
