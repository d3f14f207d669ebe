/* errands.c - for which channel the turn has something to do, and what: only those that have something are visited, the
 * one that has waited longest first. */
#include <stdlib.h>

#include "way.h"

enum {
        AT_ONCE = 512 /* rows */
};

static const Span SHORT_PAUSE = { INT64_C(30) * 1000000 };
/* When a shared rate limit has room again, staff's messages get it so long before the customers'. */
static const Span HEAD_START = { 1000000 };

/* ---- a heap of all that are due --------------------------------------------------------------------------------- */

static bool comes_before(const Way *a, const Way *b)
{
        return a->due_at.us != b->due_at.us ? a->due_at.us < b->due_at.us : a->ticket < b->ticket;
}

static void heap_place(Channels *t, size_t place, Way *way)
{
        t->due[place] = way;
        way->place = place;
}

static void heap_rise(Channels *t, Way *way, size_t place)
{
        for (; place > 0 && comes_before(way, t->due[(place - 1) / 2]); place = (place - 1) / 2)
                heap_place(t, place, t->due[(place - 1) / 2]);
        heap_place(t, place, way);
}

static void heap_sink(Channels *t, Way *way, size_t place)
{
        for (size_t child; (child = 2 * place + 1) < t->due_count; place = child) {
                child += child + 1 < t->due_count && comes_before(t->due[child + 1], t->due[child]);
                if (!comes_before(t->due[child], way))
                        break;
                heap_place(t, place, t->due[child]);
        }
        heap_rise(t, way, place);
}

static void heap_remove(Channels *t, Way *way)
{
        size_t place = way->place;
        way->place = SIZE_MAX;
        way->due_at = WALL_NEVER;
        if (place == SIZE_MAX || place == --t->due_count)
                return;
        heap_sink(t, t->due[t->due_count], place);
}

static void heap_set(Channels *t, Way *way, WallTime due_at)
{
        if (way->due_at.us == due_at.us)
                return;
        heap_remove(t, way);
        if (due_at.us == WALL_NEVER.us)
                return;
        if (t->due_count == t->due_capacity) {
                t->due_capacity = MAX_OF(t->due_capacity * 2, (size_t)32);
                t->due = reallocarray(t->due, t->due_capacity, sizeof(Way *));
                must(t->due != NULL);
        }
        way->due_at = due_at;
        way->ticket = t->tickets++;
        heap_rise(t, way, t->due_count++);
}

/* ---- when ------------------------------------------------------------------------------------------------------- */

/* What is out stands at the head of what is due and is passed over each time: with little room it does not pay. */
static bool has_room_worth_it(const Way *lane)
{
        return way_room(lane) > 0 && way_room(lane) * 4 >= lane->load;
}

static bool shares_rate(const Way *lane)
{
        return lane->partner && lane->rate.capacity > 0 && lane->partner->rate.capacity > 0;
}

static WallTime lane_free_at(const Way *lane)
{
        const WallTime own = rate_free_at(&lane->rate, lane->load);
        if (!shares_rate(lane))
                return own;
        const Way *staff = lane->yields ? lane->partner : lane;
        const WallTime both =
                rate_shared_free_at(&staff->rate, &staff->partner->rate, lane->load + lane->partner->load);
        return wall_later(own, lane->yields && both.us != WALL_NEVER.us ? wall_add(both, HEAD_START) : both);
}

static size_t lane_rate_room(const Way *lane, WallTime now)
{
        const size_t own = rate_room(&lane->rate, lane->load, now);
        if (!shares_rate(lane))
                return own;
        const Way *staff = lane->yields ? lane->partner : lane;
        const size_t both = rate_shared_room(&staff->rate, &staff->partner->rate, lane->load + lane->partner->load,
                                             lane->yields ? wall_sub(now, HEAD_START) : now);
        return MIN_OF(own, both);
}

static WallTime lane_due_at(Way *lane)
{
        Way *host = lane->host;
        if (lane->wakes)
                return WALL_NONE;
        if (host->is_broken || (lane->is_broken && lane->load > 0))
                return lane->fetch_at; /* to be put off */
        if (lane->is_broken)
                return wall_earlier(lane->fetch_at, lane->blocked_until);
        if (lane->fetch_at.us == WALL_NEVER.us || !has_room_worth_it(lane))
                return WALL_NEVER;
        if (way_room(host) > 0)
                return wall_later(lane->fetch_at, lane_free_at(lane));
        line_put(&host->fetchers, lane);
        return WALL_NEVER;
}

void way_schedule(Channels *t, Way *way)
{
        t->visits++;
        bool is_tried = way->is_host && way->is_broken && way->load == 0 && !way->is_idle;
        heap_set(t, way, !way->is_host ? lane_due_at(way) : is_tried ? way->blocked_until : WALL_NEVER);
        if (shares_rate(way))
                heap_set(t, way->partner, lane_due_at(way->partner));
        line_put(&t->changed, way);
}

/* Of the first. What is for a host that another instance has is put by as it comes up, until that is free again: so a
 * host changes hands at no cost, however many channels it has. */
static WallTime first_due_at(Channels *t, WallTime now)
{
        while (t->due_count > 0) {
                Way *way = t->due[0];
                if (way->due_at.us > now.us || !(way->is_host ? way : way->host)->is_elsewhere)
                        return way->due_at;
                heap_remove(t, way);
                if (!way->is_host)
                        line_put(&way->host->parked, way);
        }
        return WALL_NEVER;
}

void host_schedule_all(Channels *t, Way *host)
{
        host->is_idle = false;
        for (Way *lane = host->channels; lane; lane = lane->sibling)
                way_schedule(t, lane);
        way_schedule(t, host);
}

/* ---- what ------------------------------------------------------------------------------------------------------- */

static ErrandKind lane_errand_kind(const Way *lane, WallTime now)
{
        bool host_is_broken = lane->host->is_broken, is_blocked = lane->blocked_until.us > now.us;
        if (lane->wakes)
                return ERRAND_WAKE;
        if (lane->is_broken && !host_is_broken && !is_blocked && lane->load == 0)
                return ERRAND_TRY;
        return lane->is_broken || host_is_broken || is_blocked ? ERRAND_PUT_OFF : ERRAND_FETCH;
}

/* A receiver that has asked for a moment gets it; its messages need not be touched for that. */
static bool lane_pauses(Way *lane, ErrandKind kind, WallTime now)
{
        if (kind != ERRAND_PUT_OFF || lane->is_broken || lane->host->is_broken ||
            wall_since(lane->blocked_until, now).us > SHORT_PAUSE.us)
                return false;
        lane->fetch_at = lane->blocked_until;
        return true;
}

static size_t fetch_count(const Way *lane, size_t room, WallTime now)
{
        room = MIN_OF(room, lane_rate_room(lane, now));
        return MIN_OF(room, MIN_OF(way_room(lane), way_room(lane->host)));
}

static bool lane_errand(Channels *t, Way *lane, WallTime now, size_t room, Errand *ret)
{
        ErrandKind kind = lane_errand_kind(lane, now);
        size_t count = kind == ERRAND_TRY ? 1 : kind == ERRAND_FETCH ? fetch_count(lane, room, now) : (size_t)AT_ONCE;
        if (count == 0 || lane_pauses(lane, kind, now))
                return false;
        if (kind == ERRAND_WAKE) {
                lane->wakes = false;
                lane->woken_in = t->turns;
        } else if (kind != ERRAND_TRY) {
                lane->fetch_at = WALL_NEVER;
        }
        bool is_restarted = lane->probes == 0; /* perhaps with a new credential */
        *ret = (Errand){ kind, lane->name, count, (lane->is_blocked || is_restarted) && !lane->skips_oldest };
        if (kind == ERRAND_PUT_OFF && !lane->host->is_broken && (!lane->is_broken || is_restarted))
                ret->paused_until = lane->blocked_until;
        return true;
}

/* Its channels take turns: one of them may have nothing that could be sent now. What is due is put off first. */
static bool host_errand(Way *host, WallTime now, Errand *ret)
{
        const Way *first = host->tried && host->tried->sibling ? host->tried->sibling : host->channels, *lane = first;
        while (lane) {
                bool has_some = lane->fetch_at.us > now.us && lane->fetch_at.us != WALL_NEVER.us;
                if (has_some && lane->blocked_until.us <= now.us) {
                        host->tried = lane;
                        *ret = (Errand){ ERRAND_TRY, lane->name, 1 };
                        return true;
                }
                lane = lane->sibling ? lane->sibling : host->channels;
                if (lane == first)
                        break;
        }
        host->is_idle = true;
        return false;
}

bool channels_errand(Channels *table, WallTime now, size_t room, Errand *ret)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        while (room > 0 && first_due_at(t, now).us <= now.us) {
                Way *way = t->due[0];
                heap_remove(t, way);
                if (way->is_host ? host_errand(way, now, ret) : lane_errand(t, way, now, room, ret))
                        return true;
                way_schedule(t, way);
        }
        return false;
}

size_t channels_errands_ahead(Channels *table, WallTime now, size_t room, Errand ret[static ERRANDS_AHEAD])
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        Way *next[ERRANDS_AHEAD];
        size_t taken = 0, count = 0;
        while (taken < ERRANDS_AHEAD && first_due_at(t, now).us <= now.us) {
                Way *way = next[taken++] = t->due[0];
                const WallTime due_at = way->due_at;
                heap_remove(t, way);
                way->due_at = due_at;
                if (!way->is_host && lane_errand_kind(way, now) == ERRAND_FETCH && fetch_count(way, room, now) > 0)
                        ret[count++] = (Errand){ ERRAND_FETCH, way->name, fetch_count(way, room, now) };
        }
        while (taken > 0)
                heap_rise(t, next[--taken], t->due_count++);
        return count;
}

/* None left to try: the next message shows whether the receiver works. What was found and is not on its way had a
 * reader who sleeps, or was over: not this one. */
static void lane_tried(Way *lane, size_t found, WallTime now)
{
        Way *host = lane->host;
        lane->skips_oldest = found > 0 && lane->load == 0;
        if (found == 0) {
                lane->is_broken = lane->is_blocked = false;
                lane->failures = MAX_OF(lane->failures - 1, 0);
                lane->probes = 0;
                lane->fetch_at = now;
        }
        if ((lane->is_broken || host->is_broken) && lane->load == 0)
                lane->blocked_until = wall_add(now, SPAN_MINUTE);
        if (host->is_broken && host->load == 0)
                host->blocked_until = wall_later(host->blocked_until, wall_add(now, SPAN_SECOND));
}

void channels_errand_done(Channels *table, const Errand *errand, size_t found, WallTime more_at, WallTime now)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        Way *lane = way_named(t, errand->channel);
        if (errand->kind == ERRAND_TRY)
                lane_tried(lane, found, now);
        else
                lane->fetch_at = wall_earlier(lane->fetch_at, errand->kind == ERRAND_WAKE ? now : more_at);
        lane->wakes |= errand->kind == ERRAND_WAKE && found == errand->count;
        lane->host->is_idle = false;
        way_schedule(t, lane);
        way_schedule(t, lane->host);
}

void channels_pass_over(Channels *table, WallTime now)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        (void)first_due_at(t, now);
}

WallTime channels_wake_at(Channels *table, size_t room)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        return t->due_count > 0 && room > 0 ? t->due[0]->due_at : WALL_NEVER;
}

void channels_begin(Channels *table)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        t->turns++;
}

void channels_look_again(Channels *table)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        for (size_t i = 0; i < t->way_count; i++) {
                Way *way = t->ways[i];
                way->fetch_at = way->is_host ? WALL_NEVER : WALL_NONE;
                way->known_as = 0;
                way->wakes |= way->woken_in == t->turns && t->turns > 0;
                way_schedule(t, way);
        }
}

/* ---- what the turn says ----------------------------------------------------------------------------------------- */

bool channels_has_room(Channels *table, Text channel, WallTime now)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        const Way *lane = way_named(t, channel);
        if (t->is_shared && (lane->host->is_elsewhere || lane->fetch_at.us <= now.us))
                return false; /* nor does it overtake what another instance has left in the store */
        bool has_queue = lane->wakes || lane->fetch_at.us <= now.us;
        if ((has_queue && (lane->rate.capacity > 0 || lane->in_order > 0)) || wall_before(now, lane_free_at(lane)))
                return false;
        return !lane->is_broken && !lane->host->is_broken && lane->blocked_until.us <= now.us && way_room(lane) > 0 &&
               way_room(lane->host) > 0;
}

void channels_hand_out(Channels *table, Text channel)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        Way *lane = way_named(t, channel);
        lane->load++;
        lane->host->load++;
}

void channels_take_back(Channels *table, Text channel)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        Way *lane = way_named(t, channel);
        lane->load -= lane->load > 0;
        lane->host->load -= lane->host->load > 0;
}

void channels_expect(Channels *table, Text channel, WallTime at)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        Way *lane = way_named(t, channel);
        if (at.us >= lane->fetch_at.us)
                return;
        lane->fetch_at = at;
        lane->host->is_idle = false;
        way_schedule(t, lane);
        way_schedule(t, lane->host);
}

void lane_wake(Channels *t, Way *lane, WallTime now)
{
        if (lane->fetch_at.us == WALL_NEVER.us)
                return;
        lane->wakes = true;
        lane->fetch_at = now;
        way_schedule(t, lane);
}

void channels_wake(Channels *table, Text channel, HealthNews which, WallTime now)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        Way *lane = way_named(t, channel);
        lane_wake(t, lane, now);
        for (Way *other = lane->host->channels; which == HEALTH_HOST_WORKS && other; other = other->sibling)
                lane_wake(t, other, now);
}

WallTime channels_late_at(Channels *table, const Channel *channel, WallTime now)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        Way *lane = way_of(t, channel);
        WallTime next =
                wall_add(lane->late_since, span_times(SPAN_SECOND, lane->late_count / channel->late_per_second));
        if (!wall_is_set(lane->late_since) || next.us + SPAN_SECOND.us <= now.us || lane->late_since.us > now.us) {
                lane->late_since = next = now;
                lane->late_count = 0;
        }
        lane->late_count++;
        line_put(&t->changed, lane);
        return wall_later(next, now);
}
