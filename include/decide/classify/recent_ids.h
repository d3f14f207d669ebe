/* recent_ids.h - remembers what has been counted for the most recent responses, so that a repeat is not counted again,
 * and an edited score can replace the earlier one.
 *
 * An entry is found by a keyed one-way hash of a response's source and ID. Each batch stores its new entries together
 * with its counts and offsets, so the three always agree, also after a rollback or the restore of a backup.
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

/* It is stored as it is, in little-endian order. Older releases stored only `key`; the other members then are 0. */
typedef struct RecentEntry {
        uint64_t key;                  /* The hash. Its lowest bits say which parts have been counted. */
        WallTime submitted, record_at; /* of the newest version */
        uint32_t cell;                 /* A hash of the scores' cell and field values; 0 if they cannot be moved. */
        uint16_t day;                  /* that cell's day */
        uint16_t customer;             /* A few bits of a hash of the customer's ID; 0 if there is none. */
        uint16_t scores[SCORE_KIND_MAX];       /* as counted: see score_counter.c */
        uint16_t buckets_seen[SCORE_KIND_MAX]; /* A bit for the bucket of each version's score. */
        uint16_t revision;                     /* recent_ids_put() increments it, so that the newest copy wins. */
        uint8_t is_complete;                   /* A version has met the source's `complete` condition. */
        uint8_t is_passed_over;                /* The response was read, but no version has been counted. */
} RecentEntry;

static inline unsigned recent_entry_parts(const RecentEntry *entry)
{
        return entry->key & ((1U << RECENT_PARTS) - 1);
}

typedef struct RecentIds RecentIds;

RecentIds *recent_ids_new(void);
RecentIds *recent_ids_free(RecentIds *ids);

uint64_t recent_ids_hash(const RecentIds *ids, uint64_t source_hash, Text id);
/* Returns a copy of the entry with this hash. If there is none, only `key` is set, and *ret_is_known is false. */
RecentEntry recent_ids_get(const RecentIds *ids, uint64_t hash, bool *ret_is_known);
/* Adds the entry, or replaces the one from which it was copied. */
void recent_ids_put(RecentIds *ids, const RecentEntry *entry);
/* Returns whether entries have been dropped to make room. */
bool recent_ids_has_overflowed(const RecentIds *ids);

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
