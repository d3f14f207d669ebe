#include "classify/recent_ids.h"

#include <endian.h>
#include <stdlib.h>

#include "store/id.h"

enum {
        SLOTS = 2 * RECENT_IDS,
        PART_BITS = (1 << RECENT_PARTS) - 1,
};

struct RecentIds {
        SipKey key;
        /* When the current table is half full, the other one is cleared and becomes current. */
        uint64_t tables[2][SLOTS];
        size_t current, current_count;

        Arena *memory;     /* holds `pending` */
        uint64_t *pending; /* the entries that no batch has taken yet */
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

static uint64_t *slot_find(uint64_t table[static SLOTS], uint64_t hash)
{
        size_t i = first_slot(hash);
        while (table[i] != 0 && !is_same_response(table[i], hash))
                i = (i + 1) % SLOTS;
        return &table[i];
}

/* Adds the entry's parts to those of its response, and returns the parts that it had before. A mere repeat changes
 * nothing, so that a new snapshot of a table does not push out the IDs that it has yet to repeat. */
static unsigned entry_merge(RecentIds *ids, uint64_t entry)
{
        uint64_t *slot = slot_find(ids->tables[ids->current], entry);
        const uint64_t known = *slot != 0 ? *slot : *slot_find(ids->tables[ids->current ^ 1], entry);
        const unsigned before = known & PART_BITS;
        if ((entry & PART_BITS & ~before) == 0)
                return before;

        if (*slot == 0 && ids->current_count == RECENT_IDS) {
                ids->current ^= 1;
                ids->current_count = 0;
                memset(ids->tables[ids->current], 0, sizeof(ids->tables[0]));
                slot = slot_find(ids->tables[ids->current], entry);
        }
        ids->current_count += *slot == 0;
        *slot = entry | before;
        return before;
}

uint64_t recent_ids_hash(const RecentIds *ids, uint64_t source_hash, Text id)
{
        const SipKey key = { { ids->key.words[0] ^ source_hash, ids->key.words[1] } };
        const uint64_t hash = siphash(key, id) & ~(uint64_t)PART_BITS;
        /* The tables rarely stay in the processor's cache; they are loaded while the caller reads the fields. */
        __builtin_prefetch(&ids->tables[0][first_slot(hash)]);
        __builtin_prefetch(&ids->tables[1][first_slot(hash)]);
        return hash;
}

/* ---- new entries ------------------------------------------------------------------------------------------------- */

static void pending_add(RecentIds *ids, uint64_t entry)
{
        const size_t count = ids->pending_count;
        if (count > 0 && is_same_response(ids->pending[count - 1], entry)) {
                ids->pending[count - 1] |= entry;
                return;
        }
        ids->pending = arena_grow(ids->memory, ids->pending, count, &ids->pending_capacity, sizeof(uint64_t));
        ids->pending[ids->pending_count++] = entry;
}

static void pending_clear(RecentIds *ids)
{
        ids->pending = NULL;
        ids->pending_count = ids->pending_capacity = 0;
        arena_reset(ids->memory);
}

unsigned recent_ids_test_and_set(RecentIds *ids, uint64_t hash, unsigned parts)
{
        const unsigned before = entry_merge(ids, hash | parts);
        if ((parts & ~before) != 0)
                pending_add(ids, hash | parts | before);
        return before;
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
                ids->pending[i] = htole64(ids->pending[i]);
        const Text more = { (const char *)ids->pending, ids->pending_count * sizeof(uint64_t) };
        to->ids = to->ids.len > 0 ? arena_join(arena, to->ids, more) : arena_text(arena, more);
        pending_clear(ids);
}

void recent_ids_discard(RecentIds *ids)
{
        pending_clear(ids);
        memset(ids->tables, 0, sizeof(ids->tables));
        ids->current_count = 0;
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

void recent_ids_load(RecentIds *ids, const StoredIds *stored)
{
        ids->key = stored->key;
        for (size_t i = 0; i < stored->batch_count; i++) {
                const Text entries = stored->batches[i].entries;
                for (size_t at = 0; entries.len - at >= sizeof(uint64_t); at += sizeof(uint64_t)) {
                        uint64_t entry;
                        memcpy(&entry, entries.data + at, sizeof(entry));
                        (void)entry_merge(ids, le64toh(entry));
                }
        }
}
