#include "store/audit.h"

#include <errno.h>

#include "store/internal.h"

STATEMENT(SQL_AUDIT_ADD, KEYED, "INSERT INTO audit ({audit}) VALUES ({audit?}) ON CONFLICT DO NOTHING");

int store_audit_add_if_absent(Store *store, Text source, WallTime now)
{
        const AuditRow row = { .source = source, .configured_at = now, .resume_at = now };
        return statement_run(store->db, &SQL_AUDIT_ADD, &row, NULL);
}

STATEMENT(SQL_AUDIT_LOAD, KEYED, "SELECT {audit} FROM audit WHERE source = ?");

int store_audit_load(Store *store, Text source, Arena *arena, AuditRow *ret)
{
        return row_find(store->db, &SQL_AUDIT_LOAD, VALUES(V_TEXT(source)), arena, ret);
}

STATEMENT(SQL_AUDIT_SAVE, KEYED, "UPDATE audit SET {audit=} WHERE source = ?");

int store_audit_save(Store *store, const AuditRow *row)
{
        return statement_run(store->db, &SQL_AUDIT_SAVE, row, VALUES(V_TEXT(row->source)));
}

STATEMENT(SQL_AUDITS, SCAN, "SELECT {audit} FROM audit ORDER BY source");

int store_audits(Store *store, Arena *arena, AuditRow **ret_rows)
{
        return rows_find(store->db, &SQL_AUDITS, NULL, arena, ret_rows);
}

/* ---- shares ----------------------------------------------------------------------------------------------------- */

STATEMENT(SQL_SHARE_SAVE, KEYED,
          "INSERT INTO audit_share ({audit_share}) VALUES ({audit_share?}) ON CONFLICT (source, sign) DO UPDATE "
          "SET count = excluded.count, base = excluded.base, found = excluded.found, accepted = excluded.accepted, "
          "accepted_at = excluded.accepted_at, kinds = excluded.kinds, raised_count = excluded.raised_count, "
          "hours = excluded.hours, accepted_kinds = excluded.accepted_kinds, raised_kinds = excluded.raised_kinds, "
          "raised_from = excluded.raised_from, raised_until = excluded.raised_until");

int store_share_save(Store *store, const ShareRow *row)
{
        return statement_run(store->db, &SQL_SHARE_SAVE, row, NULL);
}

STATEMENT(SQL_SHARES, KEYED, "SELECT {audit_share} FROM audit_share WHERE source = ?");

int store_shares(Store *store, Text source, Arena *arena, ShareRow **ret_rows)
{
        return rows_find(store->db, &SQL_SHARES, VALUES(V_TEXT(source)), arena, ret_rows);
}

STATEMENT(SQL_SHARES_REJECT, KEYED, "UPDATE audit_share SET accepted = 0 WHERE source = ?");

int store_shares_reset_accepted(Store *store, Text source)
{
        return statement_run(store->db, &SQL_SHARES_REJECT, NULL, VALUES(V_TEXT(source)));
}

STATEMENT(SQL_AUDIT_OFFSET_ADVANCE, KEYED,
          "INSERT INTO audit_offset ({audit_offset}) VALUES ({audit_offset?}) ON CONFLICT (topic, partition, log) "
          "DO UPDATE SET audited_to = excluded.audited_to");

int store_audited_offset_set(Store *store, const AuditOffset *row)
{
        return statement_run(store->db, &SQL_AUDIT_OFFSET_ADVANCE, row, NULL);
}

STATEMENT(SQL_AUDIT_OFFSETS, KEYED, "SELECT {audit_offset} FROM audit_offset WHERE topic = ?");

int store_audit_offsets(Store *store, Text topic, Arena *arena, AuditOffset **ret_rows)
{
        return rows_find(store->db, &SQL_AUDIT_OFFSETS, VALUES(V_TEXT(topic)), arena, ret_rows);
}

STATEMENT(SQL_SHARES_ACCEPT, KEYED,
          "UPDATE audit_share SET accepted = found, accepted_at = ?2 WHERE source = ?1 AND found > 0");
STATEMENT(SQL_AUDIT_OFFSETS_DISMISS, KEYED, "UPDATE audit_offset SET dismissed_to = audited_to WHERE topic = ?");

int store_warnings_dismiss(Store *store, const AuditRow *source, WallTime now)
{
        const int r = statement_run(store->db, &SQL_SHARES_ACCEPT, NULL, VALUES(V_TEXT(source->source), V_TIME(now)));
        return r < 0 ? r : statement_run(store->db, &SQL_AUDIT_OFFSETS_DISMISS, NULL, VALUES(V_TEXT(source->topic)));
}

/* ---- arrivals --------------------------------------------------------------------------------------------------- */

#define MARKS_OF_PARTITION "offset_mark WHERE topic = ?1 AND partition = ?2"
STATEMENT(SQL_OFFSET_MARKS_TRIM, KEYED,
          "DELETE FROM " MARKS_OF_PARTITION " AND at < (SELECT max(at) FROM " MARKS_OF_PARTITION " AND at < ?3)");
STATEMENT(SQL_OFFSET_MARK_ADD, KEYED,
          "INSERT INTO offset_mark ({offset_mark}) VALUES ({offset_mark?}) ON CONFLICT DO NOTHING");

int store_offset_mark_add(Store *store, const OffsetMark *mark, WallTime expired)
{
        const int r = statement_run(store->db, &SQL_OFFSET_MARKS_TRIM, NULL,
                                    VALUES(V_TEXT(mark->topic), V_INTEGER(mark->partition), V_TIME(expired)));
        return r < 0 ? r : statement_run(store->db, &SQL_OFFSET_MARK_ADD, mark, NULL);
}

#define MARKS_OF_K "offset_mark WHERE topic = ?1 AND partition = k.partition"
STATEMENT(SQL_OFFSET_MARKS, SCAN,
          "SELECT {offset_mark} FROM offset_mark WHERE topic = ?1 AND (partition, at) IN (SELECT partition, coalesce("
          "(SELECT max(at) FROM " MARKS_OF_K " AND at <= ?2), (SELECT min(at) FROM " MARKS_OF_K ")) "
          "FROM kafka_offset AS k WHERE topic = ?1)");

int store_offset_marks_up_to_or_first(Store *store, Text topic, WallTime at, Arena *arena, OffsetMark **ret_rows)
{
        return rows_find(store->db, &SQL_OFFSET_MARKS, VALUES(V_TEXT(topic), V_INTEGER(at.us)), arena, ret_rows);
}

ROW_TYPE(FIRST_OFFSET, "first_offset", OffsetMark, { OF(OffsetMark, partition) },
         { AS("min(record_offset)", OffsetMark, next_offset) });
STATEMENT(SQL_FIRST_OFFSETS, SCAN,
          "SELECT {first_offset} FROM response WHERE topic = ? AND recorded_at >= ? AND recorded_at - submitted_at <= ? "
          "GROUP BY partition", .rows = &FIRST_OFFSET);

int store_lowest_response_offsets(Store *store, Text topic, WallTime since, Span max_age, Arena *arena,
                                  OffsetMark **ret_rows)
{
        int64_t number;
        const int r = number_of_name(store, topic, &number);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        return rows_find(store->db, &SQL_FIRST_OFFSETS,
                         VALUES(V_INTEGER(number), V_INTEGER(since.us), V_INTEGER(max_age.us)), arena, ret_rows);
}

STATEMENT(SQL_SOURCE_DAYS_TRIM, KEYED, "DELETE FROM source_day WHERE source = ? AND day < ?");
STATEMENT(SQL_SOURCE_DAY_ADD, KEYED,
          "INSERT INTO source_day (source, day, records) VALUES (?, ?, ?) "
          "ON CONFLICT (source, day) DO UPDATE SET records = source_day.records + excluded.records");

int store_source_day_add(Store *store, Text source, int64_t day, int64_t records, int64_t expired_day)
{
        const int r =
                statement_run(store->db, &SQL_SOURCE_DAYS_TRIM, NULL, VALUES(V_TEXT(source), V_INTEGER(expired_day)));
        return r < 0 ? r
                     : statement_run(store->db, &SQL_SOURCE_DAY_ADD, NULL,
                                     VALUES(V_TEXT(source), V_INTEGER(day), V_INTEGER(records)));
}

_Static_assert(TALLY_SOURCE == 0, "the kind of these tallies");
ROW_TYPE(SOURCE_TALLY, "source_tally", Tally, { OF(Tally, day) }, { AS("records", Tally, answers) });
STATEMENT(SQL_SOURCE_DAYS, KEYED, "SELECT {source_tally} FROM source_day WHERE source = ? ORDER BY day DESC",
          .rows = &SOURCE_TALLY);

int store_source_days(Store *store, Text source, Arena *arena, Tally **ret_rows)
{
        return rows_find(store->db, &SQL_SOURCE_DAYS, VALUES(V_TEXT(source)), arena, ret_rows);
}

/* ---- findings --------------------------------------------------------------------------------------------------- */

STATEMENT(SQL_FINDING_ADD, KEYED,
          "INSERT INTO audit_finding ({audit_finding}) VALUES ({audit_finding?}) ON CONFLICT DO NOTHING");

int store_finding_add(Store *store, const FindingRow *row)
{
        return statement_run(store->db, &SQL_FINDING_ADD, row, NULL);
}

STATEMENT(SQL_FINDING_REMOVE, KEYED,
          "DELETE FROM audit_finding WHERE source = ? AND partition = ? AND record_offset = ? AND item = ? "
          "AND record_at = ?");

int store_finding_remove(Store *store, const FindingRow *row)
{
        const Place *at = &row->place;
        return statement_run(store->db, &SQL_FINDING_REMOVE, NULL,
                             VALUES(V_TEXT(row->source), V_INTEGER(at->partition), V_INTEGER(at->offset),
                                    V_INTEGER(at->item), V_TIME(at->record_time)));
}

STATEMENT(SQL_FINDINGS, KEYED,
          "SELECT {audit_finding} FROM audit_finding WHERE source = ? AND partition = ? "
          "AND record_offset BETWEEN ? AND ?");

int store_findings(Store *store, Text source, const Place *first, const Place *last, Arena *arena,
                   FindingRow **ret_rows)
{
        return rows_find(
                store->db, &SQL_FINDINGS,
                VALUES(V_TEXT(source), V_INTEGER(first->partition), V_INTEGER(first->offset), V_INTEGER(last->offset)),
                arena, ret_rows);
}

STATEMENT(SQL_FINDINGS_ADVANCE, SCAN, "UPDATE audit_finding SET state = ?2 WHERE source = ?1 AND state < ?2");

int store_findings_advance(Store *store, Text source, FindingState state)
{
        return statement_change(store->db, &SQL_FINDINGS_ADVANCE, NULL, VALUES(V_TEXT(source), V_INTEGER(state)));
}

ROW_TYPE(OPEN_FINDINGS, "open_findings", OpenFindings, { AS("count(*)", OpenFindings, count) },
         { AS("min(record_at)", OpenFindings, oldest) });
STATEMENT(SQL_FINDINGS_OPEN, SCAN, "SELECT {open_findings} FROM audit_finding WHERE source = ? "
          "AND state < " N_FINDING_DISMISSED,
          .rows = &OPEN_FINDINGS);

int store_findings_open(Store *store, Text source, Arena *arena, OpenFindings *ret)
{
        return row_find(store->db, &SQL_FINDINGS_OPEN, VALUES(V_TEXT(source)), arena, ret);
}

/* ---- the past --------------------------------------------------------------------------------------------------- */

STATEMENT(SQL_RULE_HISTORY_ADD, KEYED,
          "INSERT INTO rule_history (number, {rule_history}) VALUES (" NEXT_NUMBER("rule_history") ", {rule_history?})");

int store_rule_history_add(Store *store, const RuleHistoryRow *row)
{
        return statement_run(store->db, &SQL_RULE_HISTORY_ADD, row, NULL);
}

STATEMENT(SQL_RULE_HISTORY, SCAN, "SELECT {rule_history} FROM rule_history ORDER BY number DESC LIMIT ?");

int store_rule_history(Store *store, size_t limit, Arena *arena, RuleHistoryRow **ret_rows)
{
        return rows_find(store->db, &SQL_RULE_HISTORY, VALUES(V_LIMIT(limit)), arena, ret_rows);
}

STATEMENT(SQL_DISCARDED_ADD, KEYED,
          "INSERT INTO discarded (mark, record_at) VALUES (?, ?) "
          "ON CONFLICT (mark) DO UPDATE SET record_at = excluded.record_at");

int store_discarded_add(Store *store, Text mark, WallTime record_time)
{
        return statement_run(store->db, &SQL_DISCARDED_ADD, NULL, VALUES(V_TEXT(mark), V_TIME(record_time)));
}

STATEMENT(SQL_DISCARDED_AT, KEYED, "SELECT record_at FROM discarded WHERE mark = ?");

int store_discarded_record_time(Store *store, Text mark, WallTime *ret)
{
        return number_find(store->db, &SQL_DISCARDED_AT, VALUES(V_TEXT(mark)), 0, &ret->us);
}

#define COUNT_WHERE(rest) "(SELECT count(*) FROM " rest ")"
#define LETTER_AT "dead_letter WHERE topic = ?1 AND partition = ?2 AND record_offset = ?3 AND log = ?4"
ROW_TYPE(RECORD_TRACE, "record_trace", RecordTrace,
         { AS(COUNT_WHERE("kafka_gap WHERE topic = ?1 AND partition = ?2 AND from_offset <= ?3 AND to_offset > ?3"),
              RecordTrace, gaps) },
         { AS(COUNT_WHERE(LETTER_AT), RecordTrace, letters) },
         { AS(COUNT_WHERE(LETTER_AT " AND state = " N_DEAD_LETTER_LEFT), RecordTrace, dismissed_letters) });
STATEMENT(SQL_RECORD_TRACE, SCAN, "SELECT {record_trace}", .rows = &RECORD_TRACE);

int store_gaps_and_dead_letters_count(Store *store, const Place *place, Arena *arena, RecordTrace *ret)
{
        return row_find(store->db, &SQL_RECORD_TRACE,
                        VALUES(V_TEXT(place->topic), V_INTEGER(place->partition), V_INTEGER(place->offset),
                               V_INTEGER(place->log)),
                        arena, ret);
}

STATEMENT(SQL_RESPONSE_OF_PLACE, KEYED,
          "SELECT {response} FROM response WHERE record_offset = ? AND partition = ? AND topic = ? AND log = ? "
          "AND item = ?");

int store_response_at(Store *store, const Place *place, Arena *arena, ResponseRow *ret)
{
        int64_t topic;
        int r = number_of_name(store, place->topic, &topic);
        return r < 0 ? r
                     : row_find(store->db, &SQL_RESPONSE_OF_PLACE,
                                VALUES(V_INTEGER(place->offset), V_INTEGER(place->partition), V_INTEGER(topic),
                                       V_INTEGER(place->log), V_INTEGER(place->item)),
                                arena, ret);
}

STATEMENT(SQL_EXPIRED_COUNT, SCAN,
          "SELECT " TYPED("sum(to_offset - from_offset)", "bigint") " FROM kafka_gap "
          "WHERE topic = ? AND why = " N_GAP_EXPIRED " AND found_at >= ?");

int store_expired_offsets_count(Store *store, Text topic, WallTime since, int64_t *ret)
{
        return number_find(store->db, &SQL_EXPIRED_COUNT, VALUES(V_TEXT(topic), V_TIME(since)), 0, ret);
}

/* ---- the funnel ------------------------------------------------------------------------------------------------- */

enum {
        FUNNEL_HOURS = 24
};

STATEMENT(SQL_FUNNEL_TRIM, KEYED, "DELETE FROM funnel WHERE hour < ?");
STATEMENT(SQL_FUNNEL_ADD, KEYED,
          "INSERT INTO funnel (hour, stage, count) VALUES (?, ?, ?) "
          "ON CONFLICT (hour, stage) DO UPDATE SET count = funnel.count + excluded.count");

int store_funnel_add(Store *store, const FunnelRow *row, WallTime now)
{
        const int64_t hour = now.us / SPAN_HOUR.us;
        int r = statement_run(store->db, &SQL_FUNNEL_TRIM, NULL, VALUES(V_INTEGER(hour - FUNNEL_HOURS)));
        return r < 0 ? r
                     : statement_run(store->db, &SQL_FUNNEL_ADD, NULL,
                                     VALUES(V_INTEGER(hour), V_TEXT(row->stage), V_INTEGER(row->count)));
}

ROW_TYPE(FUNNEL_SUM, "funnel_sum", FunnelRow, { OF(FunnelRow, stage) },
         { AS(TYPED("sum(count)", "bigint"), FunnelRow, count) });
STATEMENT(SQL_FUNNEL, SCAN, "SELECT {funnel_sum} FROM funnel WHERE hour >= ? GROUP BY stage", .rows = &FUNNEL_SUM);

int store_funnel_recent_stage_counts(Store *store, WallTime now, Arena *arena, FunnelRow **ret_rows)
{
        return rows_find(store->db, &SQL_FUNNEL, VALUES(V_INTEGER(now.us / SPAN_HOUR.us - FUNNEL_HOURS)), arena,
                         ret_rows);
}
