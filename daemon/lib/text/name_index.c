#include "text/name_index.h"

#include "base/buffer.h"
#include "text/fold.h"
#include "text/typography.h"

enum {
        SCRATCH_BYTES = 512,
        SLOTS_MIN = 16
};

typedef struct NameSlot {
        Text key;
        Text value; /* The value is absent if the name is ambiguous. */
        int rank;
} NameSlot;

struct NameIndex {
        Arena *arena;
        NameSlot *slots;
        size_t count, capacity; /* The capacity is a power of two, and the table is at most half full. */
};

Text name_normalize_and_fold_case(Arena *arena, Text name)
{
        return arena_text(arena, text_trim(text_fold(arena, typography_normalize(arena, name))));
}

Text name_key(Arena *arena, Text name)
{
        Buffer b = buffer_in(arena);
        for (Text rest = name_normalize_and_fold_case(arena, name), word; text_split(&rest, ' ', &word);)
                buffer_put(&b, word);
        return buffer_text(&b);
}

bool names_match(Text a, Text b)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(SCRATCH_BYTES);
        return text_equal(name_key(scratch, a), name_key(scratch, b));
}

NameIndex *name_index_new(Arena *arena)
{
        NameIndex *index = arena_new_of(arena, NameIndex);
        *index = (NameIndex){ .arena = arena, .slots = arena_array(arena, NameSlot, SLOTS_MIN), .capacity = SLOTS_MIN };
        return index;
}

/* Returns the slot that holds the key, or the empty slot in which it belongs. */
static NameSlot *slot_find_by_key_or_empty(const NameIndex *index, Text key)
{
        size_t at = text_hash(key) & (index->capacity - 1);
        while (index->slots[at].key.data && !text_equal(index->slots[at].key, key))
                at = (at + 1) & (index->capacity - 1);
        return &index->slots[at];
}

static void index_grow(NameIndex *index)
{
        const NameIndex old = *index;
        index->capacity *= 2;
        index->slots = arena_array(index->arena, NameSlot, index->capacity);
        for (size_t i = 0; i < old.capacity; i++)
                if (old.slots[i].key.data)
                        *slot_find_by_key_or_empty(index, old.slots[i].key) = old.slots[i];
}

void name_index_add_ranked(NameIndex *index, Text name, Text value, int rank)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(SCRATCH_BYTES);
        Text key = name_key(scratch, name);
        if (text_is_empty(key))
                return;
        if (index->count * 2 >= index->capacity)
                index_grow(index);
        NameSlot *slot = slot_find_by_key_or_empty(index, key);
        if (!slot->key.data) {
                *slot = (NameSlot){ arena_text(index->arena, key), value, rank };
                index->count++;
        } else if (rank < slot->rank) {
                *slot = (NameSlot){ slot->key, value, rank };
        } else if (rank == slot->rank && !text_equal(slot->value, value)) {
                slot->value = TEXT_NONE;
        }
}

void name_index_add(NameIndex *index, Text name, Text value)
{
        name_index_add_ranked(index, name, value, 0);
}

/* Returns whether name_key() changes at most the case of this character. It turns a backtick into an apostrophe. */
static bool is_ascii_kept_by_name_key(char c)
{
        return c > ' ' && c <= '~' && c != '`';
}

static const NameSlot *slot_find_by_name(const NameIndex *index, Text name)
{
        /* Every response's territory is looked up, and most are short codes in printable ASCII. */
        char lower[32];
        size_t len = 0;
        for (; len < MIN_OF(name.len, sizeof(lower)) && is_ascii_kept_by_name_key(name.data[len]); len++)
                lower[len] = char_lower(name.data[len]);
        if (len > 0 && len == name.len)
                return slot_find_by_key_or_empty(index, (Text){ lower, len });
        CLEANUP(arena_freep) Arena *scratch = arena_new(SCRATCH_BYTES);
        return slot_find_by_key_or_empty(index, name_key(scratch, name));
}

Text name_index_find(const NameIndex *index, Text name)
{
        return slot_find_by_name(index, name)->value;
}

bool name_index_has(const NameIndex *index, Text name)
{
        return slot_find_by_name(index, name)->key.data != NULL;
}
