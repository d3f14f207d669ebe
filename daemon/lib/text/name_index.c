#include "text/name_index.h"

#include "base/buffer.h"
#include "text/fold.h"
#include "text/typography.h"

enum {
        SCRATCH_BYTES = 512,
        SLOTS_MIN = 16
};

typedef struct NameValues {
        TextList list;
        size_t capacity;
} NameValues;

typedef struct NameSlot {
        Text key;
        union {
                Text value;
                NameValues *values; /* if is_ambiguous */
        };
        int rank;
        bool is_ambiguous;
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
        /* Making keys is slow, and an answer is compared with each label of its scale. */
        const bool start_with_letters =
                a.len > 0 && b.len > 0 && char_is_letter(a.data[0]) && char_is_letter(b.data[0]);
        if (start_with_letters && char_lower(a.data[0]) != char_lower(b.data[0]))
                return false;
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

static TextList slot_values(NameSlot *slot)
{
        if (slot->is_ambiguous)
                return slot->values->list;
        return (TextList){ &slot->value, slot->key.data ? 1 : 0 };
}

static void values_append(NameValues *values, Text value, Arena *arena)
{
        TextList *list = &values->list;
        list->texts = arena_grow(arena, list->texts, list->count, &values->capacity, sizeof(Text));
        list->texts[list->count++] = value;
}

/* Only the latest value is compared, so that thousands of people with one shared address cost linear time. */
static void slot_add_value(NameSlot *slot, Text value, Arena *arena)
{
        const TextList known = slot_values(slot);
        if (text_equal(known.texts[known.count - 1], value))
                return;
        if (!slot->is_ambiguous) {
                NameValues *values = arena_new_of(arena, NameValues);
                values_append(values, slot->value, arena);
                slot->values = values;
                slot->is_ambiguous = true;
        }
        values_append(slot->values, value, arena);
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
                *slot = (NameSlot){ .key = arena_text(index->arena, key), .value = value, .rank = rank };
                index->count++;
        } else if (rank < slot->rank) {
                *slot = (NameSlot){ .key = slot->key, .value = value, .rank = rank };
        } else if (rank == slot->rank) {
                slot_add_value(slot, value, index->arena);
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

static NameSlot *slot_find_by_name(const NameIndex *index, Text name)
{
        if (index->count == 0)
                return index->slots;

        /* Every response's territory and owner are looked up, and most are short and in printable ASCII. */
        char lower[64];
        size_t at = 0, len = 0;
        for (; at < MIN_OF(name.len, sizeof(lower)); at++) {
                if (is_ascii_kept_by_name_key(name.data[at]))
                        lower[len++] = char_lower(name.data[at]);
                else if (name.data[at] != ' ')
                        break;
        }
        if (len > 0 && at == name.len)
                return slot_find_by_key_or_empty(index, (Text){ lower, len });
        CLEANUP(arena_freep) Arena *scratch = arena_new(SCRATCH_BYTES);
        return slot_find_by_key_or_empty(index, name_key(scratch, name));
}

Text name_index_find(const NameIndex *index, Text name)
{
        const NameSlot *slot = slot_find_by_name(index, name);
        return slot->is_ambiguous ? TEXT_NONE : slot->value;
}

TextList name_index_find_all(const NameIndex *index, Text name)
{
        return slot_values(slot_find_by_name(index, name));
}

bool name_index_has(const NameIndex *index, Text name)
{
        return slot_find_by_name(index, name)->key.data != NULL;
}
