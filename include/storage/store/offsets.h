/* offsets.h - Kafka offsets, gaps in what was read, and records that crashed the process.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "rules/response.h"
#include "store/connection.h"

typedef struct OffsetRow {
        Text topic;
        int32_t partition;
        int64_t next_offset;
        int64_t generation;    /* an operator's reset raises it: fences whoever had the old one */
        int64_t anchor_offset; /* the last record read; -1: none yet */
        WallTime anchor_time;
        uint64_t anchor_hash;
        int32_t log; /* see Place */

        /* Kept by the store, so that moving a partition back counts no score twice. */
        int64_t run_from;                    /* where reading began after the last move */
        int64_t counted_from, counted_until; /* half-open: covers all that was read before that move */
} OffsetRow;

static inline bool offset_was_counted(const OffsetRow *row, int64_t offset)
{
        return offset >= row->counted_from && offset < row->counted_until;
}

/* Compare and swap: from the stored (next_offset = from, generation) to row->next_offset and its anchor. -ESTALE if
 * the row is not as expected. The first statements of every intake transaction. */
int store_offset_move(Store *store, const OffsetRow *row, int64_t from) MUST_CHECK;
/* A partition that was never seen. -EEXIST if it was. */
int store_offset_add(Store *store, const OffsetRow *row) MUST_CHECK;
int store_offsets(Store *store, Arena *arena, OffsetRow **ret_rows) MUST_CHECK; /* also outside a transaction */

/* An operator, or a gap, moves a partition: from what is stored in row (next_offset, generation) to next_offset in this
 * log, without an anchor and as the next generation. -ESTALE if the row is not as expected. */
int store_offset_place(Store *store, const OffsetRow *row, int64_t next_offset, int32_t log) MUST_CHECK;

/* Records that were never read, and never will be unless somebody puts the partition back. */
typedef enum GapWhy {
        GAP_EXPIRED, /* Kafka had deleted them before they were read */
        GAP_SKIPPED, /* an operator went on behind them */
        GAP_WHY_MAX,
} GapWhy;

const char *gap_why_text(GapWhy why);

typedef struct GapRow {
        Text topic;
        int32_t partition;
        int64_t from, to; /* the first that is missing, and the one behind the last */
        GapWhy why;
        WallTime found_at;
} GapRow;

int store_gap_add(Store *store, const GapRow *row) MUST_CHECK;
/* How many there are and how many offsets they hold. Also outside a transaction. */
int store_gaps_count(Store *store, int64_t *ret_gaps, int64_t *ret_records) MUST_CHECK;

/* The process has died while it judged this record: one death more. A thousand of them are kept; of more, those that
 * reading has passed are forgotten. */
int store_attempt_add(Store *store, Text topic, int32_t partition, int64_t offset) MUST_CHECK;
int store_attempts(Store *store, Arena *arena, Place **ret_rows) MUST_CHECK; /* also outside a transaction */

/* When a source first read the topic. 1: it is known; otherwise *ret is unchanged. */
int store_first_start(Store *store, Text topic, WallTime *ret) MUST_CHECK;
int store_first_start_set(Store *store, Text topic, WallTime at) MUST_CHECK;
/* When the topic's oldest stored response was read; *ret is unchanged if there is none. Scans the responses. */
int store_first_read(Store *store, Text topic, WallTime *ret) MUST_CHECK;
