#include "text/grapheme.h"

#include <unictype.h>
#include <unigbrk.h>

#include "base/buffer.h"
#include "text/bidi.h"

#define ELLIPSIS TEXT("\u2026")
#define ISOLATE_BEGIN TEXT("\u2068")
#define ISOLATE_END TEXT("\u2069")
#define QUOTE_BEGIN TEXT("\u201c")
#define QUOTE_END TEXT("\u201d")

/* More marks than any living script puts on one letter. */
enum {
        MARKS_MAX = 6,
        EXCERPT_INPUT_BYTES_MIN = 1024,
};

typedef enum Looks {
        LOOKS_VISIBLE,
        LOOKS_SPACE,
        LOOKS_MARK,     /* changes the letter before it */
        LOOKS_SELECTOR, /* chooses among the shapes of the character before it */
        LOOKS_JOINER,   /* U+200C, U+200D */
        LOOKS_NOTHING,
} Looks;

typedef struct Cleaner {
        Buffer out;
        ucs4_t before; /* the last character put; 0: none, or a space has come since */
        ucs4_t joiner; /* waits for what follows */
        int marks;
        bool has_space; /* waits too, so that none stands at the end */
        size_t breaks;  /* line breaks in that space, if they are kept */
} Cleaner;

static bool is_noncharacter(ucs4_t c)
{
        return (c & 0xfffe) == 0xfffe || (c >= 0xfdd0 && c <= 0xfdef);
}

/* Format characters that are seen: signs that span the digits after them. */
static bool is_visible_format(ucs4_t c)
{
        return uc_graphemeclusterbreak_property(c) == GBP_PREPEND;
}

static Looks looks_of(ucs4_t c)
{
        if (c > 0x20 && c < 0x7f)
                return LOOKS_VISIBLE;
        if (uc_is_property_white_space(c) || c == 0x2800) /* the empty Braille cell */
                return LOOKS_SPACE;
        if (c == 0x200c || c == 0x200d)
                return LOOKS_JOINER;
        if ((c >= 0xfe00 && c <= 0xfe0f) || (c >= 0x180b && c <= 0x180d) || c == 0x180f)
                return LOOKS_SELECTOR;
        if (uc_is_property_default_ignorable_code_point(c) || is_noncharacter(c))
                return LOOKS_NOTHING;
        if (uc_is_general_category_withtable(c, UC_CATEGORY_MASK_M))
                return LOOKS_MARK;
        if (uc_is_general_category_withtable(c, UC_CATEGORY_MASK_Cc | UC_CATEGORY_MASK_Cf) && !is_visible_format(c))
                return LOOKS_NOTHING;
        return LOOKS_VISIBLE;
}

static bool can_be_joined(ucs4_t c)
{
        return c >= 0x80 && (uc_is_general_category_withtable(c, UC_CATEGORY_MASK_L | UC_CATEGORY_MASK_M) ||
                             uc_is_property_extended_pictographic(c) || uc_is_property_emoji_modifier(c));
}

static void character_put(Cleaner *cleaner, ucs4_t c)
{
        if (cleaner->has_space && cleaner->out.len > 0)
                buffer_put(&cleaner->out, cleaner->breaks > 1 ? TEXT("\n\n") : cleaner->breaks > 0 ? TEXT("\n") : TEXT(" "));
        else if (cleaner->joiner && can_be_joined(c))
                buffer_put(&cleaner->out, cleaner->joiner == 0x200d ? TEXT("\u200d") : TEXT("\u200c"));
        buffer_put_character(&cleaner->out, c);
        cleaner->before = c;
        cleaner->joiner = 0;
        cleaner->has_space = false;
        cleaner->breaks = 0;
}

static void character_clean(Cleaner *cleaner, ucs4_t c)
{
        switch (looks_of(c)) {
        case LOOKS_VISIBLE:
                character_put(cleaner, c);
                cleaner->marks = 0;
                return;
        case LOOKS_SPACE:
                cleaner->has_space = true;
                cleaner->before = 0;
                cleaner->joiner = 0;
                return;
        case LOOKS_MARK:
                if (cleaner->before && cleaner->marks++ < MARKS_MAX)
                        character_put(cleaner, c);
                return;
        case LOOKS_SELECTOR:
                if (cleaner->before && looks_of(cleaner->before) != LOOKS_SELECTOR)
                        character_put(cleaner, c);
                return;
        case LOOKS_JOINER:
                if (can_be_joined(cleaner->before))
                        cleaner->joiner = c;
                return;
        case LOOKS_NOTHING:
                return;
        }
}

static bool ends_line(ucs4_t c, Text rest)
{
        return c == '\r' ? !text_starts(rest, TEXT("\n")) : (c >= '\n' && c <= '\f') || c == 0x85 || c == 0x2028 || c == 0x2029;
}

static Text clean(Arena *arena, Text text, size_t bytes_max, bool keeps_lines)
{
        text = text_trim(text);
        Cleaner cleaner = { .out = buffer_in(arena) };
        Text rest = text;
        while (rest.len > 0 && text.len - rest.len < bytes_max) {
                const ucs4_t c = text_next(&rest).code;
                character_clean(&cleaner, c);
                cleaner.breaks += keeps_lines && ends_line(c, rest);
        }
        if (cleaner.out.len == 0)
                return TEXT_NONE;
        if (rest.len > 0)
                buffer_put(&cleaner.out, ELLIPSIS);
        return buffer_text(&cleaner.out);
}

Text grapheme_clean(Arena *arena, Text text, size_t bytes_max)
{
        return clean(arena, text, bytes_max, false);
}

/* breaks[i] is 1 where a cluster begins. */
static const char *breaks_of(Arena *scratch, Text text)
{
        char *breaks = arena_array(scratch, char, text.len + 1);
        if (text.len > 0)
                u8_grapheme_breaks((const uint8_t *)text.data, text.len, breaks);
        return breaks;
}

size_t grapheme_count(Arena *scratch, Text text)
{
        const char *breaks = breaks_of(scratch, text);
        size_t count = 0;
        for (size_t i = 0; i < text.len; i++)
                count += breaks[i] ? 1 : 0;
        return count;
}

/* What must not stand before "…": blanks, half a pair, and signs that announce something. Its length, or 0. */
static size_t loose_end(Text text)
{
        static const char *const loose[] = { " ", "\n", ",",      ";",      ":",      "(",
                                             "-", " \"", " \u201c", "\u2068", "\u200c", "\u200d" };
        for (size_t i = 0; i < COUNT_OF(loose); i++)
                if (text_ends(text, text_from(loose[i])))
                        return strlen(loose[i]);
        return 0;
}

static Text loose_end_trim(Text text)
{
        for (size_t len = loose_end(text); len > 0; len = loose_end(text))
                text.len -= len;
        return text_equal(text, QUOTE_BEGIN) ? TEXT("") : text;
}

/* The last word's end in the second half; the whole if there is none. */
static Text word_end(Text text, size_t end)
{
        if (end < text.len && text.data[end] != ' ' && text.data[end] != '\n')
                for (size_t i = end; i > end / 2; i--)
                        if (text.data[i - 1] == ' ' || text.data[i - 1] == '\n')
                                return (Text){ text.data, i - 1 };
        return (Text){ text.data, end };
}

static size_t occurrences(Text text, Text wanted)
{
        size_t count = 0;
        for (size_t i = 0; i + wanted.len <= text.len; i++)
                count += memcmp(text.data + i, wanted.data, wanted.len) == 0 ? 1 : 0;
        return count;
}

/* Returns whether cutting the text after `kept` removes the end of a quotation. Counting marks is not enough: a quoted
 * text may contain unpaired ones, and German closes a quotation with the mark that opens an English one. */
static bool cut_is_inside_quotation(Text text, Text kept)
{
        if (kept.len == 0 || occurrences(text_from_offset(text, kept.len), QUOTE_END) == 0)
                return false;
        const bool is_quoted_as_a_whole = text_starts(text, QUOTE_BEGIN) && text_ends(text, QUOTE_END);
        return is_quoted_as_a_whole || occurrences(kept, QUOTE_BEGIN) > occurrences(kept, QUOTE_END);
}

static Text cut_close(Arena *arena, Text text, Text kept)
{
        Buffer b = buffer_in(arena);
        buffer_put(&b, kept);
        buffer_put(&b, ELLIPSIS);
        const size_t closed = occurrences(kept, ISOLATE_END);
        for (size_t open = occurrences(kept, ISOLATE_BEGIN); open > closed; open--)
                buffer_put(&b, ISOLATE_END);
        if (cut_is_inside_quotation(text, kept))
                buffer_put(&b, QUOTE_END);
        return buffer_text(&b);
}

Text grapheme_fit(Arena *arena, Text text, size_t cost_max, GraphemeCost cost, void *userdata)
{
        const char *breaks = breaks_of(arena, text);
        size_t reserved = cost(userdata, ELLIPSIS);
        if (occurrences(text, ISOLATE_BEGIN) > 0)
                reserved += cost(userdata, ISOLATE_END);
        if (occurrences(text, QUOTE_BEGIN) > 0)
                reserved += cost(userdata, QUOTE_END);
        size_t keep = cost_max > reserved ? cost_max - reserved : 0;
        size_t used = 0, end = 0; /* end: where "…" still fits */
        for (size_t at = 0, next; at < text.len; at = next) {
                next = at + 1;
                while (next < text.len && !breaks[next])
                        next++;
                used += cost(userdata, (Text){ text.data + at, next - at });
                if (used > cost_max)
                        return cost_max < cost(userdata, ELLIPSIS)
                                       ? TEXT("")
                                       : cut_close(arena, text, loose_end_trim(word_end(text, end)));
                if (used <= keep)
                        end = next;
        }
        return text;
}

static size_t cost_one(void *userdata UNUSED, Text cluster UNUSED)
{
        return 1;
}

Text grapheme_cut(Arena *arena, Text text, size_t characters)
{
        /* A character has at least one byte. */
        return text.len <= characters ? text : grapheme_fit(arena, text, characters, cost_one, NULL);
}

static size_t excerpt_input_bytes(size_t characters)
{
        return MAX_OF((size_t)EXCERPT_INPUT_BYTES_MIN, characters * 4);
}

Text grapheme_excerpt(Arena *arena, Text text, size_t characters)
{
        return grapheme_cut(arena, grapheme_clean(arena, text, excerpt_input_bytes(characters)), characters);
}

Text grapheme_lines(Arena *arena, Text text, size_t characters)
{
        const Text whole = clean(arena, text, excerpt_input_bytes(characters), true);
        Text kept = grapheme_cut(arena, whole, characters);
        while (kept.data != whole.data && kept.len > 0 && !text_ends(kept, ELLIPSIS))
                kept.len--;
        return kept;
}

Text grapheme_isolate(Arena *arena, Text text)
{
        if (!bidi_has_right_to_left(text))
                return text;
        Buffer b = buffer_in(arena);
        buffer_put(&b, ISOLATE_BEGIN);
        for (Text before, number; bidi_split_at_number(&text, &before, &number);) {
                buffer_put(&b, before);
                buffer_put(&b, arena_join(arena, ISOLATE_BEGIN, number, ISOLATE_END));
        }
        buffer_put(&b, text);
        buffer_put(&b, ISOLATE_END);
        return buffer_text(&b);
}
