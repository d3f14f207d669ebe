#include "stats/scores.h"

#include <stdlib.h>

#include "math/tally.h"
#include "text/name_index.h"
#include "values/account_name.h"

enum {
        GROUPS_MAX = 4096, /* further names count as nameless */
        VALUE_SLOTS = 4 * GROUPS_MAX,
};

/* What is known about a field's value, by its 64-bit hash alone. */
typedef struct ValueSlot {
        uint64_t hash; /* 0: the slot is free */
        ScoreGroup *group;
        Text spelling;
        int64_t uses;
        bool is_compared, is_in_scope;
} ValueSlot;

typedef struct ValueTable {
        ValueSlot slots[VALUE_SLOTS];
        size_t count;
} ValueTable;

typedef struct ScoreScan {
        const Config *config;
        const ScoreQuery *query;
        Arena *arena, *memory, *scratch; /* for the result, for the scan, and for one row */
        ScoreTable table;
        size_t group_capacity, day_capacity;
        Text first_names[SCORES_BY_FIELD];

        ValueTable *spellings, *scope_spellings; /* by the hash of the text as it is stored */
        ValueTable *values;                      /* by account_name_hash() */
        int64_t scope_hash;
        FieldScore last; /* the cell for which is_last_selected was computed */
        Arena *last_memory;
        bool is_last_selected;
} ScoreScan;

static const char *const score_grouping_texts[SCORES_BY_MAX] = {
        "unit",  "territory", "department", "source", "rep",     "manager",
        "field", "day",       "week",       "month",  "quarter", "year",
};
DEFINE_TEXT(ScoreGrouping, score_grouping)

bool score_grouping_parse(Text text, ScoreGrouping *ret)
{
        for (ScoreGrouping by = 0; by < SCORES_BY_MAX; by++) {
                if (by == SCORES_BY_FIELD || !text_is(text, score_grouping_texts[by]))
                        continue;
                *ret = by;
                return true;
        }
        return false;
}

bool score_field_is_counted(const Config *config, FieldId field)
{
        for (size_t i = 0; (config->fields.score_fields >> field & 1) && i < config->source_count; i++) {
                const FieldPlace *place = config->sources[i].place_of[field];
                if (place && place->erased_with == ERASURE_NONE)
                        return true;
        }
        return false;
}

bool score_grouping_find(const Config *config, Text name, ScoreGrouping *ret)
{
        FieldId field;
        ScoreGrouping by = SCORES_BY_FIELD;
        const bool is_field = field_find(&config->fields, name, &field) && score_field_is_counted(config, field);
        if (!score_grouping_parse(name, &by) && !is_field)
                return false;
        *ret = is_field && by == SCORES_BY_MANAGER ? SCORES_BY_FIELD : by;
        return true;
}

static bool selection_has_scope(const ScoreSelection *selection, ScoreGrouping scope)
{
        return selection->name.data && selection->scope == scope;
}

static bool selection_uses(const ScoreSelection *selection, ScoreGrouping grouping)
{
        return selection->by == grouping || selection_has_scope(selection, grouping);
}

bool score_selection_is_possible(const ScoreSelection *selection)
{
        return !selection_uses(selection, SCORES_BY_FIELD) ||
               !(selection_uses(selection, SCORES_BY_TERRITORY) || selection_uses(selection, SCORES_BY_DEPARTMENT));
}

Text score_period_name(ScoreGrouping by, int64_t day, Arena *arena)
{
        const Civil c = civil_from_days(day);
        if (by == SCORES_BY_YEAR)
                return arena_textf(arena, "%04d", c.year);
        if (by == SCORES_BY_QUARTER)
                return arena_textf(arena, "%04d-Q%d", c.year, (c.month + 2) / 3);
        if (by == SCORES_BY_MONTH)
                return arena_textf(arena, "%04d-%02d", c.year, c.month);
        return tally_day_text(arena, by == SCORES_BY_WEEK ? day - c.weekday : day);
}

/* "uki" and "UKI" are one territory if they are routed as one. */
static Text territory_canonical_name(const ScoreScan *scan, Text written)
{
        const Territory *row = roster_territory(&scan->config->roster, written, scan->query->now);
        return row && names_match(row->pattern, written) ? row->pattern : written;
}

static Text owner_manager(const ScoreScan *scan, Text owner)
{
        const Text manager = roster_manager_of_id(&scan->config->roster, owner, scan->query->now);
        return manager.data ? manager : TEXT("");
}

static Text cell_group_name(const ScoreScan *scan, const ScoreCell *cell, ScoreGrouping by)
{
        if (by >= SCORES_BY_DAY)
                return score_period_name(by, cell->day, scan->scratch);
        if (by == SCORES_BY_TERRITORY)
                return territory_canonical_name(scan, cell->territory);
        if (by == SCORES_BY_MANAGER)
                return owner_manager(scan, cell->owner);
        if (by == SCORES_BY_REP)
                return cell->owner;
        if (by == SCORES_BY_UNIT)
                return cell->unit;
        return by == SCORES_BY_SOURCE ? cell->source : cell->department;
}

/* Returns the index at which the group with this name is, or would be inserted. */
static size_t group_position(const ScoreTable *t, Text name)
{
        size_t low = 0;
        for (size_t high = t->group_count; low < high;) {
                const size_t middle = (low + high) / 2;
                const Text other = t->groups[middle]->name;
                if (other.len > 0 && (name.len == 0 || text_compare(other, name) < 0))
                        low = middle + 1;
                else
                        high = middle;
        }
        return low;
}

static ScoreGroup *group_find_or_add(ScoreScan *scan, Text name)
{
        ScoreTable *t = &scan->table;
        const size_t at = group_position(t, name);
        if (at < t->group_count && text_equal(t->groups[at]->name, name))
                return t->groups[at];
        if (t->group_count >= GROUPS_MAX && name.len > 0)
                return group_find_or_add(scan, TEXT(""));
        t->groups = arena_grow(scan->arena, t->groups, t->group_count, &scan->group_capacity, sizeof(ScoreGroup *));
        memmove(&t->groups[at + 1], &t->groups[at], (t->group_count++ - at) * sizeof(ScoreGroup *));
        t->groups[at] = arena_new_of(scan->arena, ScoreGroup);
        t->groups[at]->name = arena_text(scan->arena, name);
        return t->groups[at];
}

static bool is_selected(const ScoreScan *scan, const ScoreCell *cell)
{
        const ScoreQuery *q = scan->query;
        const bool has_scope = q->selection.name.data && q->selection.scope != SCORES_BY_FIELD;
        if (has_scope && !text_equal(cell_group_name(scan, cell, q->selection.scope), scan->table.scope_name))
                return false;
        return !q->under.count || roster_is_under_any(&scan->config->roster, cell->owner, &q->under, q->now);
}

static void varying_note(ScoreScan *scan, const ScoreCell *cell)
{
        for (ScoreGrouping by = 0; by < SCORES_BY_FIELD; by++) {
                if (scan->table.varying >> by & 1)
                        continue;
                const Text name = cell_group_name(scan, cell, by);
                if (name.len == 0)
                        continue;
                if (!scan->first_names[by].data)
                        scan->first_names[by] = arena_text(scan->memory, name);
                else if (!text_equal(scan->first_names[by], name))
                        scan->table.varying |= 1U << by;
        }
}

static ScoreCounts *period_counts(const ScoreScan *scan, ScoreGroup *group, int64_t day)
{
        return day < scan->query->from ? &group->previous : &group->current;
}

/* Adds a selected cell to the total, its day and its group. `group` is NULL if the cell counts for none. */
static void cell_sum(ScoreScan *scan, const ScoreCell *cell, ScoreGroup *group)
{
        ScoreTable *t = &scan->table;
        score_counts_add(period_counts(scan, &t->total, cell->day), &cell->counts);
        if (group)
                score_counts_add(period_counts(scan, group, cell->day), &cell->counts);
        if (cell->day < scan->query->from)
                return;
        varying_note(scan, cell);
        if (t->day_count == 0 || t->days[t->day_count - 1].day != cell->day) {
                t->days = arena_grow(scan->arena, t->days, t->day_count, &scan->day_capacity, sizeof(ScoreDay));
                t->days[t->day_count++] = (ScoreDay){ cell->day };
        }
        score_counts_add(&t->days[t->day_count - 1].counts, &cell->counts);
}

static ScoreGroup *cell_group(ScoreScan *scan, const ScoreCell *cell)
{
        const ScoreGrouping by = scan->query->selection.by;
        if (by == SCORES_BY_FIELD || (by >= SCORES_BY_DAY && cell->day < scan->query->from))
                return NULL;
        return group_find_or_add(scan, cell_group_name(scan, cell, by));
}

static int cell_add(const void *row, void *userdata)
{
        ScoreScan *scan = userdata;
        arena_reset(scan->scratch);
        if (is_selected(scan, row))
                cell_sum(scan, row, cell_group(scan, row));
        return 0;
}

/* ---- by field ---------------------------------------------------------------------------------------------------- */

/* Returns the slot with this hash, or else a free one. Returns NULL if the hash is new and the table is full. */
static ValueSlot *slot_find(ValueTable *table, uint64_t hash)
{
        hash = hash != 0 ? hash : 1;
        size_t at = (hash ^ hash >> 32) % VALUE_SLOTS;
        while (table->slots[at].hash != 0 && table->slots[at].hash != hash)
                at = (at + 1) % VALUE_SLOTS;
        if (table->slots[at].hash == 0) {
                if (table->count >= VALUE_SLOTS / 2)
                        return NULL;
                table->slots[at].hash = hash;
                table->count++;
        }
        return &table->slots[at];
}

/* Values that differ only in case or spacing are one group. */
static ScoreGroup *value_group(ScoreScan *scan, const FieldScore *row)
{
        const Text value = row->value;
        ValueSlot *spelling = slot_find(scan->spellings, text_hash(value));
        if (spelling)
                spelling->uses += row->times;
        if (spelling && spelling->group)
                return spelling->group;
        ValueSlot *slot = slot_find(scan->values, (uint64_t)account_name_hash(value, scan->scratch));
        if (slot && !slot->group)
                slot->group = group_find_or_add(scan, value);
        ScoreGroup *group = slot ? slot->group : group_find_or_add(scan, TEXT(""));
        if (spelling) {
                spelling->group = group;
                spelling->spelling = arena_text(scan->arena, value);
        }
        return group;
}

static int group_order_by_name(const void *a, const void *b)
{
        const Text x = (*(ScoreGroup *const *)a)->name, y = (*(ScoreGroup *const *)b)->name;
        return x.len > 0 && y.len > 0 ? text_compare(x, y) : (x.len == 0) - (y.len == 0);
}

static void groups_take_commonest_spelling(ScoreScan *scan)
{
        for (const ValueSlot *slot = scan->spellings->slots; slot < scan->spellings->slots + VALUE_SLOTS; slot++) {
                ScoreGroup *group = slot->group;
                if (!group || group->name.len == 0 || slot->uses <= group->name_uses)
                        continue;
                group->name = slot->spelling;
                group->name_uses = slot->uses;
        }
        if (scan->table.group_count > 1)
                qsort(scan->table.groups, scan->table.group_count, sizeof(ScoreGroup *), group_order_by_name);
}

static bool value_is_in_scope(ScoreScan *scan, Text value)
{
        ValueSlot *spelling = slot_find(scan->scope_spellings, text_hash(value));
        if (spelling && spelling->is_compared)
                return spelling->is_in_scope;
        const bool is_in_scope = account_name_hash(value, scan->scratch) == scan->scope_hash;
        if (spelling) {
                spelling->is_compared = true;
                spelling->is_in_scope = is_in_scope;
        }
        return is_in_scope;
}

static ScoreCell field_score_cell(const FieldScore *row)
{
        return (ScoreCell){ row->day, row->source, row->unit, row->owner, TEXT(""), TEXT("") };
}

/* The rows of one cell follow each other, so the last result usually applies. */
static bool field_score_is_selected(ScoreScan *scan, const FieldScore *row)
{
        FieldScore *last = &scan->last;
        const bool is_same_owner = last->owner.data && text_equal(row->owner, last->owner);
        const bool is_same_place = text_equal(row->unit, last->unit) && text_equal(row->source, last->source);
        if (is_same_owner && is_same_place && row->day == last->day)
                return scan->is_last_selected;
        arena_reset(scan->last_memory);
        *last = (FieldScore){
                .day = row->day,
                .source = arena_text(scan->last_memory, row->source),
                .unit = arena_text(scan->last_memory, row->unit),
                .owner = arena_text(scan->last_memory, row->owner),
        };
        const ScoreCell cell = field_score_cell(row);
        scan->is_last_selected = is_selected(scan, &cell);
        return scan->is_last_selected;
}

static bool query_is_filtered(const ScoreQuery *query)
{
        return query->selection.name.data || query->under.count > 0;
}

/* Adds a row to the group of its value. The total comes from the cells. */
static int field_score_add_to_group(const void *found, void *userdata)
{
        const FieldScore *row = found;
        ScoreScan *scan = userdata;
        arena_reset(scan->scratch);
        if (!query_is_filtered(scan->query) || field_score_is_selected(scan, row))
                packed_scores_count(row->scores, row->times, period_counts(scan, value_group(scan, row), row->day));
        return 0;
}

/* Adds a row that has the scope's value as if it were a cell. */
static int field_score_add_if_in_scope(const void *found, void *userdata)
{
        const FieldScore *row = found;
        ScoreScan *scan = userdata;
        arena_reset(scan->scratch);
        if (!value_is_in_scope(scan, row->value) || !field_score_is_selected(scan, row))
                return 0;
        ScoreCell cell = field_score_cell(row);
        packed_scores_count(row->scores, row->times, &cell.counts);
        const bool is_by_field = scan->query->selection.by == SCORES_BY_FIELD;
        cell_sum(scan, &cell, is_by_field ? value_group(scan, row) : cell_group(scan, &cell));
        return 0;
}

static bool counts_have_any(const ScoreCounts *counts)
{
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++)
                if (score_count(&counts->of[kind], 0, SCORE_BUCKETS) > 0)
                        return true;
        return false;
}

/* The nameless group is what the named groups leave of the total. */
static void nameless_group_fill(ScoreScan *scan)
{
        const ScoreTable *t = &scan->table;
        ScoreGroup rest = t->total;
        for (size_t i = 0; i < t->group_count && t->groups[i]->name.len > 0; i++) {
                score_counts_subtract(&rest.current, &t->groups[i]->current);
                score_counts_subtract(&rest.previous, &t->groups[i]->previous);
        }
        if (!counts_have_any(&rest.current) && !counts_have_any(&rest.previous))
                return;
        ScoreGroup *nameless = group_find_or_add(scan, TEXT(""));
        nameless->current = rest.current;
        nameless->previous = rest.previous;
}

static int field_scores_sum(Store *store, ScoreScan *scan)
{
        const ScoreQuery *q = scan->query;
        const Text field = q->selection.field;
        CLEANUP(arena_freep) Arena *last_memory = arena_new(256);
        scan->last_memory = last_memory;
        scan->spellings = arena_new_of(scan->memory, ValueTable);
        scan->values = arena_new_of(scan->memory, ValueTable);
        if (selection_has_scope(&q->selection, SCORES_BY_FIELD)) {
                scan->scope_spellings = arena_new_of(scan->memory, ValueTable);
                scan->scope_hash = account_name_hash(q->selection.name, scan->scratch);
                return store_field_scores(store, field, q->previous_from, q->until, true, field_score_add_if_in_scope,
                                          scan);
        }
        int r = store_scores(store, q->previous_from, q->until, cell_add, scan);
        if (r < 0)
                return r;
        r = store_field_scores(store, field, q->previous_from, q->until, query_is_filtered(q), field_score_add_to_group,
                               scan);
        if (r < 0)
                return r;
        nameless_group_fill(scan);
        groups_take_commonest_spelling(scan);
        return 0;
}

/* ---- the query --------------------------------------------------------------------------------------------------- */

/* Scores are counted under the rows of territories.csv, so "LS" stands for the row "LS, WF". */
static Text territory_row_name(const Roster *roster, Text name, WallTime now)
{
        for (size_t i = 0; i < roster->territory_count; i++)
                if (text_equal(roster->territories[i].pattern, name))
                        return name;
        const Territory *row = roster_territory(roster, name, now);
        return row ? row->pattern : name;
}

static Text scope_name_resolve(const Roster *roster, const ScoreSelection *selection, WallTime now)
{
        if (selection_has_scope(selection, SCORES_BY_TERRITORY))
                return territory_row_name(roster, selection->name, now);
        if (selection->name.data && score_grouping_is_of_people(selection->scope))
                return roster_canonical_id(roster, selection->name);
        return selection->name;
}

int scores_sum(Store *store, const Config *config, const ScoreQuery *query, Arena *arena, ScoreTable *ret)
{
        const ScoreSelection *selection = &query->selection;
        must(score_selection_is_possible(selection));
        CLEANUP(arena_freep) Arena *memory = arena_new(256);
        CLEANUP(arena_freep) Arena *scratch = arena_new(256);
        ScoreScan scan = { config, query, arena, memory, scratch };
        scan.table.scope_name = scope_name_resolve(&config->roster, selection, query->now);
        const int r = selection_uses(selection, SCORES_BY_FIELD)
                              ? field_scores_sum(store, &scan)
                              : store_scores(store, query->previous_from, query->until, cell_add, &scan);
        if (r >= 0)
                *ret = scan.table;
        return r;
}
