#include "format/schema_cache.h"

#include <pthread.h>

enum {
        FAILURES_MAX = 256 /* Cached failures are bounded, because corrupt records can name any number of IDs. */
};

typedef struct SchemaEntry {
        struct SchemaEntry *next; /* An entry hides those further down the list that have the same URL. */
        Arena *arena;             /* The arena that owns this entry. */
        Text url, bundle;
        CachedSchema cached;
} SchemaEntry;

static SchemaEntry *entries; /* most recently used first */
static pthread_mutex_t mutex = PTHREAD_MUTEX_INITIALIZER;

static void mutex_lock(void)
{
        must(pthread_mutex_lock(&mutex) == 0);
}

static void cache_unlock(void)
{
        must(pthread_mutex_unlock(&mutex) == 0);
}

static void fork_handlers_register(void)
{
        must(pthread_atfork(mutex_lock, cache_unlock, cache_unlock) == 0);
}

static void cache_lock(void)
{
        static pthread_once_t once = PTHREAD_ONCE_INIT;
        must(pthread_once(&once, fork_handlers_register) == 0);
        mutex_lock();
}

static SchemaEntry *entry_find_and_move_to_front(Text url)
{
        for (SchemaEntry **link = &entries; *link; link = &(*link)->next) {
                SchemaEntry *entry = *link;
                if (!text_equal(entry->url, url))
                        continue;
                *link = entry->next;
                entry->next = entries;
                entries = entry;
                return entry;
        }
        return NULL;
}

static void failures_trim(void)
{
        size_t failures = 0;
        for (SchemaEntry **link = &entries; *link;) {
                SchemaEntry *entry = *link;
                if (entry->cached.schema || ++failures <= FAILURES_MAX) {
                        link = &entry->next;
                        continue;
                }
                *link = entry->next;
                (void)arena_free(entry->arena);
        }
}

static SchemaEntry *entry_new(Text url, Text bundle, WallTime checked_at)
{
        Arena *arena = arena_new(1024);
        SchemaEntry *entry = arena_new_of(arena, SchemaEntry);
        *entry = (SchemaEntry){
                NULL, arena, arena_text(arena, url), arena_text(arena, bundle), { .checked_at = checked_at }
        };
        return entry;
}

static void entry_insert_or_free(SchemaEntry *entry)
{
        cache_lock();
        SchemaEntry *known = entry_find_and_move_to_front(entry->url);
        if (known && known->cached.schema && (!entry->cached.schema || text_equal(known->bundle, entry->bundle))) {
                known->cached.checked_at = wall_later(known->cached.checked_at, entry->cached.checked_at);
                (void)arena_free(entry->arena);
        } else {
                entry->next = entries;
                entries = entry;
                failures_trim();
        }
        cache_unlock();
}

CachedSchema schema_cache_get(Text url, Arena *arena)
{
        cache_lock();
        const SchemaEntry *entry = entry_find_and_move_to_front(url);
        CachedSchema cached = entry ? entry->cached : (CachedSchema){ 0 };
        cached.error = arena_text(arena, text_from(cached.error)).data;
        cache_unlock();
        return cached;
}

bool schema_cache_compile_and_put(Text url, Text bundle, WallTime checked_at)
{
        SchemaEntry *entry = entry_new(url, bundle, checked_at);
        const RecordSchema *schema = schema_from_bundle(bundle, entry->arena, &entry->cached.error);
        entry->cached.schema = schema;
        entry_insert_or_free(entry);
        return schema != NULL;
}

void schema_cache_put_failure(Text url, const char *error, WallTime checked_at)
{
        SchemaEntry *entry = entry_new(url, TEXT_NONE, checked_at);
        entry->cached.error = arena_text(entry->arena, text_from(error)).data;
        entry_insert_or_free(entry);
}
