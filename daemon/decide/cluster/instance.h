/* instance.h - the private state of a Cluster, shared by membership.c and changelog.c. */
#pragma once

#include "base/number_set.h"
#include "cluster/cluster.h"
#include "store/instances.h"

/* Another instance, by the last news from it. */
typedef struct Peer {
        int64_t id;
        Arena *memory;
        const JsonValue *news;
} Peer;

/* A message that the loop has. Hosts' names are those of the table of channels. */
typedef struct Claim {
        int64_t row;
        Text host;
} Claim;

typedef struct Unreachable {
        Text host;
        WallTime since;
} Unreachable;

struct Cluster {
        Session *session;
        Store *store;
        Channels *channels;
        ClusterListener listener;
        Arena *memory;

        InstanceRow row; /* as it was saved last */
        Arena *row_memory;
        Span lease;
        bool is_member, has_left;
        bool renews; /* in the turn under way */
        MonoTime renewed_at;
        WallTime spares_until; /* nobody is taken for dead before */
        bool is_behind, is_stopping; /* as the others know */

        Arena *member_memory; /* as they are stored */
        InstanceRow *members;
        size_t member_count;
        unsigned duties, duties_taken; /* its own, anybody's */
        Peer *peers; /* behind those that count stand those without a row, until it is committed that they have none */
        size_t peer_count, peers_known, peer_capacity;

        Claim *claims;
        size_t claim_count, claim_capacity;
        NumberSet elsewhere; /* messages that others have */
        NumberSet late;      /* those that it had when it was taken for dead */
        Unreachable *unreachable;
        size_t unreachable_count, unreachable_capacity;

        int64_t heard;       /* the news up to this one, ... */
        uint64_t heard_hash; /* ... which was like this */
        uint64_t told_hash;  /* of the transaction under way */
        WallTime heard_at;   /* the time of the last turn, whoever's it was */
        bool has_gap;
        unsigned stale, says; /* Stale: has to be read again here; by the others */
        Arena *scratch;       /* of the transaction under way, like ... */
        Buffer items;         /* ... what it has to say */
        JsonWriter writer;
        Batch *for_loop; /* withdrawals that were heard of, until a batch takes them along; NULL: none */
        bool recalls;
};

static inline int64_t news_number(const JsonValue *value)
{
        int64_t number = 0;
        (void)json_integer(value, &number);
        return number;
}

int members_load(Cluster *me) MUST_CHECK;
void peer_note(Cluster *me, int64_t id, const JsonValue *news, Arena *memory);
void leases_follow(Cluster *me); /* after either */
int membership_renew(Txn *tx) MUST_CHECK; /* joins, renews, takes over, leaves */
/* What it has in hand once this is committed. w NULL: outside a turn. */
void claims_tell(Cluster *me, const Txn *tx, JsonWriter *json);
Tenure instance_tenure(const Cluster *me);
void instance_committed(Txn *tx);
