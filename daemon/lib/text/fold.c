#include "text/fold.h"

#include <unicase.h>
#include <uninorm.h>

/* Eight bytes at a time. Adding 0x80 - 'A' sets a byte's high bit from 'A' on, adding 0x80 - '[' only from behind 'Z';
 * ASCII bytes cannot carry into their neighbour. */
static const uint64_t EVERY_BYTE = 0x0101010101010101u, HIGH_BITS = 0x8080808080808080u;

static uint64_t word_fold(uint64_t word)
{
        uint64_t from_a = word + EVERY_BYTE * (0x80 - 'A');
        uint64_t after_z = word + EVERY_BYTE * (0x80 - 'Z' - 1);
        return word + (((from_a ^ after_z) & HIGH_BITS) >> 2);
}

/* Folds what is ASCII up to the first byte that is not, and says how much that was. */
static size_t ascii_run_fold(Text text, char *out)
{
        size_t i = 0;
        for (uint64_t word; i + sizeof(word) <= text.len; i += sizeof(word)) {
                memcpy(&word, text.data + i, sizeof(word));
                if (word & HIGH_BITS)
                        break;
                word = word_fold(word);
                memcpy(out + i, &word, sizeof(word));
        }
        for (; i < text.len && !((unsigned char)text.data[i] & 0x80); i++)
                out[i] = char_lower(text.data[i]);
        return i;
}

/* Characters that fold each by itself to one character and never combine with a neighbour, so that they need neither
 * library nor normalisation: it is eight times slower, and most comments of the world are made of these.
 * A test proves every row against the library. */
static const struct {
        uint32_t first, last;
        uint8_t add;     /* to a capital letter; 0: there is none */
        bool alternates; /* capital and small letter, beginning with a capital */
} SIMPLE_RANGES[] = {
        { 0x00a1, 0x00b4, 0, false },   /* Latin-1 */
        { 0x00b6, 0x00bf, 0, false },   /* Latin-1 */
        { 0x00c0, 0x00d6, 32, false },  /* Latin-1 */
        { 0x00d7, 0x00d7, 0, false },   /* Latin-1 */
        { 0x00d8, 0x00de, 32, false },  /* Latin-1 */
        { 0x00e0, 0x00ff, 0, false },   /* Latin-1 */
        { 0x0100, 0x012f, 1, true },    /* Latin Extended-A */
        { 0x0131, 0x0131, 0, false },   /* Latin Extended-A */
        { 0x0132, 0x0137, 1, true },    /* Latin Extended-A */
        { 0x0138, 0x0138, 0, false },   /* Latin Extended-A */
        { 0x0139, 0x0148, 1, true },    /* Latin Extended-A */
        { 0x014a, 0x0177, 1, true },    /* Latin Extended-A */
        { 0x0179, 0x017e, 1, true },    /* Latin Extended-A */
        { 0x01a0, 0x01a1, 1, true },    /* Vietnamese */
        { 0x01af, 0x01b0, 1, true },    /* Vietnamese */
        { 0x0391, 0x03a1, 32, false },  /* Greek */
        { 0x03a3, 0x03ab, 32, false },  /* Greek */
        { 0x03ac, 0x03af, 0, false },   /* Greek */
        { 0x03b1, 0x03c1, 0, false },   /* Greek */
        { 0x03c3, 0x03ce, 0, false },   /* Greek */
        { 0x0400, 0x040f, 80, false },  /* Cyrillic */
        { 0x0410, 0x042f, 32, false },  /* Cyrillic */
        { 0x0430, 0x045f, 0, false },   /* Cyrillic */
        { 0x05d0, 0x05ea, 0, false },   /* Hebrew */
        { 0x0621, 0x064a, 0, false },   /* Arabic letters */
        { 0x1ea0, 0x1eff, 1, true },    /* Vietnamese */
        { 0x2009, 0x2027, 0, false },   /* punctuation */
        { 0x202f, 0x205e, 0, false },   /* punctuation */
        { 0x20a0, 0x20bf, 0, false },   /* currencies */
        { 0x3001, 0x3029, 0, false },   /* CJK punctuation */
        { 0x3041, 0x3096, 0, false },   /* Hiragana */
        { 0x30a1, 0x30fe, 0, false },   /* Katakana */
        { 0x4e00, 0x9fff, 0, false },   /* Han */
        { 0xac00, 0xd7a3, 0, false },   /* Hangul syllables */
        { 0xfe0f, 0xfe0f, 0, false },   /* "as emoji" */
        { 0xff01, 0xff20, 0, false },   /* full width */
        { 0xff21, 0xff3a, 32, false },  /* full width */
        { 0xff3b, 0xff65, 0, false },   /* full width */
        { 0x1f300, 0x1faff, 0, false }, /* emoji */
};

/* The character that it folds to; 0: not a simple one. */
static uint32_t simple_fold(uint32_t character)
{
        size_t at = FIRST_INDEX(COUNT_OF(SIMPLE_RANGES), i, SIMPLE_RANGES[i].last >= character);
        if (at == COUNT_OF(SIMPLE_RANGES) || character < SIMPLE_RANGES[at].first)
                return 0;
        bool is_small = SIMPLE_RANGES[at].alternates && (character - SIMPLE_RANGES[at].first) % 2 == 1;
        return is_small ? character : character + SIMPLE_RANGES[at].add;
}

/* As many bytes as it was read from: no simple character changes its length. */
static void character_write(uint32_t character, size_t len, char *out)
{
        for (size_t i = len - 1; i > 0; i--, character >>= 6)
                out[i] = (char)(0x80 | (character & 0x3f));
        out[0] = (char)((0xf00u >> len & 0xf0) | character);
}

/* False: there is a character in it that is not simple. out has room for as many bytes as the text has. */
static bool simple_text_fold(Text text, char *out)
{
        size_t at = 0;
        while (at < text.len) {
                at += ascii_run_fold(text_from_offset(text, at), out + at);
                if (at == text.len)
                        break;
                Text rest = text_from_offset(text, at);
                Character c = text_next(&rest);
                uint32_t folded = simple_fold(c.code);
                if (c.code == 0xdf) /* sharp s */
                        memcpy(out + at, "ss", 2);
                else if (folded)
                        character_write(folded, c.bytes.len, out + at);
                else
                        return false;
                at += c.bytes.len;
        }
        return true;
}

Text text_fold(Arena *arena, Text text)
{
        if (text.len == 0)
                return text;
        char *out = arena_alloc(arena, text.len);
        if (simple_text_fold(text, out))
                return (Text){ out, text.len };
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
