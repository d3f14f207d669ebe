/* split.h - a record that holds an array of responses. */
#pragma once

#include "format/decode.h"

/* Prepares decoded_next() to return the items of the source's `split` array. NULL, or why the record is unreadable. */
const char *split_begin(const Source *source, DecodedRecord *d, Arena *arena) MUST_CHECK;
