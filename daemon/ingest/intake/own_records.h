/* own_records.h - moves a new topic's start offsets back to the polled items and webhooks that are already in it.
 * The lookup by time misses these records if the broker stamps them with a slow clock or cannot look up times, or if a
 * webhook was accepted before the source's start could be stored. So they are recognised by their headers.
 * Called:  from the loop thread. */
#pragma once

#include "intake/lookback.h"

typedef struct OwnRecordSearch {
        WallTime start;   /* the source's start time */
        bool is_explicit; /* the operator has configured that start time */
        int64_t *offsets; /* the start offset of each partition; the search may lower them */
        void (*done)(void *userdata, int error);
        void *userdata;
        LookBack *reader; /* set by the search; the caller frees it, but not inside done() */
        const LookRange *ranges;
} OwnRecordSearch;

/* Starts the search. It calls search->done() exactly once, possibly before returning. The arena must last until
 * then. */
void own_records_search(OwnRecordSearch *search, sd_event *event, const Config *config, Text topic, int32_t partitions,
                        Arena *arena);
