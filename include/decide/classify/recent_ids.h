/* recent_ids.h - remembers what has been counted for the most recent responses, so that a repeat is not counted again.
 *
 * An entry is a keyed one-way hash of a response's source and ID. Its lowest bits say which parts of the response have
 * been counted. Each batch stores its new entries together with its counts and offsets, so the three always agree,
 * also after a rollback or the restore of a backup.
 * Owns:    the entries, in two hash tables of RECENT_IDS each.
 * Errors:  recent_ids_read() returns those of the store.
 * Called:  from one thread; recent_ids_read() on the thread that has the session. */
#pragma once

#include "base/siphash.h"
#include "math/score.h"
#include "store/scores.h"
#include "txn/session.h"

enum {
        RECENT_IDS = 32768, /* A repeat is recognised among at least this many responses. */
        /* The parts of a response are its scores, as 1 << ScoreKind, and its tallies. Each may come in another record. */
        RECENT_TALLIES = 1 << SCORE_KIND_MAX,
        RECENT_PARTS = SCORE_KIND_MAX + 1,
        RECENT_ENTRIES_STORED = RECENT_PARTS * RECENT_IDS,
};

typedef struct RecentIds RecentIds;

RecentIds *recent_ids_new(void);
RecentIds *recent_ids_free(RecentIds *ids);

uint64_t recent_ids_hash(const RecentIds *ids, uint64_t source_hash, Text id);
/* Records that these parts of the response are counted. Returns the parts that were counted before. */
unsigned recent_ids_test_and_set(RecentIds *ids, uint64_t hash, unsigned parts);

/* Returns whether there are as many new entries as one transaction should store. */
bool recent_ids_is_full(const RecentIds *ids);
/* Appends the new entries to a batch's list. */
void recent_ids_move(RecentIds *ids, ScoreList *to, Arena *arena);
/* Forgets all entries, because some of them will not be committed. Load the stored ones before counting again. */
void recent_ids_discard(RecentIds *ids);

typedef struct StoredIds {
        SipKey key;
        CountedIds *batches; /* oldest first */
        size_t batch_count;
        int64_t position; /* To read only what is stored later, pass this as `after`. */
} StoredIds;

/* Reads the entries that were stored after a position; 0 reads all. */
int recent_ids_read(Session *session, int64_t after, Arena *arena, StoredIds *ret) MUST_CHECK;
/* Adds the stored entries to those in memory. */
void recent_ids_load(RecentIds *ids, const StoredIds *stored);
