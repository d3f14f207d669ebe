#include "config/topic_cache.h"

#include <stdatomic.h>

#include "rules/response.h"

enum {
        ENTRY_COUNT = 32768,
        TOPICS_PER_ENTRY = 16,
};

/* An entry has the upper bits of the response's hash, and below them a bit for each topic. Further topics use the
 * following entries. A collision just overwrites the entry. */
struct TopicCache {
        _Atomic uint64_t entries[ENTRY_COUNT];
};

TopicCache *topic_cache_new(Arena *arena)
{
        return arena_new_of(arena, TopicCache);
}

static uint64_t topic_bits_evaluate(const Config *config, size_t first, const JsonValue *fields, Arena *scratch)
{
        const Taxonomy *taxonomy = config->reports.taxonomy;
        Response r = { 0 };
        response_read_fields(fields, &config->fields, scratch, &r);
        uint64_t bits = 0;
        for (size_t i = 0; i < TOPICS_PER_ENTRY && first + i < taxonomy->topic_count; i++)
                if (expr_eval(taxonomy->topics[first + i].when, &r, scratch) == TRUTH_TRUE)
                        bits |= UINT64_C(1) << i;
        return bits;
}

const bool *topics_match(const Config *config, Text stored_fields, const JsonValue *fields, Arena *scratch)
{
        const Taxonomy *taxonomy = config->reports.taxonomy;
        const uint64_t hash = text_hash(stored_fields), tag = hash >> TOPICS_PER_ENTRY;
        bool *matches = arena_array(scratch, bool, taxonomy->topic_count + 1);
        for (size_t first = 0; first < taxonomy->topic_count; first += TOPICS_PER_ENTRY) {
                _Atomic uint64_t *slot = &taxonomy->cache->entries[(hash + first) % ENTRY_COUNT];
                uint64_t entry = atomic_load_explicit(slot, memory_order_relaxed);
                if (entry >> TOPICS_PER_ENTRY != tag) {
                        entry = tag << TOPICS_PER_ENTRY | topic_bits_evaluate(config, first, fields, scratch);
                        atomic_store_explicit(slot, entry, memory_order_relaxed);
                }
                for (size_t i = 0; i < TOPICS_PER_ENTRY && first + i < taxonomy->topic_count; i++)
                        matches[first + i] = entry >> i & 1;
        }
        return matches;
}
