#include "classify/score_counter.h"

#include <stdlib.h>

#include "case/measure.h"
#include "math/tally.h"
#include "rules/expr.h"

enum {
        CELLS_MAX = 4096,
};

_Static_assert(FIELD_NPS + SCORE_CSAT == FIELD_CSAT && FIELD_NPS + SCORE_CES == FIELD_CES, "same order");

typedef struct CellEntry CellEntry;
struct CellEntry {
        CellEntry *in_bucket, *older;
        uint64_t hash;
        ScoreCell cell;
};

struct ScoreCounter {
        Arena *memory; /* holds the cells and the versions */
        CellEntry *buckets[CELLS_MAX], *newest;
        size_t count;
        ScoreList passed; /* Scores that go to the writer one by one. Only the list's `versions` are used. */
        RecentIds *recent;
};

ScoreCounter *score_counter_new(void)
{
        ScoreCounter *counter = calloc(1, sizeof(*counter));
        must(counter);
        counter->memory = arena_new(16384);
        counter->recent = recent_ids_new();
        return counter;
}

ScoreCounter *score_counter_free(ScoreCounter *counter)
{
        if (!counter)
                return NULL;
        (void)arena_free(counter->memory);
        (void)recent_ids_free(counter->recent);
        free(counter);
        return NULL;
}

static uint64_t hash_with(uint64_t hash, Text text)
{
        hash = (hash ^ text_hash(text)) * UINT64_C(0xd6e8feb86659fd93);
        return hash ^ hash >> 32;
}

static Text name_truncate(Text text)
{
        if (text.len == 0)
                return TEXT("");
        return text.len > TALLY_NAME_BYTES_MAX ? text_cut(text, TALLY_NAME_BYTES_MAX) : text;
}

/* Histograms outlive erasure, so a field that is erased with its customer is left out. */
static Text retainable_field_text(Response *r, FieldId field)
{
        return name_truncate(measure_may_keep(r, field) ? response_text(r, field) : TEXT_NONE);
}

/* Scores count under the row in territories.csv. Without that table they count under the territory as it was written,
 * except for an anonymous response, because free text could identify its author. */
static Text counted_territory(const Config *config, Response *r, WallTime now)
{
        if (config->roster.territory_count == 0 && !response_text(r, FIELD_CUSTOMER).data)
                return TEXT_NONE;
        return roster_retained_territory(&config->roster, retainable_field_text(r, FIELD_TERRITORY), now, now);
}

static void names_copy(ScoreCell *cell, Arena *arena)
{
        Text *const names[] = { &cell->source, &cell->unit, &cell->owner, &cell->territory, &cell->department };
        for (size_t i = 0; i < COUNT_OF(names); i++)
                *names[i] = arena_text(arena, name_truncate(*names[i]));
}

static bool routes_need_only_territory(const RouteTable *table)
{
        for (const Route *route = table->routes; route < table->routes + table->count; route++)
                if (route->owner_kind == ROUTE_OWNER_FIELD ||
                    (route->when && expr_reads(route->when) != 1U << FIELD_TERRITORY))
                        return false;
        return true;
}

static int64_t response_day(const Config *config, Response *r, WallTime now)
{
        if (!wall_is_set(r->submitted))
                response_date(r);
        return zone_day(config->zone, wall_earlier(r->submitted, now));
}

/* Returns an empty cell for the response. Its owner is whoever would get a case for the response now. */
static ScoreCell cell_make(const Config *config, Response *r, WallTime now, Arena *arena)
{
        const Party owner = route_party(&config->routes, &config->roster, r, now, r->arena);
        ScoreCell cell = {
                .day = response_day(config, r, now),
                .source = r->source->name,
                .unit = party_unit(&config->roster, owner, now),
                .owner = party_id(owner),
                .territory = counted_territory(config, r, now),
                .department = retainable_field_text(r, FIELD_DEPARTMENT),
        };
        names_copy(&cell, arena);
        return cell;
}

static ScoreVersion *version_append(ScoreList *list, Arena *arena)
{
        list->versions =
                arena_grow(arena, list->versions, list->version_count, &list->version_capacity, sizeof(ScoreVersion));
        return &list->versions[list->version_count++];
}

static void score_version_record(ScoreCounter *counter, const Config *config, Response *r, unsigned kinds, WallTime now)
{
        const Truth is_complete = r->source->complete ? expr_eval(r->source->complete, r, r->arena) : TRUTH_UNKNOWN;
        ScoreVersion version = {
                .id = arena_text(counter->memory, r->id),
                .cell = cell_make(config, r, now, counter->memory),
                .record_at = wall_earlier(r->place.record_time, now),
                .is_complete = is_complete == TRUTH_TRUE,
                .is_partial = is_complete == TRUTH_FALSE,
        };
        version.given_at = r->submitted_note == SUBMITTED_GIVEN ? r->submitted : WALL_NONE;
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++) {
                const FieldPlace *place = r->source->place_of[FIELD_NPS + kind];
                if (kinds >> kind & 1)
                        version.scores[kind] = (Real){ score_fraction(response_value(r, place->field)->number,
                                                                      place->scale_min, place->scale_max),
                                                       true };
        }
        *version_append(&counter->passed, counter->memory) = version;
}

/* Returns the hash that identifies the response's cell. Cells are compared by this 64-bit hash alone, not by their
 * names. */
static uint64_t cell_hash(const Config *config, Response *r, uint64_t of_source, WallTime now)
{
        const int64_t day = response_day(config, r, now);
        const Text territory = retainable_field_text(r, FIELD_TERRITORY),
                   department = retainable_field_text(r, FIELD_DEPARTMENT);
        /* Routing is the costliest step. If the territory alone decides the owner, the hash can do without it. */
        const bool is_implied = territory.len > 0 && routes_need_only_territory(&config->routes);
        const Text owner_id =
                is_implied ? TEXT_NONE : party_id(route_party(&config->routes, &config->roster, r, now, r->arena));
        const bool is_anonymous = !response_text(r, FIELD_CUSTOMER).data;
        const uint64_t seed = of_source + 2 * (uint64_t)day + is_anonymous;
        return hash_with(hash_with(hash_with(seed, owner_id), territory), department);
}

static ScoreCell *cell_find_or_add(ScoreCounter *counter, const Config *config, Response *r, uint64_t hash,
                                   WallTime now)
{
        CellEntry **bucket = &counter->buckets[hash % CELLS_MAX];
        for (CellEntry *e = *bucket; e; e = e->in_bucket)
                if (e->hash == hash)
                        return &e->cell;
        CellEntry *e = arena_new_of(counter->memory, CellEntry);
        *e = (CellEntry){ *bucket, counter->newest, hash, cell_make(config, r, now, counter->memory) };
        *bucket = counter->newest = e;
        counter->count++;
        return &e->cell;
}

void score_counter_add(ScoreCounter *counter, const Config *config, Response *r, WallTime now)
{
        const FieldPlace *const *places = &r->source->place_of[FIELD_NPS];
        const uint64_t of_source = hash_with(0, r->source->name);
        const uint64_t of_id = recent_ids_hash(counter->recent, of_source, r->id);
        unsigned kinds = 0;
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++)
                if (places[kind] && places[kind]->has_scale &&
                    response_value(r, places[kind]->field)->type == VALUE_NUMBER)
                        kinds |= 1U << kind;
        if (kinds == 0)
                return;
        if (r->source->updates.us > 0 || r->source->poll) {
                score_version_record(counter, config, r, kinds, now);
                return;
        }
        const uint64_t of_cell = cell_hash(config, r, of_source, now);
        const unsigned before = recent_ids_test_and_set(counter->recent, of_id, kinds) & ~(unsigned)RECENT_TALLIES;
        kinds &= ~before;
        if (kinds == 0)
                return;
        ScoreCounts *counts = &cell_find_or_add(counter, config, r, of_cell, now)->counts;
        counts->responses += before == 0;
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++)
                if (places[kind] && kinds >> kind & 1)
                        score_add(&counts->of[kind], response_value(r, places[kind]->field)->number,
                                  places[kind]->scale_min, places[kind]->scale_max);
}

bool score_counter_note_tallied(ScoreCounter *counter, const Response *r)
{
        const uint64_t of_id = recent_ids_hash(counter->recent, hash_with(0, r->source->name), r->id);
        return (recent_ids_test_and_set(counter->recent, of_id, RECENT_TALLIES) & RECENT_TALLIES) != 0;
}

bool score_counter_is_full(const ScoreCounter *counter)
{
        return counter->count + counter->passed.version_count >= CELLS_MAX || recent_ids_is_full(counter->recent);
}

static void cells_clear(ScoreCounter *counter)
{
        for (const CellEntry *e = steal(counter->newest); e; e = e->older)
                counter->buckets[e->hash % CELLS_MAX] = NULL;
        counter->count = 0;
        counter->passed = (ScoreList){ 0 };
        arena_reset(counter->memory);
}

void score_counter_move(ScoreCounter *counter, ScoreList *to, Arena *arena)
{
        for (const CellEntry *e = counter->newest; e; e = e->older) {
                to->items = arena_grow(arena, to->items, to->count, &to->capacity, sizeof(ScoreCell));
                to->items[to->count] = e->cell;
                names_copy(&to->items[to->count++], arena);
        }
        for (size_t i = 0; i < counter->passed.version_count; i++) {
                ScoreVersion *version = version_append(to, arena);
                *version = counter->passed.versions[i];
                version->id = arena_text(arena, version->id);
                names_copy(&version->cell, arena);
        }
        recent_ids_move(counter->recent, to, arena);
        cells_clear(counter);
}

void score_counter_discard(ScoreCounter *counter)
{
        cells_clear(counter);
        recent_ids_discard(counter->recent);
}

void score_counter_load_ids(ScoreCounter *counter, const StoredIds *stored)
{
        recent_ids_load(counter->recent, stored);
}
