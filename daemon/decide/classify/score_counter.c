#include "classify/score_counter.h"

#include <stdlib.h>

#include "case/measure.h"
#include "classify/classify.h"
#include "math/field_score.h"
#include "math/tally.h"
#include "rules/expr.h"
#include "rules/guest.h"
#include "values/account_name.h"
#include "values/customer_id.h"

enum {
        CELLS_MAX = 4096,
        ALL_KINDS = (1 << SCORE_KIND_MAX) - 1,
};

_Static_assert(FIELD_NPS + SCORE_CSAT == FIELD_CSAT && FIELD_NPS + SCORE_CES == FIELD_CES, "same order");

typedef struct CellEntry CellEntry;
struct CellEntry {
        CellEntry *in_bucket, *older;
        uint64_t hash;
        uint32_t names_hash; /* as in RecentEntry.cell */
        ScoreCell cell;
};

struct ScoreCounter {
        Arena *memory; /* holds the cells and the versions */
        CellEntry *buckets[CELLS_MAX], *newest;
        size_t count;
        ScoreList passed; /* Scores that go to the writer one by one. Its `items` are not used. */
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
        if (config->roster.territory_count == 0 && !response_names_customer(r))
                return TEXT_NONE;
        return roster_retained_territory(&config->roster, retainable_field_text(r, FIELD_TERRITORY), now, now);
}

/* Returns the values by which the response's scores are counted. An anonymous response has none, because a rare value
 * could identify its author. */
static Text counted_field_values(const Config *config, Response *r, Arena *arena)
{
        const FieldTable *fields = &config->fields;
        if (fields->score_fields == 0 || r->source->is_confidential || response_is_anonymous(r))
                return TEXT_NONE;
        Buffer values = buffer_in(arena);
        for (FieldId field = 0; field < fields->count; field++) {
                if (!(fields->score_fields >> field & 1))
                        continue;
                const Text value = account_name_tidy(retainable_field_text(r, field), r->arena);
                if (value.data)
                        field_values_put(&values, fields->fields[field].name, value);
        }
        return values.len > 0 ? buffer_text(&values) : TEXT_NONE;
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
static ScoreCell cell_make(const Config *config, Response *r, int64_t day, WallTime now, Arena *arena)
{
        const Party owner = route_party(&config->routes, &config->roster, r, now, r->arena);
        ScoreCell cell = {
                .day = day,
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

/* The scores of one record. */
typedef struct RecordScores {
        unsigned kinds; /* 1 << ScoreKind for each score that it has */
        double fractions[SCORE_KIND_MAX];
} RecordScores;

static RecordScores record_scores_read(Response *r)
{
        RecordScores scores = { 0 };
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++) {
                const FieldPlace *place = r->source->place_of[FIELD_NPS + kind];
                const Value *value = place && place->has_scale ? response_value(r, place->field) : NULL;
                if (!value || value->type != VALUE_NUMBER)
                        continue;
                scores.kinds |= 1U << kind;
                scores.fractions[kind] = score_fraction(value->number, place->scale_min, place->scale_max);
        }
        return scores;
}

static void score_version_record(ScoreCounter *counter, const Config *config, Response *r, const RecordScores *scores,
                                 WallTime now)
{
        const Truth is_complete = response_complete_condition_eval(r, r->arena);
        ScoreVersion version = {
                .id = arena_text(counter->memory, r->id),
                .cell = cell_make(config, r, response_day(config, r, now), now, counter->memory),
                .field_values = arena_text(counter->memory, counted_field_values(config, r, r->arena)),
                .record_at = wall_earlier(r->place.record_time, now),
                .is_complete = is_complete == TRUTH_TRUE,
                .is_partial = is_complete == TRUTH_FALSE,
        };
        version.given_at = r->submitted_note == SUBMITTED_GIVEN ? r->submitted : WALL_NONE;
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++)
                if (scores->kinds >> kind & 1)
                        version.scores[kind] = (Real){ scores->fractions[kind], true };
        *version_append(&counter->passed, counter->memory) = version;
}

/* Returns the hash that identifies the response's cell. Cells are compared by this 64-bit hash alone, not by their
 * names. */
static uint64_t cell_hash(const Config *config, Response *r, uint64_t of_source, int64_t day, WallTime now)
{
        const Text territory = retainable_field_text(r, FIELD_TERRITORY),
                   department = retainable_field_text(r, FIELD_DEPARTMENT);
        /* Routing is the costliest step. If the territory alone decides the owner, the hash can do without it. */
        const bool is_implied = territory.len > 0 && routes_need_only_territory(&config->routes);
        const Text owner_id =
                is_implied ? TEXT_NONE : party_id(route_party(&config->routes, &config->roster, r, now, r->arena));
        const bool is_anonymous = !response_names_customer(r);
        const uint64_t seed = of_source + 2 * (uint64_t)day + is_anonymous;
        return hash_with(hash_with(hash_with(seed, owner_id), territory), department);
}

/* Unlike cell_hash(), this still identifies the cell after the configuration has changed. It is never 0. */
static uint32_t cell_names_hash(const ScoreCell *cell)
{
        const uint64_t of_people = hash_with(hash_with(0, cell->unit), cell->owner);
        return (uint32_t)hash_with(hash_with(of_people, cell->territory), cell->department) | 1;
}

static CellEntry *cell_find_or_add(ScoreCounter *counter, const Config *config, Response *r, uint64_t of_source,
                                   int64_t day, WallTime now)
{
        const uint64_t hash = cell_hash(config, r, of_source, day, now);
        CellEntry **bucket = &counter->buckets[hash % CELLS_MAX];
        for (CellEntry *e = *bucket; e; e = e->in_bucket)
                if (e->hash == hash)
                        return e;
        CellEntry *e = arena_new_of(counter->memory, CellEntry);
        *e = (CellEntry){ *bucket, counter->newest, hash, .cell = cell_make(config, r, day, now, counter->memory) };
        e->names_hash = cell_names_hash(&e->cell);
        *bucket = counter->newest = e;
        counter->count++;
        return e;
}

/* ---- a response's entry ------------------------------------------------------------------------------------------ */

typedef struct RecordCount {
        Response *r;
        RecordScores scores;
        uint64_t of_source;
        WallTime submitted, record_at; /* These and `customer` are as in RecentEntry. */
        uint16_t customer;
        RecentEntry entry; /* a copy */
        bool is_known;     /* The entry existed. */
} RecordCount;

/* Returns 1 << ScoreKind for each of the record's scores that differs from the counted one. */
static unsigned changed_kinds(const RecordCount *x)
{
        unsigned changed = 0;
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++) {
                const bool both_have_it = (x->scores.kinds >> kind & 1) && x->entry.buckets_seen[kind] != 0;
                if (both_have_it && score_steps(x->scores.fractions[kind]) != x->entry.scores[kind])
                        changed |= 1U << kind;
        }
        return changed;
}

static bool entry_is_of_other_customer(const RecordCount *x)
{
        return x->entry.customer != 0 && x->customer != 0 && x->entry.customer != x->customer;
}

/* If a survey promises anonymity, the exact time could show who gave a score. */
static WallTime remembered_time(const Source *source, WallTime t)
{
        return source->anonymous == ANONYMOUS_COUNT ? (WallTime){ t.us - t.us % SPAN_DAY.us } : t;
}

static void record_count_begin(const ScoreCounter *counter, Response *r, WallTime now, RecordCount *x)
{
        x->r = r;
        x->scores = record_scores_read(r);
        x->of_source = hash_with(0, r->source->name);
        if (!wall_is_set(r->submitted))
                response_date(r);
        x->submitted = remembered_time(r->source, r->submitted);
        x->record_at = remembered_time(r->source, wall_earlier(r->place.record_time, now));

        /* The ID's hash is mixed in, so that one customer's entries cannot be linked. */
        const uint64_t of_id = recent_ids_hash(counter->recent, x->of_source, r->id);
        const bool has_customer = response_has(r, FIELD_CUSTOMER);
        const uint64_t of_customer = has_customer ? customer_key_hash(response_text(r, FIELD_CUSTOMER)) : 0;
        x->customer = has_customer ? (uint16_t)(((of_id | 1) * of_customer) >> 48 | 1) : 0;

        x->entry = recent_ids_get(counter->recent, of_id, &x->is_known);
        if (!entry_is_of_other_customer(x))
                return;
        const uint64_t of_reused_id = recent_ids_hash(counter->recent, x->of_source ^ of_customer, r->id);
        bool has_own;
        const RecentEntry own = recent_ids_get(counter->recent, of_reused_id, &has_own);

        /* With the same time and scores, only the customer's ID was corrected. Cases do likewise: see cases/reused_id.h. */
        if (has_own || x->entry.submitted.us != x->submitted.us || changed_kinds(x) != 0) {
                x->entry = own;
                x->is_known = has_own;
        }
}

static ScoreHistory score_history(const RecordCount *x)
{
        ScoreHistory history = {
                .is_undated_edit = changed_kinds(x) != 0 && !wall_before(x->entry.submitted, x->submitted),
                .is_seen = true,
        };
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++)
                if (x->scores.kinds >> kind & 1)
                        history.is_seen &= x->entry.buckets_seen[kind] >> score_bucket(x->scores.fractions[kind]) & 1;
        return history;
}

/* Returns whether the record is an older version than the counted one. Cases use the same order: see cases/version.c. */
static bool record_is_outdated(const RecordCount *x)
{
        Response *r = x->r;
        if (wall_before(x->record_at, x->entry.record_at))
                return true;
        if (r->submitted_note == SUBMITTED_GIVEN && wall_before(x->submitted, x->entry.submitted))
                return true;
        return x->entry.is_complete && response_complete_condition_eval(r, r->arena) == TRUTH_FALSE;
}

/* ---- counting ---------------------------------------------------------------------------------------------------- */

/* Counts these of the record's scores in the cell, in place of the earlier ones. */
static void scores_count(RecordCount *x, unsigned kinds, ScoreCounts *counts)
{
        RecentEntry *entry = &x->entry;
        const unsigned counted = recent_entry_parts(entry) & ALL_KINDS;
        counts->responses += counted == 0;
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++) {
                if (!(kinds >> kind & 1))
                        continue;
                if (counted >> kind & 1)
                        score_add_fraction(&counts->of[kind], (double)entry->scores[kind] / SCORE_STEPS, -1);
                score_add_fraction(&counts->of[kind], x->scores.fractions[kind], 1);
                entry->scores[kind] = score_steps(x->scores.fractions[kind]);
                entry->buckets_seen[kind] |= (uint16_t)(1U << score_bucket(x->scores.fractions[kind]));
        }
        entry->key |= kinds;
}

static PackedScores entry_scores_pack(const RecentEntry *entry, unsigned kinds)
{
        PackedScores scores = 0;
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++)
                if (kinds >> kind & 1)
                        scores |= packed_score(kind, entry->scores[kind]);
        return scores;
}

/* Adds or removes the whole response in the counts by field. */
static void entry_count_by_field(ScoreCounter *counter, const RecentEntry *entry, const CellEntry *cell, Text values,
                                 int times)
{
        const unsigned kinds = recent_entry_parts(entry) & ALL_KINDS;
        if (values.data && kinds != 0)
                field_scores_add(&counter->passed, &cell->cell, values,
                                 PACKED_RESPONSE | entry_scores_pack(entry, kinds), times, counter->memory);
}

/* Counts the added and changed scores in the cell and under the record's field values. The entry's hash shows whether
 * the earlier scores are counted in the same place. Only then are they subtracted, so that no count becomes negative. */
static void cell_count(ScoreCounter *counter, CellEntry *cell, Text values, RecordCount *x, unsigned changed)
{
        RecentEntry *entry = &x->entry;
        const unsigned counted = recent_entry_parts(entry) & ALL_KINDS, added = x->scores.kinds & ~counted;
        const uint32_t hash = values.data ? (uint32_t)hash_with(cell->names_hash, values) | 1 : cell->names_hash;
        const bool had_no_values = entry->cell == cell->names_hash;
        if (counted != 0 && entry->cell != hash && !had_no_values) {
                scores_count(x, added, &cell->cell.counts);
                if (added == 0)
                        return;
                field_scores_add(&counter->passed, &cell->cell, values, entry_scores_pack(entry, added), 1,
                                 counter->memory);
                entry->cell = 0; /* The scores are now in two places. */
                return;
        }
        if (!had_no_values)
                entry_count_by_field(counter, entry, cell, values, -1);
        scores_count(x, added | changed, &cell->cell.counts);
        entry_count_by_field(counter, entry, cell, values, 1);
        entry->cell = entry->day == cell->cell.day ? hash : 0;
}

/* Counts the scores that the response did not have yet, and moves those that have changed. */
static void record_count(ScoreCounter *counter, const Config *config, RecordCount *x, WallTime now)
{
        RecentEntry *entry = &x->entry;
        Response *r = x->r;
        const unsigned counted = recent_entry_parts(entry) & ALL_KINDS, added = x->scores.kinds & ~counted;
        const bool is_newest = !x->is_known || !record_is_outdated(x);
        const unsigned changed = is_newest && x->is_known ? changed_kinds(x) : 0;
        const bool is_complete = response_complete_condition_eval(r, r->arena) == TRUTH_TRUE;
        const bool is_dated_later = r->submitted_note == SUBMITTED_GIVEN && wall_before(entry->submitted, x->submitted);
        const bool is_later_version = is_newest && (is_dated_later || (is_complete && !entry->is_complete));
        /* A repeat changes nothing, so that a new snapshot of a table does not push out the IDs that it has yet to repeat. */
        if (added == 0 && changed == 0 && !is_later_version)
                return;

        const int64_t day = entry->cell != 0 ? entry->day : response_day(config, r, now);
        CellEntry *cell = cell_find_or_add(counter, config, r, x->of_source, day, now);
        if (counted == 0)
                entry->day = (uint16_t)day;
        const Text values = counted_field_values(config, r, r->arena);
        cell_count(counter, cell, values.data ? arena_text(counter->memory, values) : TEXT_NONE, x, changed);

        if (is_newest) {
                entry->submitted = x->submitted;
                entry->record_at = x->record_at;
        }
        if (x->customer != 0)
                entry->customer = x->customer;
        entry->is_complete |= is_complete;
        entry->is_passed_over = false;
        recent_ids_put(counter->recent, entry);
}

static void scored_record_count(ScoreCounter *counter, const Config *config, RecordCount *x, WallTime now)
{
        if (!source_has_score_versions(x->r->source)) {
                record_count(counter, config, x, now);
                return;
        }
        score_version_record(counter, config, x->r, &x->scores, now);
        if (x->entry.is_passed_over) {
                x->entry.is_passed_over = false;
                recent_ids_put(counter->recent, &x->entry);
        }
}

static void entry_pass_over(ScoreCounter *counter, RecordCount *x)
{
        if (x->is_known)
                return;
        x->entry.is_passed_over = true;
        recent_ids_put(counter->recent, &x->entry);
}

ScoreHistory score_counter_add(ScoreCounter *counter, const Config *config, Response *r, WallTime now)
{
        RecordCount x;
        record_count_begin(counter, r, now, &x);
        if (x.scores.kinds == 0) {
                entry_pass_over(counter, &x);
                return (ScoreHistory){ 0 };
        }
        const ScoreHistory history = x.is_known ? score_history(&x) : (ScoreHistory){ 0 };
        scored_record_count(counter, config, &x, now);
        return history;
}

void score_counter_pass_over(ScoreCounter *counter, Response *r, WallTime now)
{
        /* A shared topic's other records have no score. They would only push out the responses. */
        if (record_scores_read(r).kinds == 0)
                return;
        RecordCount x;
        record_count_begin(counter, r, now, &x);
        entry_pass_over(counter, &x);
}

/* The lack of an entry proves nothing for a record that was read: the entry may have been dropped, or be under another
 * mapping of the ID. */
static bool replay_may_count(const ScoreCounter *counter, const RecordCount *x, bool was_read)
{
        if (source_has_score_versions(x->r->source))
                return x->entry.is_passed_over;
        return x->is_known || (!was_read && !recent_ids_has_overflowed(counter->recent));
}

void score_counter_replay(ScoreCounter *counter, const Config *config, Response *r, bool was_read, WallTime now)
{
        RecordCount x;
        record_count_begin(counter, r, now, &x);
        if (x.scores.kinds != 0 && replay_may_count(counter, &x, was_read))
                scored_record_count(counter, config, &x, now);
}

bool score_counter_note_tallied(ScoreCounter *counter, Response *r, WallTime now)
{
        RecordCount x;
        record_count_begin(counter, r, now, &x);
        if (recent_entry_parts(&x.entry) & RECENT_TALLIES)
                return true;
        x.entry.key |= RECENT_TALLIES;
        recent_ids_put(counter->recent, &x.entry);
        return false;
}

/* ---- the batch --------------------------------------------------------------------------------------------------- */

bool score_counter_is_full(const ScoreCounter *counter)
{
        const ScoreList *passed = &counter->passed;
        return counter->count + passed->version_count + passed->by_field_count >= CELLS_MAX ||
               recent_ids_is_full(counter->recent);
}

static void cells_clear(ScoreCounter *counter)
{
        for (const CellEntry *e = steal(counter->newest); e; e = e->older)
                counter->buckets[e->hash % CELLS_MAX] = NULL;
        counter->count = 0;
        counter->passed = (ScoreList){ 0 };
        arena_reset(counter->memory);
}

/* An edit that could not be moved leaves such a cell. */
static bool score_counts_are_empty(const ScoreCounts *counts)
{
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++) {
                const ScoreHistogram *h = &counts->of[kind];
                for (int i = 0; i < SCORE_BUCKETS; i++)
                        if (h->buckets[i] != 0 || h->sum != 0)
                                return false;
        }
        return true;
}

void score_counter_move(ScoreCounter *counter, ScoreList *to, Arena *arena)
{
        for (const CellEntry *e = counter->newest; e; e = e->older) {
                if (score_counts_are_empty(&e->cell.counts))
                        continue;
                to->items = arena_grow(arena, to->items, to->count, &to->capacity, sizeof(ScoreCell));
                to->items[to->count] = e->cell;
                names_copy(&to->items[to->count++], arena);
        }
        for (size_t i = 0; i < counter->passed.version_count; i++) {
                ScoreVersion *version = version_append(to, arena);
                *version = counter->passed.versions[i];
                version->id = arena_text(arena, version->id);
                version->field_values = arena_text(arena, version->field_values);
                names_copy(&version->cell, arena);
        }
        field_scores_combine(&counter->passed);
        field_scores_copy(&counter->passed, to, arena);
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
