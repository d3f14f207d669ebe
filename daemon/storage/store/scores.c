#include "store/scores.h"
#include "store/internal.h"

STATEMENT(SQL_SCORE_ADD, KEYED,
          "INSERT INTO score ({score}) VALUES ({score?}) "
          "ON CONFLICT (day, source, unit, owner, territory, department) DO UPDATE SET {score+}");

STATEMENT(SQL_FIELD_SCORE_ADD, KEYED,
          "INSERT INTO field_score ({field_score}) VALUES ({field_score?}) "
          "ON CONFLICT (field, day, source, unit, owner, value, scores) DO UPDATE SET {field_score+}");

int store_scores_add(Store *store, const ScoreList *more)
{
        for (size_t i = 0; i < more->count; i++) {
                const int r = statement_run(store->db, &SQL_SCORE_ADD, &more->items[i], NULL);
                if (r < 0)
                        return r;
        }
        for (size_t i = 0; i < more->by_field_count; i++) {
                const int r = statement_run(store->db, &SQL_FIELD_SCORE_ADD, &more->by_field[i], NULL);
                if (r < 0)
                        return r;
        }
        return 0;
}

STATEMENT(SQL_SCORES, SCAN, "SELECT {score} FROM score WHERE day >= ? AND day < ? ORDER BY day", .is_binary = true);

int store_scores(Store *store, int64_t from, int64_t until, RowVisit visit, void *userdata)
{
        return rows_visit(store->db, &SQL_SCORES, VALUES(V_INTEGER(from), V_INTEGER(until)), visit, userdata);
}

#define SCORE_COLUMNS                                                                   \
        { OF(FieldScore, day) }, { OF(FieldScore, value) }, { OF(FieldScore, scores) }, \
        {                                                                               \
                OF(FieldScore, times)                                                   \
        }
#define OF_FIELD_AND_DAYS " FROM field_score WHERE field = ? AND day >= ? AND day < ? AND times > 0 ORDER BY day"
ROW_TYPE(VALUE_SCORE, "value_score", FieldScore, SCORE_COLUMNS);
ROW_TYPE(CELL_VALUE_SCORE, "cell_value_score", FieldScore, SCORE_COLUMNS, { OF(FieldScore, source) },
         { OF(FieldScore, unit) }, { OF(FieldScore, owner) });
STATEMENT(SQL_VALUE_SCORES, SCAN, "SELECT {value_score}" OF_FIELD_AND_DAYS, .rows = &VALUE_SCORE, .is_binary = true);
STATEMENT(SQL_CELL_VALUE_SCORES, SCAN, "SELECT {cell_value_score}" OF_FIELD_AND_DAYS, .rows = &CELL_VALUE_SCORE,
          .is_binary = true);

int store_field_scores(Store *store, Text field, int64_t from, int64_t until, bool with_cell, RowVisit visit,
                       void *userdata)
{
        return rows_visit(store->db, with_cell ? &SQL_CELL_VALUE_SCORES : &SQL_VALUE_SCORES,
                          VALUES(V_TEXT(field), V_INTEGER(from), V_INTEGER(until)), visit, userdata);
}

STATEMENT(SQL_SCORE_VERSION_FIND, KEYED, "SELECT {score_version} FROM score_version WHERE mark = ?",
          PREFETCH("score_version", { BY_MEMBER(ScoreVersion, id) }));

int store_score_version_find(Store *store, Text mark, Arena *arena, ScoreVersion *ret)
{
        *ret = (ScoreVersion){ 0 };
        return row_find(store->db, &SQL_SCORE_VERSION_FIND, VALUES(V_TEXT(mark)), arena, ret);
}

STATEMENT(SQL_SCORE_VERSION_SAVE, KEYED,
          "INSERT INTO score_version ({score_version}) VALUES ({score_version?}) ON CONFLICT (mark) DO UPDATE SET "
          "nps = excluded.nps, csat = excluded.csat, ces = excluded.ces, given_at = excluded.given_at, "
          "record_at = excluded.record_at, edited_at = excluded.edited_at, is_complete = excluded.is_complete, "
          "field_values = excluded.field_values",
          .row_key = { 0, 1 });

int store_score_version_save(Store *store, const ScoreVersion *version)
{
        return statement_run(store->db, &SQL_SCORE_VERSION_SAVE, version, NULL);
}

STATEMENT(SQL_SCORE_VERSIONS_EXPIRE, KEYED,
          "DELETE FROM score_version WHERE mark" AMONG(
                  "SELECT mark FROM score_version WHERE editable_until < ? ORDER BY editable_until LIMIT ?"));

int store_score_versions_expire(Store *store, WallTime before, size_t limit)
{
        return statement_run(store->db, &SQL_SCORE_VERSIONS_EXPIRE, NULL, VALUES(V_TIME(before), V_INTEGER(limit)));
}

STATEMENT(SQL_SCORE_VERSIONS_AFTER, KEYED, "SELECT {score_version} FROM score_version WHERE mark > ? ORDER BY mark LIMIT ?");

int store_score_versions_after(Store *store, Text after, size_t limit, Arena *arena, ScoreVersion **ret_rows)
{
        return rows_find(store->db, &SQL_SCORE_VERSIONS_AFTER, VALUES(V_TEXT(after), V_LIMIT(limit)), arena, ret_rows);
}

STATEMENT(SQL_SCORE_VERSION_TERRITORY, KEYED, "UPDATE score_version SET territory = ? WHERE mark = ?");

int store_score_version_territory_replace(Store *store, Text mark, Text territory)
{
        return statement_run(store->db, &SQL_SCORE_VERSION_TERRITORY, NULL, VALUES(V_TEXT(territory), V_TEXT(mark)));
}

STATEMENT(SQL_SCORE_DAY_FROM, KEYED, "SELECT min(day) FROM score WHERE day >= ?");

int store_score_day_from(Store *store, int64_t day, int64_t *ret)
{
        return number_find(store->db, &SQL_SCORE_DAY_FROM, VALUES(V_INTEGER(day)), INT64_MAX, ret);
}

STATEMENT(SQL_SCORE_DELETE, KEYED,
          "DELETE FROM score WHERE day = ? AND source = ? AND unit = ? AND owner = ? AND territory = ? AND department = ?");

int store_score_cell_move(Store *store, const ScoreCell *cell, Text territory)
{
        const int r = statement_run(store->db, &SQL_SCORE_DELETE, NULL,
                                    VALUES(V_INTEGER(cell->day), V_TEXT(cell->source), V_TEXT(cell->unit),
                                           V_TEXT(cell->owner), V_TEXT(cell->territory), V_TEXT(cell->department)));
        if (r < 0)
                return r;
        ScoreCell moved = *cell;
        moved.territory = territory;
        return store_scores_add(store, &(ScoreList){ .items = &moved, .count = 1 });
}

#define NEWEST_POSITION "coalesce((SELECT max(position) FROM counted_ids), 0)"
STATEMENT(SQL_COUNTED_IDS_ADD, KEYED,
          "INSERT INTO counted_ids (position, entries, entry_bytes) VALUES (" NEWEST_POSITION " + ?, ?, ?)");
STATEMENT(SQL_COUNTED_IDS_PRUNE, KEYED, "DELETE FROM counted_ids WHERE position <= " NEWEST_POSITION " - ?");

int store_counted_ids_add(Store *store, Text entries, size_t entry_bytes, int64_t kept)
{
        const size_t count = entries.len / entry_bytes;
        if (count == 0)
                return 0;
        const int r = statement_run(store->db, &SQL_COUNTED_IDS_ADD, NULL,
                                    VALUES(V_INTEGER(count), { BOUND_BYTES, .text = entries }, V_INTEGER(entry_bytes)));
        return r < 0 ? r : statement_run(store->db, &SQL_COUNTED_IDS_PRUNE, NULL, VALUES(V_INTEGER(kept)));
}

STATEMENT(SQL_COUNTED_IDS, KEYED, "SELECT {counted_ids} FROM counted_ids WHERE position > ? ORDER BY position");

int store_counted_ids(Store *store, int64_t after, Arena *arena, CountedIds **ret_rows)
{
        return rows_find(store->db, &SQL_COUNTED_IDS, VALUES(V_INTEGER(after)), arena, ret_rows);
}
