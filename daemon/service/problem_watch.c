#include "service/problem_watch.h"

#include "cluster/cluster.h"
#include "outbox/channel_problem.h"
#include "outbox/outbox.h"

#define OVER_AFTER span_times(SPAN_SECOND, 20) /* A problem ends only after it has been absent for this long. */
/* A stored problem that this process has not seen yet must be absent longer, because a new process takes time to
 * detect it. */
#define OVER_AFTER_START span_times(SPAN_SECOND, 45)
#define RETRY_AFTER span_times(SPAN_SECOND, 10)

enum {
        UPDATES_MIN = 3 /* the updates needed to start or end a problem, so that a clock step alone does neither */
};

static const int DELAY_MINUTES[DELAY_MAX] = { [DELAY_SHORT] = 5, [DELAY_LONG] = 15 };

struct WatchedProblem {
        WatchedProblem *next;
        Arena *arena; /* holds this struct and its subject */
        const ProblemType *type;
        Text subject;
        WallTime since, seen_at, retry_at;
        int64_t updates, misses; /* the number of updates that saw the problem, and of those since the last that did */
        bool is_unrecorded;

        /* These are set anew in each update. */
        const HealthProblem *own;
        bool is_elsewhere, is_held, is_stored, was_stored;
};

static WatchedProblem *watched_find(const ProblemWatch *w, const ProblemType *type, Text subject)
{
        WatchedProblem *p = w->first;
        while (p && !(p->type == type && text_compare(p->subject, subject) == 0))
                p = p->next;
        return p;
}

static WatchedProblem *watched_find_or_add(ProblemWatch *w, const ProblemType *type, Text subject, WallTime now)
{
        WatchedProblem *p = watched_find(w, type, subject);
        if (p)
                return p;
        Arena *arena = arena_new(512);
        p = arena_new_of(arena, WatchedProblem);
        *p = (WatchedProblem){ .next = w->first, .arena = arena, .type = type, .since = now, .seen_at = now };
        p->subject = arena_text(arena, subject.data ? subject : TEXT(""));
        w->first = p;
        return p;
}

static void state_apply(ProblemWatch *w, const ProblemState *state, WallTime now)
{
        for (WatchedProblem *p = w->first; p; p = p->next) {
                p->own = NULL;
                p->was_stored = p->is_stored;
                p->is_elsewhere = p->is_held = p->is_stored = false;
        }
        for (size_t i = 0; i < state->own.count; i++) {
                const HealthProblem *own = &state->own.items[i];
                if (!own->is_for_status)
                        watched_find_or_add(w, own->type, own->subject, now)->own = own;
        }
        for (size_t i = 0; i < state->own.stored_count; i++) {
                const ProblemRow *row = &state->own.stored[i];
                const ProblemType *type = problem_type_named(row->name);
                if (!type || row->item.len > 0)
                        continue;
                WatchedProblem *p = watched_find_or_add(w, type, row->subject, now);
                p->is_stored = true;
                p->is_held = problems_stored_stays_open(&state->own, i) ||
                             problems_part_is_in_doubt(&state->others, type->part);
        }
        for (size_t i = 0; i < state->others.count; i++) {
                WatchedProblem *p = watched_find(w, state->others.items[i].type, state->others.items[i].subject);
                if (p)
                        p->is_elsewhere = true;
        }
}

static void watched_update_timing(WatchedProblem *p, WallTime now)
{
        const bool is_seen = p->own || p->is_elsewhere || p->is_held;
        /* The problem was ended or dismissed, perhaps after the last measurement. */
        if (p->was_stored && !p->is_stored) {
                p->retry_at = wall_add(now, RETRY_AFTER);
                p->since = now;
        }
        p->updates += is_seen;
        p->misses = is_seen ? 0 : p->misses + 1;
        p->seen_at = is_seen ? now : wall_earlier(p->seen_at, now);
        p->since = wall_earlier(p->since, now);
        p->retry_at = wall_earlier(p->retry_at, wall_add(now, RETRY_AFTER));
}

static bool has_lasted_long_enough(const WatchedProblem *p, WallTime now)
{
        if (!p->own)
                return false;
        if (p->type->delay == DELAY_NONE)
                return true;
        if (p->type->delay == DELAY_NEVER || p->updates < UPDATES_MIN)
                return false;
        return wall_since(now, p->since).us >= DELAY_MINUTES[p->type->delay] * SPAN_MINUTE.us;
}

static bool is_over(const WatchedProblem *p, WallTime now)
{
        const Span pause = p->updates > 0 ? OVER_AFTER : OVER_AFTER_START;
        return p->misses >= UPDATES_MIN && wall_since(now, p->seen_at).us >= pause.us;
}

static bool has_start_or_end_to_report(const WatchedProblem *p, bool can_store, WallTime now)
{
        if (!can_store)
                return has_lasted_long_enough(p, now) && !p->is_unrecorded &&
                       (p->type->notice == NOTICE_STORE_WAITING || p->type->notice == NOTICE_STORE_HANGS);
        if (wall_before(now, p->retry_at))
                return false;
        return p->is_stored || p->is_unrecorded ? is_over(p, now) : has_lasted_long_enough(p, now);
}

static ProblemNews *problem_news_make(const WatchedProblem *p, Arena *arena)
{
        ProblemNews *news = arena_new_of(arena, ProblemNews);
        *news = (ProblemNews){
                .type = p->type,
                .row = problem_row(p->type->notice, p->own ? p->own->kind : NULL, arena_text(arena, p->subject),
                                   arena_text(arena, p->own ? p->own->detail : TEXT_NONE)),
                .is_over = !p->own,
                .is_unrecorded = p->is_unrecorded,
        };
        news->row.since = p->own ? p->own->since : WALL_NONE;
        return news;
}

ProblemNews *problem_watch_update(ProblemWatch *w, const ProblemState *state, WallTime now, Arena *arena)
{
        ProblemNews *all = NULL;
        state_apply(w, state, now);
        for (WatchedProblem **at = &w->first, *p; (p = *at);) {
                watched_update_timing(p, now);
                if (has_start_or_end_to_report(p, state->can_store, now)) {
                        ProblemNews *news = problem_news_make(p, arena);
                        news->next = all;
                        all = news;
                        p->retry_at = wall_add(now, RETRY_AFTER);
                        p->is_unrecorded = !state->can_store;
                }
                if (is_over(p, now) && !p->is_stored && !p->is_unrecorded) {
                        *at = p->next;
                        (void)arena_free(p->arena);
                } else {
                        at = &p->next;
                }
        }
        return all;
}

void problem_watch_end(ProblemWatch *w)
{
        for (WatchedProblem *p; (p = w->first); (void)arena_free(p->arena))
                w->first = p->next;
}

static int problem_start_or_end_store(const ProblemNews *news, Txn *tx)
{
        if (news->is_over && news->is_unrecorded) {
                const int r = problem_forget(tx, &news->row);
                return r < 0 ? r : outbox_notify_operators(tx, problem_message(&news->row, true, tx->arena));
        }
        if (news->is_over)
                return problem_end(tx, &news->row);
        return is_channel_problem(news->type) ? channel_problem_begin(tx, news->row, true)
                                              : problem_begin(tx, &news->row);
}

int problem_news_store(const ProblemNews *news, Session *session, WallTime now)
{
        Txn tx = txn_new(session, session_scratch(session), now);
        int r = cluster_begin(&tx);
        for (; news && r >= 0; news = news->next)
                r = problem_start_or_end_store(news, &tx);
        return cluster_end(&tx, r < 0 ? r : hints_send_weekly_summary(&tx));
}
