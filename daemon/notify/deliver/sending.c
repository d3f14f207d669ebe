/* sending.c - deliveries on their way over the loop: a queue for each channel, and how many of each may be out. */
#include "way.h"

enum {
        CONGESTED = SHARE_OF_SEVERAL / 2, /* messages that wait for one channel */
        BACKLOG_KEPT = 4,                 /* of a recipient who would hold up the others; the rest is deferred */
};

/* The pause between two messages in one conversation; zero: none. */
static Span pace_of(const Channel *channel)
{
        const ChannelDriver *driver = channel->driver;
        bool is_group = driver->group_pace_ms > 0 && text_starts(channel->to, TEXT("-"));
        return (Span){ channel->is_unpaced ? 0 : INT64_C(1000) * (is_group ? driver->group_pace_ms : driver->pace_ms) };
}

static bool has_fairness(const Channel *channel)
{
        return channel->person_count > 1 || pace_of(channel).us > 0;
}

static uint64_t conversation_of(const Delivery *d)
{
        const Channel *channel = d->about->channel;
        bool is_direct_message = channel->driver->lookup && !channel->to.data;
        return text_hash(pace_of(channel).us > 0 && !is_direct_message ? channel->name : d->recipient);
}

Responsiveness lane_responsiveness(const Channels *t, const Way *lane, const Delivery *d)
{
        return fairness_state(&lane->fairness, conversation_of(d), t->now);
}

/* Until it works again one at a time shows whether it does. */
static bool has_place(const Way *way)
{
        const Way *staff = way->yields ? way->partner : way;
        if (way->partner && (way->out + way->partner->out >= staff->limit || (way->yields && staff->first)))
                return false;
        return way->out < (way->is_broken || way->in_order > 0 ? 1 : way->limit);
}

static void lane_offer(Channels *t, Way *lane)
{
        t->visits++;
        if (lane->first && has_place(lane) && !lane->is_reserving)
                line_put(&lane->host->senders, lane);
        if (lane->host->senders.first && has_place(lane->host))
                line_put(&t->senders, lane->host);
}

void lane_line_up(Channels *t, Way *lane)
{
        lane_offer(t, lane);
        if (lane->partner)
                lane_offer(t, lane->partner);
}

/* From now on it is out, also if it is not sent. */
static void delivery_leaves(Channels *t, Way *lane, Delivery *d)
{
        d->next = NULL;
        lane->waiting--;
        lane->host->waiting--;
        t->waiting--;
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

static void lane_await_pace(Channels *t, Way *lane, MonoTime until)
{
        if (!t->paced.first || mono_before(until, t->paced_until))
                t->paced_until = until;
        line_put(&t->paced, lane);
}

/* Of the recipients who may have a slot, the fastest one's oldest message; or NULL. */
static Delivery **lane_choose(Channels *t, Way *lane)
{
        Delivery **best = NULL;
        int64_t best_rank = INT64_MAX;
        const Delivery *previous = NULL;
        for (Delivery **at = &lane->first; *at && best_rank > 0; at = &(*at)->next) {
                if (previous && previous->conversation == (*at)->conversation)
                        continue;
                previous = *at;
                SlotOffer offer = fairness_offer(&lane->fairness, (*at)->conversation, lane->out, lane->limit, t->now);
                if (offer.paced_until.us > 0)
                        lane_await_pace(t, lane, offer.paced_until);
                if (offer.is_allowed && offer.rank < best_rank) {
                        best = at;
                        best_rank = offer.rank;
                }
        }
        return best;
}

static Delivery *lane_send(Channels *t, Way *lane)
{
        Delivery **at = lane_choose(t, lane);
        lane->is_reserving = !at;
        if (!at)
                return NULL;
        Delivery *d = lane_take(t, lane, at);
        if (has_fairness(d->about->channel))
                fairness_acquire(&lane->fairness, d->conversation, pace_of(d->about->channel), t->now);
        d->has_slot = true;
        lane->out++;
        lane->host->out++;
        return d;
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
        d->conversation = conversation_of(d);
        d->queued_at = t->seconds;
        *lane->end = d;
        lane->end = &d->next;
        lane->is_reserving = false;
        lane->waiting++;
        lane->host->waiting++;
        t->waiting++;
}

/* One recipient's backlog must not fill the channel's queue: the others would wait behind it in the database. */
static bool is_excess(const Channels *t, const Way *lane, const Delivery *d)
{
        Responsiveness state = lane_responsiveness(t, lane, d);
        if (state == RESPONSIVENESS_FAST || (state == RESPONSIVENESS_SLOW && lane->waiting < CONGESTED))
                return false;
        size_t backlog = 0;
        for (const Delivery *other = lane->first; other && backlog < BACKLOG_KEPT; other = other->next)
                backlog += text_equal(other->recipient, d->recipient);
        return backlog == BACKLOG_KEPT;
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
                Delivery **at = lane->end;
                d->is_deferred = !is_tried && is_excess(t, lane, d);
                lane_append(t, lane, d);
                if (is_tried)
                        lane_return(t, lane);
                else if (d->is_deferred)
                        delivery_return(t, lane_take(t, lane, at));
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
        Delivery *d = lane->first && has_place(lane) ? lane_send(t, lane) : NULL;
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

void channels_advance(Channels *table, MonoTime now)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        t->now = now;
        for (Way *lane; !mono_before(now, t->paced_until) && (lane = line_take(&t->paced));) {
                lane->is_reserving = false;
                lane_line_up(t, lane);
        }
}

MonoTime channels_paced_until(Channels *table)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        return t->paced.first ? t->paced_until : (MonoTime){ 0 };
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
        t->out--;
        t->out_bytes -= d->bytes;
        if (!d->has_slot && lane->partner) /* it may have waited for this one */
                lane_offer(t, lane->partner);
        if (!d->has_slot)
                return;
        must(lane->out > 0 && lane->host->out > 0);
        if (has_fairness(d->about->channel))
                fairness_release(&lane->fairness, d->conversation, &d->fate, lane->first != NULL, t->now);
        lane->is_reserving = false;
        lane->out--;
        lane->host->out--;
        lane_line_up(t, lane);
}

ChannelsLoad channels_load(Channels *table)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        return (ChannelsLoad){ t->waiting + t->out, t->out, t->waiting, t->visits };
}
