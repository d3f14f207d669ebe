/* membership.c - one of several that share a store. They decide in turn, so a decision needs no lease; what leaves does.
 *
 *     starts --its first turn--> has a row --not renewed in time: another's turn removes it--> has none
 *                                    ^-------------------- its next turn ------------------------'
 *
 * A duty is its own as long as the row is there. So is a host, from the turn that hands out a message for it to the one
 * that stores the last result: whoever decides an alert finds the host free, unless there is much to do. That lease
 * changes hands twice an alert, so it has no row: it stands in the news that the turn writes anyway. */
#include <openssl/rand.h>
#include <stdlib.h>

#include "instance.h"
#include "store/instances.h"

enum {
        RENEWALS = 5,            /* in the time of a lease; in the last such part of one nothing is begun any more */
        UNREACHABLE_MINUTES = 10 /* for which it leaves a host to others */
};

Cluster *cluster_new(Session *session, ClusterListener listener, Text name, int64_t seat, Span lease)
{
        Cluster *me = calloc(1, sizeof(*me));
        uint64_t id;
        must(me != NULL && RAND_bytes((uint8_t *)&id, sizeof(id)) == 1);
        *me = (Cluster){ session, session_store(session), session_channels(session), listener, arena_new(4096) };
        me->row =
                (InstanceRow){ (int64_t)(id >> 12) + 1, seat, arena_text(me->memory, name), TEXT(CLOSEDLOOP_VERSION) };
        me->lease = lease;
        me->has_gap = true;
        me->scratch = arena_new(16 * 1024);
        return me;
}

Cluster *cluster_free(Cluster *me)
{
        if (!me)
                return NULL;
        for (size_t i = 0; i < me->peers_known; i++)
                (void)arena_free(me->peers[i].memory);
        number_set_done(&me->elsewhere);
        number_set_done(&me->late);
        (void)batch_free(me->for_loop);
        (void)arena_free(me->row_memory);
        (void)arena_free(me->member_memory);
        (void)arena_free(me->scratch);
        (void)arena_free(me->memory);
        free(me);
        return NULL;
}

/* ---- who is there ----------------------------------------------------------------------------------------------- */

static const InstanceRow *member_find(const Cluster *me, int64_t id)
{
        for (size_t i = 0; i < me->member_count; i++)
                if (me->members[i].id == id)
                        return &me->members[i];
        return NULL;
}

/* Others may have sent what it has. */
static void membership_lose(Cluster *me)
{
        me->is_member = false;
        me->recalls = true;
        me->stale |= STALE_WORK | STALE_HEALTH;
        for (size_t i = 0; i < me->claim_count; i++)
                number_set_add(&me->late, me->claims[i].row);
}

int members_load(Cluster *me)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(4096);
        InstanceRow *members;
        LeaseRow *leases;
        int count = store_instances(me->store, arena, &members);
        int lease_count = count < 0 ? count : store_leases(me->store, arena, &leases);
        if (lease_count < 0)
                return lease_count;
        (void)arena_free(me->member_memory);
        me->member_memory = steal(arena);
        me->members = members;
        me->member_count = (size_t)count;
        me->duties = me->duties_taken = 0;
        for (int i = 0; i < lease_count; i++)
                for (Duty duty = 0; duty < DUTY_MAX; duty++) {
                        unsigned bit = text_is(leases[i].name, duty_text(duty)) ? 1U << duty : 0;
                        me->duties_taken |= bit;
                        me->duties |= leases[i].instance == me->row.id ? bit : 0;
                }
        if (me->is_member && !member_find(me, me->row.id))
                membership_lose(me);
        return 0;
}

void peer_note(Cluster *me, int64_t id, const JsonValue *news, Arena *memory)
{
        size_t i = 0;
        while (i < me->peers_known && me->peers[i].id != id)
                i++;
        if (i < me->peers_known)
                (void)arena_free(me->peers[i].memory);
        else
                me->peers = arena_grow(me->memory, me->peers, me->peers_known++, &me->peer_capacity, sizeof(Peer));
        me->peers[i] = (Peer){ id, arena_ref(memory), news };
}

static void peers_sort(Cluster *me)
{
        me->peer_count = 0;
        for (size_t i = 0; i < me->peers_known; i++) {
                const Peer peer = me->peers[i];
                if (!member_find(me, peer.id))
                        continue;
                me->peers[i] = me->peers[me->peer_count];
                me->peers[me->peer_count++] = peer;
        }
}

bool cluster_is_behind(const Txn *tx)
{
        const Cluster *me = tx->writer->cluster;
        for (size_t i = 0; me && i < me->peer_count; i++)
                if (json_is_true(json_get(me->peers[i].news, TEXT("behind"))))
                        return true;
        return tx->batch->is_behind;
}

/* ---- who sends what --------------------------------------------------------------------------------------------- */

bool cluster_is_in_flight(const Cluster *me, int64_t row)
{
        return me && number_set_has(&me->elsewhere, row);
}

bool cluster_others_send(const Cluster *me)
{
        return me && me->elsewhere.count > 0;
}

bool cluster_is_late(const Cluster *me, int64_t row)
{
        return me && number_set_has(&me->late, row);
}

static bool another_may_reach(const Cluster *me, Text host)
{
        for (size_t i = 0; i < me->peer_count; i++) {
                bool may = !json_is_true(json_get(me->peers[i].news, TEXT("stopping")));
                for (JsonWalk walk = json_walk(json_get(me->peers[i].news, TEXT("unreachable"))); json_next(&walk);)
                        may &= !text_equal(json_text(walk.value), host);
                if (may)
                        return true;
        }
        return false;
}

/* Runs of numbers: the first, and how many. */
static void runs_read(const JsonValue *runs, NumberSet *set)
{
        for (JsonWalk walk = json_walk(runs); json_next(&walk);)
                for (int64_t first = news_number(json_at(walk.value, 0)), n = news_number(json_at(walk.value, 1));
                     n-- > 0;)
                        number_set_add(set, first + n);
}

void leases_follow(Cluster *me)
{
        peers_sort(me);
        size_t count = 0, most = me->claim_count + me->unreachable_count;
        for (size_t i = 0; i < me->peer_count; i++)
                most += json_count(json_get(me->peers[i].news, TEXT("hosts")));
        const ArenaMark start = arena_mark(me->scratch);
        HostLease *leases = arena_array(me->scratch, HostLease, most);
        for (size_t i = 0; i < me->claim_count; i++)
                if (i == 0 || me->claims[i].host.data != me->claims[i - 1].host.data)
                        leases[count++] = (HostLease){ me->claims[i].host, .is_here = true };
        for (size_t i = 0; i < me->unreachable_count; i++)
                if (another_may_reach(me, me->unreachable[i].host))
                        leases[count++] = (HostLease){ me->unreachable[i].host };
        if (me->elsewhere.count > 0)
                number_set_clear(&me->elsewhere);
        for (size_t i = 0; i < me->peer_count; i++) {
                for (JsonWalk walk = json_walk(json_get(me->peers[i].news, TEXT("hosts"))); json_next(&walk);)
                        leases[count++] = (HostLease){ json_text(walk.value) };
                runs_read(json_get(me->peers[i].news, TEXT("out")), &me->elsewhere);
        }
        channels_lease(me->channels, leases, count);
        arena_rewind(me->scratch, start);
}

/* It may be this machine's network: others are to try, until it has failed them, too. */
static void reach_learn(Txn *tx, const Delivery *sent)
{
        Cluster *me = tx->writer->cluster;
        if (!sent->fate.is_of_host && (me->unreachable_count == 0 || sent->fate.kind != FATE_ACCEPTED))
                return;
        const Text host = channels_host(tx->channels, sent->channel);
        for (size_t i = 0; i < me->unreachable_count; i++)
                if (text_equal(me->unreachable[i].host, host))
                        me->unreachable[i] = me->unreachable[--me->unreachable_count];
        if (!sent->fate.is_of_host)
                return;
        me->unreachable = arena_grow(me->memory, me->unreachable, me->unreachable_count, &me->unreachable_capacity,
                                     sizeof(Unreachable));
        me->unreachable[me->unreachable_count++] = (Unreachable){ host, tx->now };
}

static void reach_follow(Txn *tx)
{
        Cluster *me = tx->writer->cluster;
        for (size_t i = me->unreachable_count; i-- > 0;)
                if (llabs(wall_since(tx->now, me->unreachable[i].since).us) >= UNREACHABLE_MINUTES * SPAN_MINUTE.us)
                        me->unreachable[i] = me->unreachable[--me->unreachable_count];
        for (size_t i = 0; i < tx->batch->input_count; i++)
                if (tx->batch->inputs[i].kind == INPUT_RESULT)
                        reach_learn(tx, tx->batch->inputs[i].sent);
}

/* As they are after this turn; gives how many. */
static size_t claims_next(Cluster *me, const Txn *tx, Claim **ret)
{
        CLEANUP(number_set_done) NumberSet returned = { 0 };
        Claim *claims = *ret =
                arena_array(me->scratch, Claim, me->claim_count + (tx ? tx->batch->result.delivery_count : 0));
        size_t count = 0;
        for (size_t i = 0; tx && i < tx->batch->input_count; i++)
                if (tx->batch->inputs[i].kind == INPUT_RESULT)
                        number_set_add(&returned, tx->batch->inputs[i].sent->row);
        for (size_t i = 0; i < me->claim_count; i++)
                if (!number_set_has(&returned, me->claims[i].row))
                        claims[count++] = me->claims[i];
        for (const Delivery *d = tx ? tx->batch->result.deliveries : NULL; d; d = d->next)
                claims[count++] = (Claim){ d->row, channels_host(me->channels, d->channel) };
        return count;
}

void claims_tell(Cluster *me, const Txn *tx, JsonWriter *json)
{
        CLEANUP(number_set_done) NumberSet hosts = { 0 };
        Claim *claims;
        const size_t count = claims_next(me, tx, &claims);
        json_members(json, J_BOOL("behind", me->is_behind), J_BOOL("stopping", me->is_stopping));
        json_field_open(json, "hosts", '[');
        for (size_t i = 0; i < count; i++) {
                const int64_t host = (int64_t)((uintptr_t)claims[i].host.data >> 1);
                if (!number_set_has(&hosts, host))
                        json_put_text(json, claims[i].host);
                number_set_add(&hosts, host);
        }
        json_close(json, ']');
        json_field_open(json, "out", '[');
        for (size_t first = 0, end = 1; first < count; first = end++) {
                while (end < count && claims[end].row == claims[end - 1].row + 1)
                        end++;
                json_open(json, '[');
                json_put_integer(json, claims[first].row);
                json_put_integer(json, (int64_t)(end - first));
                json_close(json, ']');
        }
        json_close(json, ']');
        json_field_open(json, "unreachable", '[');
        for (size_t i = 0; i < me->unreachable_count; i++)
                json_put_text(json, me->unreachable[i].host);
        json_close(json, ']');
}

/* ---- its row ---------------------------------------------------------------------------------------------------- */

/* One that was seen in the future would last for as long as the clock was set back. The last turn has to agree that it is
 * the future: this one may have waited since it looked at the clock. */
static WallTime row_ends_at(const Cluster *me, const InstanceRow *row, WallTime now)
{
        return wall_since(row->seen_at, wall_later(now, me->heard_at)).us > wall_since(row->expires_at, row->seen_at).us
                       ? now
                       : row->expires_at;
}

static WallTime dead_at(const Cluster *me, const InstanceRow *row, WallTime now)
{
        if (row->id == me->row.id)
                return WALL_NEVER;
        bool is_predecessor = row->seat == me->row.seat && me->renewed_at.us == 0;
        return is_predecessor ? now : wall_later(row_ends_at(me, row, now), me->spares_until);
}

/* Those that it has to take, or to give back. */
static unsigned duties_changing(const Cluster *me, const Presence *p)
{
        return (me->duties & ~p->duties) | (p->is_stopping ? 0 : p->duties & ~me->duties_taken);
}

static WallTime renewal_at(const Cluster *me, const Batch *batch)
{
        const Presence *p = &batch->presence;
        if (!me->is_member || p->is_leaving || duties_changing(me, p) != 0 ||
            (p->config.data && !text_equal(p->config, me->row.config)))
                return batch->now;
        WallTime at =
                wall_add(batch->now, (Span){ me->lease.us / RENEWALS - mono_since(batch->boot, me->renewed_at).us });
        for (size_t i = 0; i < me->member_count; i++)
                at = wall_earlier(at, dead_at(me, &me->members[i], batch->now));
        return at;
}

WallTime cluster_wake_at(const Cluster *me, const Batch *batch)
{
        if (!me || me->has_left)
                return WALL_NEVER;
        bool has_news = me->says != 0 || me->is_stopping != batch->presence.is_stopping ||
                        (me->is_behind != batch->is_behind && batch->config->signals.reader_count > 0);
        return has_news ? batch->now : renewal_at(me, batch);
}

static int member_remove(Txn *tx, int64_t id)
{
        tx->writer->cluster->stale |= STALE_WORK;
        tx->writer->cluster->says |= STALE_WORK;
        return store_instance_remove(tx->store, id);
}

/* Who is late itself takes nobody for dead yet: the database was away, or its clock was set, for the others, too. News
 * stays until all have heard it, and with it the last of each. */
static int dead_remove(Txn *tx)
{
        Cluster *me = tx->writer->cluster;
        const Span silent = { MAX_OF(llabs(wall_since(tx->now, me->row.seen_at).us),
                                     mono_since(tx->batch->boot, me->renewed_at).us) };
        int64_t heard = me->heard;
        int r = 0;
        if (me->renewed_at.us != 0 && silent.us > me->lease.us / 2)
                me->spares_until = wall_add(tx->now, (Span){ me->lease.us / 2 });
        for (const InstanceRow *row = me->members; row < me->members + me->member_count && r >= 0; row++) {
                if (wall_before(tx->now, dead_at(me, row, tx->now))) {
                        heard = MIN_OF(heard, row->heard);
                        continue;
                }
                if (row->seat != me->row.seat)
                        tx->batch->result.figures.taken_over = arena_text(tx->batch->arena, row->name);
                r = member_remove(tx, row->id);
        }
        return r < 0 ? r : store_news_trim(tx->store, heard);
}

static int row_save(Txn *tx)
{
        Cluster *me = tx->writer->cluster;
        const Presence *p = &tx->batch->presence;
        if (p->config.data) {
                (void)arena_free(me->row_memory);
                me->row_memory = arena_new(1024);
                me->row.config = arena_text(me->row_memory, p->config);
                me->row.state = arena_text(me->row_memory, p->state);
        }
        if (!wall_is_set(me->row.started_at))
                me->row.started_at = tx->now;
        me->row.seen_at = tx->now;
        me->row.expires_at = wall_add(tx->now, me->lease);
        me->row.heard = me->heard;
        tx->batch->result.figures.has_rejoined = !me->is_member && me->renewed_at.us != 0;
        int r = store_instance_save(tx->store, &me->row);
        for (Duty duty = 0; duty < DUTY_MAX && r >= 0; duty++) {
                const LeaseRow lease = { text_from(duty_text(duty)), me->row.id };
                if (duties_changing(me, p) & 1U << duty)
                        r = me->duties & 1U << duty ? store_lease_remove(tx->store, lease.name)
                                                    : store_lease_add(tx->store, &lease);
        }
        return r;
}

/* A turn that is taken anyway renews, once a second, and spares the one that would be taken for that alone. */
int membership_renew(Txn *tx)
{
        Cluster *me = tx->writer->cluster;
        const Batch *batch = tx->batch;
        reach_follow(tx);
        me->is_stopping = batch->presence.is_stopping;
        me->is_behind = batch->is_urgent ? me->is_behind : batch->is_behind;
        me->renews = !wall_before(tx->now, renewal_at(me, batch)) ||
                     mono_since(batch->boot, me->renewed_at).us >= SPAN_SECOND.us;
        if (!me->renews)
                return 0;
        me->stale |= STALE_MEMBERS;
        me->says |= STALE_MEMBERS;
        if (batch->presence.is_leaving)
                return member_remove(tx, me->row.id);
        int r = dead_remove(tx);
        return r < 0 ? r : row_save(tx);
}

void instance_committed(Txn *tx)
{
        Cluster *me = tx->writer->cluster;
        Claim *claims;
        const size_t count = claims_next(me, tx, &claims);
        for (me->claim_count = 0; me->claim_count < count; me->claim_count++) {
                me->claims = arena_grow(me->memory, me->claims, me->claim_count, &me->claim_capacity, sizeof(Claim));
                me->claims[me->claim_count] = claims[me->claim_count];
        }
        for (size_t i = 0; i < tx->batch->input_count; i++)
                if (tx->batch->inputs[i].kind == INPUT_RESULT)
                        number_set_remove(&me->late, tx->batch->inputs[i].sent->row);
        if (me->renews) {
                me->renewed_at = tx->batch->boot;
                me->has_left = tx->batch->presence.is_leaving;
                me->is_member = !me->has_left;
        }
        leases_follow(me);
        while (me->peers_known > me->peer_count)
                (void)arena_free(me->peers[--me->peers_known].memory);
}

Tenure instance_tenure(const Cluster *me)
{
        if (!me)
                return (Tenure){ .until = { INT64_MAX } };
        const Span sure = { me->lease.us - me->lease.us / RENEWALS };
        return me->is_member ? (Tenure){ mono_add(me->renewed_at, sure), me->duties } : (Tenure){ 0 };
}
