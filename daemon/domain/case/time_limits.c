#include "case/time_limits.h"

static bool time_cap(WallTime *t, WallTime limit)
{
        const bool is_beyond = wall_before(limit, *t);
        *t = wall_earlier(*t, limit);
        return is_beyond;
}

static bool times_cap(WallTime *const *times, WallTime limit)
{
        bool has_changed = false;
        for (; *times; times++)
                has_changed |= time_cap(*times, limit);
        return has_changed;
}

#define LIMIT(limit, ...) times_cap((WallTime *const[]){ __VA_ARGS__, NULL }, limit)

static bool deadline_times_cap(const CaseEvent *e, Arena *arena, DeadlineList *list)
{
        const Deadline *stored = list->items;
        bool has_changed = false;
        list->items = arena_array(arena, Deadline, list->count);
        for (size_t i = 0; i < list->count; i++) {
                Deadline *d = &list->items[i];
                *d = stored[i];
                if (wall_before(e->at, d->asked_at))
                        (void)time_cap(&d->due_at, e->window_ends_at);
                has_changed |= LIMIT(e->at, &d->asked_at, &d->met_at, &d->waived_at, &d->since);
        }
        return has_changed;
}

static bool resolution_times_cap(const CaseEvent *e, Arena *arena, ResolutionList *list)
{
        const Resolution *stored = list->items;
        bool has_changed = false;
        list->items = arena_array(arena, Resolution, list->count);
        for (size_t i = 0; i < list->count; i++) {
                Resolution *r = &list->items[i];
                *r = stored[i];
                if (wall_before(e->at, r->began_at))
                        (void)LIMIT(e->resolve_by_policy, &r->first_due_at, &r->due_at);
                if (wall_before(e->at, r->missed_at)) { /* A miss in the future has not happened yet. */
                        r->missed_at = WALL_NONE;
                        r->missed_by = r->missed_unit = TEXT_NONE;
                        r->spares_rep = false;
                        has_changed = true;
                }
                has_changed |= LIMIT(e->at, &r->began_at, &r->closed_at, &r->answered_at, &r->ended_at);
        }
        return has_changed;
}

bool time_limits_apply(const CaseEvent *e, Arena *arena, Case *c)
{
        if (wall_before(e->at, c->submitted_at))
                (void)time_cap(&c->window_ends_at, e->window_ends_at);
        if (wall_before(e->at, c->measure.asked_at))
                (void)time_cap(&c->measure.promised_at, e->window_ends_at);
        bool has_changed =
                LIMIT(e->at, &c->submitted_at, &c->measure.asked_at, &c->told_at, &c->notice_from, &c->news_at,
                      &c->last_attempt_at, &c->agreed_at, &c->first_contact_at, &c->contacted_at, &c->closed_at);
        has_changed |= LIMIT(e->paused_until, &c->paused_until, &c->agreed_until, &c->retry_at, &c->apart_until);
        has_changed |= deadline_times_cap(e, arena, &c->measure.deadlines);
        return resolution_times_cap(e, arena, &c->resolutions) || has_changed;
}
