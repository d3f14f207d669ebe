#include "store/pilots.h"
#include "store/internal.h"

STATEMENT(SQL_FOLLOWED, KEYED,
          "SELECT {followed} FROM followed WHERE case_number"
          AMONG("SELECT number FROM cases WHERE " THEIRS("?1") " " NEWEST_FIRST " LIMIT 256") " AND asked_at <= ? "
          "ORDER BY asked_at DESC LIMIT 1");

int store_followed(Store *store, Text customer, WallTime at, Arena *arena, Followed *ret)
{
        return row_find(store->db, &SQL_FOLLOWED, VALUES(V_TEXT(customer), V_INTEGER(at.us)), arena, ret);
}

STATEMENT(SQL_FOLLOWED_PUT, KEYED,
          "INSERT INTO followed ({followed}) VALUES ({followed?}) ON CONFLICT (unit, day, case_number) DO UPDATE "
          "SET reached_at = excluded.reached_at, second_score = excluded.second_score, kept = excluded.kept, "
          "second_at = excluded.second_at, minutes = excluded.minutes, untimed = excluded.untimed");

int store_followed_put(Store *store, const Followed *row)
{
        return statement_run(store->db, &SQL_FOLLOWED_PUT, row, NULL);
}

STATEMENT(SQL_FOLLOWED_LOSE, KEYED, "UPDATE followed SET ends_at = NULL WHERE case_number = ? AND ends_at > ?");

int store_followed_lose(Store *store, int64_t case_number, WallTime now)
{
        return statement_run(store->db, &SQL_FOLLOWED_LOSE, NULL, VALUES(V_INTEGER(case_number), V_TIME(now)));
}

STATEMENT(SQL_FOLLOWED_UNIT, SCAN, "SELECT unit AS {text} FROM followed WHERE unit > ? ORDER BY unit LIMIT 1");

int store_followed_unit(Store *store, Text after, Arena *arena, Text *ret)
{
        return row_find(store->db, &SQL_FOLLOWED_UNIT, VALUES(V_TEXT(after)), arena, ret);
}

/* Restricts an aggregate to the rows whose time `at` has passed. ?1 is now. */
#define ONCE(at) " FILTER (WHERE " at " <= ?1)"
#define WEEK_LATER "asked_at + 604800000000"
#define WAITED                                \
        "(CASE WHEN reached_at < " WEEK_LATER \
        " THEN (reached_at - asked_at) / " TYPED("1e6", "float8") " ELSE 604800.0 END)"
ROW_TYPE(FOLLOWED_DAY, "followed_day", FollowedDay, { OF(FollowedDay, day) },
         { AS("count(*)", FollowedDay, customers) },
         { AS("count(*) FILTER (WHERE mode = " N_MODE_LIVE ")", FollowedDay, live) },
         { AS("count(*) FILTER (WHERE mode = " N_MODE_CONTROL ")", FollowedDay, control) },
         { AS("count(*)" ONCE("promised_at"), FollowedDay, of[GAUGE_IN_TIME].n) },
         { AS("count(*)" ONCE("reached_at <= promised_at AND promised_at"), FollowedDay, of[GAUGE_IN_TIME].sum) },
         { AS("count(*)" ONCE("reached_at <= promised_at AND promised_at"), FollowedDay, of[GAUGE_IN_TIME].squares) },
         { AS("count(*)" ONCE(WEEK_LATER), FollowedDay, of[GAUGE_WAIT].n) },
         { AS("sum" WAITED ONCE(WEEK_LATER), FollowedDay, of[GAUGE_WAIT].sum) },
         { AS("sum(" WAITED " * " WAITED ")" ONCE(WEEK_LATER), FollowedDay, of[GAUGE_WAIT].squares) },
         { AS("count(second_score)" ONCE("ends_at"), FollowedDay, of[GAUGE_SECOND_SCORE].n) },
         { AS("sum(second_score)" ONCE("ends_at"), FollowedDay, of[GAUGE_SECOND_SCORE].sum) },
         { AS("sum(second_score * second_score)" ONCE("ends_at"), FollowedDay, of[GAUGE_SECOND_SCORE].squares) },
         { AS("count(kept)" ONCE("ends_at"), FollowedDay, of[GAUGE_KEPT].n) },
         { AS("sum(kept)" ONCE("ends_at"), FollowedDay, of[GAUGE_KEPT].sum) },
         { AS("sum(kept)" ONCE("ends_at"), FollowedDay, of[GAUGE_KEPT].squares) },
         { AS("count(*)" ONCE("ends_at"), FollowedDay, ended) },
         { AS(TYPED("sum(minutes)" ONCE("ends_at"), "bigint"), FollowedDay, minutes) },
         { AS(TYPED("sum(untimed)" ONCE("ends_at"), "bigint"), FollowedDay, untimed) },
         { AS("sum(value)" ONCE("ends_at"), FollowedDay, value) },
         { AS("sum(value * kept)" ONCE("ends_at"), FollowedDay, value_kept) },
         { AS("count(more)" ONCE("ends_at"), FollowedDay, buyers) },
         { AS("sum(more)" ONCE("ends_at"), FollowedDay, won) });
STATEMENT(SQL_FOLLOWED_DAYS, SCAN,
          "SELECT {followed_day} FROM (SELECT f.*, c.amount - f.value AS more FROM followed AS f LEFT JOIN cases AS "
          "c "
          "ON f.mode = " N_MODE_LIVE " AND f.kept = 1 AND c.number = f.case_number AND c.outcome = 'recovered' "
          "AND c.amount > f.value AND c.closed_at BETWEEN f.asked_at AND f.ends_at) AS followed "
          "WHERE unit = ?2 AND day >= ?3 AND day < ?4 GROUP BY day ORDER BY day", .rows = &FOLLOWED_DAY);

int store_followed_days(Store *store, Text unit, int64_t from, int64_t until, WallTime now, Arena *arena,
                        FollowedDay **ret_rows)
{
        return rows_find(store->db, &SQL_FOLLOWED_DAYS,
                         VALUES(V_TIME(now), V_TEXT(unit), V_INTEGER(from), V_INTEGER(until)), arena, ret_rows);
}

ROW_TYPE(FOLLOWED_VALUE, "followed_value", FollowedValue, { OF(FollowedValue, day) },
         { AS("case_number", FollowedValue, fact.number) },
         { AS("coalesce(revenue_group, -case_number)", FollowedValue, fact.revenue_group) },
         { AS("f.asked_at", FollowedValue, fact.asked_at) },
         { AS(UNLESS_REPEATED("f.value"), FollowedValue, fact.value) },
         { CODED(outcome_codec, "CASE WHEN kept = 1 THEN 'recovered' ELSE 'lost' END", FollowedValue, fact.outcome) });
STATEMENT(SQL_FOLLOWED_VALUES, SCAN,
          "SELECT {followed_value} FROM followed AS f LEFT JOIN cases AS c ON c.number = f.case_number "
          "WHERE f.unit = ?2 AND day >= ?3 AND day < ?4 AND ends_at <= ?1",
          .rows = &FOLLOWED_VALUE);

int store_followed_values(Store *store, Text unit, int64_t from, int64_t until, WallTime now,
                          int (*visit)(const void *followed_value, void *userdata), void *userdata)
{
        return rows_visit(store->db, &SQL_FOLLOWED_VALUES,
                          VALUES(V_TIME(now), V_TEXT(unit), V_INTEGER(from), V_INTEGER(until)), visit, userdata);
}
