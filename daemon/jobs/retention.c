/* ageing.c - when what is erased: at once for who has asked, and in one round a day what has grown too old.
 * All of it waits in the store by its age, not by when it is due: a round looks at nothing but what it erases, however many
 * cases there are, and a reload that changes a period has nothing to work out again. */
#include <errno.h>

#include "cluster/cluster.h"
#include "jobs/retention.h"

enum {
        ROWS_A_TURN = 256,
        ROWS_OF_A_STEP = 4, /* what one costs beside those that it erases */
        LEAP_DAYS_MAX = 7   /* by which a round is later than the last one, if nobody vouches for the clock */
};

/* What was under way is not known after a start or a turn that failed: all of it can be done twice. */
int turn_ageing_load(Turn *turn)
{
        Forgetting *f = &turn->forgetting;
        ForgettingRow row = f->row;
        int r = store_forgetting(turn->store, &row);
        *f = (Forgetting){ .row = row,
                           .is_asked = wall_is_set(row.asked_at),
                           .is_in_files = wall_is_set(row.round_at) };
        return r;
}

void turn_ageing_ask(Turn *turn)
{
        turn->forgetting.next_round_at = WALL_NONE;
        turn->forgetting.is_in_files |= turn->forgetting.is_in_round; /* it may have been the last */
        turn->forgetting.is_in_round = false;
}

/* ---- one that waits --------------------------------------------------------------------------------------------- */

/* Somebody still has to call the customer, to keep a promise or to say how it ended: they need to know who it is. */
static bool is_in_use(const Case *c)
{
        bool has_promise = false;
        for (size_t i = 0; i < c->follow_ups.count; i++)
                has_promise |= c->follow_ups.items[i].kind == FOLLOW_UP_COMMITMENT;
        return has_promise || wall_is_set(c->due_at) || (c->state == CASE_OPEN && c->mode == MODE_LIVE);
}

/* since WALL_NEVER: nothing is left to wait. */
static int wait_on(const Work *w, AgeingRow row, WallTime since)
{
        int r = store_ageing_take(w->store, &row);
        row.since = since;
        return r < 0 || since.us == WALL_NEVER.us ? r : store_ageing_add(w->store, &row);
}

/* A case with many answers takes many steps. Gives how many rows this one has looked at. */
static int rows_erase(Work *w, const AgeingRow *row, Erasure erasure, WallTime before)
{
        Erasing *e = &w->turn->forgetting.erasing;
        if (e->is_done || e->case_number != row->number || e->before.us != before.us)
                *e = (Erasing){ row->number, erasure, before, .oldest_left = WALL_NEVER };
        int count = work_erase(w, e), r = count >= 0 && e->is_done ? wait_on(w, *row, e->oldest_left) : 0;
        return r < 0 ? r : count;
}

/* Words are as old as each of them is; a person as their last answer. */
static int case_age(Work *w, const AgeingRow *row, WallTime before)
{
        Case c;
        WallTime answered_at = WALL_NONE;
        int r = store_case_load(w->store, row->number, w->arena, &c);
        if (r < 0)
                return r;
        if (row->kind != AGEING_ASKED && is_in_use(&c))
                return wait_on(w, *row, before);
        if (row->kind == AGEING_COMMENTS)
                return case_is_forgotten(&c) ? wait_on(w, *row, WALL_NEVER)
                                             : rows_erase(w, row, ERASURE_COMMENTS, before);
        if (!case_is_forgotten(&c)) {
                r = store_case_answered_at(w->store, c.number, &answered_at);
                if (r >= 0 && answered_at.us >= before.us)
                        return wait_on(w, *row, answered_at);
                if (r >= 0)
                        r = work_case_forget(w, c.number,
                                             row->kind == AGEING_ASKED ? TEXT("administrator") : TEXT("clock"));
        }
        return r < 0 ? r : rows_erase(w, row, ERASURE_PERSON, WALL_NEVER);
}

static int letter_age(const Work *w, const AgeingRow *row)
{
        int r = store_dead_letter_erase(w->store, row->number);
        return r < 0 ? r : wait_on(w, *row, WALL_NEVER);
}

/* ---- all of them ------------------------------------------------------------------------------------------------ */

/* A dead letter has all in one, and goes with what goes first; that of an act may be about any source. */
static WallTime too_old_before(const Work *w, const AgeingRow *row)
{
        const Config *config = w->config;
        WallTime now = w->turn->forgetting.row.round_at;
        Erasure erasure = row->kind == AGEING_PERSON ? ERASURE_PERSON : ERASURE_COMMENTS;
        const Source *source =
                row->kind == AGEING_LETTER ? config_source_of(config, row->source) : config_source(config, row->source);
        if (row->kind == AGEING_ASKED)
                return WALL_NEVER;
        WallTime before = retention_start(source ? &source->retention : &config->retention, erasure, now);
        for (size_t i = 0; source && source == config->acts && i < config->source_count; i++)
                before = wall_later(before, retention_start(&config->sources[i].retention, erasure, now));
        return before;
}

/* Source by source, the oldest first, until nothing is too old or *left is used up. */
static int kind_age(Work *w, AgeingKind kind, int *left)
{
        Text after = TEXT("");
        while (*left > 0) {
                AgeingRow row;
                ArenaMark start = arena_mark(w->arena);
                int r = store_ageing_oldest(w->store, kind, after, w->arena, &row);
                if (r < 0)
                        return r == -ENOENT ? 0 : r;
                WallTime before = too_old_before(w, &row);
                if (!wall_is_set(before) || row.since.us >= before.us) {
                        after = row.source;
                        continue;
                }
                r = kind == AGEING_LETTER ? letter_age(w, &row) : case_age(w, &row, before);
                if (r < 0)
                        return r;
                *left -= ROWS_OF_A_STEP + r;
                arena_rewind(w->arena, start);
        }
        return 0;
}

static int beside_age(const Work *w, int *left)
{
        Text *names;
        int count = store_sources(w->store, w->arena, &names), r = count;
        for (int i = 0; i < count && r >= 0 && *left > 0; i++) {
                const Source *source = config_source(w->config, names[i]);
                r = store_beside_age(w->store, names[i], source ? &source->retention : &w->config->retention,
                                     w->turn->forgetting.row.round_at, *left);
                *left -= MAX_OF(r, 0);
        }
        return r;
}

/* What is erased by a wrong clock does not come back when that is set right. */
static WallTime round_time(const Work *w)
{
        const Forgetting *f = &w->turn->forgetting;
        if (w->batch->is_synchronised || f->trusts_clock || !wall_is_set(f->row.round_at))
                return w->now;
        return wall_earlier(w->now, wall_add(f->row.round_at, span_times(SPAN_DAY, LEAP_DAYS_MAX)));
}

static int round_step(Work *w, int *left)
{
        Forgetting *f = &w->turn->forgetting;
        if (!f->is_in_round)
                f->row.round_at = round_time(w);
        f->is_in_round = true;
        f->trusts_clock = false;
        int r = store_ageing_fill(w->store, ROWS_A_TURN * 4, &f->row);
        if (r > 0)
                *left = 0;
        for (AgeingKind kind = AGEING_PERSON; kind < AGEING_KIND_MAX && r >= 0; kind++)
                r = kind_age(w, kind, left);
        if (r >= 0)
                r = beside_age(w, left);
        if (r < 0)
                return r;
        if (*left > 0) {
                f->is_in_round = false;
                f->is_in_files = true;
                f->next_round_at = wall_add(w->now, SPAN_DAY);
                news_say(w->turn, &(NewsItem){ NEWS_AGED, { f->next_round_at.us } });
        }
        news_stale(w->turn, STALE_FORGETTING);
        return store_forgetting_save(w->store, &f->row);
}

WallTime turn_ageing_at(const Turn *turn, WallTime now)
{
        const Forgetting *f = &turn->forgetting;
        if (f->is_asked)
                return now;
        if (!turn->config->has_retention || turn->doubt.is_open)
                return WALL_NEVER;
        return f->next_round_at.us > wall_add(now, SPAN_DAY).us ? now : f->next_round_at; /* the clock was set back */
}

/* A batch from before a reload goes by periods that may just have been corrected. */
int work_ageing(Work *w)
{
        Forgetting *f = &w->turn->forgetting;
        int left = ROWS_A_TURN, r = 0;
        if (f->is_asked) {
                r = kind_age(w, AGEING_ASKED, &left);
                w->batch->has_forgotten = true;
                f->is_asked = left <= 0;
                f->is_in_files |= !f->is_asked;
        } else if (turn_ageing_at(w->turn, w->now).us <= w->now.us && w->config == w->turn->config) {
                r = round_step(w, &left);
        }
        return r;
}

WallTime turn_wipe(Turn *turn, WallTime now)
{
        Forgetting *f = &turn->forgetting;
        const Span pause = { SPAN_SECOND.us / 10 };
        if (!f->is_in_files)
                return WALL_NEVER;
        if (now.us < f->wipe_at.us && wall_since(f->wipe_at, now).us <= pause.us)
                return f->wipe_at;
        f->is_in_files = store_wipe(turn->store) < 0; /* what is worse than a reader ends the process */
        f->wipe_at = f->is_in_files ? wall_add(now, pause) : WALL_NONE;
        return f->is_in_files ? f->wipe_at : WALL_NEVER;
}
