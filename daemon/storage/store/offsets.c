#include "store/offsets.h"
#include "store/internal.h"
#include "store/meta.h"

#include <errno.h>

static int stale_if_unchanged(Store *store, int r, const OffsetRow *row, int64_t from)
{
        if (r != 0)
                return MIN_OF(r, 0);
        return db_refuse(store->db, -ESTALE,
                         "offset of \"" TEXT_F "\" partition %d is no longer %lld of generation %lld",
                         TEXT_ARG(row->topic), row->partition, (long long)from, (long long)row->generation);
}

STATEMENT(SQL_OFFSET_MOVE, KEYED,
          "UPDATE kafka_offset SET next_offset = ?, anchor_offset = ?, anchor_at = ?, anchor_hash = ? "
          "WHERE topic = ? AND partition = ? AND next_offset = ? AND generation = ?", .row_key = { -4, 2 });

int store_offset_move(Store *store, const OffsetRow *row, int64_t from)
{
        const BoundValue *values = VALUES(V_INTEGER(row->next_offset), V_INTEGER(row->anchor_offset),
                                          V_TIME(row->anchor_time), V_INTEGER(row->anchor_hash), V_TEXT(row->topic),
                                          V_INTEGER(row->partition), V_INTEGER(from), V_INTEGER(row->generation));
        return stale_if_unchanged(store, statement_change_one(store->db, &SQL_OFFSET_MOVE, NULL, values), row, from);
}

STATEMENT(SQL_OFFSET_PLACE, KEYED,
          "UPDATE kafka_offset SET next_offset = ?1, generation = generation + 1, anchor_offset = -1, "
          "anchor_at = NULL, anchor_hash = 0, log = ?2, run_from = ?1, "
          "counted_from = CASE WHEN next_offset > run_from AND (counted_until = 0 OR run_from < counted_from) "
          " THEN run_from ELSE counted_from END, "
          "counted_until = CASE WHEN log <> ?2 THEN 0 WHEN next_offset > run_from AND next_offset > counted_until "
          " THEN next_offset ELSE counted_until END "
          "WHERE topic = ?3 AND partition = ?4 AND next_offset = ?5 AND generation = ?6");

int store_offset_place(Store *store, const OffsetRow *row, int64_t next_offset, int32_t log)
{
        const BoundValue *values =
                VALUES(V_INTEGER(next_offset), V_INTEGER(log), V_TEXT(row->topic), V_INTEGER(row->partition),
                       V_INTEGER(row->next_offset), V_INTEGER(row->generation));
        return stale_if_unchanged(store, statement_change(store->db, &SQL_OFFSET_PLACE, NULL, values), row,
                                  row->next_offset);
}

STATEMENT(SQL_OFFSETS_FENCE, SCAN, "UPDATE kafka_offset SET generation = generation + 1");

int store_offsets_fence(Store *store)
{
        return statement_run(store->db, &SQL_OFFSETS_FENCE, NULL, NULL);
}

STATEMENT(SQL_OFFSET_MARKS_DELETE, KEYED, "DELETE FROM offset_mark WHERE topic = ? AND partition = ?");

int store_offset_marks_delete(Store *store, Text topic, int32_t partition)
{
        return statement_run(store->db, &SQL_OFFSET_MARKS_DELETE, NULL, VALUES(V_TEXT(topic), V_INTEGER(partition)));
}

STATEMENT(SQL_OFFSET_ADD, KEYED,
          "INSERT INTO kafka_offset ({kafka_offset}) VALUES ({kafka_offset?}) ON CONFLICT DO NOTHING");

int store_offset_add(Store *store, const OffsetRow *row)
{
        OffsetRow first = *row;
        first.run_from = row->next_offset;
        int r = statement_change(store->db, &SQL_OFFSET_ADD, &first, NULL);
        if (r == 0)
                return db_refuse(store->db, -EEXIST, "\"" TEXT_F "\" partition %d already has an offset",
                                 TEXT_ARG(row->topic), row->partition);
        return MIN_OF(r, 0);
}

STATEMENT(SQL_OFFSETS, SCAN, "SELECT {kafka_offset} FROM kafka_offset ORDER BY topic, partition");

int store_offsets(Store *store, Arena *arena, OffsetRow **ret_rows)
{
        return rows_find(store->db, &SQL_OFFSETS, NULL, arena, ret_rows);
}

STATEMENT(SQL_GAP_ADD, KEYED,
          "INSERT INTO kafka_gap (number, {kafka_gap}) VALUES (" NEXT_NUMBER("kafka_gap") ", {kafka_gap?})");

int store_gap_add(Store *store, const GapRow *row)
{
        return statement_run(store->db, &SQL_GAP_ADD, row, NULL);
}

STATEMENT(SQL_GAPS, SCAN, "SELECT count(*) FROM kafka_gap");
STATEMENT(SQL_GAP_RECORDS, SCAN, "SELECT " TYPED("sum(to_offset - from_offset)", "bigint") " FROM kafka_gap");

int store_gaps_count(Store *store, int64_t *ret_gaps, int64_t *ret_records)
{
        int r = number_find(store->db, &SQL_GAPS, NULL, 0, ret_gaps);
        return r < 0 ? r : number_find(store->db, &SQL_GAP_RECORDS, NULL, 0, ret_records);
}

/* Crash records outlive the offset, so that a rewound partition does not crash the process again, but only up to
 * this count. */
enum {
        ATTEMPTS_MAX = 1000
};

STATEMENT(SQL_ATTEMPT_ADD, KEYED,
          "INSERT INTO kafka_attempt (topic, partition, record_offset, deaths) VALUES (?, ?, ?, 1) "
          "ON CONFLICT (topic, partition, record_offset) DO UPDATE SET deaths = kafka_attempt.deaths + 1");
STATEMENT(SQL_ATTEMPTS_TRIM, SCAN,
          "DELETE FROM kafka_attempt WHERE (SELECT count(*) FROM kafka_attempt) > ? AND EXISTS (SELECT 1 FROM "
          "kafka_offset AS o WHERE o.topic = kafka_attempt.topic AND o.partition = kafka_attempt.partition AND "
          "o.next_offset > kafka_attempt.record_offset)");

int store_attempt_add(Store *store, Text topic, int32_t partition, int64_t offset)
{
        int r = statement_run(store->db, &SQL_ATTEMPT_ADD, NULL,
                              VALUES(V_TEXT(topic), V_INTEGER(partition), V_INTEGER(offset)));
        return r < 0 ? r : statement_run(store->db, &SQL_ATTEMPTS_TRIM, NULL, VALUES(V_INTEGER(ATTEMPTS_MAX)));
}

STATEMENT(SQL_ATTEMPTS, SCAN, "SELECT {kafka_attempt} FROM kafka_attempt ORDER BY topic, partition, record_offset");

int store_attempts(Store *store, Arena *arena, Place **ret_rows)
{
        return rows_find(store->db, &SQL_ATTEMPTS, NULL, arena, ret_rows);
}

const char *gap_why_text(GapWhy why)
{
        static const char *const texts[GAP_WHY_MAX] = { [GAP_EXPIRED] = "expired", [GAP_SKIPPED] = "skipped" };
        must(why < GAP_WHY_MAX);
        return texts[why];
}

static const char *first_start_key(Text topic, Arena *arena)
{
        return arena_join(arena, TEXT("configured_at "), topic).data;
}

int store_first_start(Store *store, Text topic, WallTime *ret)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(512);
        return store_meta_integer(store, first_start_key(topic, arena), arena, &ret->us);
}

int store_first_start_set(Store *store, Text topic, WallTime at)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(512);
        return store_meta_set(store, first_start_key(topic, arena), arena_textf(arena, "%lld", (long long)at.us));
}

STATEMENT(SQL_FIRST_READ, SCAN, "SELECT recorded_at FROM response WHERE topic = ? ORDER BY number LIMIT 1");

int store_oldest_response_read_at(Store *store, Text topic, WallTime *ret)
{
        int64_t name;
        const int r = number_of_name(store, topic, &name);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        return number_find(store->db, &SQL_FIRST_READ, VALUES(V_INTEGER(name)), ret->us, &ret->us);
}
