/* sharing.c - several instances have a table each, and keep them alike: whoever changes a way tells the others. A host is
 * with one of them at a time, and only that one learns whether it works. */
#include "way.h"

typedef struct SharedField {
        size_t offset, bytes;
        bool is_learnt; /* from results, on the loop; the others change in turns only */
} SharedField;

#define OF_WAY(member) offsetof(Way, member), sizeof(((Way *)0)->member)

/* Another version may listen: new ones go to the end. */
static const SharedField FIELDS[] = {
        { OF_WAY(fetch_at) },
        { OF_WAY(wakes) },
        { OF_WAY(is_idle) },
        { OF_WAY(late_since) },
        { OF_WAY(late_count) },
        { OF_WAY(is_kept) },
        { OF_WAY(share), true },
        { OF_WAY(is_broken), true },
        { OF_WAY(failures), true },
        { OF_WAY(probes), true },
        { OF_WAY(has_several), true },
        { OF_WAY(blocked_until), true },
        { OF_WAY(is_used), true },
        { OF_WAY(is_logged), true },
        { OF_WAY(failed), true },
        { OF_WAY(failing_since), true },
        { OF_WAY(fate), true },
        { OF_WAY(is_blocked), true },
        { OF_WAY(skips_oldest), true },
        { OF_WAY(in_order), true },
        { OF_WAY(rate_count), true },
        { OF_WAY(paused_until), true },
        { OF_WAY(has_retries), true },
        { OF_WAY(was_blocking), true },
};

static int64_t field_get(const Way *way, const SharedField *f)
{
        const void *at = (const char *)way + f->offset;
        return f->bytes == sizeof(bool)  ? *(const bool *)at
               : f->bytes == sizeof(int) ? *(const int *)at
                                         : *(const int64_t *)at;
}

static void field_set(Way *way, const SharedField *f, int64_t value)
{
        void *at = (char *)way + f->offset;
        if (f->bytes == sizeof(bool))
                *(bool *)at = value != 0;
        else if (f->bytes == sizeof(int))
                *(int *)at = (int)value;
        else
                *(int64_t *)at = value;
}

static uint64_t numbers_hash(const int64_t *numbers)
{
        return text_hash((Text){ (const char *)numbers, COUNT_OF(FIELDS) * sizeof(int64_t) });
}

static void way_tell(Way *way, JsonWriter *w)
{
        int64_t numbers[COUNT_OF(FIELDS)];
        for (size_t i = 0; i < COUNT_OF(FIELDS); i++)
                numbers[i] = field_get(way, &FIELDS[i]);
        if (way->known_as == numbers_hash(numbers))
                return;
        way->known_as = numbers_hash(numbers);
        json_open(w, '{');
        json_field_text(w, way->is_host ? "host" : "channel", way->name);
        if (way->failed > 0 || way->has_retries)
                json_field_text(w, "detail", text_from(way->detail));
        if (way->failed_first)
                json_field_text(w, "failed_first", way->failed_first->name);
        if (way->tried)
                json_field_text(w, "tried", way->tried->name);
        rate_write(&way->rate, w);
        json_field_open(w, "is", '[');
        for (size_t i = 0; i < COUNT_OF(FIELDS); i++)
                json_put_integer(w, numbers[i]);
        json_close(w, ']');
        json_close(w, '}');
}

void channels_tell(Channels *table, JsonWriter *w)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        for (Way *way; (way = line_take(&t->changed));)
                way_tell(way, w);
}

void channels_tell_again(Channels *table)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        for (size_t i = 0; i < t->way_count; i++)
                if (!t->ways[i]->is_host && t->ways[i]->fetch_at.us != WALL_NEVER.us) {
                        t->ways[i]->known_as = 0;
                        line_put(&t->changed, t->ways[i]);
                }
}

/* By another configuration it may lead to another host. */
static const Way *lane_meant(Channels *t, const Way *host, const JsonValue *name)
{
        const Way *lane = json_text(name).data ? way_named(t, json_text(name)) : NULL;
        return lane && lane->host == host ? lane : NULL;
}

static void way_hear(Channels *t, const JsonValue *said)
{
        const Text host = json_text(json_get(said, TEXT("host"))), detail = json_text(json_get(said, TEXT("detail")));
        Way *way = host.data ? host_named(t, host) : way_named(t, json_text(json_get(said, TEXT("channel"))));
        const bool knows_better = (way->is_host ? way : way->host)->is_here, was_broken = way->is_broken;
        int64_t numbers[COUNT_OF(FIELDS)] = { 0 };
        JsonWalk walk = json_walk(json_get(said, TEXT("is")));
        for (size_t i = 0; i < COUNT_OF(FIELDS) && json_next(&walk); i++)
                if (json_integer(walk.value, &numbers[i]) && !(knows_better && FIELDS[i].is_learnt))
                        field_set(way, &FIELDS[i], numbers[i]);
        way->known_as = numbers_hash(numbers);
        rate_read(&way->rate, said);
        way->tried = lane_meant(t, way, json_get(said, TEXT("tried")));
        if (!knows_better)
                way->failed_first = lane_meant(t, way, json_get(said, TEXT("failed_first")));
        if (!knows_better && detail.data)
                way_describe(way, detail);
        for (Way *lane = way->channels; lane && way->is_broken != was_broken; lane = lane->sibling)
                way_schedule(t, lane);
        way_schedule(t, way);
}

void channels_hear(Channels *table, const JsonValue *ways)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        for (JsonWalk walk = json_walk(ways); json_next(&walk);)
                way_hear(t, walk.value);
}

/* The customers' messages leave from the instance that has the staff's, which can then keep the limits for both. */
Text channels_host(Channels *table, Text channel)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        const Channel *copy = t->config ? t->config->customers.channel : NULL;
        return way_named(t, copy && text_equal(copy->name, channel) ? copy->original->name : channel)->host->name;
}

static void lease_apply(Channels *t, Text name, bool is_here)
{
        Way *host = host_named(t, name);
        host->is_here |= is_here;
        host->is_elsewhere |= !is_here;
        line_put(&t->leased, host);
}

void channels_lease(Channels *table, const HostLease *leases, size_t count)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        t->is_shared = true;
        for (Way *host = t->leased.first; host; host = host->next[LINE_LEASE])
                host->is_here = host->is_elsewhere = false;
        const Channel *copy = t->config ? t->config->customers.channel : NULL;
        for (size_t i = 0; i < count; i++) {
                lease_apply(t, leases[i].host, leases[i].is_here);
                if (copy && text_equal(leases[i].host, copy->original->target))
                        lease_apply(t, copy->target, leases[i].is_here);
        }
        Line all = t->leased;
        t->leased = (Line){ .kind = LINE_LEASE };
        for (Way *host; (host = line_take(&all));) {
                if (host->is_here || host->is_elsewhere)
                        line_put(&t->leased, host);
                for (Way *lane; !host->is_elsewhere && (lane = line_take(&host->parked));)
                        way_schedule(t, lane);
                way_schedule(t, host);
        }
}
