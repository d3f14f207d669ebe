/* reservoir.h - draws an even sample from the records of a file. Exports are sorted by date, unit or score, so their
 * first rows are not typical. The choice is the same in every run.
 * Owns:    nothing; records are copied into the arena. */
#pragma once

#include "config/response_file.h"
#include "detect/sample.h"

typedef struct Reservoir {
        Arena *arena;
        Text records[SAMPLE_RESPONSES_MAX];
        size_t count;
        size_t bytes; /* The total size of the records. If they are very long, fewer are kept. */
        bool is_full;
        uint64_t seen;
} Reservoir;

/* Offers a record to the sample, which may keep a copy. This is a ResponseVisitor for a Reservoir. */
void reservoir_add(void *reservoir, Text record);

/* Reads the whole file, and analyses a sample of its records. Returns NULL, or an error message. */
const char *sample_read_file(ResponseFile *file, ResponseSample *ret) MUST_CHECK;
