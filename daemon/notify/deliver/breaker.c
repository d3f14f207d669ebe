/* breaker.c - what results say of a channel and of its host: see channels.h. */
#include "case/retry.h"
#include "way.h"

enum {
        FAILURES_MIN = 2,
        FAILURES_MAX = 8,
        HOST_FAILURES_MAX = 4,
        RECIPIENT_NOTICES_MAX = 2, /* with more failing recipients, operators get one notice about the channel */
        OLDEST_PROBES_MAX = 4,
        TIMEOUT_SECONDS_MAX = 120, /* to which a default timeout grows */
        LOGGED_MAX = 2, /* failures of a channel */
};

/* A try that fails makes the next one later; what was on its way when it broke does not. */
static void way_block(Way *way, const Delivery *d, WallTime now)
{
        bool was_probe = way->blocked_until.us <= now.us;
        if (!way->is_broken || (!was_probe && way->probes > 0))
                return;
        Span pause = retry_delay(++way->probes, SPAN_ZERO, delivery_chance(d));
        way->blocked_until = wall_add(now, (Span){ MIN_OF(pause.us, SPAN_MINUTE.us) });
}

static void way_work(Way *way)
{
        way->share = way->is_broken ? SHARE_AFTER_OUTAGE : way->share + (way->share < SHARE_MAX);
        way->is_broken = way->is_blocked = way->has_several = false;
        way->failures = way->probes = 0;
        way->failed_first = NULL;
        way->blocked_until = way->paused_until;
}

/* ---- channels --------------------------------------------------------------------------------------------------- */

/* The receiver's wish counts for everything that goes there, not only for the message that it answered. */
static void lane_failed(Channels *t, Way *lane, const Delivery *d, WallTime now)
{
        int allowed = MAX_OF((int)FAILURES_MIN, MIN_OF((int)lane->limit, (int)FAILURES_MAX));
        lane->is_blocked = d->fate.is_blocking;
        if (!lane->is_broken && (++lane->failures >= allowed || lane->is_blocked)) {
                lane->is_broken = true;
                lane_return(t, lane);
        }
        way_block(lane, d, now);
        if (d->fate.retry_after.us > 0)
                lane->blocked_until = wall_later(lane->blocked_until, wall_add(now, d->fate.retry_after));
        if (d->fate.retry_after.us > 0 && !d->about->channel->is_smtp) { /* there, we chose the pause */
                lane->paused_until = wall_later(lane->paused_until, wall_add(now, d->fate.retry_after));
                lane_return(t, lane);
        }
        if (!lane->is_blocked)
                return;
        lane->in_order = IN_ORDER_MAX;
        /* The oldest message may itself be the cause. Another one is tried right after it, when it is least likely to
         * overtake. */
        lane->skips_oldest = lane->probes % OLDEST_PROBES_MAX == 0 && d->fate.retry_after.us == 0;
        if (lane->skips_oldest)
                lane->blocked_until = now;
}

static bool is_witness(const Way *lane, Text recipient)
{
        for (size_t i = 0; i < lane->witness_count; i++)
                if (lane->witnesses[i] == text_hash(recipient))
                        return true;
        return false;
}

static void witness_add(Way *lane, Text recipient)
{
        if (lane->witness_count < WITNESSES_MAX && !is_witness(lane, recipient))
                lane->witnesses[lane->witness_count++] = text_hash(recipient);
}

/* Settles whom an ambiguous failure concerns, so that one recipient never holds up the others. An error from the
 * receiver itself never opens the breaker of a channel that several use; a timeout or a gateway's error does once many
 * recipients have had one, unless it is only another timeout of a stalled recipient. The fate stays ambiguous only if
 * it is not to count against the channel. */
static void failure_attribute(const Channels *t, Way *lane, Delivery *d)
{
        Fate *fate = &d->fate;
        size_t people = d->about->channel->person_count;
        if (!fate->is_ambiguous)
                return;
        if (d->attempts == 0)
                witness_add(lane, d->recipient);
        bool is_widespread = lane->is_broken || lane->host->is_broken ||
                             (lane->witness_count >= MIN_OF(people, (size_t)WITNESSES_MAX) &&
                              lane_responsiveness(t, lane, d) != RESPONSIVENESS_STALLED);
        if ((people == 1 && !fate->is_rejection) || (fate->is_of_host && is_widespread)) {
                fate->is_ambiguous = false;
                return;
        }
        fate->is_of_host = false;
        fate->is_of_target = people <= 1 || lane->witness_count > RECIPIENT_NOTICES_MAX;
}

static void lane_accepted(Way *lane, WallTime now)
{
        bool has_backlog = lane->is_broken || lane->wakes || lane->load > 0 || lane->fetch_at.us <= now.us;
        lane->in_order = has_backlog ? MAX_OF(lane->in_order - 1, 0) : 0;
        lane->accepted_at = now;
        lane->witness_count = 0;
        lane->skips_oldest = false;
        lane->has_retries &= !lane->is_broken; /* all are woken now */
        if (lane->paused_until.us <= now.us)
                lane->paused_until = WALL_NONE;
        way_work(lane);
}

/* It has waited for its place longer than it should: what is with the receiver, and as many again, is enough. */
static void lane_overfull(Way *lane, const Channel *channel)
{
        Way *way = lane->host->out >= lane->host->limit ? lane->host : lane;
        way->share = MAX_OF(way->limit * 2, channel->person_count > 1 ? (size_t)SHARE_OF_SEVERAL : 0);
}

static void lane_deferred(Way *lane, WallTime now)
{
        if (!lane->has_retries && lane->failed == 0) {
                lane->fate = FATE_UNTRIED;
                lane->was_blocking = false;
                lane->failing_since = now;
                way_describe(lane, TEXT("more notifications are queued for a recipient than the receiver accepts"));
        }
        lane->has_retries = true;
}

/* Attempts that time out together had the same timeout, so they double it only once. */
static void lane_extend_timeout(Way *lane, const Delivery *d)
{
        const int64_t doubled = MIN_OF(2 * d->timeout.us, span_times(SPAN_SECOND, TIMEOUT_SECONDS_MAX).us);
        lane->timeout.us = MAX_OF(lane->timeout.us, doubled);
}

static void lane_learn(Channels *t, Way *lane, const Delivery *d, WallTime now)
{
        if (d->fate.has_timed_out)
                lane_extend_timeout(lane, d);
        if (lane->rate.capacity > 0 && (d->fate.kind == FATE_ACCEPTED || d->fate.is_unknown)) {
                rate_record(&lane->rate, now);
                lane->rate_count++;
        }
        if (d->fate.kind == FATE_ACCEPTED)
                lane_accepted(lane, now);
        else if (d->is_deferred)
                lane_deferred(lane, now);
        else if (d->fate.kind == FATE_UNTRIED)
                lane_overfull(lane, d->about->channel);
        else if (d->fate.kind == FATE_TEMPORARY && d->fate.is_of_target && !d->fate.is_ambiguous)
                lane_failed(t, lane, d, now);
        else if (d->fate.kind == FATE_TEMPORARY && d->fate.code > 0 && lane->is_broken)
                way_work(lane); /* the receiver is back, and the probe failed for a reason of its own */
}

/* ---- hosts ------------------------------------------------------------------------------------------------------ */

/* A request that hangs may concern one person's channel only. */
static bool host_hangs(const Config *config, Way *host, const Way *lane)
{
        size_t channels = 0;
        for (size_t i = 0; config && i < config->channel_count && channels < WITNESSES_MAX; i++)
                channels += text_equal(config->channels[i].target, host->name);
        witness_add(host, lane->name);
        return host->witness_count >= channels;
}

static void host_failed(Channels *t, Way *host, const Way *lane, const Delivery *d, bool is_hanging, WallTime now)
{
        bool was_broken = host->is_broken, is_outage = !is_hanging || host_hangs(t->config, host, lane);
        if (host->failures++ == 0) {
                host->failed_first = lane;
                host->failing_since = now;
        }
        host->has_several |= lane != host->failed_first;
        host->is_broken |= is_outage && host->has_several && host->failures >= HOST_FAILURES_MAX;
        way_block(host, d, now);
        if (was_broken || !host->is_broken)
                return;
        for (Way *other = host->channels; other; other = other->sibling)
                lane_return(t, other);
        host_schedule_all(t, host);
}

static void host_works(Channels *t, Way *host)
{
        bool was_broken = host->is_broken;
        host->witness_count = 0;
        way_work(host);
        if (!was_broken)
                return;
        for (Way *lane = host->channels; lane; lane = lane->sibling) {
                lane->is_broken = true; /* so that none of them begins with many */
                way_work(lane);
        }
        host_schedule_all(t, host);
}

/* ---- the log ---------------------------------------------------------------------------------------------------- */

/* Of a receiver that does not work the first failures, and that it works again. */
static void lane_note(Way *lane, const Delivery *d, bool host_was_broken, WallTime now, ChannelNews *ret)
{
        bool may_be_channel = d->fate.is_of_target || d->fate.is_ambiguous;
        bool is_known = lane->failed >= LOGGED_MAX && d->fate.kind == FATE_TEMPORARY && may_be_channel;
        ret->is_failure = !is_known && !(host_was_broken && d->fate.is_of_host);
        lane->is_logged |= ret->is_failure;
        if (!may_be_channel && d->fate.kind != FATE_TEMPORARY)
                return;
        if (lane->failed == 0)
                lane->failing_since = now;
        lane->failed += may_be_channel;
        lane->has_retries |= d->fate.kind == FATE_TEMPORARY;
        lane->fate = d->fate.kind;
        lane->was_blocking = d->fate.is_blocking;
        way_describe(lane, text_from(d->fate.detail));
}

static void works_note(Way *lane, HealthNews works, int64_t host_failures, ChannelNews *ret)
{
        if (works == HEALTH_HOST_WORKS && host_failures > 0)
                *ret = (ChannelNews){ .works = HEALTH_HOST_WORKS, .failures = host_failures, .host = lane->host->name };
        for (Way *other = lane->host->channels; works == HEALTH_HOST_WORKS && other; other = other->sibling)
                other->is_logged = false;
}

static void accepted_note(Way *lane, ChannelNews *ret)
{
        if (lane->is_logged && lane->failed >= LOGGED_MAX)
                *ret = (ChannelNews){ .works = HEALTH_CHANNEL_WORKS, .failures = lane->failed };
        lane->failed = 0;
        lane->is_logged = false;

        /* The copy for customers has the same server. Failures that go on show in its queue. */
        if (lane->partner && lane->partner->yields && lane->partner->fate == FATE_TEMPORARY)
                lane->partner->failed = 0;
}

/* ----------------------------------------------------------------------------------------------------------------- */

/* There is room for some of those that wait for it. */
static void host_go_on(Channels *t, Way *host)
{
        Way *lane;
        for (size_t room = way_room(host); room > 0 && (lane = line_take(&host->fetchers)); room--)
                way_schedule(t, lane);
}

static HealthNews health_news(const Way *lane, bool was_broken, bool host_was_broken)
{
        if (lane->host->is_broken != host_was_broken)
                return host_was_broken ? HEALTH_HOST_WORKS : HEALTH_HOST_BREAKS;
        if (lane->is_broken == was_broken || host_was_broken)
                return HEALTH_SAME;
        return was_broken ? HEALTH_CHANNEL_WORKS : HEALTH_CHANNEL_BREAKS;
}

static void way_learn(Channels *t, Way *lane, Delivery *d, WallTime now, ChannelNews *ret)
{
        Way *host = lane->host;
        bool lane_was_broken = lane->is_broken, host_was_broken = host->is_broken;
        bool has_answered = d->fate.kind == FATE_ACCEPTED || d->fate.code > 0; /* yes or no */
        int64_t host_failures = host->failures;
        lane->load -= lane->load > 0;
        host->load -= host->load > 0;
        bool is_hanging = d->fate.is_ambiguous && (d->fate.code == 0 || d->fate.code == 504);
        if (d->fate.kind == FATE_ACCEPTED && lane->witness_count > 1 && is_witness(lane, d->recipient))
                d->fate.shared_since = lane->failing_since;
        failure_attribute(t, lane, d);
        lane_learn(t, lane, d, now);
        if (d->fate.is_of_host && host->name.len > 0)
                host_failed(t, host, lane, d, is_hanging, now);
        else if (has_answered)
                host_works(t, host);
        d->fate.health = health_news(lane, lane_was_broken, host_was_broken);
        if (lane->has_retries && d->fate.kind == FATE_ACCEPTED && d->attempts > 0 && d->fate.health == HEALTH_SAME &&
            wall_since(now, lane->retries_woken_at).us >= SPAN_MINUTE.us) {
                d->fate.health = HEALTH_CHANNEL_WORKS; /* a retry has succeeded: the others need not wait any longer */
                lane->has_retries = false;
                lane->retries_woken_at = now;
        }
        if (d->fate.kind == FATE_UNTRIED || d->fate.kind == FATE_WITHDRAWN)
                return;
        lane->is_used = true;
        lane->got_page = d->fate.kind == FATE_ACCEPTED ? d->fate.is_page : lane->got_page;
        works_note(lane, d->fate.health, host_failures, ret);
        if (d->fate.kind == FATE_ACCEPTED)
                accepted_note(lane, ret);
        else if (!is_for_customer(d->message) || d->fate.blame == BLAME_UNKNOWN) /* else: outbox/customer_health.h */
                lane_note(lane, d, host_was_broken, now, ret);
}

void channels_learn(Channels *table, Delivery *d, WallTime now, ChannelNews *ret)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        *ret = (ChannelNews){ .works = HEALTH_SAME };
        Way *lane = way_of(t, d->about->channel);
        way_learn(t, lane, d, now, ret);
        host_go_on(t, lane->host);
        way_schedule(t, lane);
        way_schedule(t, lane->host);
}

void channels_note_test(Channels *table, const Delivery *accepted)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        Way *lane = way_of(t, accepted->about->channel);
        lane->got_page = accepted->fate.is_page;
        lane->is_used = true;
        lane->failed = lane->fate == FATE_TEMPORARY ? lane->failed : 0; /* what waits is tried next */
}

bool channels_is_blocked(Channels *table, Text channel)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        return way_named(t, channel)->is_blocked;
}

WallTime channels_accepted_at(Channels *table, Text channel)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        return way_named(t, channel)->accepted_at;
}

Span channels_timeout(Channels *table, const Channel *channel)
{
        if (channel->states_timeout)
                return channel->timeout;

        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        return (Span){ MAX_OF(channel->timeout.us, way_of(t, channel)->timeout.us) };
}

void channels_probe_now(Channels *table, Text channel)
{
        CLEANUP(channels_unlock) Channels *t = channels_lock(table);
        Way *lane = way_named(t, channel);
        lane->blocked_until = lane->paused_until = lane->host->blocked_until = WALL_NONE;
        if (lane->has_retries)
                lane_wake(t, lane, WALL_NONE);
        way_schedule(t, lane);
        way_schedule(t, lane->host);
}
