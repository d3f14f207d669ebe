#include "core/name_index.h"

#include <unicase.h>
#include <unictype.h>
#include <uninorm.h>

#include "base/buffer.h"

enum {
        NFKC_GROWTH = 12, /* U+FDFA grows from 3 to 33 bytes */
        SCRATCH_BYTES = 512,
        SLOTS_MIN = 16
};

typedef struct NameSlot {
        Text key;
        Text value; /* absent: ambiguous */
} NameSlot;

struct NameIndex {
        Arena *arena;
        NameSlot *slots;
        size_t count, capacity; /* a power of two, at most half full */
};

static Text fold_compatible(Arena *arena, Text text)
{
        size_t ascii = 0, len = text.len * NFKC_GROWTH;
        while (ascii < text.len && (uint8_t)text.data[ascii] < 0x80)
                ascii++;
        if (ascii == text.len)
                return arena_lower(arena, text);
        uint8_t *room = arena_alloc(arena, len);
        const uint8_t *folded = u8_casefold((const uint8_t *)text.data, text.len, "", UNINORM_NFKC, room, &len);
        must(folded == room);
        return (Text){ (const char *)room, len };
}

static Text normalize(Arena *arena, Text name, bool keeps_spaces)
{
        Text rest = fold_compatible(arena, name);
        Buffer b = buffer_in(arena);
        bool needs_space = false;
        while (rest.len > 0) {
                Character c = text_next(&rest);
                if (uc_is_property_white_space(c.code)) {
                        needs_space = keeps_spaces && b.len > 0;
                } else if (!uc_is_property_default_ignorable_code_point(c.code)) {
                        if (needs_space)
                                buffer_put_char(&b, ' ');
                        buffer_put(&b, uc_is_property_dash(c.code) ? TEXT("-")
                                       : c.code == 0x2019          ? TEXT("'")
                                                                   : c.bytes);
                        needs_space = false;
                }
        }
        return buffer_text(&b);
}

Text name_normalize(Arena *arena, Text name)
{
        return normalize(arena, name, true);
}

Text name_key(Arena *arena, Text name)
{
        return normalize(arena, name, false);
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

static NameSlot *slot_of(const NameIndex *index, Text key)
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
                        *slot_of(index, old.slots[i].key) = old.slots[i];
}

void name_index_add(NameIndex *index, Text name, Text value)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(SCRATCH_BYTES);
        Text key = name_key(scratch, name);
        if (text_is_empty(key))
                return;
        if (index->count * 2 >= index->capacity)
                index_grow(index);
        NameSlot *slot = slot_of(index, key);
        if (!slot->key.data) {
                *slot = (NameSlot){ arena_text(index->arena, key), value };
                index->count++;
        } else if (!text_equal(slot->value, value)) {
                slot->value = TEXT_NONE;
        }
}

static const NameSlot *slot_find(const NameIndex *index, Text name)
{
        /* Every response's territory is looked up, and most are short codes in printable ASCII. */
        char lower[32];
        size_t len = 0;
        for (; len < MIN_OF(name.len, sizeof(lower)) && name.data[len] > ' ' && name.data[len] <= '~'; len++)
                lower[len] = char_lower(name.data[len]);
        if (len > 0 && len == name.len)
                return slot_of(index, (Text){ lower, len });
        CLEANUP(arena_freep) Arena *scratch = arena_new(SCRATCH_BYTES);
        return slot_of(index, name_key(scratch, name));
}

Text name_index_find(const NameIndex *index, Text name)
{
        return slot_find(index, name)->value;
}

bool name_index_has(const NameIndex *index, Text name)
{
        return slot_find(index, name)->key.data != NULL;
}
