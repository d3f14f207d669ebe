#include "stats/scores.h"

#include "math/tally.h"
#include "text/name_index.h"

enum {
        GROUPS_MAX = 4096 /* further names count as nameless */
};

typedef struct ScoreScan {
        const Config *config;
        const ScoreQuery *query;
        Arena *arena, *scratch;
        ScoreTable table;
        size_t group_capacity, day_capacity;
} ScoreScan;

static const char *const score_grouping_texts[SCORES_BY_MAX] = { "unit", "territory", "department", "source", "day",
                                                                 "week", "month",     "quarter",    "year" };
DEFINE_TEXT(ScoreGrouping, score_grouping)
DEFINE_PARSE(ScoreGrouping, score_grouping)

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

static Text cell_group_name(const ScoreScan *scan, const ScoreCell *cell, ScoreGrouping by)
{
        if (by >= SCORES_BY_DAY)
                return score_period_name(by, cell->day, scan->scratch);
        if (by == SCORES_BY_TERRITORY)
                return territory_canonical_name(scan, cell->territory);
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
        if (q->selection.name.data && !text_equal(cell_group_name(scan, cell, q->selection.scope), q->selection.name))
                return false;
        return !q->under.count || roster_is_under_any(&scan->config->roster, cell->owner, &q->under, q->now);
}

static int cell_add(const void *row, void *userdata)
{
        const ScoreCell *cell = row;
        ScoreScan *scan = userdata;
        ScoreTable *t = &scan->table;
        const ScoreGrouping by = scan->query->selection.by;
        arena_reset(scan->scratch);
        if (!is_selected(scan, cell))
                return 0;
        if (cell->day < scan->query->from) {
                score_counts_add(&t->total.previous, &cell->counts);
                if (by < SCORES_BY_DAY)
                        score_counts_add(&group_find_or_add(scan, cell_group_name(scan, cell, by))->previous,
                                         &cell->counts);
                return 0;
        }
        score_counts_add(&t->total.current, &cell->counts);
        score_counts_add(&group_find_or_add(scan, cell_group_name(scan, cell, by))->current, &cell->counts);
        if (t->day_count == 0 || t->days[t->day_count - 1].day != cell->day) {
                t->days = arena_grow(scan->arena, t->days, t->day_count, &scan->day_capacity, sizeof(ScoreDay));
                t->days[t->day_count++] = (ScoreDay){ cell->day };
        }
        score_counts_add(&t->days[t->day_count - 1].counts, &cell->counts);
        return 0;
}

int scores_sum(Store *store, const Config *config, const ScoreQuery *query, Arena *arena, ScoreTable *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(256);
        ScoreScan scan = { config, query, arena, scratch };
        const int r = store_scores(store, query->previous_from, query->until, cell_add, &scan);
        if (r >= 0)
                *ret = scan.table;
        return r;
}
