/* figures.c - one walk through the cases adds each to its groups. Only waits are kept one by one: they are sorted once, and
 * one pass over them gives the medians of all groups. */
#include <errno.h>
#include <math.h>
#include <stdlib.h>
#include <sys/mman.h>

#include "base/beside.h"
#include "base/memory.h"
#include "case/resolution_history.h"
#include "definitions.h"
#include "math/tally.h"
#include "resolution_figures.h"
#include "small_groups.h"
#include "store/accounts.h"
#include "store/counts.h"
#include "store/reporting.h"
#include "text/mask.h"
#include "values/account_name.h"

enum {
        GROUPS_MAX = 4096, /* of a grouping; what comes after them counts as nameless */
        SLOTS = 2 * GROUPS_MAX,
        ACCOUNTS_MAX = UINT16_MAX, /* more are refused */
        ACCOUNT_BYTES = 16384,     /* of the memory limit, for an account's figures and their JSON */
        CLOCKS = 3
};

static const FigureId MEDIANS[CLOCKS] = { FIGURE_WAIT, FIGURE_WORKING_WAIT, FIGURE_RESOLUTION };

typedef struct GroupName {
        Text text;
        uint64_t key; /* its hash */
        int64_t votes; /* of a field's value: see spelling_vote() */
        int64_t case_number; /* of an account that the first response of that case does not name */
} GroupName;

/* Of a grouping. The first is the nameless one. */
typedef struct GroupNames {
        GroupName *items;
        size_t count, capacity;
        uint16_t *slots; /* by key; 0: free */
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
        CaseFunnel funnel;
        GroupSet by[GROUPINGS_MAX];
        GroupNames names[BY_MAX];
        bool is_used[BY_MAX];     /* by the query, for its groups or its scope */
        uint16_t numbers[BY_MAX]; /* of the names of the case at hand */
        WallTime day, next_day;   /* of that case */
        unsigned varying;         /* as in FigureTable */
        uint64_t first_names[BY_CAUSE]; /* the hash of the first counted name of each grouping; 0: none yet */
        uint16_t scope;           /* the number of its name */
        int64_t account;          /* the key of the scope, if that is an account */
        int error;                /* of naming a case */
        Ledger ledger;
        SmallGroups small_groups;
        Arena *parsed;            /* the response fields of the case at hand */
        WaitSamples waits[CLOCKS];
        JsonWriter *counted; /* gets the numbers of the cases, unless it is NULL */
        int64_t waiting_seen;
        size_t steps; /* since it has given way */
        struct {
                Text id;
                bool is_under;
        } people[SLOTS]; /* what the roster has said */
        struct {
                Text id;
                bool is_readable;
        } owners[SLOTS];
} Counting;

static const char *const grouping_texts[BY_MAX] = { "nothing", "rep",   "unit",  "department", "territory", "rule",  "source",
                                                    "manager", "cause", "field", "account",    "week",      "month", "year" };
DEFINE_TEXT(Grouping, grouping)
DEFINE_PARSE(Grouping, grouping)

bool grouping_is_of_people(Grouping by)
{
        return by == BY_REP || by == BY_MANAGER;
}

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

static uint16_t name_add(Counting *k, Grouping by, Text text, uint64_t key)
{
        GroupNames *set = &k->names[by];
        set->items = arena_grow(k->arena, set->items, set->count, &set->capacity, sizeof(GroupName));
        set->items[set->count] = (GroupName){ arena_text(k->arena, text), key };
        return (uint16_t)set->count++;
}

/* The key's slot, or the free one where it belongs. */
static uint16_t *name_slot(Counting *k, Grouping by, uint64_t key)
{
        GroupNames *set = &k->names[by];
        const size_t mask = by == BY_ACCOUNT ? 2 * ACCOUNTS_MAX + 1 : SLOTS - 1;
        if (!set->slots)
                set->slots = arena_array(k->arena, uint16_t, mask + 1);
        size_t slot = key & mask;
        while (set->slots[slot] != 0 && set->items[set->slots[slot]].key != key)
                slot = (slot + 1) & mask;
        return &set->slots[slot];
}

/* A majority vote, so that a group is named by the spelling that most of its cases have. */
static void spelling_vote(Counting *k, GroupName *name, Text spelling)
{
        const bool is_same = text_equal(name->text, spelling);
        if (!is_same && name->votes == 0)
                name->text = arena_text(k->arena, spelling);
        name->votes += is_same || name->votes == 0 ? 1 : -1;
}

static uint16_t name_number(Counting *k, Grouping by, Text text)
{
        GroupNames *set = &k->names[by];
        if (set->count == 0)
                (void)name_add(k, by, TEXT_NONE, 0);
        if (text.len == 0)
                return 0;
        if (text.len > TALLY_NAME_BYTES_MAX)
                text = text_cut(text, TALLY_NAME_BYTES_MAX);
        /* A field's values are typed by people, so they match as account names do. */
        const uint64_t key = by == BY_FIELD ? (uint64_t)account_key(text, k->parsed) : text_hash(text);
        if (key == 0) /* a placeholder, such as "n/a" */
                return 0;
        uint16_t *slot = name_slot(k, by, key);
        if (*slot == 0 && set->count < GROUPS_MAX)
                *slot = name_add(k, by, text, key);
        if (*slot != 0 && by == BY_FIELD)
                spelling_vote(k, &set->items[*slot], text);
        return *slot;
}

/* Remembers the answer, because it depends only on the owner. */
static bool is_readable(Counting *k, const Fact *f)
{
        const FigureReader *reader = &k->query->reader;
        if (reader->reads_all || !reader->reads_cases_of)
                return reader->reads_all;
        const size_t slot = text_hash(f->owner) % SLOTS;
        if (k->owners[slot].id.data && text_equal(k->owners[slot].id, f->owner))
                return k->owners[slot].is_readable;
        const bool found = reader->reads_cases_of(f->owner, reader->userdata);
        if (!k->owners[slot].id.data) {
                k->owners[slot].id = arena_text(k->arena, f->owner);
                k->owners[slot].is_readable = found;
        }
        return found;
}

/* An account's row would reveal the amounts of single cases, so it has only those that the reader may read. */
static int64_t shown_account(Counting *k, const Fact *f)
{
        return is_readable(k, f) ? f->account : 0;
}

/* An account is named as in the first of its cases that is read. */
static uint16_t account_number(Counting *k, const Fact *f)
{
        (void)name_number(k, BY_ACCOUNT, TEXT_NONE);
        if (shown_account(k, f) == 0)
                return 0;
        uint16_t *slot = name_slot(k, BY_ACCOUNT, (uint64_t)f->account);
        if (*slot == 0 && (int64_t)k->names[BY_ACCOUNT].count >= memory_share(ACCOUNT_BYTES, 1, ACCOUNTS_MAX)) {
                k->error = -E2BIG;
        } else if (*slot == 0 || text_is(k->names[BY_ACCOUNT].items[*slot].text, WORDS_ERASED)) {
                arena_reset(k->parsed);
                const Text name = account_name_in(f->fields, k->parsed);
                if (*slot == 0)
                        *slot = name_add(k, BY_ACCOUNT, TEXT(WORDS_ERASED), (uint64_t)f->account);
                GroupName *group = &k->names[BY_ACCOUNT].items[*slot];
                group->case_number = account_key(name, k->parsed) == f->account ? 0 : f->number;
                if (group->case_number == 0)
                        group->text = arena_text(k->arena, name);
        }
        return *slot;
}

static bool needs_fields(const FigureQuery *query)
{
        return query->field.data || query->by[0] == BY_ACCOUNT;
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

static Text scalar_text(const JsonValue *value, Arena *arena)
{
        double number;
        if (json_type(value) == JSON_BOOL)
                return json_is_true(value) ? TEXT("yes") : TEXT("no");
        if (json_number(value, &number))
                return number_written(number, arena);
        return text_is(json_text(value), WORDS_ERASED) ? TEXT_NONE : json_text(value);
}

/* The value of the field that the query groups by. A list counts as the combination of its items. */
static Text field_text(Counting *k, const Fact *f)
{
        const JsonValue *fields;
        arena_reset(k->parsed);
        if (!f->fields.data || json_read_in(k->parsed, f->fields, &fields) != JSON_FAULT_NONE)
                return TEXT_NONE;
        const JsonValue *value = json_get(fields, k->query->field);
        if (json_type(value) != JSON_ARRAY)
                return scalar_text(value, k->parsed);
        Buffer b = buffer_in(k->parsed);
        for (JsonWalk walk = json_walk(value); json_next(&walk);) {
                buffer_put(&b, b.len > 0 ? TEXT(", ") : TEXT_NONE);
                buffer_put(&b, json_text(walk.value));
        }
        return buffer_text(&b);
}

/* Returns the case's group in a grouping before BY_CAUSE. */
static Text group_name(const Counting *k, const Fact *f, Grouping by)
{
        const Roster *roster = &k->config->roster;
        const WallTime now = k->query->now;
        if (by == BY_REP)
                return f->spares_rep ? TEXT_NONE : f->rep;
        if (by == BY_TERRITORY)
                return roster_retained_territory(roster, f->territory, f->asked_at, now);
        if (by == BY_MANAGER)
                return roster_manager_of_id(roster, f->rep, now);
        const Text *texts[] = {
                [BY_UNIT] = &f->unit, [BY_DEPARTMENT] = &f->department, [BY_RULE] = &f->rule, [BY_SOURCE] = &f->source
        };
        return *texts[by];
}

static void varying_note(Counting *k, const Fact *f)
{
        for (Grouping by = BY_REP; by < BY_CAUSE; by++) {
                if (k->varying >> by & 1)
                        continue;
                const uint64_t name = text_hash(group_name(k, f, by)) | 1;
                if (k->first_names[by] != 0 && k->first_names[by] != name)
                        k->varying |= 1U << by;
                k->first_names[by] = name;
        }
}

/* Returns whether the case is in the scope. */
static bool case_name(Counting *k, const Fact *f)
{
        for (Grouping by = BY_REP; by < BY_CAUSE; by++)
                if (k->is_used[by])
                        k->numbers[by] = name_number(k, by, group_name(k, f, by));
        k->numbers[BY_CAUSE] = name_number(k, BY_CAUSE, config_cause(k->config, f->cause));
        if (k->query->field.data)
                k->numbers[BY_FIELD] = name_number(k, BY_FIELD, field_text(k, f));
        if (wall_before(f->asked_at, k->day) || !wall_before(f->asked_at, k->next_day))
                day_name(k, f->asked_at);
        const FigureQuery *q = k->query;
        if ((q->scope == BY_ACCOUNT ? shown_account(k, f) != k->account : k->numbers[q->scope] != k->scope) ||
            (q->includes && !q->includes(f, q->userdata)))
                return false;
        if (q->by[0] == BY_ACCOUNT)
                k->numbers[BY_ACCOUNT] = account_number(k, f);
        return true;
}

/* Of the case at hand, in the i-th grouping that is asked for. */
static Figures *group_of(Counting *k, size_t i)
{
        GroupSet *set = &k->by[i];
        const Grouping by = k->query->by[i];
        for (; set->count <= k->numbers[by]; set->count++)
                set->items = arena_grow(k->arena, set->items, set->count, &set->capacity, sizeof(Figures));
        return &set->items[k->numbers[by]];
}

/* The leaders are the same throughout a query, so it is enough to remember the person. */
static bool is_under(Counting *k, const Leaders *leaders, Text id)
{
        if (!leaders->count)
                return true;
        const size_t slot = text_hash(id) % SLOTS;
        if (text_equal(k->people[slot].id, id))
                return k->people[slot].is_under;
        const bool found = roster_is_under_any(&k->config->roster, id, leaders, k->query->now);
        if (!k->people[slot].id.data) {
                k->people[slot].id = arena_text(k->arena, id);
                k->people[slot].is_under = found;
        }
        return found;
}

/* ---- counting --------------------------------------------------------------------------------------------------- */

static void open_add(Figures *to, const Fact *f, WallTime now)
{
        if (wall_is_set(f->waits_until)) {
                to->waiting++;
                to->overdue += wall_before(f->waits_until, now);
                return;
        }
        to->contacted++;
        to->unresolved += fact_is_unresolved(f, now);
        to->contacted_by_age[fact_contact_age(f, now)]++;
}

/* What waits for a call or for its resolution is with whoever has it now. */
static int waiting_count(const Fact *fact, void *userdata)
{
        Counting *k = userdata;
        Fact f = *fact;
        f.rep = f.owner;
        k->waiting_seen++;
        if (!is_under(k, &k->query->under, f.rep) || !case_name(k, &f))
                return 0;
        open_add(&k->all, &f, k->query->now);
        for (size_t i = 0; i < GROUPINGS_MAX && k->query->by[i]; i++)
                open_add(group_of(k, i), &f, k->query->now);
        return 0;
}

/* What a case adds to each group that it is in. */
typedef struct Contribution {
        bool is_case, is_claimed, is_sampled, is_excused, is_delayed, is_no, is_miss, is_readable;
        double values[FIGURE_MAX];
        Moments moments[FIGURE_MAX]; /* of nothing where it has no value: adding that takes less than asking */
} Contribution;

static void contribution_find(const Fact *f, FactPart parts, WallTime now, Contribution *ret)
{
        ret->is_case = parts & PART_CASE;
        ret->is_claimed = ret->is_case && wall_is_set(f->reached_at);
        ret->is_sampled = ret->is_claimed && f->confirmation != CONFIRMATION_NONE;
        ret->is_excused = (parts & PART_DEADLINE) && fact_is_excused(f);
        ret->is_delayed = (parts & PART_DEADLINE) && fact_is_delayed(f);
        ret->is_no = (parts & PART_ATTEMPT) && fact_has_no(f, now);
        ret->is_miss = parts & PART_MISS;
        fact_values(f, parts, now, ret->values);
        for (int id = 0; id < FIGURE_MAX; id++) {
                const bool has_value = !isnan(ret->values[id]);
                const double x = has_value ? ret->values[id] : 0;
                ret->moments[id] = (Moments){ has_value, x, x * x };
        }
}

static void figures_add(Figures *to, const Contribution *c)
{
        to->has_unreadable |= !c->is_readable;
        to->cases += c->is_case;
        to->claimed += c->is_claimed;
        to->sampled += c->is_sampled;
        to->excused += c->is_excused;
        to->delayed += c->is_delayed;
        to->noes += c->is_no;
        to->resolutions_missed += c->is_miss;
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

/* Without what has happened since. An amount that was given at the close stays, and so does a confirmed contact. */
static const Fact *fact_as_of(const Fact *f, WallTime then, Fact *ret)
{
        *ret = *f;
        if (wall_before(then, f->reached_at))
                ret->reached_at = WALL_NONE;
        if (wall_before(then, f->deadline.met_at))
                ret->deadline.met_at = WALL_NONE;
        if (wall_before(then, f->deadline.waived_at))
                ret->deadline.waived_at = WALL_NONE;
        if (wall_before(then, f->customer_asked_at) && f->question == QUESTION_ASKED)
                ret->question = QUESTION_PENDING;
        while (ret->resolutions.count > 0 && wall_before(then, f->resolutions.items[ret->resolutions.count - 1].began_at))
                ret->resolutions.count--;
        if (f->customer_view == CUSTOMER_REJECTS && f->resolutions.count > 0 && !fact_first_no(ret, then))
                ret->customer_view = CUSTOMER_SILENT;
        if (wall_before(then, f->second_at))
                ret->second_score.is_known = false;
        if (wall_before(then, f->closed_at)) {
                ret->closed_at = WALL_NONE;
                ret->outcome = OUTCOME_MAX;
                ret->cause = TEXT_NONE;
        }
        const Resolution *attempt = resolution_last(ret->resolutions);
        if (f->customer_view == CUSTOMER_CONFIRMS && attempt && resolution_answer(attempt, then) != CUSTOMER_CONFIRMS)
                ret->customer_view = CUSTOMER_SILENT;
        if (attempt && attempt->outcome < OUTCOME_MAX && !wall_before(then, attempt->closed_at) &&
            wall_before(then, attempt->ended_at)) { /* it was reopened since */
                ret->closed_at = attempt->closed_at;
                ret->outcome = attempt->outcome;
        }
        return ret;
}

typedef int (*PartVisit)(const Fact *f, FactPart parts, void *userdata);

static bool is_in_period(const FigureQuery *q, WallTime t)
{
        return !wall_before(t, q->from) && (!wall_is_set(q->until) || wall_before(t, q->until));
}

/* The case with its attempts to resolve it. The usual one attempt, by the same rep, needs no visit of its own. */
static int case_visit(const Fact *f, FactPart parts, WallTime now, PartVisit visit, void *userdata)
{
        const Resolution *items = f->resolutions.items;
        const bool is_usual = f->resolutions.count == 1 && !wall_before(now, items->began_at) &&
                              text_equal(items->rep, f->rep) && text_equal(items->unit, f->unit);
        int r = visit(f, is_usual ? parts | PART_ATTEMPT : parts, userdata);
        for (size_t i = 0; i < f->resolutions.count && !wall_before(now, items[i].began_at); i++)
                for (FactPart part = PART_ATTEMPT; part <= PART_MISS && r >= 0; part <<= 1)
                        if (part == PART_MISS ? resolution_is_missed(&items[i], now) : !is_usual) {
                                const Fact copy = fact_of_attempt(f, i, part);
                                r = visit(&copy, part, userdata);
                        }
        return r;
}

/* The case and each of its deadlines, as far as they are in the period. */
static int parts_visit(const Fact *f, const FigureQuery *q, PartVisit visit, void *userdata)
{
        const WallTime now = wall_sub(q->now, q->ago);
        if (f->deadlines.count == 0)
                return case_visit(f, PART_BOTH, now, visit, userdata);
        int r = is_in_period(q, f->asked_at) ? case_visit(f, PART_CASE, now, visit, userdata) : 0;
        for (size_t i = 0; i < f->deadlines.count && r >= 0; i++) {
                const Fact part = fact_of_deadline(f, i);
                r = is_in_period(q, part.asked_at) ? visit(&part, PART_DEADLINE, userdata) : 0;
        }
        return r;
}

static int facts_walk(Store *store, const FigureQuery *q, FactVisit visit, void *userdata)
{
        const int r = (needs_fields(q) ? store_facts_with_fields : store_facts)(store, q->from, q->until, visit, userdata);
        return r < 0 ? r : store_facts_reopened(store, q->from, needs_fields(q), visit, userdata);
}

/* ---- revenue ---------------------------------------------------------------------------------------------------- */

_Static_assert(sizeof(((RevenueCase *)0)->labels) == GROUPINGS_MAX * sizeof(uint16_t), "one for each grouping");

/* Every case takes its share, whatever the scope, so that a unit's report agrees with its row in a breakdown.
 * `f` is the case as it is now, which decides its rows; `then` is the same at the time that the query is about. */
static int revenue_collect(Counting *k, Fact f, const Fact *then, RevenueRole role)
{
        const FigureQuery *q = k->query;
        RevenueCase c = fact_revenue(then, role, wall_sub(q->now, q->ago));
        if (k->config->reports.value == FIELD_ID && isnan(c.value) && isnan(c.amount) && c.class != VALUE_LOST)
                return 0; /* without values, it neither gets nor takes anything */
        if (role != REVENUE_IN_PERIOD || (q->scopes_by_loss_date && c.class == VALUE_LOST))
                f.asked_at = c.lost_at;
        f.account = c.is_erased && q->scope == BY_ACCOUNT ? k->account : f.account; /* see erased_cases_place() */
        c.is_counted = role != REVENUE_PRIOR_LOSS && is_under(k, &q->under, f.rep) && case_name(k, &f);
        c.is_readable = is_readable(k, &f);
        c.is_lost_in_period = c.class == VALUE_LOST && is_in_period(q, c.lost_at);
        for (size_t i = 0; i < GROUPINGS_MAX; i++)
                c.labels[i] = k->numbers[q->by[i]];
        return ledger_add(&k->ledger, c);
}

static int period_case_collect(const Fact *fact, void *userdata)
{
        Counting *k = userdata;
        const FigureQuery *q = k->query;
        if (q->skips_revenue || !fact_was_promised(fact) || !is_in_period(q, fact->asked_at))
                return 0;
        Fact f = *fact, earlier;
        f.has_own_value = k->config->reports.is_value_per_case;
        return revenue_collect(k, f, q->ago.us > 0 ? fact_as_of(&f, wall_sub(q->now, q->ago), &earlier) : &f,
                               REVENUE_IN_PERIOD);
}

static int earlier_loss_collect(const Fact *fact, void *userdata)
{
        Counting *k = userdata;
        const FigureQuery *q = k->query;
        Fact f = *fact;
        f.has_own_value = k->config->reports.is_value_per_case;
        const WallTime lost_at = fact_lost_at(&f);
        const bool is_prior = wall_before(lost_at, q->from);
        if (!fact_is_lost(&f) || (q->ago.us > 0 && wall_before(wall_sub(q->now, q->ago), lost_at)) ||
            !(is_prior || is_in_period(q, lost_at)))
                return 0;
        return revenue_collect(k, f, &f, is_prior ? REVENUE_PRIOR_LOSS : REVENUE_EARLIER_LOSS);
}

/* After the period's cases were collected. */
static int revenue_settle(Store *store, Counting *k)
{
        const FigureQuery *q = k->query;
        const WallTime since = wall_sub(q->from, span_times(SPAN_DAY, LOSS_DAYS));
        const int r = q->from.us > 0 ? store_losses(store, since, q->from, needs_fields(q), earlier_loss_collect, k) : 0;
        return r < 0 ? r : ledger_settle(&k->ledger, store);
}

/* An erased case has no account, but its revenue stays in the row of its colleagues' cases. */
static void erased_cases_place(const FigureQuery *q, RevenueCase *group, size_t count)
{
        const RevenueCase *named = NULL;
        for (size_t i = 0; i < count; i++)
                named = group[i].is_counted && group[i].is_readable && !group[i].is_erased ? &group[i] : named;
        for (RevenueCase *c = group; c < group + count; c++) {
                if (c->is_erased && c->is_readable && named && q->by[0] == BY_ACCOUNT)
                        c->labels[0] = named->labels[0];
                c->is_counted &= !c->is_erased || named || q->scope != BY_ACCOUNT;
        }
}

/* In a breakdown by time, a loss of the period is in the row of its own date, not in that of the case's response. */
static void period_loss_count(Counting *k, const RevenueCase *c)
{
        const double x = revenue_figure(c, FIGURE_LOST_IN_PERIOD);
        if (isnan(x))
                return;
        const Moments loss = { 1, x, x * x };
        moments_join(&k->all.of[FIGURE_LOST_IN_PERIOD].moments, loss);
        day_name(k, c->lost_at);
        for (size_t i = 0; i < GROUPINGS_MAX && k->query->by[i]; i++) {
                if (k->query->by[i] < BY_WEEK)
                        k->numbers[k->query->by[i]] = c->labels[i];
                Figures *row = group_of(k, i);
                moments_join(&row->of[FIGURE_LOST_IN_PERIOD].moments, loss);
                row->has_unreadable |= !c->is_readable;
        }
}

static void revenue_count(Counting *k, const RevenueCase *c)
{
        period_loss_count(k, c);
        Figures *rows[1 + GROUPINGS_MAX] = { &k->all };
        size_t count = 1;
        for (size_t i = 0; i < GROUPINGS_MAX && k->query->by[i]; i++) {
                k->numbers[k->query->by[i]] = c->labels[i];
                rows[count++] = group_of(k, i);
        }
        const bool is_lost_later = !c->is_lost_in_period && revenue_figure(c, FIGURE_LOST) > 0;
        for (size_t row = 0; row < count; row++) {
                rows[row]->has_unreadable |= !c->is_readable;
                rows[row]->lost_later += is_lost_later ? c->worth : 0;
        }
        k->all.unvalued_losses += c->class == VALUE_LOST && isnan(c->worth) && k->config->reports.value != FIELD_ID;
        for (FigureId id = 0; id < FIGURE_LOST_IN_PERIOD; id++) {
                const double x = FIGURE_KINDS[id].quantity == QUANTITY_MONEY ? revenue_figure(c, id) : NAN;
                for (size_t row = 0; row < count && !isnan(x); row++)
                        moments_join(&rows[row]->of[id].moments, (Moments){ 1, x, x * x });
        }
}

static int revenue_add(Store *store, Counting *k)
{
        Ledger *ledger = &k->ledger;
        const int r = revenue_settle(store, k);
        for (size_t first = 0, size = 0; first < ledger->count && r >= 0; first += size) {
                size = ledger_group_size(ledger, first);
                erased_cases_place(k->query, ledger->cases + first, size);
                steps_count(k, size);
                for (size_t i = first; i < first + size; i++)
                        if (ledger->cases[i].is_counted)
                                revenue_count(k, &ledger->cases[i]);
        }
        return r;
}

/* ---- one case --------------------------------------------------------------------------------------------------- */

static int part_count(const Fact *f, FactPart parts, void *userdata)
{
        Counting *k = userdata;
        const FigureQuery *q = k->query;
        const WallTime then = wall_sub(q->now, q->ago);
        Contribution c;
        Fact earlier;
        WaitSample sample = { 0 };
        const bool is_open = wall_is_set(f->waits_until) || wall_is_set(f->contacted_since);
        int r = is_open && (parts & PART_CASE) ? waiting_count(f, k) : 0;
        if (!is_under(k, &q->under, f->rep) || !case_name(k, f))
                return r;
        if (!fact_was_promised(f)) {
                k->all.untold += (parts & PART_CASE) != 0;
                return r;
        }
        if (q->ago.us > 0)
                f = fact_as_of(f, then, &earlier);
        contribution_find(f, parts, then, &c);
        c.is_readable = is_readable(k, f);
        figures_add(&k->all, &c);
        if (q->with_varying)
                varying_note(k, f);
        if (parts & PART_CASE)
                funnel_add(&k->funnel, f, then);
        if ((parts & PART_CASE) && k->counted)
                json_put_integer(k->counted, f->number);
        for (size_t i = 0; i < GROUPINGS_MAX && q->by[i]; i++) {
                sample.groups[i] = k->numbers[q->by[i]];
                figures_add(group_of(k, i), &c);
        }
        for (int i = 0; i < CLOCKS && r >= 0; i++)
                if (!isnan(c.values[MEDIANS[i]])) {
                        const WallTime ended_at = MEDIANS[i] == FIGURE_RESOLUTION ? f->closed_at : f->deadline.met_at;
                        sample.key = (uint32_t)MIN_OF(c.values[MEDIANS[i]], (double)INT32_MAX) << 1 | !wall_is_set(ended_at);
                        r = wait_keep(&k->waits[i], sample);
                }
        return r;
}

static int fact_count(const Fact *f, void *userdata)
{
        const int r = parts_visit(f, ((const Counting *)userdata)->query, part_count, userdata);
        return r < 0 ? r : period_case_collect(f, userdata);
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
        const FigureId id = MEDIANS[clock];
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
                        else if (quantity == QUANTITY_MONEY) /* A sum is known exactly, so it has no interval. */
                                f->estimate = (Estimate){ f->moments.n, f->moments.sum, NAN, NAN };
                        else if (quantity != QUANTITY_SECONDS)
                                f->estimate = estimate_mean(f->moments);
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

/* Every row that adds to a total is kept. Open work is as of now, so it makes no row in a breakdown by time. */
static bool group_is_empty(const Figures *f, Grouping by)
{
        int64_t count = f->cases + f->excused + f->delayed + f->noes + f->resolutions_missed;
        for (FigureId id = 0; id < FIGURE_MAX; id++)
                count += f->of[id].moments.n;
        return count == 0 && (f->waiting + f->contacted == 0 || by >= BY_WEEK);
}

static FigureGroups groups_take(const Counting *k, const GroupSet *set, Grouping by, Arena *arena)
{
        FigureGroups groups = { arena_array(arena, Figures, set->count), 0 };
        for (size_t i = 0; i < set->count; i++) {
                if (group_is_empty(&set->items[i], by))
                        continue;
                groups.items[groups.count] = set->items[i];
                groups.items[groups.count++].name = arena_text(arena, k->names[by].items[i].text);
        }
        qsort(groups.items, groups.count, sizeof(Figures), name_order);
        small_groups_hide(&k->small_groups, groups, by);
        if (by == BY_CAUSE || by == BY_ACCOUNT)
                qsort(groups.items, groups.count, sizeof(Figures), cost_order);
        return groups;
}

static void table_make(Counting *k, Arena *arena, FigureTable *ret)
{
        for (int clock = 0; clock < CLOCKS; clock++)
                medians_find(k, clock);
        groups_estimate(&k->all, 1);
        small_total_hide(&k->small_groups, &k->all);
        *ret = (FigureTable){ .all = k->all, .funnel = k->funnel, .varying = k->varying };
        for (size_t i = 0; i < GROUPINGS_MAX && k->query->by[i]; i++) {
                groups_estimate(k->by[i].items, k->by[i].count);
                ret->by[i] = groups_take(k, &k->by[i], k->query->by[i], arena);
        }
}

/* Unless the period had all that are open. */
static int others_count(Store *store, Counting *k)
{
        StoreCounts counts;
        int r = store_counts(store, k->query->now, &counts);
        return r < 0 || counts.cases[CASE_OPEN] + counts.cases[CASE_CONTACTED] == k->waiting_seen
                       ? r
                       : store_facts_waiting(store, k->query->from, k->query->until, needs_fields(k->query),
                                             waiting_count, k);
}

FigureQuery figures_before(FigureQuery query, WallTime from, WallTime until)
{
        const Zone *zone = query.zone;
        const WallTime tomorrow = zone_day_begins(zone, zone_day(zone, query.now) + 1);
        query.ago = wall_since(wall_earlier(query.until, tomorrow), until);
        query.from = from;
        query.until = until;
        query.with_all_waiting = query.with_numbers = query.with_varying = false;
        return query;
}

/* A territory stands for its row, and a person may be given by name. */
static Text scope_name(const Config *config, const FigureQuery *query)
{
        if (grouping_is_of_people(query->scope) && query->name.len > 0)
                return roster_canonical_id(&config->roster, query->name);
        const Territory *row = query->scope == BY_TERRITORY ? roster_territory(&config->roster, query->name, query->now) : NULL;
        return row ? row->pattern : query->name;
}

static Counting *counting_new(const Config *config, const FigureQuery *query, Arena *scratch, Arena *parsed)
{
        Counting *k = arena_new_of(scratch, Counting);
        k->config = config;
        k->query = query;
        k->arena = scratch;
        k->parsed = parsed;
        k->ledger = (Ledger){ config, query->from, query->until };
        k->small_groups = (SmallGroups){ config->reports.at_least, query->scope, &k->all };
        k->is_used[query->scope] = true;
        for (size_t i = 0; i < GROUPINGS_MAX; i++)
                k->is_used[query->by[i]] = true;
        if (query->scope == BY_ACCOUNT)
                k->account = account_key(query->name, parsed);
        else if (query->scope)
                k->scope = name_number(k, query->scope, scope_name(config, query));
        return k;
}

int figures_make(Store *store, const Config *config, const FigureQuery *query, Arena *arena, FigureTable *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(2 * sizeof(Counting));
        CLEANUP(arena_freep) Arena *parsed = arena_new(8192);
        Counting *k = counting_new(config, query, scratch, parsed);
        Buffer numbers = buffer_in(query->with_numbers ? arena : scratch);
        JsonWriter counted = json_writer(&numbers);
        k->counted = query->with_numbers ? &counted : NULL;
        json_open(&counted, '[');
        int r = facts_walk(store, query, fact_count, k);
        if (r >= 0 && !query->skips_revenue)
                r = revenue_add(store, k);
        json_close(&counted, ']');
        ledger_done(&k->ledger);
        if (r >= 0 && query->with_all_waiting)
                r = others_count(store, k);
        if (r >= 0)
                r = k->error;
        for (size_t i = 0; i < k->names[BY_ACCOUNT].count && r >= 0; i++) {
                GroupName *name = &k->names[BY_ACCOUNT].items[i];
                if (name->case_number > 0)
                        r = store_account_name(store, name->case_number, (int64_t)name->key, scratch, &name->text);
        }
        if (r >= 0)
                table_make(k, arena, ret);
        if (r >= 0 && query->with_numbers)
                ret->numbers = buffer_text(&numbers);
        for (int i = 0; i < CLOCKS; i++)
                waits_free(&k->waits[i]);
        return MIN_OF(r, 0);
}

/* ---- the cases behind a figure ---------------------------------------------------------------------------------- */

typedef struct SubsetScan {
        Counting *k;
        Subset subset;
        JsonWriter numbers;
        Arena *part_arena; /* gets `parts` instead of `numbers`, unless it is NULL */
        CaseAmount *parts;
        size_t part_count, part_capacity;
} SubsetScan;

/* A case's deadlines and attempts are visited one after the other. */
static void share_part_add(SubsetScan *scan, const Fact *f, FactPart parts)
{
        double values[FIGURE_MAX];
        fact_values(f, parts, scan->k->query->now, values);
        if (scan->part_count == 0 || scan->parts[scan->part_count - 1].number != f->number) {
                scan->parts = arena_grow(scan->part_arena, scan->parts, scan->part_count, &scan->part_capacity,
                                         sizeof(CaseAmount));
                scan->parts[scan->part_count++] = (CaseAmount){ f->number };
        }
        scan->parts[scan->part_count - 1].amount += values[scan->subset];
        scan->parts[scan->part_count - 1].of++;
}

static int part_select(const Fact *fact, FactPart parts, void *userdata)
{
        SubsetScan *scan = userdata;
        const FigureQuery *q = scan->k->query;
        Fact f = *fact;
        f.rep = scan->subset >= SUBSET_WAITING ? f.owner : f.rep;
        if (!(parts & subset_part(scan->subset)) || !is_under(scan->k, &q->under, f.rep) || !case_name(scan->k, &f) ||
            !fact_is_in(&f, parts, scan->subset, q->now))
                return 0;
        if (scan->part_arena)
                share_part_add(scan, &f, parts);
        else
                json_put_integer(&scan->numbers, f.number);
        return 0;
}

static int fact_select(const Fact *fact, void *userdata)
{
        const SubsetScan *scan = userdata;
        return scan->subset >= SUBSET_WAITING ? part_select(fact, PART_CASE, userdata)
                                              : parts_visit(fact, scan->k->query, part_select, userdata);
}

int figures_cases(Store *store, const Config *config, const FigureQuery *query, Subset subset, Arena *arena, Text *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(2 * sizeof(Counting));
        CLEANUP(arena_freep) Arena *parsed = arena_new(8192);
        Buffer b = buffer_in(arena);
        SubsetScan scan = { counting_new(config, query, scratch, parsed), subset, json_writer(&b) };
        const bool with_fields = needs_fields(query);
        json_open(&scan.numbers, '[');
        const int r = subset >= SUBSET_WAITING /* all that are outside an empty period */
                              ? store_facts_waiting(store, query->now, query->now, with_fields, fact_select, &scan)
                              : facts_walk(store, query, fact_select, &scan);
        json_close(&scan.numbers, ']');
        *ret = buffer_text(&b);
        return MIN_OF(r, 0);
}

int figures_share_parts(Store *store, const Config *config, const FigureQuery *query, FigureId id, Arena *arena,
                        CaseAmount **ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(2 * sizeof(Counting));
        CLEANUP(arena_freep) Arena *parsed = arena_new(8192);
        SubsetScan scan = { counting_new(config, query, scratch, parsed), (Subset)id, .part_arena = arena };
        const int r = facts_walk(store, query, fact_select, &scan);
        *ret = scan.parts;
        return r < 0 ? r : (int)scan.part_count;
}

int figures_amounts(Store *store, const Config *config, const FigureQuery *query, FigureId id, Arena *arena,
                    CaseAmount **ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(2 * sizeof(Counting));
        CLEANUP(arena_freep) Arena *parsed = arena_new(8192);
        Counting *k = counting_new(config, query, scratch, parsed);
        size_t count = 0, capacity = 0;
        int r = facts_walk(store, query, period_case_collect, k);
        if (r >= 0)
                r = revenue_settle(store, k);
        *ret = NULL;
        for (size_t i = 0; i < k->ledger.count && r >= 0; i++) {
                const RevenueCase *c = &k->ledger.cases[i];
                const double amount = c->is_counted ? revenue_figure(c, id) : 0;
                if (!(fabs(amount) > 0) || (c->is_erased && query->scope == BY_ACCOUNT)) /* that would name its account */
                        continue;
                *ret = arena_grow(arena, *ret, count, &capacity, sizeof(CaseAmount));
                (*ret)[count++] = (CaseAmount){ c->number, amount };
        }
        ledger_done(&k->ledger);
        return r < 0 ? r : (int)count;
}
