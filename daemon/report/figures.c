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
#include "report/audit.h"

enum {
        GROUPS_MAX = 4096, /* of a grouping; what comes after them counts as nameless */
        SLOTS = 2 * GROUPS_MAX,
        CLOCKS = 2 /* the figures from FIGURE_WAIT on that are medians */
};

typedef struct GroupName {
        Text text;
        uint64_t key;  /* a hash of it and its grouping, which stands for it */
        uint32_t cell; /* in the audit */
} GroupName;

/* Of a grouping. The first is the nameless one. */
typedef struct GroupNames {
        GroupName *items;
        size_t count, capacity;
        uint16_t slots[SLOTS]; /* by key; 0: free */
} GroupNames;

/* By the numbers of their names. */
typedef struct GroupSet {
        Figures *items;
        size_t count, capacity;
} GroupSet;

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
        GroupSet by[GROUPINGS_MAX];
        GroupNames names[BY_MAX];
        uint16_t numbers[BY_MAX]; /* of the names of the case at hand */
        WallTime day, next_day;   /* of that case */
        uint16_t scope;           /* the number of its name */
        Audit *audit;
        bool lumps_the_rest; /* all that is not asked for is one slice; always, without a scope */
        WaitSamples waits[CLOCKS];
        int64_t waiting_seen;
        size_t steps; /* since it has given way */
        struct {
                Text id;
                bool is_under;
        } people[SLOTS]; /* what the roster has said */
} Counting;

static const char *const grouping_texts[BY_MAX] = { "nothing", "rep",   "unit", "department", "territory", "rule",
                                                    "source",  "cause", "week", "month",      "year" };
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

static uint64_t key_mix(uint64_t x)
{
        x = (x ^ x >> 32) * UINT64_C(0xd6e8feb86659fd93);
        return x ^ x >> 32;
}

static uint16_t name_add(Counting *k, Grouping by, Text text, uint64_t key)
{
        GroupNames *set = &k->names[by];
        set->items = arena_grow(k->arena, set->items, set->count, &set->capacity, sizeof(GroupName));
        set->items[set->count] =
                (GroupName){ arena_text(k->arena, text), key, audit_cell(k->audit, key, TIER_GROUP, (int)by) };
        return (uint16_t)set->count++;
}

static uint16_t name_number(Counting *k, Grouping by, Text text)
{
        GroupNames *set = &k->names[by];
        if (set->count == 0)
                (void)name_add(k, by, TEXT_NONE, key_mix(text_hash(TEXT_NONE) + by));
        if (text.len == 0)
                return 0;
        if (text.len > TALLY_NAME_BYTES_MAX)
                text = text_cut(text, TALLY_NAME_BYTES_MAX);
        const uint64_t key = key_mix(text_hash(text) + by);
        size_t slot = key % SLOTS;
        while (set->slots[slot] != 0 && set->items[set->slots[slot]].key != key)
                slot = (slot + 1) % SLOTS;
        if (set->slots[slot] == 0 && set->count < GROUPS_MAX)
                set->slots[slot] = name_add(k, by, text, key);
        return set->slots[slot];
}

static void day_name(Counting *k, WallTime at)
{
        const Zone *zone = k->query->zone ? k->query->zone : k->config->zone;
        const int64_t day = zone_day(zone, at), monday = day - civil_from_days(day).weekday;
        char date[ISO8601_BYTES];
        k->day = zone_day_begins(zone, day);
        k->next_day = zone_day_begins(zone, day + 1);
        for (Grouping by = BY_WEEK; by < BY_MAX; by++) {
                (void)wall_format((WallTime){ MAX_OF(by == BY_WEEK ? monday : day, INT64_C(0)) * SPAN_DAY.us + 1 },
                                  date);
                k->numbers[by] = name_number(k, by, (Text){ date, by == BY_YEAR ? 4 : by == BY_MONTH ? 7 : 10 });
        }
}

/* Returns whether the case is in the scope. */
static bool case_name(Counting *k, const Fact *f)
{
        const Text *texts[] = { [BY_REP] = &f->rep, &f->unit, &f->department, &f->territory, &f->rule, &f->source };
        for (Grouping by = BY_REP; by < BY_CAUSE; by++)
                k->numbers[by] = name_number(k, by, *texts[by]);
        k->numbers[BY_CAUSE] = name_number(k, BY_CAUSE, config_cause(k->config, f->cause));
        if (wall_before(f->asked_at, k->day) || !wall_before(f->asked_at, k->next_day))
                day_name(k, f->asked_at);
        return k->numbers[k->query->scope] == k->scope;
}

static const GroupName *name_of(const Counting *k, Grouping by)
{
        return &k->names[by].items[k->numbers[by]];
}

/* Of the case at hand, in the i-th grouping that is asked for. */
static Figures *group_of(Counting *k, size_t i)
{
        GroupSet *set = &k->by[i];
        const Grouping by = k->query->by[i];
        for (; set->count <= k->numbers[by]; set->count++) {
                set->items = arena_grow(k->arena, set->items, set->count, &set->capacity, sizeof(Figures));
                set->items[set->count].name = k->names[by].items[set->count].text;
        }
        return &set->items[k->numbers[by]];
}

/* A query has one manager at most, so it is enough to remember the person. */
static bool is_under(Counting *k, Text manager, Text id)
{
        if (!manager.data)
                return true;
        const size_t slot = text_hash(id) % SLOTS;
        if (text_equal(k->people[slot].id, id))
                return k->people[slot].is_under;
        const bool found = roster_is_under(&k->config->roster, id, manager, k->query->now);
        if (!k->people[slot].id.data) {
                k->people[slot].id = arena_text(k->arena, id);
                k->people[slot].is_under = found;
        }
        return found;
}

/* ---- too few to say --------------------------------------------------------------------------------------------- */

/* Whatever is asked for, the audit hears of all that can be asked next about the same days: so all reports hide the same.
 * A figure has the last of these measures that is not behind it. Medians have none: they do not add up. */
static const FigureId MEASURES[AUDIT_MEASURES] = { FIGURE_IN_TIME,      FIGURE_IN_TIME_OWN,  FIGURE_RECOVERY,
                                                   FIGURE_SECOND_SCORE, FIGURE_SCORE_CHANGE, FIGURE_KEPT,
                                                   FIGURE_CONFIRMED };
_Static_assert(BY_MAX < (int)AUDIT_TABLES, "each grouping is a table, and so are units by departments");
enum {
        KEY_OF_ALL = 1,
        KEY_OF_THE_ASKED, /* these two are names: of what is asked for, where it has no other, and of all else */
        KEY_OF_THE_REST
};

/* Is it about something else than the whole that its reader has? */
static bool has_slice(const FigureQuery *q)
{
        return q->scope || (q->sees_others && !text_equal(q->under, q->others_under));
}

/* Of the cases that have both. */
static uint64_t keys_cross(uint64_t one, uint64_t another)
{
        return key_mix(3 * one + another);
}

/* Then all is counted again, with the other groups of the scope's kind as one. */
static bool is_too_much(const Counting *k)
{
        return !k->lumps_the_rest && audit_has_given_up(k->audit);
}

/* Units and departments get digests, so what one has without the other is looked after always. */
static size_t cells_of_whole(Counting *k, uint32_t ret[static BY_MAX + 1])
{
        ret[BY_NOTHING] = audit_cell(k->audit, KEY_OF_ALL, TIER_WHOLE, BY_NOTHING);
        for (Grouping by = BY_REP; by < BY_MAX; by++)
                ret[by] = name_of(k, by)->cell;
        ret[BY_MAX] = audit_cell(k->audit, keys_cross(name_of(k, BY_UNIT)->key, name_of(k, BY_DEPARTMENT)->key) + 1,
                                 TIER_CROSSED, BY_MAX);
        return BY_MAX + 1;
}

static uint64_t slice_key(const Counting *k, bool is_asked_for)
{
        const Grouping scope = k->query->scope;
        if (is_asked_for)
                return scope ? k->names[scope].items[k->scope].key : KEY_OF_THE_ASKED;
        return k->lumps_the_rest ? KEY_OF_THE_REST : name_of(k, scope)->key;
}

/* Crossed with itself, a slice is all of it. */
static size_t cells_of_slice(Counting *k, uint64_t slice, uint32_t ret[static BY_MAX])
{
        size_t count = 0;
        ret[count++] = audit_cell(k->audit, keys_cross(slice, slice), TIER_EXTRA, BY_NOTHING);
        for (Grouping by = BY_REP; by < BY_MAX; by++)
                if (by != k->query->scope)
                        ret[count++] =
                                audit_cell(k->audit, keys_cross(slice, name_of(k, by)->key), TIER_EXTRA, (int)by);
        return count;
}

static int case_audit(Counting *k, const double *values, bool is_in_whole, bool is_asked_for)
{
        uint32_t cells[2 * BY_MAX + 1];
        size_t count = is_in_whole ? cells_of_whole(k, cells) : 0;
        if (has_slice(k->query))
                count += cells_of_slice(k, slice_key(k, is_asked_for), cells + count);
        for (int i = !isnan(values[FIGURE_IN_TIME_OWN]); i < AUDIT_MEASURES; i++)
                if (!isnan(values[MEASURES[i]]))
                        audit_case_add(k->audit, i, cells, count);
        return is_too_much(k) ? -ERESTART : 0;
}

static int64_t at_least_of(const Counting *k, FigureId id)
{
        return MAX_OF(k->config->reports.at_least, FIGURE_KINDS[id].at_least);
}

static void group_hide(Counting *k, Figures *group, uint64_t key)
{
        int measure = -1;
        for (FigureId id = 0; id < FIGURE_MAX; id++) {
                measure += id == MEASURES[measure + 1];
                const bool is_safe = FIGURE_KINDS[id].quantity == QUANTITY_SECONDS ||
                                     (key == KEY_OF_ALL && id != FIGURE_IN_TIME_OWN) ||
                                     audit_shows(k->audit, measure, key);
                group->of[id].is_enough = is_safe && group->of[id].moments.n >= at_least_of(k, id);
        }
        /* What was kept and lost says how the closed cases have ended, however many others are open. */
        const Figure *ended = &group->of[FIGURE_RECOVERY];
        if (ended->moments.n > 0 && !ended->is_enough)
                group->of[FIGURE_KEPT].is_enough = group->of[FIGURE_LOST].is_enough = group->of[FIGURE_COST].is_enough =
                        false;
}

static int figures_hide(Counting *k)
{
        const uint64_t slice = has_slice(k->query) ? slice_key(k, true) : 0;
        for (int i = 0; i < AUDIT_MEASURES; i++)
                if (MEASURES[i] != FIGURE_IN_TIME_OWN)
                        audit_decide(k->audit, i, MEASURES[i] == FIGURE_IN_TIME, at_least_of(k, MEASURES[i]));
        group_hide(k, &k->all, slice ? keys_cross(slice, slice) : KEY_OF_ALL);
        for (size_t i = 0; i < GROUPINGS_MAX; i++)
                for (size_t j = 0; j < k->by[i].count; j++) {
                        const uint64_t key = k->names[k->query->by[i]].items[j].key;
                        group_hide(k, &k->by[i].items[j], slice ? keys_cross(slice, key) : key);
                }
        return is_too_much(k) ? -ERESTART : 0;
}

/* ---- counting --------------------------------------------------------------------------------------------------- */

/* What waits is with whoever has it now. */
static int waiting_count(const Fact *fact, void *userdata)
{
        Counting *k = userdata;
        Fact f = *fact;
        f.rep = f.owner;
        k->waiting_seen++;
        if (!is_under(k, k->query->under, f.rep) || !case_name(k, &f))
                return 0;
        const bool is_overdue = wall_before(f.waits_until, k->query->now);
        k->all.waiting++;
        k->all.overdue += is_overdue;
        for (size_t i = 0; i < GROUPINGS_MAX && k->query->by[i]; i++) {
                group_of(k, i)->waiting++;
                group_of(k, i)->overdue += is_overdue;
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
        const bool is_theirs = is_under(k, q->under, f->rep),
                   is_in_whole = has_slice(q) ? q->sees_others && is_under(k, q->others_under, f->rep) : is_theirs;
        if (!is_theirs && !is_in_whole)
                return r;
        const bool is_asked_for = case_name(k, f) && is_theirs;
        if (!fact_was_promised(f)) {
                k->all.untold += is_asked_for;
                return r;
        }
        if (q->ago.us > 0)
                f = fact_as_of(f, then, &earlier);
        contribution_find(f, then, &c);
        if (r >= 0 && (is_asked_for || is_in_whole))
                r = case_audit(k, c.values, is_in_whole, is_asked_for);
        if (!is_asked_for)
                return r;
        figures_add(&k->all, &c);
        for (size_t i = 0; i < GROUPINGS_MAX && q->by[i]; i++) {
                sample.groups[i] = k->numbers[q->by[i]];
                figures_add(group_of(k, i), &c);
        }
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

/* ---- the table -------------------------------------------------------------------------------------------------- */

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

static FigureGroups groups_take(const GroupSet *set, Grouping by, Arena *arena)
{
        FigureGroups groups = { arena_array(arena, Figures, set->count), 0 };
        for (size_t i = 0; i < set->count; i++) {
                if (set->items[i].cases == 0 && (set->items[i].waiting == 0 || by >= BY_WEEK))
                        continue;
                groups.items[groups.count] = set->items[i];
                groups.items[groups.count++].name = arena_text(arena, set->items[i].name);
        }
        qsort(groups.items, groups.count, sizeof(Figures), by == BY_CAUSE ? cost_order : name_order);
        return groups;
}

static void table_make(Counting *k, Arena *arena, FigureTable *ret)
{
        for (int clock = 0; clock < CLOCKS; clock++)
                medians_find(k, clock);
        groups_estimate(&k->all, 1);
        *ret = (FigureTable){ .all = k->all, .is_unchecked = audit_has_given_up(k->audit) };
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

static int table_count(Store *store, const Config *config, const FigureQuery *query, bool lumps_the_rest, Arena *arena,
                       FigureTable *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(2 * sizeof(Counting));
        Counting *k = arena_new_of(scratch, Counting);
        k->config = config;
        k->query = query;
        k->arena = scratch;
        k->lumps_the_rest = lumps_the_rest;
        k->audit = audit_new(scratch, lumps_the_rest ? (size_t)memory_share(4, 8 << 20, 256 << 20) : 8 << 20);
        k->scope = query->scope ? name_number(k, query->scope, query->name) : 0;
        int r = store_facts(store, query->from, query->until, fact_count, k);
        if (r >= 0 && query->with_all_waiting)
                r = others_count(store, k);
        if (r >= 0)
                r = figures_hide(k);
        if (r >= 0)
                table_make(k, arena, ret);
        for (int i = 0; i < CLOCKS; i++)
                waits_free(&k->waits[i]);
        return MIN_OF(r, 0);
}

int figures_make(Store *store, const Config *config, const FigureQuery *query, Arena *arena, FigureTable *ret)
{
        const int r = table_count(store, config, query, !query->scope, arena, ret);
        return r == -ERESTART ? table_count(store, config, query, true, arena, ret) : r;
}
