#include "text/fold.h"

#include <unicase.h>
#include <uninorm.h>

static bool is_ascii(Text text)
{
        uint8_t bits = 0;
        for (size_t i = 0; i < text.len; i++)
                bits |= (uint8_t)text.data[i];
        return bits < 0x80;
}

Text text_fold(Arena *arena, Text text)
{
        if (is_ascii(text))
                return arena_lower(arena, text);
        size_t len = text.len * FOLD_GROWTH;
        uint8_t *room = arena_alloc(arena, len);
        uint8_t *folded = u8_casefold((const uint8_t *)text.data, text.len, "", UNINORM_NFC, room, &len);
        must(folded == room); /* it fits, or there is no memory left at all */
        return (Text){ (const char *)folded, len };
}

bool text_fold_equal(Arena *arena, Text a, Text b)
{
        if (MAX_OF(a.len, b.len) > MIN_OF(a.len, b.len) * FOLD_GROWTH * FOLD_GROWTH)
                return false;
        for (size_t i = 0; i < MIN_OF(a.len, b.len); i++) {
                if ((a.data[i] | b.data[i]) & 0x80)
                        return text_equal(text_fold(arena, a), text_fold(arena, b));
                if (char_lower(a.data[i]) != char_lower(b.data[i]))
                        return false;
        }
        return a.len == b.len;
}

bool folded_contains(Text text, Text needle)
{
        return needle.len <= text.len && memmem(text.data, text.len, needle.data, needle.len) != NULL;
}
