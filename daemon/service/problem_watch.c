#include "service/problem_watch.h"

#include "cluster/cluster.h"
#include "outbox/outbox.h"

#define NOTIFY_AFTER span_times(SPAN_MINUTE, 5)
#define OVER_AFTER span_times(SPAN_SECOND, 20) /* a shorter pause, as after a restart, does not end a problem */
#define RETRY_AFTER span_times(SPAN_SECOND, 10)
#define OWN_NOTIFICATION_WITHIN SPAN_HOUR /* a flapping channel notifies only so often */

enum {
        UPDATES_MIN = 3 /* so that a step of the clock alone neither starts nor ends a problem */
};

struct WatchedProblem {
        WatchedProblem *next;
        Arena *arena; /* holds this */
        const ProblemType *type;
        Text subject, title;
        WallTime since, seen_at, retry_at;
        int64_t updates, misses; /* in which it was seen; since the last of those */
        bool is_unrecorded;

        /* of the current update */
        const HealthProblem *own;
        bool is_elsewhere, is_stored;
};

static WatchedProblem *watched_find(const ProblemWatch *w, const ProblemType *type, Text subject)
{
        WatchedProblem *p = w->first;
        while (p && !(p->type == type && text_compare(p->subject, subject) == 0))
                p = p->next;
        return p;
}

static WatchedProblem *watched_take(ProblemWatch *w, const ProblemType *type, Text subject, Text title, WallTime now)
{
        WatchedProblem *p = watched_find(w, type, subject);
        if (p)
                return p;
        Arena *arena = arena_new(512);
        p = arena_new_of(arena, WatchedProblem);
        *p = (WatchedProblem){ .next = w->first, .arena = arena, .type = type, .since = now, .seen_at = now };
        p->subject = arena_text(arena, subject.data ? subject : TEXT(""));
        p->title = arena_text(arena, title);
        w->first = p;
        return p;
}

static void state_apply(ProblemWatch *w, const ProblemState *state, WallTime now, Arena *arena)
{
        for (WatchedProblem *p = w->first; p; p = p->next) {
                p->own = NULL;
                p->is_elsewhere = p->is_stored = false;
        }
        for (size_t i = 0; i < state->own.count; i++) {
                const HealthProblem *own = &state->own.items[i];
                const Text title = problem_title(own->type, own->kind, own->subject, arena);
                watched_take(w, own->type, own->subject, title, now)->own = own;
        }
        for (size_t i = 0; i < state->stored_count; i++) {
                const ProblemRow *row = &state->stored[i];
                const ProblemType *type = problem_type_named(row->name);
                if (type)
                        watched_take(w, type, row->subject, row->title, now)->is_stored = true;
        }
        for (size_t i = 0; i < state->others.count; i++) {
                WatchedProblem *p = watched_find(w, state->others.items[i].type, state->others.items[i].subject);
                if (p)
                        p->is_elsewhere = true;
        }
}

static void watched_advance(WatchedProblem *p, WallTime now)
{
        const bool is_seen = p->own || p->is_elsewhere;
        p->updates += is_seen;
        p->misses = is_seen ? 0 : p->misses + 1;
        p->seen_at = is_seen ? now : wall_earlier(p->seen_at, now);
        p->since = wall_earlier(p->since, now);
        p->retry_at = wall_earlier(p->retry_at, wall_add(now, RETRY_AFTER));
}

static bool has_lasted(const WatchedProblem *p, WallTime now)
{
        return p->own && p->updates >= UPDATES_MIN &&
               (p->type->notification == PROBLEM_AT_ONCE || wall_since(now, p->since).us >= NOTIFY_AFTER.us);
}

static bool is_over(const WatchedProblem *p, WallTime now)
{
        return p->misses >= UPDATES_MIN && wall_since(now, p->seen_at).us >= OVER_AFTER.us;
}

static bool has_news(const WatchedProblem *p, bool can_store, WallTime now)
{
        if (!can_store)
                return has_lasted(p, now) && !p->is_unrecorded &&
                       (p->type->notice == NOTICE_STORE_WAITING || p->type->notice == NOTICE_STORE_HANGS);
        if (wall_before(now, p->retry_at))
                return false;
        return p->is_stored || p->is_unrecorded ? is_over(p, now) : has_lasted(p, now);
}

static ProblemNews *news_make(const WatchedProblem *p, Arena *arena)
{
        const NoticeRow *notice = notice_row(p->type->notice);
        const Text title = arena_text(arena, p->title), detail = p->own ? text_trim(p->own->detail) : TEXT_NONE;
        ProblemNews *news = arena_new_of(arena, ProblemNews);
        *news = (ProblemNews){
                .type = p->type,
                .row = { text_from(p->type->name), arena_text(arena, p->subject), title },
                .since = p->since,
                .is_over = !p->own,
                .is_unrecorded = p->is_unrecorded,
                .text = p->own ? arena_textf(arena, TEXT_F "%s" TEXT_F ". %s %s", TEXT_ARG(title),
                                             detail.len > 0 ? ": " : "", TEXT_ARG(detail), notice->cause, notice->cure)
                               : arena_join(arena, TEXT("resolved: "), title),
        };
        return news;
}

ProblemNews *problem_watch_update(ProblemWatch *w, const ProblemState *state, WallTime now, Arena *arena)
{
        ProblemNews *all = NULL;
        state_apply(w, state, now, arena);
        for (WatchedProblem **at = &w->first, *p; (p = *at);) {
                watched_advance(p, now);
                if (has_news(p, state->can_store, now)) {
                        ProblemNews *news = news_make(p, arena);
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

/* A problem that should have had a notification of its own gets this one if the operators have had none at all. */
static int start_store(const ProblemNews *news, Txn *tx, WallTime last_notified_at)
{
        const bool is_known = news->type->notification >= PROBLEM_OWN_START &&
                              wall_before(wall_sub(news->since, OWN_NOTIFICATION_WITHIN), last_notified_at);
        const int r = store_problem_add(tx->store, &news->row);
        return r <= 0 || is_known ? r : outbox_notify_operators(tx, news->text);
}

static int end_store(const ProblemNews *news, Txn *tx)
{
        const int r = store_problem_remove(tx->store, &news->row);
        if (r < 0 || (r == 0 && !news->is_unrecorded) || news->type->notification == PROBLEM_OWN)
                return r;
        return outbox_notify_operators(tx, news->text);
}

int problem_news_store(const ProblemNews *news, Session *session, WallTime now)
{
        Txn tx = txn_new(session, session_scratch(session), now);
        WallTime last_notified_at = WALL_NONE;
        int r = cluster_begin(&tx);
        if (r >= 0)
                r = store_operators_notified_at(tx.store, &last_notified_at);
        for (; news && r >= 0; news = news->next)
                r = news->is_over ? end_store(news, &tx) : start_store(news, &tx, last_notified_at);
        return cluster_end(&tx, r);
}
