/* bookmark.c - how far each partition has been read, and how that is learnt from the store again. */
#include "feeding.h"
#include "store/meta.h"
#include "store/offsets.h"

/* ---- partitions ------------------------------------------------------------------------------------------------- */

Bookmark *bookmark_find(Feed *f, Text topic, int32_t number)
{
        if (f->bookmark_last < f->bookmark_count) {
                Bookmark *b = &f->bookmarks[f->bookmark_last];
                if (b->at.partition == number && text_equal(topic, b->at.topic))
                        return b;
        }
        for (size_t i = 0; i < f->bookmark_count; i++) {
                if (f->bookmarks[i].at.partition == number && text_equal(topic, f->bookmarks[i].at.topic)) {
                        f->bookmark_last = i;
                        return &f->bookmarks[i];
                }
        }
        return NULL;
}

Bookmark *bookmark_add(Feed *f, const OffsetRow *row)
{
        f->bookmarks = arena_grow(f->bookmark_memory, f->bookmarks, f->bookmark_count, &f->bookmark_capacity,
                                  sizeof(Bookmark));
        Bookmark *b = &f->bookmarks[f->bookmark_count++];
        *b = (Bookmark){ .at = *row, .stored_offset = row->next_offset };
        b->at.topic = arena_text(f->bookmark_memory, row->topic);
        return b;
}

void bookmark_resume(Feed *f, Bookmark *b)
{
        const OffsetRow *at = &b->at;
        if (at->next_offset == OFFSET_NONE) {
                CLEANUP(arena_freep) Arena *arena = arena_new(1024);
                intake_stand(f->intake, at->topic, at->partition, missing_offsets_text(f, arena));
                return;
        }
        int r = intake_resume(f->intake, at->topic, at->partition, at->next_offset,
                              (Anchor){ at->anchor_offset, at->anchor_hash, at->anchor_time });
        b->is_held = false;
        b->awaits = NULL;
        if (r < 0)
                notice_log(NOTICE_PARTITION_REFUSED, about_partition(at->topic, at->partition),
                           "\"" TEXT_F "\" partition %d: %s", TEXT_ARG(at->topic), at->partition, strerror(-r));
}

void bookmark_follow(Feed *f, const OffsetRow *row)
{
        Bookmark *b = bookmark_find(f, row->topic, row->partition);
        if (!b) {
                (void)bookmark_add(f, row);
        } else if (b->at.next_offset ==
                   b->stored_offset) { /* else it was ours a moment ago, and that has to leave first */
                Text topic = b->at.topic;
                *b = (Bookmark){ .at = *row, .stored_offset = row->next_offset };
                b->at.topic = topic;
        }
}

static void bookmarks_forget(Feed *f)
{
        arena_reset(f->bookmark_memory);
        f->bookmarks = NULL;
        f->moved_topics = TEXT_NONE;
        f->bookmark_count = f->bookmark_capacity = f->bookmark_last = f->acts_gathered = 0;
        f->wants_hold = false;
}

static void footing_run(void *userdata, Session *session, WallTime now UNUSED)
{
        Footing *footing = &((Feed *)userdata)->footing;
        /* Another instance may commit between these statements. The marked topics are read both before and after the
         * offsets, so that offsets of the former cluster are never taken for translated ones. */
        Store *store = session_store(session);
        Text marked_before = TEXT_NONE;
        int r = store_meta_get(store, MOVED_TOPICS_KEY, footing->arena, &marked_before);
        if (r >= 0)
                r = footing->offset_count = store_offsets(store, footing->arena, &footing->offsets);
        if (r >= 0)
                r = store_meta_get(store, CLUSTER_KEY, footing->arena, &footing->cluster);
        if (r >= 0)
                r = store_meta_get(store, MOVED_TOPICS_KEY, footing->arena, &footing->moved_topics);
        if (r < 0)
                footing->offset_count = r;
        if (marked_before.data)
                footing->moved_topics = arena_join(footing->arena, marked_before, footing->moved_topics);
        if (footing->offset_count >= 0)
                footing->suspect_count = store_attempts(session_store(session), footing->arena, &footing->suspects);
        /* The IDs are read last, so that they include all that was counted before these offsets. */
        if (footing->offset_count >= 0 && footing->suspect_count >= 0)
                footing->counted_error = recent_ids_read(session, 0, footing->arena, &footing->counted);
}

static int footing_take(Feed *f)
{
        Footing *footing = &f->footing;
        int r = MIN_OF(footing->offset_count, footing->suspect_count);
        if (r >= 0)
                r = footing->counted_error;
        f->is_continued = r >= 0 && !footing->is_stale;
        if (f->is_continued) {
                observer_load_ids(f->classifier->observer, &footing->counted);
                f->counted_position = footing->counted.position;
        }
        for (int i = 0; f->is_continued && i < footing->offset_count; i++)
                (void)bookmark_add(f, &footing->offsets[i]);
        if (f->is_continued) {
                f->moved_topics = arena_text(f->bookmark_memory, footing->moved_topics);
                cluster_follow(f, footing->cluster);
        }
        for (int i = 0; i < footing->suspect_count; i++)
                suspect_add(f, &footing->suspects[i]);
        footing->arena = arena_free(footing->arena);
        return MIN_OF(r, 0);
}

int bookmarks_load(Feed *f, Session *session)
{
        f->footing.arena = arena_new(4096);
        footing_run(f, session, WALL_NONE);
        return footing_take(f);
}

static void footing_done(void *userdata)
{
        Feed *f = userdata;
        if (footing_take(f) < 0)
                return; /* the tick asks again */
        if (!f->is_continued) {
                feed_forget(f);
                return;
        }
        int r = intake_restart(f->intake);
        if (r < 0)
                notice_log(NOTICE_KAFKA_RESTART_FAILED, ABOUT_NOTHING, "%s", strerror(-r));
}

/* All is read again from the database's offsets: what was gathered from Kafka meanwhile goes. */
void feed_forget(Feed *f)
{
        if (f->footing.arena) { /* the store is being asked already, after all that is committed here */
                f->footing.is_stale = f->is_shared;
                return;
        }
        f->footing = (Footing){ .arena = arena_new(4096) };
        committer_forget_records(f->committer);
        observer_discard_counts(f->classifier->observer);
        f->answers_batched = f->answers;
        bookmarks_forget(f);
        f->is_continued = false; /* has_room() says no until the offsets are back */
        committer_call(f->committer, (Call){ .run = footing_run, .done = footing_done, .userdata = f });
}

/* ---- words of our own in the store ------------------------------------------------------------------------------ */

typedef struct MetaCall {
        Arena *arena; /* holds this */
        const char *key;
        Text value;
} MetaCall;

static void meta_run(void *userdata, Session *session, WallTime now UNUSED)
{
        MetaCall *call = userdata;
        Store *store = session_store(session);
        int r = store_begin(store);
        if (r >= 0)
                r = store_meta_set(store, call->key, call->value);
        (void)!store_end(store, r);
}

static void meta_done(void *userdata)
{
        (void)arena_free(((MetaCall *)userdata)->arena);
}

void feed_keep(Feed *f, const char *key, Text value)
{
        Arena *arena = arena_new(1024);
        MetaCall *call = arena_new_of(arena, MetaCall);
        *call = (MetaCall){ arena, arena_text(arena, text_from(key)).data, arena_text(arena, value) };
        committer_call(f->committer, (Call){ .run = meta_run, .done = meta_done, .userdata = call });
}
