/* offsets.h - Kafka offsets, gaps in what was read, and records that crashed the process.
 * Errors and conventions: store/connection.h. */
#pragma once

#include "rules/response.h"
#include "store/connection.h"

/* As next_offset: after a move to another cluster, an operator has yet to choose the offset. */
#define OFFSET_NONE INT64_C(-1)

typedef struct OffsetRow {
        Text topic;
        int32_t partition;
        int64_t next_offset;
        int64_t generation;    /* Each reset raises it, which fences off consumers that have the old value. */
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

/* Returns whether reading began after this offset, and has never covered it. */
static inline bool offset_was_skipped(const OffsetRow *row, int64_t offset)
{
        return offset < row->run_from && !offset_was_counted(row, offset);
}

/* Advances the stored offset from `from` to row->next_offset, and stores the anchor. Returns -ESTALE if the stored
 * offset or generation differs. Every intake transaction begins with this. */
int store_offset_move(Store *store, const OffsetRow *row, int64_t from) MUST_CHECK;
/* Adds a new partition. Returns -EEXIST if it is already known. */
int store_offset_add(Store *store, const OffsetRow *row) MUST_CHECK;
int store_offsets(Store *store, Arena *arena, OffsetRow **ret_rows) MUST_CHECK; /* also outside a transaction */

/* Resets a partition to next_offset in this log, for an operator or after a gap. This clears the anchor and raises
 * the generation. Returns -ESTALE if the stored offset or generation differs from those in `row`. */
int store_offset_place(Store *store, const OffsetRow *row, int64_t next_offset, int32_t log) MUST_CHECK;

/* Raises the generation of every partition. */
int store_offsets_fence(Store *store) MUST_CHECK;
/* Deletes the audit's samples of a partition's end offset. */
int store_offset_marks_delete(Store *store, Text topic, int32_t partition) MUST_CHECK;

/* Why a range of records was never read. It stays unread unless an operator rewinds the partition. */
typedef enum GapWhy {
        GAP_EXPIRED, /* Kafka had deleted them before they were read */
        GAP_SKIPPED, /* An operator moved the offset past them. */
        GAP_WHY_MAX,
} GapWhy;

const char *gap_why_text(GapWhy why);

typedef struct GapRow {
        Text topic;
        int32_t partition;
        int64_t from, to; /* the missing offsets, half-open */
        GapWhy why;
        WallTime found_at;
} GapRow;

int store_gap_add(Store *store, const GapRow *row) MUST_CHECK;
/* Counts the gaps, and the offsets in them. It also works outside a transaction. */
int store_gaps_count(Store *store, int64_t *ret_gaps, int64_t *ret_records) MUST_CHECK;

/* Counts a crash of the process while it classified this record. Once there are more than 1,000 such records, those
 * that the consumer has passed are deleted. */
int store_attempt_add(Store *store, Text topic, int32_t partition, int64_t offset) MUST_CHECK;
/* Lists the records that crashed the process. It also works outside a transaction. */
int store_attempts(Store *store, Arena *arena, Place **ret_rows) MUST_CHECK;

/* Finds when a source first read the topic. Returns 1 if that is known; otherwise *ret is unchanged. */
int store_first_start(Store *store, Text topic, WallTime *ret) MUST_CHECK;
int store_first_start_set(Store *store, Text topic, WallTime at) MUST_CHECK;
/* Finds when the topic's oldest stored response was read; *ret is unchanged if there is none. This scans the
 * responses. */
int store_oldest_response_read_at(Store *store, Text topic, WallTime *ret) MUST_CHECK;
