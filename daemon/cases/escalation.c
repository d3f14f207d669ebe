/* escalation.c - what the clock makes of a case that is due. */
#include <errno.h>

#include "cases/events.h"
#include "cases/owners.h"

int case_forecast(Txn *tx, const Subject *s, WallTime until, size_t max, Arena *arena, CaseOutlook *ret)
{
        CaseOutlook o = { .c = case_copy(arena, &s->c), .hands_over_at = forecast_hand_over(&s->scene, &s->c) };
        o.silence = silence_find(s->scene.silences, s->scene.roster, &s->c, tx->now);
        int r = case_alert_state(tx, &s->c, &o.alert, &o.c.told_at);
        WallTime arrives_at = o.c.told_at;
        if (r >= 0 && o.alert == ALERT_PENDING)
                r = store_alert_state(tx->store, s->c.number, s->c.epoch, &o.alert, &arrives_at);
        if (r >= 0 && s->c.state != CASE_OPEN) /* only what was promised, or how it ended, is still asked about */
                o.alert = ALERT_NONE;
        if (r >= 0)
                o.said = forecast_make(&s->scene, &s->c, o.alert, arrives_at, until, max, arena);
        if (r >= 0)
                *ret = o;
        return r;
}

int case_on_timer(Txn *tx, int64_t case_number)
{
        Subject s;
        bool is_done = false;
        ArenaMark start = arena_mark(tx->arena);
        int r = subject_load(tx, case_number, false, &s);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        if (!txn_clock_in_doubt(tx))
                r = case_hand_over(tx, &s, &is_done);
        if ((s.c.state == CASE_OPEN || wall_is_set(s.c.due_at)) && r >= 0 && !is_done)
                r = case_apply_due(tx, &s, TEXT("clock"), TEXT_NONE, (StepList){ 0 });
        subject_done(&s);
        arena_rewind(tx->arena, start); /* for the next of hundreds: it is still in the caches */
        return r;
}
