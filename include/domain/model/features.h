/* features.h - turns a text into hashed word 1-2-grams and character 2-5-grams, ignoring case and accents.
 * Model files depend on every detail of this: a change needs a new MODEL_VERSION.
 * Owns:    nothing; results point into the text or the arena. Pure. The text must be valid UTF-8. */
#pragma once

#include "base/arena.h"

enum {
        FEATURES_TEXT_BYTES_MAX = 8192 /* the rest of a text is not read */
};

typedef enum FeatureKind {
        FEATURE_WORDS,
        FEATURE_CHARACTERS,
        FEATURE_KIND_MAX,
} FeatureKind;

typedef enum TextPieceKind {
        PIECE_WORD,
        PIECE_IDEOGRAPH, /* one Chinese or Japanese character; these scripts do not separate words */
        PIECE_SYMBOL,    /* an emoji, "!" or "?" */
} TextPieceKind;

typedef struct TextPiece {
        Text written;
        TextPieceKind kind;
} TextPiece;

typedef struct Feature {
        uint32_t hash;        /* The lowest bit holds the FeatureKind. */
        uint16_t first, last; /* The indexes of the first and last piece that the feature covers. */
} Feature;

typedef struct Features {
        TextPiece *pieces;
        size_t piece_count;
        Feature *items; /* one for each occurrence, sorted by hash */
        size_t count;
} Features;

Features features_extract(Text text, Arena *arena);

static inline FeatureKind feature_kind(uint32_t hash)
{
        return (FeatureKind)(hash & 1);
}
