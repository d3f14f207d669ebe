/* How far Kafka was read, what of it was not, and what the process died of. */
#include "backend.h"

#include <errno.h>

static int moved(Store *store, int r, const OffsetRow *row, int64_t from)
{
        if (r != 0)
                return MIN_OF(r, 0);
        return store_refuse(store, -ESTALE,
                            "offset of \"" TEXT_F "\" partition %d is not %lld of generation %lld any more",
                            TEXT_ARG(row->topic), row->partition, (long long)from, (long long)row->generation);
}

int store_offset_move(Store *store, const OffsetRow *row, int64_t from)
{
        const BoundValue *values = VALUES(V_INTEGER(row->next_offset), V_INTEGER(row->anchor_offset),
                                          V_TIME(row->anchor_time), V_INTEGER(row->anchor_hash), V_TEXT(row->topic),
                                          V_INTEGER(row->partition), V_INTEGER(from), V_INTEGER(row->generation));
        return moved(store, statement_change_one(store, STATEMENT_OFFSET_MOVE, NULL, values), row, from);
}

int store_offset_place(Store *store, const OffsetRow *row, int64_t next_offset, int32_t log)
{
        const BoundValue *values =
                VALUES(V_INTEGER(next_offset), V_INTEGER(log), V_TEXT(row->topic), V_INTEGER(row->partition),
                       V_INTEGER(row->next_offset), V_INTEGER(row->generation));
        return moved(store, statement_change(store, STATEMENT_OFFSET_PLACE, NULL, values), row, row->next_offset);
}

int store_offset_add(Store *store, const OffsetRow *row)
{
        int r = statement_change(store, STATEMENT_OFFSET_ADD, row, NULL);
        if (r == 0)
                return store_refuse(store, -EEXIST, "\"" TEXT_F "\" partition %d has an offset already",
                                    TEXT_ARG(row->topic), row->partition);
        return MIN_OF(r, 0);
}

int store_offsets(Store *store, Arena *arena, OffsetRow **ret_rows)
{
        return rows_find(store, STATEMENT_OFFSETS, NULL, arena, ret_rows);
}

int store_gap_add(Store *store, const GapRow *row)
{
        return statement_run(store, STATEMENT_GAP_ADD, row, NULL);
}

int store_gaps_count(Store *store, int64_t *ret_gaps, int64_t *ret_records)
{
        int r = number_find(store, STATEMENT_GAPS, NULL, 0, ret_gaps);
        return r < 0 ? r : number_find(store, STATEMENT_GAP_RECORDS, NULL, 0, ret_records);
}

/* A partition that is read again from an earlier place is spared the same deaths; not for ever. */
enum {
        ATTEMPTS_MAX = 1000
};

int store_attempt_add(Store *store, Text topic, int32_t partition, int64_t offset)
{
        int r = statement_run(store, STATEMENT_ATTEMPT_ADD, NULL,
                              VALUES(V_TEXT(topic), V_INTEGER(partition), V_INTEGER(offset)));
        return r < 0 ? r : statement_run(store, STATEMENT_ATTEMPTS_TRIM, NULL, VALUES(V_INTEGER(ATTEMPTS_MAX)));
}

int store_attempts(Store *store, Arena *arena, Place **ret_rows)
{
        return rows_find(store, STATEMENT_ATTEMPTS, NULL, arena, ret_rows);
}
