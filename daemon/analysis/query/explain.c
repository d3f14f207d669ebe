/* explain.c - the owner's working time, so that anybody can add it up again. */
#include "cases/events.h"
#include "query/query.h"

typedef struct ClockMoments {
        ClockLine items[RUNGS_MAX + 5]; /* in order */
        size_t count;
} ClockMoments;

static void moment_add(ClockMoments *m, WallTime at, const char *what, Text after, const char *message)
{
        if (!wall_is_set(at))
                return;
        size_t i = m->count++;
        for (; i > 0 && wall_before(at, m->items[i - 1].span.from); i--)
                m->items[i] = m->items[i - 1];
        m->items[i] = (ClockLine){ .span = { at, at }, .what = what, .after = after, .message = message };
}

static void moments_find(const Subject *s, WallTime told_at, Arena *arena, ClockMoments *m)
{
        const Case *c = &s->c;
        moment_add(m, c->submitted_at, "answered", TEXT_NONE, NULL);
        moment_add(m, told_at, "told", TEXT_NONE, NULL);
        for (const Rung *rung = s->policy->ladder; rung < s->policy->ladder + s->policy->rung_count; rung++)
                if (rung->message != MESSAGE_ALERT)
                        moment_add(m, ladder_delay_from(&s->scene, rung->after, c->submitted_at), "rung",
                                   delay_text(arena, rung->after), message_text(rung->message));
        if (wall_is_set(told_at))
                moment_add(m, ladder_delay_from(&s->scene, s->policy->least_notice, told_at), "notice",
                           delay_text(arena, s->policy->least_notice), NULL);
        moment_add(m, c->paused_until, "paused", TEXT_NONE, NULL);
        if (c->state == CASE_OPEN) {
                moment_add(m, s->scene.now, "now", TEXT_NONE, NULL);
                return;
        }
        moment_add(m, c->contacted_at, "reached", TEXT_NONE, NULL);
        while (m->count > 1 && wall_before(wall_is_set(c->contacted_at) ? c->contacted_at : c->closed_at,
                                           m->items[m->count - 1].span.from))
                m->count--;
}

/* By whole minutes, as they are shown: else the column would not add up. */
static WallTime minute_of(WallTime t)
{
        return (WallTime){ t.us - t.us % SPAN_MINUTE.us };
}

static CaseClock lines_make(const Subject *s, const ClockMoments *m, size_t max, Arena *arena)
{
        CaseClock all = { s->scene.owner, arena_array(arena, ClockLine, max + m->count) };
        WorkSpan *spans = arena_array(arena, WorkSpan, max + 1);
        const Hours hours = ladder_hours(&s->scene, all.owner);
        WallTime from = minute_of(s->c.submitted_at);
        Span sum = SPAN_ZERO;
        for (size_t i = 0; i < m->count && !all.is_cut; i++) {
                WallTime until = wall_later(from, minute_of(m->items[i].span.from));
                size_t count = hours_spans(&hours, party_zone(all.owner), from, until, spans, max + 1);
                all.is_cut = count > max;
                for (size_t j = 0; j < count - all.is_cut; j++, max--) {
                        sum.us += spans[j].closure ? 0 : wall_since(spans[j].until, spans[j].from).us;
                        all.lines[all.count++] = (ClockLine){ spans[j], sum };
                }
                all.lines[all.count] = m->items[i];
                all.lines[all.count].sum = sum;
                all.count += !all.is_cut;
                from = until;
        }
        return all;
}

int query_working_time(Session *session, int64_t case_number, WallTime now, size_t max, Arena *arena, CaseClock *ret)
{
        Txn tx = txn_new(session, arena, now);
        ClockMoments moments = { 0 };
        AlertState alert;
        WallTime told_at;
        Subject s;
        int r = subject_load(&tx, case_number, false, &s);
        if (r < 0)
                return r;
        r = case_alert_state(&tx, &s.c, &alert, &told_at);
        if (r >= 0) {
                moments_find(&s, told_at, arena, &moments);
                *ret = lines_make(&s, &moments, max, arena);
        }
        subject_done(&s);
        return r;
}
