/* txn.h - the context of one transaction or query. It lives on the stack and keeps nothing between transactions. */
#pragma once

#include "case/follow_up.h"
#include "txn/batch.h"
#include "txn/session.h"

/* What one stage of a transaction leaves for a later one. */
typedef struct TxnEffects {
        int64_t *woken; /* cases to evaluate before the commit */
        size_t woken_count, woken_capacity, woken_done;
        bool has_dead_letters; /* they may exceed their size limit */
        bool has_undelivered;  /* a message that staff wrote to the customer of a woken case has ended unsent */
        bool has_backlog;      /* more steps are due than this transaction takes */
        int64_t summary_lines; /* computed so far */
} TxnEffects;

typedef struct Txn {
        Session *session;
        Store *store;
        Channels *channels;
        const Config *config; /* a batch gathered before a reload has an older one than the session */
        /* Scratch memory. Deciding about one case can load its whole history, so a loop over cases or messages rewinds
         * this arena after each. */
        Arena *arena;
        WallTime now;
        const WriterModules *writer;
        Batch *batch;      /* NULL in queries and commands */
        MonoTime began_at; /* since when other instances wait for it; 0: none do */
        TxnEffects effects;
        struct {
                const Source *source;
                WallTime ends_at;
        } history; /* a cache of cases/age.c */
        struct {
                struct CurrentResponse *rows;
                int count;
                bool is_loaded;
        } complaints; /* a cache of cases/actions/customer_match.c */
} Txn;

/* Does not begin a database transaction: see cluster_begin() and session_begin_read(). */
Txn txn_new(Session *session, Arena *arena, WallTime now);
void txn_wake_case(Txn *tx, int64_t case_number);
/* What is added to a case grows old, too, although what was there before may have been erased. */
int retention_track(const Txn *tx, int64_t case_number, Text source, WallTime since) MUST_CHECK;
/* The row has ended without arriving. If staff wrote it, its case is told before the commit; without a batch, the caller
 * has to record an EVENT_UNDELIVERED. */
void txn_undelivered(Txn *tx, const Delivery *row);

bool txn_clock_in_doubt(const Txn *tx);
WallTime txn_trusted_now(const Txn *tx); /* while in doubt, no later than if the clock had not been set */
bool txn_has_erasures(const Txn *tx);    /* false if nothing was ever erased */

/* The deadline for one kind of work while other instances wait for the lock. */
MonoTime txn_slice(const Txn *tx);
bool slice_is_over(MonoTime end);

/* A number in the meta table; *ret is unchanged if there is none. */
int txn_number_get(Txn *tx, const char *key, int64_t *ret) MUST_CHECK;
int txn_number_set(Txn *tx, const char *key, int64_t number) MUST_CHECK;
