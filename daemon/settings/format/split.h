/* split.h - splits a record that holds an array of responses into single responses. */
#pragma once

#include "format/decode.h"

/* Prepares decoded_next() to return the items of the source's `split` array. Returns NULL, or why the record is
 * unreadable. */
const char *split_begin(const Source *source, DecodedRecord *d, Arena *arena) MUST_CHECK;
