#include "text/typography.h"

#include <unictype.h>
#include <uninorm.h>

#include "base/buffer.h"

enum {
        BLOCK_BYTES = 16,
        NFKC_GROWTH = 12 /* U+FDFA grows from 3 to 33 bytes */
};

/* Quotation marks and their ASCII forms, sorted by code point for binary search. */
static const struct {
        uint32_t code;
        char ascii;
} QUOTES[] = {
        { '`', '\'' },    { 0x00ab, '"' },  { 0x00b4, '\'' }, { 0x00bb, '"' },  { 0x02b9, '\'' }, { 0x02bc, '\'' },
        { 0x2018, '\'' }, { 0x2019, '\'' }, { 0x201a, '\'' }, { 0x201b, '\'' }, { 0x201c, '"' },  { 0x201d, '"' },
        { 0x201e, '"' },  { 0x201f, '"' },  { 0x2032, '\'' }, { 0x2033, '"' },  { 0xff40, '\'' },
};

/* Returns nonzero if normalization may change the character that starts with this UTF-8 byte. The lead bytes in
 * `stays` start only characters that never change: Latin-1 letters, Cyrillic, Han and most Hangul. */
static uint8_t byte_may_need_normalizing(char byte, char next)
{
        const uint8_t c = (uint8_t)byte;
        const uint8_t stays = (c == 0xc3) | (c == 0xd0) | (c == 0xd1) | ((c >= 0xe4) & (c <= 0xec) & (c != 0xea));
        return (c < ' ') | (c == '`') | ((c == ' ') & (next == ' ')) | ((c >= 0xc0) & !stays);
}

/* Also reads the byte after the block. */
static bool block_may_need_normalizing(const char *block)
{
        uint8_t found = 0;
        for (size_t i = 0; i < BLOCK_BYTES; i++)
                found |= byte_may_need_normalizing(block[i], block[i + 1]);
        return found;
}

/* Returns the length of the prefix that needs no normalization. Rules run on every response, so the text is scanned
 * in blocks, which compilers vectorise. */
static size_t unchanged_prefix_length(Text text)
{
        size_t at = 0;
        while (at + BLOCK_BYTES < text.len && !block_may_need_normalizing(text.data + at))
                at += BLOCK_BYTES;
        if (at < text.len && text.len - at <= BLOCK_BYTES) {
                char padded[BLOCK_BYTES + 1];
                memset(padded, 'x', sizeof(padded));
                memcpy(padded, text.data + at, text.len - at);
                if (!block_may_need_normalizing(padded))
                        return text.len;
        }
        while (at < text.len && !byte_may_need_normalizing(text.data[at], at + 1 < text.len ? text.data[at + 1] : '\0'))
                at++;
        return at;
}

/* Returns the ASCII replacement for the character, or 0 if it has none. */
static char ascii_form(uint32_t code)
{
        const size_t at = FIRST_INDEX(COUNT_OF(QUOTES), i, QUOTES[i].code >= code);
        if (at < COUNT_OF(QUOTES) && QUOTES[at].code == code)
                return QUOTES[at].ascii;
        if (code >= 0xff01 && code <= 0xff5e) /* Full-width ASCII, such as the commas in Chinese text. */
                return (char)(code - 0xff01 + '!');
        if (uc_is_property_white_space(code))
                return ' ';
        return uc_is_property_dash(code) ? '-' : '\0';
}

/* NFKC is slow, and most texts have no character that it would change. */
static bool needs_nfkc(uint32_t code)
{
        ucs4_t parts[UC_DECOMPOSITION_MAX_LENGTH];
        int tag;
        const int count = uc_decomposition(code, &tag, parts);
        if (count > 0)
                return tag != UC_DECOMP_CANONICAL || count != 2 || uc_composition(parts[0], parts[1]) != code ||
                       needs_nfkc(parts[0]);
        return uc_combining_class(code) > 0 || (code >= 0x1160 && code <= 0x11ff); /* Hangul vowels and finals */
}

static Text nfkc_normalize(Arena *arena, Text text)
{
        size_t len = text.len * NFKC_GROWTH;
        uint8_t *room = arena_alloc(arena, len);
        const uint8_t *normal = u8_normalize(UNINORM_NFKC, (const uint8_t *)text.data, text.len, room, &len);
        must(normal == room);
        return (Text){ (const char *)room, len };
}

static bool ends_in_space(const Buffer *b)
{
        return b->len > 0 && b->data[b->len - 1] == ' ';
}

Text typography_normalize(Arena *arena, Text text)
{
        size_t run = unchanged_prefix_length(text);
        if (run == text.len)
                return text;
        Buffer b = buffer_in(arena);
        bool is_composed = true;
        (void)buffer_room(&b, text.len + 1);
        for (Text rest = text; rest.len > 0; run = unchanged_prefix_length(rest)) {
                if (run > 0) {
                        const size_t skipped = rest.data[0] == ' ' && ends_in_space(&b);
                        buffer_put(&b, (Text){ rest.data + skipped, run - skipped });
                        rest = text_from_offset(rest, run);
                        continue;
                }
                const Character c = text_next(&rest);
                const char ascii = ascii_form(c.code);
                if (ascii && (ascii != ' ' || !ends_in_space(&b))) {
                        buffer_put_char(&b, ascii);
                } else if (!ascii && !uc_is_property_default_ignorable_code_point(c.code)) {
                        buffer_put(&b, c.bytes);
                        is_composed = is_composed && !needs_nfkc(c.code);
                }
        }
        const Text mapped = buffer_text(&b);
        if (!is_composed)
                return nfkc_normalize(arena, mapped);
        return text_equal(mapped, text) ? text : mapped;
}

Text typography_normalize_pattern(Arena *arena, Text pattern)
{
        Buffer b = buffer_in(arena);
        for (bool is_escaped = false; pattern.len > 0;) {
                const Character c = text_next(&pattern);
                const Text normal = typography_normalize(arena, c.bytes);
                const bool is_quoted = !is_escaped && c.code >= 0x80 && normal.len > 0 && (int8_t)normal.data[0] > ' ';
                buffer_put(&b, is_quoted ? arena_join(arena, TEXT("\\Q"), normal, TEXT("\\E")) : c.bytes);
                is_escaped = !is_escaped && c.code == '\\';
        }
        return typography_normalize(arena, buffer_text(&b));
}
