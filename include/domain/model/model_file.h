/* model_file.h - the file format of a Model. All numbers are little-endian.
 *
 *   "CLMODEL\n"
 *   u32  version, flags (1: multi-label), number of features F, bytes of the labels
 *        the L labels in UTF-8, each followed by a line feed
 *   u32  F feature hashes, ascending
 *   i16  F inverse document frequencies
 *   i16  (F + 1) x L weights; the last row holds the biases
 *   u64  FNV-1a of everything before it
 *
 * Owns:    nothing. Pure. */
#pragma once

#include "model/model.h"

enum {
        MODEL_VERSION = 1,
        MODEL_FILE_BYTES_MAX = 4 << 20
};

/* Returns the largest number of features that fits into a model file. */
size_t model_features_max(size_t label_count);

Text model_encode(const Model *model, Arena *arena);

/* Copies the model into the arena. Returns NULL, or why the file is refused. */
const char *model_decode(Text bytes, Arena *arena, Model *ret) MUST_CHECK;
