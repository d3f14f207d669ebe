/* ladder_turn.c - what the clock makes of a case that is due. */
#include <errno.h>

#include "cases/events.h"
#include "cases/owners.h"

int work_forecast(Work *w, const Subject *s, WallTime until, size_t max, Arena *arena, CaseOutlook *ret)
{
        CaseOutlook o = { .c = case_copy(arena, &s->c), .hands_over_at = forecast_hand_over(&s->scene, &s->c) };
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
        if (!work_holds(w))
                r = work_hand_over(w, &s, &is_done);
        if ((s.c.state == CASE_OPEN || wall_is_set(s.c.due_at)) && r >= 0 && !is_done)
                r = work_decide_due(w, &s, TEXT("clock"), TEXT_NONE, (StepList){ 0 });
        subject_done(&s);
        arena_rewind(w->arena, start); /* for the next of hundreds: it is still in the caches */
        return r;
}
