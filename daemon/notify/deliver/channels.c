#include "deliver/channels.h"

#include <stdlib.h>

#include "way.h"

/* ---- lines ------------------------------------------------------------------------------------------------------ */

void line_put(Line *line, Way *way)
{
        if (way->is_in[line->kind])
                return;
        way->is_in[line->kind] = true;
        way->next[line->kind] = NULL;
        if (line->last)
                line->last->next[line->kind] = way;
        else
                line->first = way;
        line->last = way;
}

Way *line_take(Line *line)
{
        Way *way = line->first;
        if (!way)
                return NULL;
        line->first = way->next[line->kind];
        if (!line->first)
                line->last = NULL;
        way->is_in[line->kind] = false;
        return way;
}

/* ---- the table -------------------------------------------------------------------------------------------------- */

static Way **slot_of(const Channels *t, Text name)
{
        size_t slot = (size_t)text_hash(name) & (t->slot_count - 1);
        while (t->slots[slot] && !text_equal(t->slots[slot]->name, name))
                slot = (slot + 1) & (t->slot_count - 1);
        return &t->slots[slot];
}

static void slots_grow(Channels *t)
{
        free(t->slots);
        t->slot_count = MAX_OF(t->slot_count * 2, (size_t)64);
        t->slots = calloc(t->slot_count, sizeof(Way *));
        must(t->slots != NULL);
        for (size_t i = 0; i < t->way_count; i++)
                *slot_of(t, t->ways[i]->name) = t->ways[i];
}

static void way_append(Channels *t, Way *way)
{
        if (t->way_count == t->way_capacity) {
                t->way_capacity = MAX_OF(t->way_capacity * 2, (size_t)32);
                t->ways = reallocarray(t->ways, t->way_capacity, sizeof(Way *));
                must(t->ways != NULL);
        }
        t->ways[t->way_count++] = way;
        if (t->way_count * 2 > t->slot_count)
                slots_grow(t);
        else
                *slot_of(t, way->name) = way;
}

/* Never removed: there are as many as the configurations have had, whatever customers write. */
static Way *way_new(Channels *t, Text name, bool is_host)
{
        Way *way = calloc(1, sizeof(*way));
        char *copy = strndup(name.data ? name.data : "", name.len);
        must(way != NULL && copy != NULL);
        *way = (Way){
                .name = { copy, name.len },
                .is_host = is_host,
                .senders = { .kind = LINE_SEND },
                .fetchers = { .kind = LINE_FETCH },
                .parked = { .kind = LINE_LEASE },
                .share = is_host ? HOST_SHARE_FIRST : SHARE_FIRST,
                .limit = HOST_OUT_MAX,
                .end = &way->first,
                .fetch_at = WALL_NEVER,
                .due_at = WALL_NEVER,
                .place = SIZE_MAX,
        };
        way_append(t, way);
        return way;
}

/* A channel that is in no file has one of its own kind, which never breaks. */
Way *host_named(Channels *t, Text name)
{
        Way *host = *slot_of(t, name);
        return host ? host : way_new(t, name, true);
}

static void partners_link(const Channels *t)
{
        const Channel *copy = t->config ? t->config->customers.channel : NULL;
        Way *customers = copy ? *slot_of(t, copy->name) : NULL,
            *staff = copy ? *slot_of(t, copy->original->name) : NULL;
        if (!customers || !staff)
                return;
        customers->partner = staff;
        customers->yields = true;
        staff->partner = customers;
}

static void lane_aim(Channels *t, Way *lane, const Channel *channel)
{
        lane->host = host_named(t, channel ? channel->target : TEXT(""));
        lane->sibling = lane->host->channels;
        lane->host->channels = lane;
        rate_configure(&lane->rate, channel ? (size_t)channel->rate_messages : 0,
                       channel ? channel->rate_window : SPAN_ZERO);
        if (!channel)
                return;
        partners_link(t);
        lane->limit = (size_t)channel->in_flight;
        lane->host->limit = MAX_OF(lane->host->limit, lane->limit);
}

Way *way_of(Channels *t, const Channel *channel)
{
        Way *lane = *slot_of(t, channel->name);
        if (lane)
                return lane;
        lane = way_new(t, channel->name, false);
        lane_aim(t, lane, channel);
        return lane;
}

Way *way_named(Channels *t, Text name)
{
        Way *lane = *slot_of(t, name);
        if (lane)
                return lane;
        lane = way_new(t, name, false);
        lane_aim(t, lane, t->config ? config_channel(t->config, name) : NULL);
        return lane;
}

void way_describe(Way *way, Text detail)
{
        free(way->detail);
        way->detail = strndup(detail.data ? detail.data : "", detail.len);
        must(way->detail != NULL);
}

Channels *channels_new(void)
{
        Channels *t = calloc(1, sizeof(*t));
        must(t != NULL && pthread_mutex_init(&t->mutex, NULL) == 0);
        t->references = 1;
        t->senders.kind = LINE_SEND;
        t->leased.kind = LINE_LEASE;
        t->changed.kind = LINE_NEWS;
        t->paced.kind = LINE_PACE;
        t->returned_end = &t->returned;
        slots_grow(t);
        return t;
}

Channels *channels_ref(Channels *t)
{
        (void)__atomic_fetch_add(&t->references, 1, __ATOMIC_RELAXED);
        return t;
}

static void deliveries_free(Delivery *list)
{
        while (list) {
                Delivery *d = list;
                list = d->next;
                (void)delivery_free(d);
        }
}

Channels *channels_unref(Channels *t)
{
        if (!t || __atomic_sub_fetch(&t->references, 1, __ATOMIC_ACQ_REL) > 0)
                return NULL;
        for (size_t i = 0; i < t->way_count; i++) {
                deliveries_free(t->ways[i]->first);
                free((char *)(uintptr_t)t->ways[i]->name.data);
                rate_configure(&t->ways[i]->rate, 0, SPAN_ZERO);
                fairness_done(&t->ways[i]->fairness);
                free(t->ways[i]->detail);
                free(t->ways[i]);
        }
        deliveries_free(t->returned);
        (void)config_unref(t->config);
        (void)pthread_mutex_destroy(&t->mutex);
        free(t->ways);
        free(t->slots);
        free(t->due);
        free(t);
        return NULL;
}

/* ---- another configuration, another time ------------------------------------------------------------------------ */

static void host_clear(Way *host)
{
        host->channels = NULL;
        while (line_take(&host->parked))
                continue;
        host->senders = (Line){ .kind = LINE_SEND };
        host->fetchers = (Line){ .kind = LINE_FETCH };
        host->load = host->out = host->waiting = 0;
        host->limit = HOST_OUT_MAX;
        host->failed_first = host->tried = NULL;
        host->is_idle = false;
}

static void lane_renew(Channels *t, Way *lane)
{
        const Channel *channel = config_channel(t->config, lane->name);
        const Way *host = lane->host;
        lane_aim(t, lane, channel);
        if (lane->host != host && host->name.len > 0)
                lane->blocked_until = lane->paused_until = WALL_NONE;
        lane->wakes |= lane->has_retries;
        lane->is_broken &= channel != NULL;
        lane->host->load += lane->load;
        lane->host->out += lane->out;
        lane->host->waiting += lane->waiting;
        lane->fetch_at = WALL_NONE;
}

void channels_aim(Channels *table, const Config *config)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        bool is_first = !t->config;
        (void)config_unref(t->config);
        t->config = config_ref(config);
        t->senders = (Line){ .kind = LINE_SEND };
        for (size_t i = 0; i < t->way_count; i++) {
                Way *way = t->ways[i];
                way->is_in[LINE_SEND] = way->is_in[LINE_FETCH] = false;
                way->partner = NULL;
                if (!is_first)
                        way->blocked_until = way->paused_until;
                if (way->is_host)
                        host_clear(way);
        }
        for (size_t i = 0; i < t->way_count; i++) /* and those hosts that come with them */
                if (!t->ways[i]->is_host)
                        lane_renew(t, t->ways[i]);
        for (size_t i = 0; i < t->way_count; i++) {
                way_schedule(t, t->ways[i]);
                if (!t->ways[i]->is_host)
                        lane_line_up(t, t->ways[i]);
        }
}

/* Times in memory that were worked out by the clock before it was set. */
void channels_shift(Channels *table, WallTime now, Span by)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        for (size_t i = 0; i < t->way_count; i++) {
                Way *way = t->ways[i];
                if (way->is_host)
                        way->blocked_until = WALL_NONE;
                else if (way->blocked_until.us > now.us && by.us < 0)
                        way->blocked_until = wall_add(way->blocked_until, by);
                way->paused_until = wall_earlier(way->paused_until, way->blocked_until);
                rate_shift(&way->rate, by);
        }
}

/* ---- what a restart has to know --------------------------------------------------------------------------------- */

Text channels_broken_host(Channels *table, Text channel)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        const Way *host = way_named(t, channel)->host;
        return host->is_broken ? host_text(host->name) : TEXT_NONE;
}

/* Its name, if the store has a row of it. */
static Text way_relieve(Channels *t, Way *way)
{
        line_put(&t->changed, way);
        bool was_kept = way->is_kept;
        way->is_kept = false;
        return was_kept ? way->name : TEXT_NONE;
}

Text channels_relief(Channels *table, Text channel, HealthNews which)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        Way *lane = way_named(t, channel);
        Text name = way_relieve(t, which == HEALTH_HOST_WORKS ? lane->host : lane);
        for (Way *other = lane->host->channels; which == HEALTH_HOST_WORKS && other && !name.data;
             other = other->sibling)
                name = way_relieve(t, other);
        return name;
}

ChannelRow channels_row(Channels *table, Text channel, bool is_host, Arena *arena)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        Way *lane = way_named(t, channel), *way = is_host ? lane->host : lane;
        way->is_kept = true;
        line_put(&t->changed, way);
        return (ChannelRow){
                .name = way->name,
                .failing_since = way->failing_since,
                .again_at = way->is_blocked ? way->paused_until : way->blocked_until, /* a login may change */
                .detail = arena_text(arena, text_from(lane->detail)),
        };
}

/* It has not worked since, as far as anybody knows: one message shows whether it does. While the process runs, the table
 * knows better than the store whether it works. */
void channels_remember(Channels *table, const ChannelRow *row)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        bool is_host = host_text(row->name).data != NULL;
        Way *way = is_host ? host_named(t, row->name) : way_named(t, row->name);
        way->is_kept = true;
        if (t->turns == 0) {
                way->is_broken = true;
                way->in_order = is_host ? 0 : IN_ORDER_MAX;
                way->blocked_until = row->again_at;
                way->failing_since = row->failing_since;
                way->has_retries = !is_host;
                way_describe(way, row->detail);
        }
}

void channels_forget_kept(Channels *table)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        for (size_t i = 0; i < t->way_count; i++)
                t->ways[i]->is_kept = false;
}

static bool is_in_file(const Config *config, const Way *way)
{
        for (size_t i = 0; way->is_host && i < config->channel_count; i++)
                if (text_equal(config->channels[i].target, way->name))
                        return true;
        return way->is_host ? config->customers.channel && text_equal(config->customers.channel->target, way->name)
                            : config_channel(config, way->name) != NULL;
}

Text channels_gone(Channels *table, const Config *config)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        for (size_t i = 0; i < t->way_count; i++) {
                Way *way = t->ways[i];
                if (!way->is_kept || is_in_file(config, way))
                        continue;
                way->is_kept = false;
                return way->name;
        }
        return TEXT_NONE;
}

/* ---- views ------------------------------------------------------------------------------------------------------ */

Text host_text(Text name)
{
        const char *slashes = memmem(name.data ? name.data : "", name.len, "://", 3);
        return slashes ? text_from_offset(name, (size_t)(slashes - name.data) + 3) : TEXT_NONE;
}

bool channels_view(Channels *table, size_t *place, Arena *arena, ChannelView *ret)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        while (*place < t->way_count && t->ways[*place]->is_host)
                (*place)++;
        if (*place == t->way_count)
                return false;
        const Way *lane = t->ways[(*place)++];
        *ret = (ChannelView){
                .name = lane->name,
                .host = host_text(lane->host->name),
                .is_used = lane->is_used,
                .host_is_broken = lane->host->is_broken,
                .is_in_trouble = lane->is_kept || lane->is_broken || lane->host->is_broken || lane->failures > 0 ||
                                 lane->witness_count > 0 || lane->has_retries || wall_is_set(lane->blocked_until),
                .waiting = lane->waiting,
                .out = lane->out,
                .failures = lane->failed,
                .failing_since = lane->failing_since,
                .fate = lane->fate,
                .was_blocking = lane->was_blocking,
                .got_page = lane->got_page,
                .detail = lane->failed > 0 || lane->has_retries || wall_is_set(lane->paused_until)
                                  ? arena_text(arena, text_from(lane->detail))
                                  : TEXT_NONE,
        };
        return true;
}
