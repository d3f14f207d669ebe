/* source_health.c - watches for a sign that a source loses responses although Kafka works: most of its recent records
 * are dead letters. That is stored, so that a restart does not hide it. The fields that the mapping checks have seen
 * (FitMemory) are stored with it. */
#include <stdio.h>
#include <stdlib.h>

#include "feeding.h"
#include "store/meta.h"

enum {
        WINDOW = 32, /* the number of recent records that are considered */
        DEAD_MIN = 5,
};

struct SourceHealth {
        uint32_t dead; /* bit n: the nth last record was a dead letter */
        int seen;      /* the number of records seen, at most WINDOW */
        bool is_reported, needs_saving;
        char reason[160]; /* the reason for the last dead letter */
        FitMemory saved;
};

static SourceHealth *health_of(const Feed *f, const Source *source)
{
        return &f->health.sources[source - f->config->sources];
}

static bool has_mostly_dead_letters(const SourceHealth *h)
{
        const int dead = __builtin_popcount(h->dead);
        return dead >= DEAD_MIN && dead * 2 > h->seen;
}

Text source_health_text(const Feed *f, size_t source, Arena *arena)
{
        const SourceHealth *h = &f->health.sources[source];
        if (!has_mostly_dead_letters(h))
                return TEXT_NONE;
        return arena_textf(arena, "%d of the last %d records; latest reason: %s", __builtin_popcount(h->dead), h->seen,
                           h->reason);
}

static void problem_log(Feed *f, const Source *source)
{
        const Text text = source_health_text(f, (size_t)(source - f->config->sources), committer_arena(f->committer));
        notice_log(NOTICE_MOSTLY_UNREADABLE, about_topic(source->topic), "source \"" TEXT_F "\": " TEXT_F,
                   TEXT_ARG(source->name), TEXT_ARG(text));
}

/* ---- dead letters ----------------------------------------------------------------------------------------------- */

void source_health_count(Feed *f, const Source *source, const char *dead_reason)
{
        SourceHealth *h = health_of(f, source);
        h->dead = h->dead << 1 | (dead_reason != NULL);
        h->seen += h->seen < WINDOW;
        if (dead_reason)
                (void)snprintf(h->reason, sizeof(h->reason), "%s", dead_reason);
}

void source_health_replayed(Feed *f, const Source *source)
{
        SourceHealth *h = health_of(f, source);
        h->dead &= h->dead - 1;
}

int source_health_dismiss(Feed *f, const Source *source)
{
        SourceHealth *h = health_of(f, source);
        const int count = has_mostly_dead_letters(h);
        h->dead = 0;
        h->needs_saving |= count > 0;
        return count;
}

/* ---- state ------------------------------------------------------------------------------------------------------ */

static const char *state_key(const Source *source, Arena *arena)
{
        return arena_join(arena, TEXT("source_health "), source->name).data;
}

static void state_save(Feed *f, const Source *source, const SourceHealth *h)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_object(&w, J_INTEGER("dead", h->is_reported ? h->dead : 0), J_INTEGER("seen", h->seen),
                    J_WORD("reason", h->reason), J_INTEGER("mapping", fit_field_mapping(source)),
                    J_INTEGER("seen_fields", (int64_t)h->saved.seen),
                    J_INTEGER("optional_fields", (int64_t)h->saved.optional));
        feed_keep(f, state_key(source, arena), buffer_text(&b));
}

static int64_t state_integer(const JsonValue *state, const char *key)
{
        int64_t value;
        return json_integer(json_get(state, text_from(key)), &value) ? value : 0;
}

static void state_load(Store *store, const Source *source, SourceHealth *h, Fit *fit)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        Text stored = TEXT_NONE;
        const JsonValue *state;
        if (store_meta_get(store, state_key(source, arena), arena, &stored) < 0 || !stored.data ||
            json_read_in(arena, stored, &state) != JSON_FAULT_NONE)
                return;
        const Text reason = json_text(json_get(state, TEXT("reason")));
        h->dead = (uint32_t)state_integer(state, "dead");
        h->seen = (int)state_integer(state, "seen");
        h->is_reported = has_mostly_dead_letters(h);
        (void)snprintf(h->reason, sizeof(h->reason), TEXT_F, TEXT_ARG(reason));
        if (state_integer(state, "mapping") == fit_field_mapping(source))
                fit->memory = h->saved = (FitMemory){ (uint64_t)state_integer(state, "seen_fields"),
                                                      (uint64_t)state_integer(state, "optional_fields") };
}

void source_health_renew(Feed *f, const Config *before)
{
        SourceHealth *old = f->health.sources;
        f->health.sources = calloc(f->config->source_count, sizeof(SourceHealth));
        must(f->health.sources != NULL);
        for (size_t i = 0; before && i < before->source_count; i++) {
                const Source *source = config_source(f->config, before->sources[i].name);
                if (!source || !text_equal(source->topic, before->sources[i].topic))
                        continue;
                *health_of(f, source) = old[i];
        }
        free(old);
}

void source_health_load(Feed *f, Store *store)
{
        source_health_renew(f, NULL);
        for (size_t i = 0; i < f->config->source_count; i++)
                state_load(store, &f->config->sources[i], &f->health.sources[i], &f->fits[i]);
}

void source_health_tick(Feed *f)
{
        for (size_t i = 0; i < f->config->source_count; i++) {
                SourceHealth *h = &f->health.sources[i];
                const bool has_changed = h->is_reported != has_mostly_dead_letters(h);
                h->is_reported = has_mostly_dead_letters(h);
                if (has_changed && h->is_reported)
                        problem_log(f, &f->config->sources[i]);
                h->needs_saving |= memcmp(&h->saved, &f->fits[i].memory, sizeof(FitMemory)) != 0;
                h->saved = f->fits[i].memory;
                if (has_changed || h->needs_saving)
                        state_save(f, &f->config->sources[i], h);
                h->needs_saving = false;
        }
}

void source_health_free(Feed *f)
{
        free(f->health.sources);
}
