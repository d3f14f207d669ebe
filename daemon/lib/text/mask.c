#include "text/mask.h"

#include <unictype.h>
#include <uninorm.h>

#include "base/buffer.h"
#include "text/fold.h"
#include "text/grapheme.h"

enum {
        TEXT_BYTES_MAX = 4096,
        NAME_BYTES = 256,
        DIGITS_MIN = 5,
        STEM_BYTES_MIN = 4, /* a shorter name is too often a part of another word */
};

static bool is_of_word(uint32_t code)
{
        return uc_is_general_category_withtable(code, UC_CATEGORY_MASK_L | UC_CATEGORY_MASK_M | UC_CATEGORY_MASK_N);
}

static uint32_t first_of(Text text)
{
        return text_next(&text).code;
}

/* A word, or one other character. */
static Text piece_cut(Text *rest)
{
        const char *begin = rest->data;
        if (is_of_word(text_next(rest).code))
                while (rest->len > 0 && is_of_word(first_of(*rest)))
                        (void)text_next(rest);
        return (Text){ begin, (size_t)(rest->data - begin) };
}

static Text word_bare(Text word, Arena *arena)
{
        Text rest = text_fold(arena, word);
        Buffer b = buffer_in(arena);
        while (rest.len > 0) {
                ucs4_t code = text_next(&rest).code, parts[UC_DECOMPOSITION_MAX_LENGTH];
                while (uc_canonical_decomposition(code, parts) == 2 && uc_combining_class(parts[1]) > 0)
                        code = parts[0];
                buffer_put_character(&b, code);
        }
        return buffer_text(&b);
}

void mask_add(Mask *mask, Text name, Arena *arena)
{
        Text rest = grapheme_clean(arena, name, NAME_BYTES);
        const bool has_capitals = rest.len > 0 && uc_is_upper(first_of(rest));
        while (rest.len > 0) {
                Text word = piece_cut(&rest);
                bool is_particle = has_capitals && uc_is_lower(first_of(word)) && word.len < STEM_BYTES_MIN &&
                                   rest.len > 0; /* "of", "van" */
                if (word.len < 2 || is_particle || !is_of_word(first_of(word)))
                        continue;
                word = word_bare(word, arena);
                if (text_is_among(word, mask->words, mask->count))
                        continue;
                mask->words = arena_grow(arena, mask->words, mask->count, &mask->capacity, sizeof(Text));
                mask->words[mask->count++] = word;
        }
}

/* "Martas" is Marta's; other scripts join more than that to a name, or have no spaces at all. */
static bool is_name(const Mask *mask, Text word)
{
        for (size_t i = 0; i < mask->count; i++) {
                Text name = mask->words[i];
                bool is_joined = first_of(name) >= 0x80 ? folded_contains(word, name)
                                                        : word.len == name.len + 1 && text_starts(word, name);
                if (text_equal(word, name) || (is_joined && name.len >= STEM_BYTES_MIN))
                        return true;
        }
        return false;
}

/* Of the address or the long number with which the text begins; 0: it does not. */
static size_t address_bytes(Text text)
{
        const char *space = memchr(text.data, ' ', text.len);
        size_t bytes = space ? (size_t)(space - text.data) : text.len, digits = 0;
        if (memchr(text.data, '@', bytes) || memmem(text.data, bytes, "://", 3) || text_starts(text, TEXT("www.")))
                return bytes;
        for (Text rest = text; rest.len > 0;) {
                uint32_t code = text_next(&rest).code;
                if (uc_decimal_value(code) >= 0) {
                        digits++;
                        bytes = text.len - rest.len;
                } else if (code >= 0x80 || !strchr(digits > 3 ? " -./)" : digits > 0 ? " -./()" : "+(", (int)code)) {
                        break;
                }
        }
        return digits >= DIGITS_MIN ? bytes : 0;
}

Text mask_apply(const Mask *mask, Text text, Arena *arena)
{
        static const char *const TITLES[] = {
                "mr",     "mrs",      "ms", "dr",  "herr",  "herrn",  "frau",   "mme",
                "madame", "monsieur", "sr", "sra", "senor", "senora", "senhor", "senhora"
        };
        Buffer b = buffer_in(arena);
        bool follows_title = false;
        for (Text rest = grapheme_clean(arena, text, TEXT_BYTES_MAX); rest.len > 0;) {
                Text piece = { rest.data, address_bytes(rest) };
                bool is_masked = piece.len > 0;
                if (is_masked) {
                        rest = text_from_offset(rest, piece.len);
                } else if (is_of_word(first_of(piece = piece_cut(&rest)))) {
                        Text word = word_bare(piece, arena);
                        is_masked = is_name(mask, word) || (follows_title && uc_is_upper(first_of(piece)));
                        follows_title = text_is_one_of(word, TITLES);
                }
                if (is_masked && text_ends(buffer_text(&b), TEXT(WORDS_ERASED " ")))
                        b.len--; /* one for a whole name */
                else
                        buffer_put(&b, is_masked ? TEXT(WORDS_ERASED) : piece);
        }
        return b.len > 0 ? buffer_text(&b) : TEXT_NONE;
}
