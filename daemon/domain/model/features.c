#include "model/features.h"

#include <unictype.h>

#include "text/typography.h"
#include "text/unaccent.h"

enum {
        GRAM_MIN = 2,
        GRAM_MAX = 5
};

typedef struct Extractor {
        Arena *arena;
        Features out;
        size_t piece_capacity, capacity;
} Extractor;

/* ---- pieces ---- */

static bool is_ideograph_or_kana(uint32_t code)
{
        return (code >= 0x3041 && code <= 0x30ff) || (code >= 0x3400 && uc_is_property_ideographic(code));
}

static bool is_word_character(uint32_t code)
{
        if (code < 0x80)
                return char_is_letter((char)code) || char_is_digit((char)code);
        return !is_ideograph_or_kana(code) &&
               uc_is_general_category_withtable(code, UC_CATEGORY_MASK_L | UC_CATEGORY_MASK_M | UC_CATEGORY_MASK_N);
}

static bool is_symbol(uint32_t code)
{
        return code == '!' || code == '?' || uc_is_general_category_withtable(code, UC_CATEGORY_MASK_So);
}

/* Advances *rest to the end of the word. An apostrophe between letters belongs to the word. */
static void word_skip(Text *rest)
{
        for (Text next = *rest; next.len > 0; *rest = next) {
                if (next.len > 1 && next.data[0] == '\'')
                        next = text_from_offset(next, 1);
                if (!is_word_character(text_next(&next).code))
                        return;
        }
}

static void pieces_split(Extractor *x, Text rest)
{
        while (rest.len > 0) {
                const Character c = text_next(&rest);
                TextPieceKind kind = PIECE_WORD;
                if (is_word_character(c.code))
                        word_skip(&rest);
                else if (is_ideograph_or_kana(c.code))
                        kind = PIECE_IDEOGRAPH;
                else if (is_symbol(c.code))
                        kind = PIECE_SYMBOL;
                else
                        continue;
                x->out.pieces =
                        arena_grow(x->arena, x->out.pieces, x->out.piece_count, &x->piece_capacity, sizeof(TextPiece));
                x->out.pieces[x->out.piece_count++] =
                        (TextPiece){ { c.bytes.data, (size_t)(rest.data - c.bytes.data) }, kind };
        }
}

/* ---- n-grams ---- */

/* FNV-1a, 32 bits. */
static const uint32_t HASH_START = 2166136261U;

static uint32_t hash_add(uint32_t hash, Text bytes)
{
        for (size_t i = 0; i < bytes.len; i++)
                hash = (hash ^ (uint8_t)bytes.data[i]) * 16777619U;
        return hash;
}

static void feature_add(Extractor *x, uint32_t hash, FeatureKind kind, size_t first, size_t last)
{
        if (x->out.count == x->capacity)
                x->out.items = arena_grow(x->arena, x->out.items, x->out.count, &x->capacity, sizeof(Feature));
        x->out.items[x->out.count++] = (Feature){ (hash & ~1U) | kind, (uint16_t)first, (uint16_t)last };
}

/* Adds the word's character n-grams. The word is padded with spaces, so that n-grams at its start and end differ
 * from those in its middle. */
static void character_grams_add(Extractor *x, Text word, size_t piece)
{
        const Text padded = arena_join(x->arena, TEXT(" "), word, TEXT(" "));
        for (size_t start = 0; start < padded.len; start = text_next_character(padded, start)) {
                uint32_t hash = HASH_START;
                for (size_t at = start, length = 1; at < padded.len && length <= GRAM_MAX; length++) {
                        const size_t end = text_next_character(padded, at);
                        hash = hash_add(hash, (Text){ padded.data + at, end - at });
                        if (length >= GRAM_MIN)
                                feature_add(x, hash, FEATURE_CHARACTERS, piece, piece);
                        at = end;
                }
        }
}

/* Sorts by hash with a radix sort: qsort() would take half the time of a prediction, and is not stable. */
static void features_sort(Features *f, Arena *arena)
{
        Feature *from = f->items, *to = arena_array(arena, Feature, f->count + 1);
        for (unsigned shift = 0; shift < 32; shift += 8) {
                uint32_t starts[257] = { 0 };
                for (size_t i = 0; i < f->count; i++)
                        starts[(from[i].hash >> shift & 0xff) + 1]++;
                for (size_t i = 1; i < COUNT_OF(starts); i++)
                        starts[i] += starts[i - 1];
                for (size_t i = 0; i < f->count; i++)
                        to[starts[from[i].hash >> shift & 0xff]++] = from[i];
                Feature *const sorted = to;
                to = from;
                from = sorted;
        }
}

Features features_extract(Text text, Arena *arena)
{
        Extractor x = { .arena = arena };
        /* Normalising can lengthen the text. */
        text = typography_normalize(arena, text_cut(text, FEATURES_TEXT_BYTES_MAX));
        pieces_split(&x, text_cut(text, FEATURES_TEXT_BYTES_MAX));
        uint32_t previous = 0;
        for (size_t i = 0; i < x.out.piece_count; i++) {
                const TextPiece *piece = &x.out.pieces[i];
                const Text word = piece->kind == PIECE_WORD ? text_unaccent(piece->written, arena) : piece->written;
                const uint32_t hash = hash_add(HASH_START, word);
                feature_add(&x, hash, FEATURE_WORDS, i, i);
                if (i > 0)
                        feature_add(&x, hash_add(hash_add(previous, TEXT(" ")), word), FEATURE_WORDS, i - 1, i);
                if (piece->kind == PIECE_WORD)
                        character_grams_add(&x, word, i);
                previous = hash;
        }
        features_sort(&x.out, arena);
        return x.out;
}
