/* source_health.c - watches for two signs that a source loses responses although Kafka works: most of its recent
 * records are dead letters, or a duplicate ID belongs to another customer (a conflict). Both are stored, so that a
 * restart does not hide them. The fields that the mapping checks have seen (FitMemory) are stored with them. */
#include <stdio.h>
#include <stdlib.h>

#include "base/clock.h"
#include "feeding.h"
#include "store/meta.h"
#include "store/responses.h"

enum {
        WINDOW = 32, /* the number of recent records that are considered */
        DEAD_MIN = 5,
        CONFLICT_DAYS = 7,     /* a conflict that an earlier release stored expires after this many days */
        DUPLICATES_MAX = 4096, /* the most duplicates that wait to be compared; more indicate a mass replay */
};

struct SourceHealth {
        uint32_t dead; /* bit n: the nth last record was a dead letter */
        int seen;      /* the number of records seen, at most WINDOW */
        bool is_reported, needs_saving;
        char reason[160];     /* the reason for the last dead letter */
        char conflict[400];   /* a description of the last conflict */
        WallTime conflict_at; /* unset if there is no conflict, it was dismissed, or the ID's mapping has changed */
        FitMemory saved;
};

typedef struct Duplicate {
        struct Duplicate *next;
        Text source, id, customer;
        Place place;
        Place first; /* the stored response's position, set only if it is another customer's */
} Duplicate;

struct DuplicateBatch {
        Arena *arena; /* holds this struct and its list */
        Duplicate *list;
        size_t count;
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

static bool has_id_conflict(const SourceHealth *h)
{
        return wall_is_set(h->conflict_at);
}

Text source_health_text(const Feed *f, size_t source, NoticeId id, Arena *arena)
{
        const SourceHealth *h = &f->health.sources[source];
        if (id == NOTICE_ID_CONFLICT && has_id_conflict(h))
                return arena_text(arena, text_from(h->conflict));
        if (id == NOTICE_MOSTLY_UNREADABLE && has_mostly_dead_letters(h))
                return arena_textf(arena, "%d of the last %d records; latest reason: %s", __builtin_popcount(h->dead),
                                   h->seen, h->reason);
        return TEXT_NONE;
}

static void problem_log(Feed *f, const Source *source, NoticeId id)
{
        const Text text =
                source_health_text(f, (size_t)(source - f->config->sources), id, committer_arena(f->committer));
        notice_log(id, about_topic(source->topic), "source \"" TEXT_F "\": " TEXT_F, TEXT_ARG(source->name),
                   TEXT_ARG(text));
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
        const int count = has_mostly_dead_letters(h) + has_id_conflict(h);
        h->dead = 0;
        h->conflict_at = WALL_NONE;
        h->needs_saving |= count > 0;
        return count;
}

/* ---- duplicate ids ---------------------------------------------------------------------------------------------- */

void source_health_duplicate(Feed *f, Response *r)
{
        const Text customer = response_text(r, FIELD_CUSTOMER);
        DuplicateBatch *batch = f->health.collecting;
        if (!customer.data || (batch && batch->count == DUPLICATES_MAX))
                return;
        if (!batch) {
                Arena *arena = arena_new(4096);
                batch = f->health.collecting = arena_new_of(arena, DuplicateBatch);
                batch->arena = arena;
        }
        Duplicate *d = arena_new_of(batch->arena, Duplicate);
        *d = (Duplicate){ batch->list, arena_text(batch->arena, r->source->name), arena_text(batch->arena, r->id),
                          arena_text(batch->arena, customer), r->place };
        batch->list = d;
        batch->count++;
}

static void duplicates_find_conflicts(void *userdata, Session *session, WallTime now UNUSED)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(16 * 1024);
        for (Duplicate *d = ((Feed *)userdata)->health.comparing->list; d; d = d->next) {
                ResponseRow row;
                const JsonValue *fields;
                arena_reset(scratch);
                if (store_response_find(session_store(session), d->source, d->id, scratch, &row) < 0 ||
                    json_read_in(scratch, row.fields, &fields) != JSON_FAULT_NONE)
                        continue;
                Response stored = { .id = row.id };
                response_read_fields(fields, &session_config(session)->fields, scratch, &stored);
                const bool is_same_record = row.place.partition == d->place.partition &&
                                            row.place.offset == d->place.offset && row.place.item == d->place.item;
                if (response_text(&stored, FIELD_CUSTOMER).data && !is_same_record &&
                    !response_is_known_as(&stored, d->customer))
                        d->first = row.place;
        }
}

/* Records and logs an ID conflict. The ID is quoted only if it cannot be an email address or free text. */
static void conflict_report(Feed *f, const Source *source, const Duplicate *d)
{
        SourceHealth *h = health_of(f, source);
        const Text id = text_is_word(d->id, "-_./:") ? text_cut(d->id, 100) : TEXT("...");
        (void)snprintf(h->conflict, sizeof(h->conflict),
                       "ID \"" TEXT_F
                       "\" at partition %d, offset %lld, was used by another customer at partition %d, offset %lld",
                       TEXT_ARG(id), d->place.partition, (long long)d->place.offset, d->first.partition,
                       (long long)d->first.offset);
        h->conflict_at = clock_wall();
        h->needs_saving = true;
        problem_log(f, source, NOTICE_ID_CONFLICT);
        passed_note(f, source, d->place.record_time);
}

static DuplicateBatch *duplicates_free(DuplicateBatch *batch)
{
        (void)arena_free(batch ? batch->arena : NULL);
        return NULL;
}

static void on_duplicates_compared(void *userdata)
{
        Feed *f = userdata;
        for (const Duplicate *d = f->health.comparing->list; d; d = d->next) {
                const Source *source = config_source(f->config, d->source);
                if (source && wall_is_set(d->first.record_time))
                        conflict_report(f, source, d);
        }
        f->health.comparing = duplicates_free(f->health.comparing);
}

/* ---- state ------------------------------------------------------------------------------------------------------ */

static const char *state_key(const Source *source, Arena *arena)
{
        return arena_join(arena, TEXT("source_health "), source->name).data;
}

/* Hashes how the source maps the response ID. A change of that mapping resolves a conflict. */
static int64_t id_mapping_hash(const Source *source)
{
        const FieldPlace *id = source->place_of[FIELD_ID];
        uint64_t hash = id ? text_hash(id->join) : 0;
        for (size_t i = 0; id && i < id->path_count; i++)
                hash += text_hash(id->paths[i].text);
        return (int64_t)hash;
}

static void state_save(Feed *f, const Source *source, const SourceHealth *h)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1024);
        Buffer b = buffer_in(arena);
        JsonWriter w = json_writer(&b);
        json_object(
                &w, J_INTEGER("dead", h->is_reported ? h->dead : 0), J_INTEGER("seen", h->seen),
                J_WORD("reason", h->reason),
                J_WORD("conflict", strstr(h->conflict, "at partition")), /* omits the ID, which erasure would miss */
                J_INTEGER("conflict_at", h->conflict_at.us), J_INTEGER("id_mapping", id_mapping_hash(source)),
                J_INTEGER("mapping", fit_field_mapping(source)), J_INTEGER("seen_fields", (int64_t)h->saved.seen),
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
        const Text reason = json_text(json_get(state, TEXT("reason"))),
                   conflict = json_text(json_get(state, TEXT("conflict")));
        h->dead = (uint32_t)state_integer(state, "dead");
        h->seen = (int)state_integer(state, "seen");
        h->is_reported = has_mostly_dead_letters(h);
        (void)snprintf(h->reason, sizeof(h->reason), TEXT_F, TEXT_ARG(reason));
        (void)snprintf(h->conflict, sizeof(h->conflict), "the ID " TEXT_F, TEXT_ARG(conflict));
        if (state_integer(state, "id_mapping") == id_mapping_hash(source))
                h->conflict_at.us = state_integer(state, "conflict_at");
        if (!json_get(state, TEXT("mapping")) &&
            wall_since(clock_wall(), h->conflict_at).us > CONFLICT_DAYS * SPAN_DAY.us)
                h->conflict_at = WALL_NONE;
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
                if (id_mapping_hash(source) != id_mapping_hash(&before->sources[i]))
                        old[i].conflict_at = WALL_NONE;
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
                        problem_log(f, &f->config->sources[i], NOTICE_MOSTLY_UNREADABLE);
                h->needs_saving |= memcmp(&h->saved, &f->fits[i].memory, sizeof(FitMemory)) != 0;
                h->saved = f->fits[i].memory;
                if (has_changed || h->needs_saving)
                        state_save(f, &f->config->sources[i], h);
                h->needs_saving = false;
        }
        if (f->health.comparing || !f->health.collecting)
                return;
        f->health.comparing = steal(f->health.collecting);
        viewer_ask(f->viewer, f->config,
                   (Call){ .run = duplicates_find_conflicts, .done = on_duplicates_compared, .userdata = f });
}

void source_health_free(Feed *f)
{
        (void)duplicates_free(f->health.collecting);
        (void)duplicates_free(f->health.comparing);
        free(f->health.sources);
}
