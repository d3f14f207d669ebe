/* cluster.h - membership, leases and cache invalidation for instances that share a database.
 * Each write transaction first reads the change log and finally appends one entry. A NULL cluster is a single instance.
 * Errors:  those of the store. */
#pragma once

#include "txn/txn.h"

typedef struct Cluster Cluster;

/* Stored in the change log. 1, 3 and 5 are retired. */
typedef enum ClusterEventKind {
        CLUSTER_WITHDRAWN = 0,
        CLUSTER_UPDATABLE = 2,  /* a mark, and its last day */
        CLUSTER_DRILL = 4,    /* the drill whose record is being produced */
} ClusterEventKind;

typedef struct ClusterEvent {
        ClusterEventKind kind;
        int64_t numbers[7];
        Text text; /* never customer data */
} ClusterEvent;

/* Receives what other instances have changed. */
typedef struct ClusterListener {
        int (*invalidate)(Session *session, unsigned stale);
        void (*apply)(Session *session, const ClusterEvent *item);
} ClusterListener;

Cluster *cluster_new(Session *session, ClusterListener listener, Text name, int64_t seat, Span lease);
Cluster *cluster_free(Cluster *me);
int cluster_listen(Cluster *me) MUST_CHECK; /* reads the change log without taking the lock */

/* Replace store_begin() and store_end() wherever cached state is used or changed. */
int cluster_begin(Txn *tx) MUST_CHECK;
int cluster_end(Txn *tx, int r) MUST_CHECK;

/* The stages of a batch. */
void cluster_prefetch(Txn *tx);
int cluster_attend(Txn *tx) MUST_CHECK; /* joins, renews, takes over or leaves */
int cluster_commit(Txn *tx) MUST_CHECK;
void cluster_rolled_back(Cluster *me);
void cluster_report(Cluster *me, Batch *batch); /* the lease, and withdrawals by other instances */
WallTime cluster_wake_at(const Cluster *me, const Batch *batch);

/* Published with the current transaction. */
void cluster_invalidate(Cluster *me, Stale what);
void cluster_publish(Cluster *me, const ClusterEvent *item);
void cluster_withdraw(Cluster *me, const Withdrawal *withdrawal);

bool cluster_others_send(const Cluster *me);
bool cluster_is_in_flight(const Cluster *me, int64_t row); /* on another instance */
bool cluster_is_late(const Cluster *me, int64_t row);      /* this instance lost its lease while sending it */
bool cluster_is_behind(const Txn *tx);                     /* any instance has Kafka lag */
