/* schema_lookup.c - finds schemas off the event loop: in the database first, then in the registry. Concurrent requests for
 * one schema share a lookup. A partition whose next record needs a schema waits until a lookup has succeeded. */
#include "base/clock.h"
#include "classify/stored_schema.h"
#include "feeding.h"
#include "format/schema_cache.h"
#include "intake/registry.h"

static const Span RETRY_DELAY = { 2 * INT64_C(1000000) };

typedef struct SchemaWaiter {
        struct SchemaWaiter *next;
        SchemaLookupDone done;
        void *userdata;
} SchemaWaiter;

struct SchemaLookup {
        SchemaLookup *next;
        Arena *arena;   /* holds this struct and its waiters; used only by the loop thread */
        Arena *results; /* used by the thread that runs the current step */
        Feed *feed;
        Config *config;
        Text url;
        RegistryResult result;
        bool is_stored;
        MonoTime retry_at; /* when to retry a failed lookup; 0 while the lookup is running */
        SchemaWaiter *waiters;
};

static void lookup_free(SchemaLookup *l)
{
        SchemaLookup **link = &l->feed->schemas.lookups;
        while (*link != l)
                link = &(*link)->next;
        *link = l->next;
        (void)config_unref(l->config);
        (void)arena_free(l->results);
        (void)arena_free(l->arena);
}

static void partition_report_schema_error(const SchemaLookup *l, const Bookmark *b, const char *error)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        if (l->result.is_forbidden) {
                Text rest = text_from(strrchr(l->url.data, '/') + 1), id;
                (void)text_split(&rest, '?', &id);
                error = arena_textf(arena,
                                    "%s. If schema ID " TEXT_F
                                    " does not exist, skip the record with closedloopctl partition " TEXT_F
                                    " %d --from %lld",
                                    error, TEXT_ARG(id), TEXT_ARG(b->at.topic), b->at.partition,
                                    (long long)b->at.next_offset + 1)
                                .data;
        }
        intake_await_schema(l->feed->intake, b->at.topic, b->at.partition, error);
}

/* Resumes the partitions that wait for this lookup, or reports `error` for them. Returns whether any is still
 * waiting. */
static bool partitions_resume_and_check_waiting(const SchemaLookup *l, const char *error)
{
        Feed *f = l->feed;
        bool is_awaited = false;
        for (size_t i = 0; i < f->bookmark_count; i++) {
                Bookmark *b = &f->bookmarks[i];
                if (b->awaits != l)
                        continue;
                if (!config_source_of(f->config, b->at.topic))
                        b->awaits = NULL;
                else if (error)
                        partition_report_schema_error(l, b, error);
                else
                        bookmark_resume(f, b);
                is_awaited |= b->awaits != NULL;
        }
        return is_awaited;
}

static void lookup_finish_or_schedule_retry(void *userdata)
{
        SchemaLookup *l = userdata;
        CLEANUP(arena_freep) Arena *waiter_memory UNUSED = arena_ref(l->arena);
        CLEANUP(arena_freep) Arena *results = steal(l->results);
        const SchemaWaiter *waiter = steal(l->waiters);
        const char *error = l->result.error.data;
        if (l->result.bundle.data)
                feed_keep(l->feed, stored_schema_key(l->url, results), l->result.bundle);
        if (l->result.is_ambiguous)
                notice_log(NOTICE_SCHEMA_ID_AMBIGUOUS, ABOUT_NOTHING,
                           "reading it as a global ID; set kafka.schema_registry.apicurio_ids to the kind that the "
                           "producers "
                           "write");
        if (partitions_resume_and_check_waiting(l, error))
                l->retry_at = mono_add(clock_mono(), RETRY_DELAY);
        else
                lookup_free(l);
        for (; waiter; waiter = waiter->next) /* call the waiters last, because they may start new lookups */
                waiter->done(waiter->userdata, error);
}

static void schema_fetch_from_registry(void *userdata)
{
        SchemaLookup *l = userdata;
        l->result = registry_fetch_into_cache(l->config->kafka.registry, l->url, &l->feed->schemas.is_cancelled,
                                              l->results);
        if (l->result.error.data)
                notice_debug(TEXT_F, TEXT_ARG(l->result.error));
}

/* Loads the schema from the database, unless it is cached. A cached schema has failed to decode a record, and only
 * the registry can show whether it is outdated. */
static void schema_load_from_store_unless_cached(void *userdata, Session *session, WallTime now UNUSED)
{
        SchemaLookup *l = userdata;
        l->is_stored = !schema_cache_get(l->url, l->results).schema &&
                       stored_schema_load(session_store(session), l->url, l->results) > 0;
}

static void on_store_lookup_done(void *userdata)
{
        SchemaLookup *l = userdata;
        Feed *f = l->feed;
        if (!l->is_stored && !f->schemas.thread && job_thread_new(f->event, "registry", 0, &f->schemas.thread) < 0)
                l->result.error = TEXT("could not start a thread for the Schema Registry");
        if (l->is_stored || l->result.error.data)
                lookup_finish_or_schedule_retry(l);
        else
                job_thread_add(f->schemas.thread,
                               (Job){ schema_fetch_from_registry, lookup_finish_or_schedule_retry, l });
}

static void lookup_start(SchemaLookup *l)
{
        (void)config_unref(l->config);
        l->config = config_ref(l->feed->config);
        l->results = arena_new(16 * 1024);
        l->result = (RegistryResult){ 0 };
        l->retry_at.us = 0;
        viewer_ask_short(
                l->feed->viewer, l->config,
                (Call){ .run = schema_load_from_store_unless_cached, .done = on_store_lookup_done, .userdata = l });
}

static SchemaLookup *lookup_join_or_start(Feed *f, Text url)
{
        SchemaLookup *l = f->schemas.lookups;
        while (l && !text_equal(l->url, url))
                l = l->next;
        if (!l) {
                Arena *arena = arena_new(1024);
                l = arena_new_of(arena, SchemaLookup);
                *l = (SchemaLookup){
                        .next = f->schemas.lookups, .arena = arena, .feed = f, .url = arena_text(arena, url)
                };
                f->schemas.lookups = l;
        }
        if (!l->results)
                lookup_start(l);
        return l;
}

void feed_schema_lookup(Feed *f, Text schema_url, SchemaLookupDone done, void *userdata)
{
        SchemaLookup *l = lookup_join_or_start(f, schema_url);
        SchemaWaiter *waiter = arena_new_of(l->arena, SchemaWaiter);
        *waiter = (SchemaWaiter){ l->waiters, done, userdata };
        l->waiters = waiter;
}

void schema_await(Feed *f, Bookmark *b, Text schema_url)
{
        b->is_held = f->wants_hold = true;
        b->awaits = lookup_join_or_start(f, schema_url);
}

void schema_lookups_tick(Feed *f)
{
        for (SchemaLookup *l = f->schemas.lookups, *next; l; l = next) {
                next = l->next;
                if (l->retry_at.us == 0 || f->is_stopping)
                        continue;
                if (l->config != f->config) { /* the record may now need another registry, or none */
                        (void)partitions_resume_and_check_waiting(l, NULL);
                        lookup_free(l);
                } else if (!mono_before(clock_mono(), l->retry_at)) {
                        lookup_start(l);
                }
        }
}

bool schema_lookups_stop(Feed *f)
{
        atomic_store(&f->schemas.is_cancelled, true);
        if (!job_thread_stop(f->schemas.thread, span_times(SPAN_SECOND, INTAKE_CLOSE_SECONDS)))
                return false;
        while (f->schemas.lookups)
                lookup_free(f->schemas.lookups);
        return true;
}
