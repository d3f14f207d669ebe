/* ladder_turn.c - what the clock makes of cases: those that are due, and those whose owner has left. */
#include <errno.h>

#include "work.h"

int work_forecast(Work *w, const Subject *s, WallTime until, size_t max, Arena *arena, CaseOutlook *ret)
{
        CaseOutlook o = { .c = case_copy(arena, &s->c) };
        o.silence = silence_find(s->scene.silences, s->scene.roster, &s->c, w->now);
        int r = work_alert(w, &s->c, &o.alert, &o.c.told_at);
        WallTime arrives_at = o.c.told_at;
        if (r >= 0 && o.alert == ALERT_PENDING)
                r = store_alert_state(w->store, s->c.number, s->c.epoch, &o.alert, &arrives_at);
        if (r >= 0 && s->c.state != CASE_OPEN) /* only what was promised, or how it ended, is still asked about */
                o.alert = ALERT_NONE;
        if (r >= 0)
                o.said = forecast_make(&s->scene, &s->c, o.alert, arrives_at, until, max, arena);
        if (r >= 0)
                *ret = o;
        return r;
}

int turn_forecast(Turn *turn, int64_t case_number, WallTime now, size_t max, Arena *arena, CaseOutlook *ret)
{
        Work w = work_alone(turn, arena, now);
        Subject s;
        int r = subject_load(&w, case_number, true, &s);
        if (r < 0)
                return r;
        r = work_forecast(&w, &s, WALL_NEVER, max, arena, ret);
        subject_done(&s);
        return r;
}

int work_due(Work *w, int64_t case_number)
{
        Subject s;
        bool is_done = false;
        ArenaMark start = arena_mark(w->arena);
        int r = subject_load(w, case_number, false, &s);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        if (s.c.state == CASE_OPEN && !work_holds(w) && work_owner_is_gone(w, s.c.owner))
                r = work_hand_over(w, &s, &is_done);
        if ((s.c.state == CASE_OPEN || wall_is_set(s.c.due_at)) && r >= 0 && !is_done)
                r = work_decide_due(w, &s, TEXT("clock"), TEXT_NONE, (StepList){ 0 });
        subject_done(&s);
        arena_rewind(w->arena, start); /* for the next of hundreds: it is still in the caches */
        return r;
}

/* ---- whose owner is gone ----------------------------------------------------------------------------------------- */

enum {
        CASES_AT_ONCE = 512 /* a turn */
};

/* When the next of those who are there now leaves. */
static WallTime next_leaving(const Work *w)
{
        const Roster *roster = &w->config->roster;
        WallTime next = WALL_NEVER;
        for (size_t i = 0; i < roster->person_count; i++)
                if (roster->persons[i].until.us > w->now.us)
                        next = wall_earlier(next, roster->persons[i].until);
        return next;
}

/* By a clock in doubt nobody has left: all are looked at again when that is over. */
int work_roster(Work *w)
{
        Turn *turn = w->turn;
        if (work_holds(w))
                turn->roster_at = WALL_NEVER;
        if (turn->roster_at.us > w->now.us)
                return 0;
        CaseOwner *cases;
        int count = store_case_owners(w->store, turn->roster_after, CASES_AT_ONCE, w->arena, &cases);
        int r = MIN_OF(count, 0);
        for (int i = 0; i < count && r >= 0; i++)
                if (work_owner_is_gone(w, cases[i].owner))
                        r = work_due(w, cases[i].place.number);
        if (r < 0)
                return r;
        bool is_all = count < CASES_AT_ONCE;
        turn->roster_after = is_all ? (CasePlace){ 0 } : cases[count - 1].place;
        turn->roster_at = is_all ? next_leaving(w) : turn->roster_at;
        w->batch->has_more |= !is_all;
        return 0;
}
