/* sending.c - deliveries on their way over the loop: a queue for each channel, and how many of each may be out. */
#include "way.h"

/* Until it works again one at a time shows whether it does. */
static bool has_place(const Way *way)
{
        return way->out < (way->is_broken || way->in_order > 0 ? 1 : way->limit);
}

void lane_line_up(Channels *t, Way *lane)
{
        t->visits++;
        if (lane->first && has_place(lane) && !lane->is_reserving)
                line_put(&lane->host->senders, lane);
        if (lane->host->senders.first && has_place(lane->host))
                line_put(&t->senders, lane->host);
}

/* From now on it is out, also if it is not sent. */
static void delivery_leaves(Channels *t, Way *lane, Delivery *d)
{
        d->next = NULL;
        lane->waiting--;
        lane->host->waiting--;
        t->waiting--;
        fairness_acquire(&lane->fairness, d->recipient);
        lane->out++;
        lane->host->out++;
        t->out++;
        t->out_bytes += d->bytes;
}

static Delivery *lane_take(Channels *t, Way *lane, Delivery **at)
{
        Delivery *d = *at;
        *at = d->next;
        if (!*at)
                lane->end = at;
        delivery_leaves(t, lane, d);
        return d;
}

/* The oldest message whose recipient may have one of the free slots, or NULL. */
static Delivery *lane_take_fairly(Channels *t, Way *lane)
{
        for (Delivery **at = &lane->first; *at; at = &(*at)->next)
                if ((*at)->about->channel->person_count <= 1 ||
                    fairness_allows(&lane->fairness, (*at)->recipient, lane->limit - lane->out))
                        return lane_take(t, lane, at);
        lane->is_reserving = true;
        return NULL;
}

static void delivery_return(Channels *t, Delivery *d)
{
        *t->returned_end = d;
        t->returned_end = &d->next;
}

void lane_return(Channels *t, Way *lane)
{
        while (lane->first)
                delivery_return(t, lane_take(t, lane, &lane->first));
}

static void lane_append(Channels *t, Way *lane, Delivery *d)
{
        d->next = NULL;
        d->queued_at = t->seconds;
        *lane->end = d;
        lane->end = &d->next;
        lane->is_reserving = false;
        lane->waiting++;
        lane->host->waiting++;
        t->waiting++;
}

/* What was handed out before its channel broke goes back, but for one. */
void channels_add(Channels *table, Delivery *list)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        while (list) {
                Delivery *d = list;
                list = d->next;
                Way *lane = way_of(t, d->about->channel);
                bool is_tried = (lane->is_broken && lane->out + lane->waiting > 0) ||
                                (lane->host->is_broken && lane->host->out + lane->host->waiting > 0);
                lane_append(t, lane, d);
                if (is_tried)
                        lane_return(t, lane);
                lane_line_up(t, lane);
        }
}

void channels_return(Channels *table, Delivery *d)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        Way *lane = way_of(t, d->about->channel);
        lane_append(t, lane, d);
        lane_return(t, lane);
}

static Delivery *host_send(Channels *t, Way *host)
{
        Way *lane = has_place(host) ? line_take(&host->senders) : NULL;
        if (!lane)
                return NULL;
        Delivery *d = lane->first && has_place(lane) ? lane_take_fairly(t, lane) : NULL;
        lane_line_up(t, lane);
        return d;
}

Delivery *channels_send(Channels *table, size_t bytes_max)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        Delivery *d = NULL;
        Way *host;
        while (!d && t->out_bytes < bytes_max && (host = line_take(&t->senders)))
                d = host_send(t, host);
        return d;
}

Delivery *channels_returned(Channels *table)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        Delivery *list = t->returned;
        t->returned = NULL;
        t->returned_end = &t->returned;
        return list;
}

/* The first are the oldest. */
void channels_age(Channels *table, int seconds_max)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        t->seconds++;
        for (size_t i = 0; i < t->way_count && t->waiting > 0; i++)
                while (t->ways[i]->first && t->seconds - t->ways[i]->first->queued_at > (unsigned)seconds_max)
                        delivery_return(t, lane_take(t, t->ways[i], &t->ways[i]->first));
}

static void lane_withdraw(Channels *t, Way *lane, OutboxTest test, const void *userdata, Delivery ***end)
{
        Delivery **at = &lane->first;
        while (*at) {
                Delivery *d = *at;
                if (!test(userdata, d)) {
                        at = &d->next;
                        continue;
                }
                *at = d->next;
                delivery_leaves(t, lane, d);
                **end = d;
                *end = &d->next;
        }
        lane->end = at;
}

Delivery *channels_withdraw(Channels *table, OutboxTest test, const void *userdata)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        Delivery *list = NULL, **end = &list;
        for (size_t i = 0; i < t->way_count && t->waiting > 0; i++)
                if (t->ways[i]->first)
                        lane_withdraw(t, t->ways[i], test, userdata, &end);
        return list;
}

void channels_settle(Channels *table, Delivery *delivery)
{
        CLEANUP(delivery_freep) Delivery *d = delivery; /* when others have the table again */
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        Way *lane = way_of(t, d->about->channel);
        must(lane->out > 0 && lane->host->out > 0);
        fairness_release(&lane->fairness, d->recipient, d->fate.kind == FATE_ACCEPTED && lane->first);
        lane->is_reserving = false;
        lane->out--;
        lane->host->out--;
        t->out--;
        t->out_bytes -= d->bytes;
        lane_line_up(t, lane);
}

ChannelsLoad channels_load(Channels *table)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        return (ChannelsLoad){ t->waiting + t->out, t->out, t->waiting, t->visits };
}
