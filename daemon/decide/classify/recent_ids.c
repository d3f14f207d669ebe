#include "classify/recent_ids.h"

#include <endian.h>
#include <stdlib.h>

#include "store/id.h"

enum {
        SLOTS = 2 * RECENT_IDS,
        PART_BITS = (1 << RECENT_PARTS) - 1,
};

_Static_assert(sizeof(RecentEntry) == 48, "stored");

typedef struct Generation {
        uint16_t slots[SLOTS]; /* An index into `entries`, plus one; 0 if the slot is free. */
        RecentEntry entries[RECENT_IDS];
        size_t count;
} Generation;

struct RecentIds {
        SipKey key;
        /* When the current generation is full, the other one is cleared and becomes current. */
        Generation generations[2];
        size_t current;
        bool has_overflowed;

        Arena *memory;        /* holds `pending` */
        RecentEntry *pending; /* the entries that no batch has taken yet */
        size_t pending_count, pending_capacity;
};

RecentIds *recent_ids_new(void)
{
        RecentIds *ids = calloc(1, sizeof(*ids));
        must(ids != NULL);
        ids->memory = arena_new(4096);
        return ids;
}

RecentIds *recent_ids_free(RecentIds *ids)
{
        if (ids)
                (void)arena_free(ids->memory);
        free(ids);
        return NULL;
}

/* ---- the tables -------------------------------------------------------------------------------------------------- */

static bool is_same_response(uint64_t a, uint64_t b)
{
        return (a ^ b) <= PART_BITS;
}

static size_t first_slot(uint64_t hash)
{
        return (hash >> RECENT_PARTS) % SLOTS;
}

/* Returns the slot of the response's entry, or the free slot for it. */
static size_t slot_find(const Generation *g, uint64_t hash)
{
        size_t i = first_slot(hash);
        while (g->slots[i] != 0 && !is_same_response(g->entries[g->slots[i] - 1].key, hash))
                i = (i + 1) % SLOTS;
        return i;
}

static const RecentEntry *generation_find(const Generation *g, uint64_t hash)
{
        const uint16_t number = g->slots[slot_find(g, hash)];
        return number != 0 ? &g->entries[number - 1] : NULL;
}

static void generation_clear(Generation *g)
{
        memset(g->slots, 0, sizeof(g->slots));
        g->count = 0;
}

static const RecentEntry *entry_find(const RecentIds *ids, uint64_t hash)
{
        const RecentEntry *entry = generation_find(&ids->generations[ids->current], hash);
        return entry ? entry : generation_find(&ids->generations[ids->current ^ 1], hash);
}

static void entry_set(RecentIds *ids, const RecentEntry *entry)
{
        Generation *g = &ids->generations[ids->current];
        size_t slot = slot_find(g, entry->key);
        if (g->slots[slot] == 0 && g->count == RECENT_IDS) {
                ids->current ^= 1;
                g = &ids->generations[ids->current];
                ids->has_overflowed |= g->count > 0;
                generation_clear(g);
                slot = first_slot(entry->key);
        }
        if (g->slots[slot] == 0)
                g->slots[slot] = (uint16_t)++g->count;
        g->entries[g->slots[slot] - 1] = *entry;
}

uint64_t recent_ids_hash(const RecentIds *ids, uint64_t source_hash, Text id)
{
        const SipKey key = { { ids->key.words[0] ^ source_hash, ids->key.words[1] } };
        return siphash(key, id) & ~(uint64_t)PART_BITS;
}

RecentEntry recent_ids_get(const RecentIds *ids, uint64_t hash, bool *ret_is_known)
{
        const RecentEntry *entry = entry_find(ids, hash);
        *ret_is_known = entry != NULL;
        return entry ? *entry : (RecentEntry){ .key = hash };
}

bool recent_ids_has_overflowed(const RecentIds *ids)
{
        return ids->has_overflowed;
}

/* ---- new entries ------------------------------------------------------------------------------------------------- */

/* Converts between the host's byte order and the stored one, in either direction. */
static void entry_byte_order_convert(RecentEntry *entry)
{
        entry->key = htole64(entry->key);
        entry->submitted.us = (int64_t)htole64((uint64_t)entry->submitted.us);
        entry->record_at.us = (int64_t)htole64((uint64_t)entry->record_at.us);
        entry->cell = htole32(entry->cell);
        entry->day = htole16(entry->day);
        entry->customer = htole16(entry->customer);
        for (ScoreKind kind = 0; kind < SCORE_KIND_MAX; kind++) {
                entry->scores[kind] = htole16(entry->scores[kind]);
                entry->buckets_seen[kind] = htole16(entry->buckets_seen[kind]);
        }
        entry->revision = htole16(entry->revision);
}

static void pending_clear(RecentIds *ids)
{
        ids->pending = NULL;
        ids->pending_count = ids->pending_capacity = 0;
        arena_reset(ids->memory);
}

void recent_ids_put(RecentIds *ids, const RecentEntry *entry)
{
        size_t count = ids->pending_count;
        if (count == 0 || !is_same_response(ids->pending[count - 1].key, entry->key)) {
                ids->pending =
                        arena_grow(ids->memory, ids->pending, count, &ids->pending_capacity, sizeof(RecentEntry));
                ids->pending_count = ++count;
        }
        RecentEntry *newest = &ids->pending[count - 1];
        *newest = *entry;
        if (newest->revision < UINT16_MAX)
                newest->revision++;
        entry_set(ids, newest);
}

bool recent_ids_is_full(const RecentIds *ids)
{
        return ids->pending_count >= RECENT_IDS;
}

void recent_ids_move(RecentIds *ids, ScoreList *to, Arena *arena)
{
        if (ids->pending_count == 0)
                return;
        for (size_t i = 0; i < ids->pending_count; i++)
                entry_byte_order_convert(&ids->pending[i]);
        const Text more = { (const char *)ids->pending, ids->pending_count * sizeof(RecentEntry) };
        to->ids = to->ids.len > 0 ? arena_join(arena, to->ids, more) : arena_text(arena, more);
        pending_clear(ids);
}

void recent_ids_discard(RecentIds *ids)
{
        pending_clear(ids);
        generation_clear(&ids->generations[0]);
        generation_clear(&ids->generations[1]);
        ids->has_overflowed = false;
}

/* ---- stored entries ---------------------------------------------------------------------------------------------- */

/* The key follows from the database's own secret, so all instances, backups and migrated copies have the same one. */
static SipKey key_derive(const Session *session, Arena *arena)
{
        const Text secret = session_reply_key(session);
        return (SipKey){ { text_hash(id_mark(secret, TEXT("counted ids"), TEXT("0"), arena)),
                           text_hash(id_mark(secret, TEXT("counted ids"), TEXT("1"), arena)) } };
}

int recent_ids_read(Session *session, int64_t after, Arena *arena, StoredIds *ret)
{
        CountedIds *rows;
        const int count = store_counted_ids(session_store(session), after, arena, &rows);
        if (count < 0)
                return count;
        *ret = (StoredIds){ .key = key_derive(session, arena),
                            .batches = rows,
                            .batch_count = (size_t)count,
                            .position = count > 0 ? rows[count - 1].position : after };
        return 0;
}

/* An instance also reads its own entries back, and may have newer ones by then. */
static void entry_merge(RecentIds *ids, RecentEntry stored)
{
        const RecentEntry *known = entry_find(ids, stored.key);
        if (!known) {
                entry_set(ids, &stored);
                return;
        }
        RecentEntry merged = stored.revision > known->revision ? stored : *known;
        merged.key = stored.key | known->key;
        if (merged.revision != known->revision || merged.key != known->key)
                entry_set(ids, &merged);
}

void recent_ids_load(RecentIds *ids, const StoredIds *stored)
{
        ids->key = stored->key;
        for (size_t i = 0; i < stored->batch_count; i++) {
                const CountedIds *row = &stored->batches[i];
                const size_t size = (size_t)row->entry_bytes;
                for (size_t at = 0; size > 0 && row->entries.len - at >= size; at += size) {
                        RecentEntry entry = { 0 };
                        memcpy(&entry, row->entries.data + at, MIN_OF(size, sizeof(entry)));
                        entry_byte_order_convert(&entry);
                        entry_merge(ids, entry);
                }
        }
}
