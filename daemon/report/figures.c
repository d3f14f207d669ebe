/* figures.c - one walk through the cases adds each to its groups. Only waits are kept one by one: they are sorted once, and
 * one pass over them gives the medians of all groups. */
#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <sys/mman.h>

#include "base/beside.h"
#include "base/memory.h"
#include "core/tally.h"
#include "definitions.h"

enum {
        GROUPS_MAX = 4096, /* of a grouping; what comes after them counts as nameless */
        SLOTS = 2 * GROUPS_MAX,
        CLOCKS = 2 /* the figures from FIGURE_WAIT on that are medians */
};

/* The first is the nameless one. */
typedef struct GroupSet {
        Figures *items;
        size_t count, capacity;
        struct Teams *teams;   /* of territories */
        uint16_t slots[SLOTS]; /* by the hash of a name; 0: free */
        uint16_t last;         /* that was found */
        WallTime from, until;  /* the day of the case before, and its name in this grouping */
        char day_name[ISO8601_BYTES];
} GroupSet;

/* Reps and territories that have a case of a figure in common, and so on from each of them. A team's figure is the sum of its
 * reps' and also that of its territories', so either table could give away what the other hides. */
typedef struct Teams {
        GroupSet reps;
        uint16_t above[FIGURE_MAX]
                      [2 * GROUPS_MAX]; /* 1 more than a member of the same team, or 0; territories, then reps */
} Teams;

typedef struct WaitSample {
        uint32_t key; /* twice the seconds, and one more if it has not ended */
        uint16_t groups[GROUPINGS_MAX];
} WaitSample;

typedef struct WaitSamples {
        WaitSample *items; /* mapped: only what is filled takes memory, and unlike the heap it is given back */
        size_t count, capacity;
        uint32_t bits; /* that any key has */
} WaitSamples;

typedef struct Counting {
        const Config *config;
        const FigureQuery *query;
        Arena *arena;
        Figures all;
        GroupSet by[GROUPINGS_MAX], scope;
        WaitSamples waits[CLOCKS];
        int64_t waiting_seen;
        size_t steps; /* since it has given way */
        struct {
                Text id;
                bool is_under;
        } people[SLOTS]; /* what the roster has said */
} Counting;

static const char *const grouping_texts[BY_MAX] = { "nothing", "rep",   "unit", "department", "territory", "rule",
                                                    "source",  "cause", "mode", "week",       "month",     "year" };
DEFINE_TEXT(Grouping, grouping)
DEFINE_PARSE(Grouping, grouping)

/* For each loop over waits: alerts go first. */
static void steps_count(Counting *k, size_t steps)
{
        k->steps += steps;
        if (k->steps >= 8192) {
                k->steps = 0;
                give_way();
        }
}

/* ---- groups ----------------------------------------------------------------------------------------------------- */

static Text time_name(Counting *k, GroupSet *set, Grouping by, WallTime at)
{
        if (wall_before(at, set->from) || !wall_before(at, set->until)) {
                const Zone *zone = k->query->zone ? k->query->zone : k->config->zone;
                const int64_t day = zone_day(zone, at),
                              first = by == BY_WEEK ? day - civil_from_days(day).weekday : day;
                set->from = zone_day_begins(zone, day);
                set->until = zone_day_begins(zone, day + 1);
                (void)wall_format((WallTime){ MAX_OF(first, INT64_C(0)) * SPAN_DAY.us + 1 }, set->day_name);
        }
        return (Text){ set->day_name, by == BY_YEAR ? 4 : by == BY_MONTH ? 7 : 10 };
}

static Text name_of(Counting *k, GroupSet *set, Grouping by, const Fact *f)
{
        if (by >= BY_WEEK)
                return time_name(k, set, by, f->asked_at);
        if (by == BY_CAUSE)
                return config_cause(k->config, f->cause);
        if (by == BY_MODE)
                return text_from(case_mode_text(f->mode));
        const Text *names[] = { [BY_REP] = &f->rep, &f->unit, &f->department, &f->territory, &f->rule, &f->source };
        return by == BY_NOTHING ? TEXT_NONE : *names[by];
}

static uint16_t group_add(GroupSet *set, Text name, Arena *arena)
{
        set->items = arena_grow(arena, set->items, set->count, &set->capacity, sizeof(Figures));
        set->items[set->count].name = arena_text(arena, name);
        return (uint16_t)set->count++;
}

static uint16_t group_find(GroupSet *set, Text name, Arena *arena)
{
        if (set->count == 0)
                (void)group_add(set, TEXT_NONE, arena);
        if (name.len == 0)
                return 0;
        if (name.len > TALLY_NAME_BYTES_MAX)
                name = text_cut(name, TALLY_NAME_BYTES_MAX);
        if (text_equal(set->items[set->last].name, name))
                return set->last;
        size_t slot = text_hash(name) % SLOTS;
        while (set->slots[slot] != 0 && !text_equal(set->items[set->slots[slot]].name, name))
                slot = (slot + 1) % SLOTS;
        if (set->slots[slot] == 0 && set->count < GROUPS_MAX)
                set->slots[slot] = group_add(set, name, arena);
        return set->last = set->slots[slot];
}

static size_t team_of(uint16_t *above, size_t member)
{
        size_t top = member;
        while (above[top] != 0)
                top = above[top] - 1U;
        if (top != member)
                above[member] = (uint16_t)(top + 1);
        return top;
}

static void team_join(uint16_t *above, size_t territory, size_t rep)
{
        const size_t one = team_of(above, territory), another = team_of(above, GROUPS_MAX + rep);
        if (one != another)
                above[MAX_OF(one, another)] = (uint16_t)(MIN_OF(one, another) + 1);
}

static bool is_under(Counting *k, Text id)
{
        if (!k->query->under.data)
                return true;
        const size_t slot = text_hash(id) % SLOTS;
        if (text_equal(k->people[slot].id, id))
                return k->people[slot].is_under;
        const bool found = roster_is_under(&k->config->roster, id, k->query->under, k->query->now);
        if (!k->people[slot].id.data) {
                k->people[slot].id = arena_text(k->arena, id);
                k->people[slot].is_under = found;
        }
        return found;
}

static bool is_in_scope(Counting *k, const Fact *f)
{
        return k->query->scope == BY_NOTHING || text_equal(name_of(k, &k->scope, k->query->scope, f), k->query->name);
}

/* ---- counting --------------------------------------------------------------------------------------------------- */

/* What waits is with whoever has it now. */
static int waiting_count(const Fact *fact, void *userdata)
{
        Counting *k = userdata;
        Fact f = *fact;
        f.rep = f.owner;
        k->waiting_seen++;
        if (!is_under(k, f.rep) || !is_in_scope(k, &f))
                return 0;
        const bool is_overdue = wall_before(f.waits_until, k->query->now);
        k->all.waiting++;
        k->all.overdue += is_overdue;
        for (size_t i = 0; i < GROUPINGS_MAX && k->query->by[i]; i++) {
                uint16_t group = group_find(&k->by[i], name_of(k, &k->by[i], k->query->by[i], &f), k->arena);
                k->by[i].items[group].waiting++;
                k->by[i].items[group].overdue += is_overdue;
        }
        return 0;
}

/* What a case adds to each group that it is in. */
typedef struct Contribution {
        bool is_claimed, is_sampled, is_excused, is_delayed;
        double values[FIGURE_MAX];
        Moments moments[FIGURE_MAX]; /* of nothing where it has no value: adding that takes less than asking */
} Contribution;

static void contribution_find(const Fact *f, WallTime now, Contribution *ret)
{
        ret->is_claimed = wall_is_set(f->reached_at);
        ret->is_sampled = ret->is_claimed && f->confirmation != CONFIRMATION_NONE;
        ret->is_excused = fact_is_excused(f);
        ret->is_delayed = fact_is_delayed(f);
        fact_values(f, now, ret->values);
        for (int id = 0; id < FIGURE_MAX; id++) {
                const bool has_value = !isnan(ret->values[id]);
                const double x = has_value ? ret->values[id] : 0;
                ret->moments[id] = (Moments){ has_value, x, x * x };
        }
}

static void figures_add(Figures *to, const Contribution *c)
{
        to->cases++;
        to->claimed += c->is_claimed;
        to->sampled += c->is_sampled;
        to->excused += c->is_excused;
        to->delayed += c->is_delayed;
#pragma GCC unroll 16
        for (int id = 0; id < FIGURE_MAX; id++)
                moments_join(&to->of[id].moments, c->moments[id]);
}

static uint16_t group_count(Counting *k, GroupSet *set, Grouping by, const Fact *f, const Contribution *c)
{
        const uint16_t number = group_find(set, name_of(k, set, by, f), k->arena);
        Figures *group = &set->items[number];
        figures_add(group, c);
        if ((by == BY_REP || by == BY_TERRITORY) && f->unit.len > 0 &&
            (!group->unit.data || text_compare(f->unit, group->unit) < 0))
                group->unit = arena_text(k->arena, f->unit);
        return number;
}

static uint16_t case_count(Counting *k, GroupSet *set, Grouping by, const Fact *f, const Contribution *c)
{
        const uint16_t number = group_count(k, set, by, f, c);
        if (by != BY_TERRITORY)
                return number;
        if (!set->teams)
                set->teams = arena_new_of(k->arena, Teams);
        const uint16_t rep = group_count(k, &set->teams->reps, BY_REP, f, c);
        for (int id = 0; id < FIGURE_MAX; id++)
                if (c->moments[id].n > 0)
                        team_join(set->teams->above[id], number, rep);
        return number;
}

static int wait_keep(WaitSamples *waits, WaitSample sample)
{
        if (!waits->items) {
                const size_t capacity = (size_t)memory_share(8, 1 << 20, 256 << 20) / sizeof(sample);
                void *items = mmap(NULL, capacity * sizeof(sample), PROT_READ | PROT_WRITE,
                                   MAP_PRIVATE | MAP_ANONYMOUS | MAP_NORESERVE, -1, 0);
                if (items == MAP_FAILED)
                        return -E2BIG;
                *waits = (WaitSamples){ items, 0, capacity };
        }
        if (waits->count == waits->capacity)
                return -E2BIG;
        waits->items[waits->count++] = sample;
        waits->bits |= sample.key;
        return 0;
}

/* Piece by piece: while the kernel takes megabytes back, no other thread gets a new page. */
static void waits_free(WaitSamples *waits)
{
        const size_t piece = 256 << 10, mapped = waits->capacity * sizeof(WaitSample);
        size_t freed = 0;
        for (; freed + piece < waits->count * sizeof(WaitSample); freed += piece) {
                (void)munmap((char *)waits->items + freed, piece);
                give_way();
        }
        if (waits->items)
                (void)munmap((char *)waits->items + freed, mapped - freed);
}

/* Without what has happened since. An amount that was given at the close stays, and so does a confirmation. */
static const Fact *fact_as_of(const Fact *f, WallTime then, Fact *ret)
{
        *ret = *f;
        if (wall_before(then, f->reached_at))
                ret->reached_at = WALL_NONE;
        if (wall_before(then, f->second_at))
                ret->second_score.is_known = false;
        if (wall_before(then, f->closed_at)) {
                ret->closed_at = WALL_NONE;
                ret->outcome = OUTCOME_MAX;
                ret->cause = TEXT_NONE;
        }
        return ret;
}

static int fact_count(const Fact *f, void *userdata)
{
        Counting *k = userdata;
        const FigureQuery *q = k->query;
        const WallTime then = wall_sub(q->now, q->ago);
        Contribution c;
        Fact earlier;
        WaitSample sample = { 0 };
        int r = wall_is_set(f->waits_until) ? waiting_count(f, k) : 0;
        if (!is_under(k, f->rep))
                return r;
        if (!fact_was_promised(f)) {
                k->all.untold += is_in_scope(k, f);
                return r;
        }
        if (q->ago.us > 0)
                f = fact_as_of(f, then, &earlier);
        contribution_find(f, then, &c);
        if (q->scope && q->sees_others)
                (void)case_count(k, &k->scope, q->scope, f, &c);
        if (!is_in_scope(k, f))
                return r;
        figures_add(&k->all, &c);
        for (size_t i = 0; i < GROUPINGS_MAX && q->by[i]; i++)
                sample.groups[i] = case_count(k, &k->by[i], q->by[i], f, &c);
        for (int i = 0; i < CLOCKS && r >= 0; i++)
                if (!isnan(c.values[FIGURE_WAIT + i])) {
                        sample.key =
                                (uint32_t)MIN_OF(c.values[FIGURE_WAIT + i], (double)INT32_MAX) << 1 | !c.is_claimed;
                        r = wait_keep(&k->waits[i], sample);
                }
        return r;
}

/* ---- estimates -------------------------------------------------------------------------------------------------- */

static void few_waits_sort(WaitSample *items, size_t count)
{
        for (size_t i = 1, at; i < count; i++) {
                const WaitSample moved = items[i];
                for (at = i; at > 0 && items[at - 1].key > moved.key; at--)
                        items[at] = items[at - 1];
                items[at] = moved;
        }
}

/* By one byte of the key after the other, in place: qsort() would take as long as the store, and twice the memory. */
static void waits_sort(Counting *k, WaitSample *items, size_t count, int shift)
{
        if (count <= 32) {
                steps_count(k, count);
                few_waits_sort(items, count);
                return;
        }
        size_t next[256], ends[256] = { 0 };
        for (size_t i = 0; i < count; i++) {
                ends[items[i].key >> shift & 255]++;
                if (i % 1024 == 0)
                        steps_count(k, 256);
        }
        for (size_t byte = 0, sum = 0; byte < 256; byte++) {
                next[byte] = sum;
                ends[byte] = sum += ends[byte];
        }
        /* Each swap puts one in its place. What it gets for it waits for the next sweep, so no swap waits for another. */
        for (size_t placed = 0; placed < count;)
                for (size_t byte = 0; byte < 256; byte++)
                        for (size_t at = next[byte]; at < ends[byte]; at++) {
                                const WaitSample moved = items[at];
                                WaitSample *there = &items[next[moved.key >> shift & 255]++];
                                items[at] = *there;
                                *there = moved;
                                if (++placed % 256 == 0)
                                        steps_count(k, 256);
                        }
        for (size_t byte = 0, first = 0; shift > 0 && byte < 256; first = ends[byte++])
                if (ends[byte] - first > 1)
                        waits_sort(k, items + first, ends[byte] - first, shift - 8);
}

static void medians_find(Counting *k, int clock)
{
        const WaitSamples *waits = &k->waits[clock];
        const int id = FIGURE_WAIT + clock;
        Survival all = survival_of(k->all.of[id].moments.n), *curves[GROUPINGS_MAX];
        size_t groupings = 0;
        for (; groupings < GROUPINGS_MAX && k->query->by[groupings]; groupings++) {
                const GroupSet *set = &k->by[groupings];
                curves[groupings] = arena_array(k->arena, Survival, set->count);
                for (size_t i = 0; i < set->count; i++)
                        curves[groupings][i] = survival_of(set->items[i].of[id].moments.n);
        }
        waits_sort(k, waits->items, waits->count, (31 - __builtin_clz(waits->bits | 1)) / 8 * 8);
        for (size_t at = 0; at < waits->count; at++) {
                const WaitSample *s = &waits->items[at];
                steps_count(k, 2);
                survival_add(&all, s->key >> 1, !(s->key & 1));
                for (size_t by = 0; by < groupings; by++)
                        survival_add(&curves[by][s->groups[by]], s->key >> 1, !(s->key & 1));
        }
        k->all.of[id].estimate = survival_median(all);
        for (size_t by = 0; by < groupings; by++)
                for (size_t i = 0; i < k->by[by].count; i++)
                        k->by[by].items[i].of[id].estimate = survival_median(curves[by][i]);
}

/* All but the medians. */
static void groups_estimate(Figures *groups, size_t count)
{
        for (size_t i = 0; i < count; i++) {
                give_way();
                for (int id = 0; id < FIGURE_MAX; id++) {
                        Figure *f = &groups[i].of[id];
                        const Quantity quantity = FIGURE_KINDS[id].quantity;
                        if (quantity == QUANTITY_SHARE)
                                f->estimate = estimate_share((int64_t)f->moments.sum, f->moments.n);
                        else if (quantity != QUANTITY_SECONDS)
                                f->estimate = (quantity == QUANTITY_MONEY ? estimate_sum : estimate_mean)(f->moments);
                        if (quantity == QUANTITY_MONEY && f->estimate.low < 0 && f->estimate.value >= 0)
                                f->estimate.low = 0;
                }
        }
}

/* ---- too few to say --------------------------------------------------------------------------------------------- */

static int name_order(const void *a, const void *b)
{
        const Figures *x = a, *y = b;
        return x->name.data && y->name.data ? text_compare(x->name, y->name) : !x->name.data - !y->name.data;
}

/* A place in the order would tell of a cost that is not shown. */
static int cost_order(const void *a, const void *b)
{
        const Figures *x = a, *y = b;
        const Figure *f = &x->of[FIGURE_COST], *g = &y->of[FIGURE_COST];
        const double more = (g->is_enough ? g->moments.sum : 0) - (f->is_enough ? f->moments.sum : 0);
        if (!x->name.data || !y->name.data)
                return name_order(a, b);
        if (fabs(more) > 0)
                return more > 0 ? 1 : -1;
        return x->cases != y->cases ? (y->cases > x->cases ? 1 : -1) : name_order(a, b);
}

/* A team, a unit or the company, with what is hidden in it so far. */
typedef struct Whole {
        bool is_hidden;
        int64_t hidden;    /* cases */
        Figures *smallest; /* of the parts that are shown */
} Whole;

static void part_add(Whole *w, Figures *part, FigureId id)
{
        const int64_t n = part->of[id].moments.n, least = w->smallest ? w->smallest->of[id].moments.n : INT64_MAX;
        if (!part->of[id].is_enough)
                w->hidden += n;
        else if (!w->smallest || n < least || (n == least && name_order(part, w->smallest) < 0))
                w->smallest = part;
}

/* The whole less what is shown gives what is hidden, all of it together: that must be enough cases, too. And a whole that
 * is hidden must not be the sum of what is shown. */
static void wholes_hide(const Whole *wholes, size_t count, FigureId id, int64_t at_least)
{
        for (const Whole *w = wholes; w < wholes + count; w++)
                if (w->smallest && w->hidden < at_least && (w->hidden > 0 || w->is_hidden))
                        w->smallest->of[id].is_enough = false;
}

static void few_hide(GroupSet *set, FigureId id, int64_t at_least)
{
        for (size_t i = 0; i < set->count; i++)
                set->items[i].of[id].is_enough = set->items[i].of[id].moments.n >= at_least;
}

/* Unit by unit, since their figures can be asked for, too; groups that lie in none are all in the nameless one. */
static void in_units_hide(GroupSet *set, FigureId id, int64_t at_least, Arena *arena)
{
        GroupSet *units = arena_new_of(arena, GroupSet);
        Whole company = { 0 }, *wholes = arena_array(arena, Whole, set->count + 1);
        for (size_t i = 0; i < set->count; i++) {
                const uint16_t unit = group_find(units, set->items[i].unit, arena);
                units->items[unit].of[id].moments.n += set->items[i].of[id].moments.n;
                part_add(&wholes[unit], &set->items[i], id);
        }
        few_hide(units, id, at_least);
        for (size_t i = 0; i < units->count; i++)
                part_add(&company, &units->items[i], id);
        wholes_hide(&company, 1, id, at_least);
        for (size_t i = 0; i < units->count; i++)
                wholes[i].is_hidden = !units->items[i].of[id].is_enough;
        wholes_hide(wholes, units->count, id, at_least);
}

static void groups_hide(GroupSet *set, FigureId id, int64_t at_least, Arena *arena)
{
        in_units_hide(set, id, at_least, arena);
        for (size_t i = 0; i < set->count && id == FIGURE_IN_TIME_OWN;
             i++) /* where nothing was delayed it is the same */
                set->items[i].of[id].is_enough &= set->items[i].of[FIGURE_IN_TIME].is_enough;
}

/* The reps are as their own table has them. With a hidden one, a team has a hidden territory, and so tells nothing of them. */
static void in_teams_hide(GroupSet *set, FigureId id, int64_t at_least, Arena *arena)
{
        GroupSet *reps = &set->teams->reps;
        uint16_t *above = set->teams->above[id];
        Whole *teams = arena_array(arena, Whole, set->count); /* each has the place of one of its territories */
        few_hide(reps, id, at_least);
        groups_hide(reps, id, at_least, arena);
        for (size_t i = 0; i < reps->count; i++)
                if (reps->items[i].of[id].moments.n > 0 && !reps->items[i].of[id].is_enough)
                        teams[team_of(above, GROUPS_MAX + i)].is_hidden = true;
        for (size_t i = 0; i < set->count; i++)
                part_add(&teams[team_of(above, i)], &set->items[i], id);
        wholes_hide(teams, set->count, id, at_least);
}

static void set_hide(GroupSet *set, FigureId id, int64_t at_least)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4 * sizeof(GroupSet));
        give_way();
        few_hide(set, id, at_least);
        if (set->teams)
                in_teams_hide(set, id, at_least, arena);
        groups_hide(set, id, at_least, arena);
}

static void figure_hide(Counting *k, FigureId id)
{
        const int64_t at_least = MAX_OF(k->config->reports.at_least, FIGURE_KINDS[id].at_least);
        Figure *all = &k->all.of[id];
        all->is_enough = all->moments.n >= at_least;
        if (k->scope.count > 0) {
                uint16_t own = group_find(&k->scope, k->query->name, k->arena);
                set_hide(&k->scope, id, at_least);
                all->is_enough &= k->scope.items[own].of[id].is_enough;
        }
        for (size_t i = 0; i < GROUPINGS_MAX && k->query->by[i]; i++)
                set_hide(&k->by[i], id, all->is_enough ? at_least : INT64_MAX);
}

/* ---- the table -------------------------------------------------------------------------------------------------- */

static FigureGroups groups_take(const GroupSet *set, Grouping by, Arena *arena)
{
        FigureGroups groups = { arena_array(arena, Figures, set->count), 0 };
        for (size_t i = 0; i < set->count; i++) {
                if (set->items[i].cases == 0 && (set->items[i].waiting == 0 || by >= BY_WEEK))
                        continue;
                groups.items[groups.count] = set->items[i];
                groups.items[groups.count].unit = arena_text(arena, set->items[i].unit);
                groups.items[groups.count++].name = arena_text(arena, set->items[i].name);
        }
        qsort(groups.items, groups.count, sizeof(Figures), by == BY_CAUSE ? cost_order : name_order);
        return groups;
}

static void table_make(Counting *k, Arena *arena, FigureTable *ret)
{
        for (int clock = 0; clock < CLOCKS; clock++)
                medians_find(k, clock);
        for (FigureId id = 0; id < FIGURE_MAX; id++)
                figure_hide(k, id);
        groups_estimate(&k->all, 1);
        *ret = (FigureTable){ .all = k->all };
        for (size_t i = 0; i < GROUPINGS_MAX && k->query->by[i]; i++) {
                groups_estimate(k->by[i].items, k->by[i].count);
                ret->by[i] = groups_take(&k->by[i], k->query->by[i], arena);
        }
}

/* Unless the period had all that are open. */
static int others_count(Store *store, Counting *k)
{
        StoreCounts counts;
        int r = store_counts(store, k->query->now, &counts);
        return r < 0 || counts.cases[CASE_OPEN] == k->waiting_seen
                       ? r
                       : store_facts_waiting(store, k->query->from, k->query->until, waiting_count, k);
}

FigureQuery figures_before(FigureQuery query, WallTime from, WallTime until)
{
        const Zone *zone = query.zone;
        const WallTime tomorrow = zone_day_begins(zone, zone_day(zone, query.now) + 1);
        query.ago = wall_since(wall_earlier(query.until, tomorrow), until);
        query.from = from;
        query.until = until;
        query.with_all_waiting = false;
        return query;
}

int figures_make(Store *store, const Config *config, const FigureQuery *query, Arena *arena, FigureTable *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(2 * sizeof(Counting));
        Counting *k = arena_new_of(scratch, Counting);
        k->config = config;
        k->query = query;
        k->arena = scratch;
        int r = store_facts(store, query->from, query->until, fact_count, k);
        if (r >= 0 && query->with_all_waiting)
                r = others_count(store, k);
        if (r >= 0)
                table_make(k, arena, ret);
        for (int i = 0; i < CLOCKS; i++)
                waits_free(&k->waits[i]);
        return MIN_OF(r, 0);
}
