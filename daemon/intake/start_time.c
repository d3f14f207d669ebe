/* start_time.c - start = "latest" means the time when the source was first configured, not when Kafka first answered.
 * That time is stored at once, so responses written during an outage or across a restart are still read. */
#include "feeding.h"
#include "store/meta.h"

int start_time_get(Store *store, Text topic, WallTime configured_at, WallTime *ret)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        const char *key = arena_join(arena, TEXT("configured_at "), topic).data;
        Text stored = TEXT_NONE;
        int r = store_begin(store);
        if (r >= 0)
                r = store_meta_get(store, key, arena, &stored);
        if (r >= 0 && !text_integer(stored, &configured_at.us))
                r = store_meta_set(store, key, arena_textf(arena, "%lld", (long long)configured_at.us));
        r = store_end(store, r);
        if (r >= 0)
                *ret = configured_at;
        return r;
}

/* A failure is harmless: the lookup of the start offsets tries again. */
void start_times_record(Store *store, const Config *config)
{
        WallTime ignored;
        for (size_t i = 0; i < config->source_count; i++)
                if (config->sources[i].start == START_LATEST)
                        (void)!start_time_get(store, config->sources[i].topic, config->loaded_at, &ignored);
}

static void record_run(void *userdata, Session *session, WallTime now UNUSED)
{
        start_times_record(session_store(session), userdata);
}

static void record_done(void *userdata)
{
        (void)config_unref(userdata);
}

void start_times_record_later(Feed *f)
{
        committer_add(f->committer, INPUT_CALL)->call =
                (Call){ .run = record_run, .done = record_done, .userdata = config_ref(f->config) };
}
