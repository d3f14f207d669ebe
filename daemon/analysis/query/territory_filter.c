#include "query/territory_filter.h"

#include <stdlib.h>

#include "base/beside.h"
#include "base/json.h"
#include "roster/territory_parts.h"
#include "text/name_index.h"

enum {
        POSTCODE_DIGITS_MIN = 4, /* Fewer digits are the start of a postcode. */
        /* For a row with more than one in this many territories, one pass over the list index is faster than a look-up
         * for each case. */
        NARROW_ONE_IN = 16,
        ROWS_PER_YIELD = 1024
};

/* Returns true for "10115" and "LS1 4AP", but not for "LS1", "10*" or "10-14". */
static bool item_is_full_postcode(Text item)
{
        size_t digits = 0;
        bool has_space = false;
        for (size_t i = 0; i < item.len; i++) {
                if (item.data[i] == '*' || item.data[i] == '-')
                        return false;
                digits += char_is_digit(item.data[i]);
                has_space |= item.data[i] == ' ';
        }
        return digits >= POSTCODE_DIGITS_MIN || (has_space && digits >= 2);
}

static bool row_has_item(const Territory *row, Text name)
{
        for (Text rest = row->pattern, item; territory_item_next(&rest, &item);)
                if (names_match(item, name))
                        return !item_is_full_postcode(item);
        return false;
}

Text territory_filter_row(const Roster *roster, Text name, WallTime now)
{
        const Territory *const end = roster->territories + roster->territory_count;
        const Text listed = roster_canonical_territory(roster, name);
        Text found = TEXT_NONE;
        for (const Territory *row = roster->territories; row < end; row++) {
                if (text_equal(row->pattern, listed))
                        return row->pattern;
                const bool is_in_force = !wall_before(now, row->from) && wall_before(now, row->until);
                if ((is_in_force || !found.data) && row_has_item(row, name))
                        found = row->pattern;
        }
        return found;
}

static int time_order(const void *a, const void *b)
{
        const WallTime *x = a, *y = b;
        return (x->us > y->us) - (x->us < y->us);
}

/* Returns whether the second row continues the first, as after a change of owner. */
static bool row_is_continued(const Territory *first, const Territory *second)
{
        return first->until.us == second->from.us && text_equal(first->pattern, second->pattern);
}

/* Sets the past times at which a pattern entered or left the table. */
static void changes_find(const Roster *roster, WallTime now, Arena *arena, TerritorySet *set)
{
        const Territory *rows = roster->territories;
        WallTime *times = arena_array(arena, WallTime, 2 * roster->territory_count);
        size_t count = 0;
        for (size_t i = 0; i < roster->territory_count; i++) {
                if (i == 0 || !row_is_continued(&rows[i - 1], &rows[i]))
                        times[count++] = rows[i].from;
                if (i + 1 == roster->territory_count || !row_is_continued(&rows[i], &rows[i + 1]))
                        times[count++] = rows[i].until;
        }
        qsort(times, count, sizeof(WallTime), time_order);
        set->changes = times;
        for (size_t i = 0; i < count && !wall_before(now, times[i]); i++)
                if (times[i].us > (set->change_count > 0 ? times[set->change_count - 1].us : 0))
                        times[set->change_count++] = times[i];
}

typedef struct RowMembers {
        const Roster *roster;
        Text pattern;
        WallTime now;
        const TerritorySet *set;
        Arena *arena;
        JsonWriter values, dated_values;
        size_t stored, matched;
        bool depends_on_time;
} RowMembers;

static int territory_visit(const void *row, void *userdata)
{
        const Text territory = ((const CaseFacets *)row)->territory;
        RowMembers *m = userdata;
        const size_t last = m->set->change_count;
        size_t periods = 0;
        if (++m->stored % ROWS_PER_YIELD == 0)
                give_way();
        for (size_t i = 0; i <= last; i++) {
                const WallTime then = i < last ? (WallTime){ m->set->changes[i].us - 1 } : m->now;
                if (!text_equal(roster_retained_territory(m->roster, territory, then, m->now), m->pattern))
                        continue;
                periods++;
                if (last > 0)
                        json_put_text(&m->dated_values, arena_textf(m->arena, "%zu:" TEXT_F, i, TEXT_ARG(territory)));
        }
        if (periods == 0)
                return 0;
        json_put_text(&m->values, territory);
        m->matched++;
        m->depends_on_time |= periods <= last;
        return 0;
}

int territory_filter_resolve(Store *store, const Roster *roster, Text pattern, WallTime now, Arena *arena,
                             const TerritorySet **ret)
{
        TerritorySet *set = arena_new_of(arena, TerritorySet);
        Buffer values = buffer_in(arena), dated_values = buffer_in(arena);
        RowMembers m = { roster, pattern, now, set, arena, json_writer(&values), json_writer(&dated_values) };
        changes_find(roster, now, arena, set);
        json_open(&m.values, '[');
        json_open(&m.dated_values, '[');
        const int r = store_scan_territories(store, territory_visit, &m);
        if (r < 0)
                return r;
        json_close(&m.values, ']');
        json_close(&m.dated_values, ']');
        set->values = buffer_text(&values);
        set->dated_values = m.depends_on_time ? buffer_text(&dated_values) : TEXT_NONE;
        set->is_narrow = m.matched * NARROW_ONE_IN <= m.stored;
        *ret = set;
        return 0;
}
