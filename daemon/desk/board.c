/* board.c - how it goes, for those above the reps: what waits, what was kept, and who waits longest. */
#include <sysexits.h>

#include "answers.h"
#include "desk/page.h"

enum {
        LEVELS_MAX = 8,   /* of managers above one another */
        GROUPS_MAX = 500, /* territories and units that are told apart */
        ENOUGH = 5,       /* answers; of fewer a share says nothing */
        OLDEST_MAX = 10,
        BROKEN_MAX = 16, /* channels */
        OPEN_MAX = 10000
};

typedef struct BoardGroup {
        Text name; /* absent: those without one */
        BoardRow sum;
} BoardGroup;

typedef struct BoardGroups {
        BoardGroup items[GROUPS_MAX];
        size_t count;
} BoardGroups;

/* Is it theirs, or one of those above its owner's? */
static bool is_under(const Roster *roster, Text owner, Text id, WallTime now)
{
        for (int level = 0; level < LEVELS_MAX && owner.data; level++) {
                Party party = roster_party(roster, owner, now);
                if (!party_is_somebody(party))
                        return false;
                if (text_equal(party_manager(party), id) || text_equal(party_director(party), id))
                        return true;
                owner = party_manager(party);
        }
        return false;
}

bool desk_has_board(const Config *config, Text id, WallTime now)
{
        const Roster *roster = &config->roster;
        for (size_t i = 0; i < roster->person_count; i++)
                if (text_equal(roster->persons[i].manager, id) || text_equal(roster->persons[i].director, id))
                        return true;
        for (size_t i = 0; i < roster->group_count; i++)
                if (text_equal(roster->groups[i].manager, id) || text_equal(roster->groups[i].director, id))
                        return true;
        return text_is_among(id, config->operators, config->operator_count) && roster_person(roster, id, now) != NULL;
}

static void sum_add(BoardRow *sum, const BoardRow *row)
{
        sum->waiting += row->waiting;
        sum->overdue += row->overdue;
        sum->answered += row->answered;
        sum->in_time += row->in_time;
        sum->answered_before += row->answered_before;
        sum->in_time_before += row->in_time_before;
}

/* When there are too many, the last one takes the rest. */
static void group_add(BoardGroups *groups, Text name, const BoardRow *row)
{
        size_t i = 0;
        while (i < groups->count && !text_equal(groups->items[i].name, name))
                i++;
        if (i == groups->count && groups->count < GROUPS_MAX)
                groups->items[groups->count++] = (BoardGroup){ .name = name };
        sum_add(&groups->items[MIN_OF(i, (size_t)GROUPS_MAX - 1)].sum, row);
}

/* Percent; -1: too few to say. */
static int64_t share(int64_t part, int64_t all)
{
        return all < ENOUGH ? -1 : (part * 100 + all / 2) / all;
}

static void sum_write(JsonWriter *w, const BoardRow *sum)
{
        int64_t now = share(sum->in_time, sum->answered), before = share(sum->in_time_before, sum->answered_before);
        json_members(w, J_INTEGER("waiting", sum->waiting), J_INTEGER("overdue", sum->overdue),
                     J_INTEGER("answered", sum->answered), J_INTEGER("in_time", sum->in_time),
                     J_BOOL("is_enough", now >= 0), J_INTEGER("share", MAX_OF(now, INT64_C(0))),
                     J_BOOL("was_enough", before >= 0), J_INTEGER("share_before", MAX_OF(before, INT64_C(0))));
}

static void groups_write(JsonWriter *w, const char *key, const BoardGroups *groups)
{
        json_field_open(w, key, '[');
        for (size_t i = 0; i < groups->count; i++) {
                json_open(w, '{');
                json_field_text(w, "name", groups->items[i].name);
                sum_write(w, &groups->items[i].sum);
                json_close(w, '}');
        }
        json_close(w, ']');
}

/* Those of the store are the newest first. */
static int oldest_write(const PageView *p)
{
        Case *cases;
        JsonWriter *w = &p->q->json;
        const CaseFilter filter = { .only_open = true, .now = p->now, .limit = OPEN_MAX };
        int count = store_cases(turn_store(p->turn), &filter, p->q->arena, &cases), written = 0;
        json_field_open(w, "oldest", '[');
        for (int i = count - 1; i >= 0 && written < OLDEST_MAX; i--) {
                const Case *c = &cases[i];
                if (c->state != CASE_OPEN || c->mode != MODE_LIVE || c->is_drill || !page_shows(p, c->owner))
                        continue;
                page_case_write(p, c);
                written++;
        }
        json_close(w, ']');
        return MIN_OF(count, 0);
}

static int broken_write(const PageView *p)
{
        Waiting *waits = arena_array(p->q->arena, Waiting, BROKEN_MAX);
        size_t count = 0;
        int r = turn_waiting(p->turn, p->now, p->q->arena, waits, BROKEN_MAX, &count);
        json_field_open(&p->q->json, "broken", '[');
        for (size_t i = 0; i < count; i++)
                json_object(&p->q->json, J_TEXT("channel", waits[i].channel), J_INTEGER("messages", waits[i].count),
                            J_TEXT("since", page_time(p, waits[i].since)));
        json_close(&p->q->json, ']');
        return r;
}

bool page_shows(const PageView *p, Text owner)
{
        return p->sees_all || is_under(&p->config->roster, owner, p->reader->id, p->now);
}

/* Monday, 0 o'clock, theirs. */
static WallTime week_begins(const PageView *p)
{
        Civil today = zone_local(p->reader->zone, p->now);
        Civil monday = civil_from_days(civil_days(today.year, today.month, today.day) - today.weekday);
        return zone_instant(p->reader->zone, &monday);
}

void desk_board(Ask *q, Turn *turn, WallTime now)
{
        PageView p;
        BoardRow *rows, all = { 0 };
        if (!page_view(q, turn, now, &p))
                return;
        if (!desk_has_board(p.config, p.reader->id, now)) {
                (void)ask_fail(q, EX_NOINPUT, "they manage nobody");
                return;
        }
        BoardGroups *territories = arena_new_of(q->arena, BoardGroups), *units = arena_new_of(q->arena, BoardGroups);
        int count = store_board(turn_store(turn), now, week_begins(&p), q->arena, &rows);
        for (int i = 0; i < count; i++) {
                const Person *owner = roster_person(&p.config->roster, rows[i].owner, now);
                if (!page_shows(&p, rows[i].owner))
                        continue;
                sum_add(&all, &rows[i]);
                group_add(territories, rows[i].territory, &rows[i]);
                group_add(units, owner ? owner->unit : TEXT_NONE, &rows[i]);
        }
        json_open(&q->json, '{');
        json_field_text(&q->json, "reader", p.reader->name);
        sum_write(&q->json, &all);
        groups_write(&q->json, "territories", territories);
        groups_write(&q->json, "units", units);
        int r = count < 0 ? count : oldest_write(&p);
        if (r >= 0)
                r = broken_write(&p);
        json_close(&q->json, '}');
        if (r < 0)
                (void)ask_fail(q, EX_IOERR, "the store could not be read");
}
