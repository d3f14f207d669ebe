#include "store/due.h"

#include "store/internal.h"
#include <errno.h>

STATEMENT(SQL_CASES_TO_RECHECK, KEYED,
          "SELECT {number} FROM cases WHERE is_held = 1 AND recheck_at <= ?1 "
          "UNION ALL SELECT {number} FROM cases WHERE is_held = 1 AND recheck_at > ?2 LIMIT ?3");

int store_cases_to_recheck(Store *store, WallTime now, WallTime horizon, size_t limit, Arena *arena,
                           int64_t **ret_numbers)
{
        return rows_find(store->db, &SQL_CASES_TO_RECHECK,
                         VALUES(V_INTEGER(now.us), V_INTEGER(horizon.us), V_LIMIT(limit)), arena, ret_numbers);
}

STATEMENT(SQL_CASE_RECHECK_SET, KEYED, "UPDATE cases SET recheck_at = ? WHERE number = ?",
          .row_key = { -1, 1 }, .keeps_prefetched = true);

int store_case_recheck_set(Store *store, int64_t number, WallTime at)
{
        return statement_run(store->db, &SQL_CASE_RECHECK_SET, NULL, VALUES(V_INTEGER(at.us), V_INTEGER(number)));
}

STATEMENT(SQL_CASE_IS_HELD, KEYED, "SELECT is_held FROM cases WHERE number = ?",
          PREFETCH("cases", { BY_MEMBER(Case, number) }));

int store_case_has_held_steps(Store *store, int64_t number, bool *ret)
{
        int64_t is_held;
        const int r = number_find(store->db, &SQL_CASE_IS_HELD, VALUES(V_INTEGER(number)), 0, &is_held);
        if (r >= 0)
                *ret = is_held != 0;
        return r;
}

STATEMENT(SQL_CASES_IN_FUTURE, KEYED,
          "SELECT {number} FROM cases WHERE number > ?1 AND number <= ?2 "
          "AND (SELECT max(at) FROM case_event WHERE case_number = cases.number) > ?3");

int store_cases_with_future_events(Store *store, int64_t after, int64_t up_to, WallTime now, Arena *arena,
                                   int64_t **ret_numbers)
{
        return rows_find(store->db, &SQL_CASES_IN_FUTURE, VALUES(V_INTEGER(after), V_INTEGER(up_to), V_INTEGER(now.us)),
                         arena, ret_numbers);
}

STATEMENT(SQL_CASES_DUE_LATE, SCAN,
          "SELECT {number} FROM (SELECT number FROM cases WHERE due_at > ?1 AND +mode = " N_MODE_LIVE " "
          "UNION SELECT number FROM cases WHERE has_tasks = 1 AND +due_at IS NULL AND +mode = " N_MODE_LIVE " "
          "UNION SELECT number FROM cases WHERE " IS_UNCLOSED " AND state = " N_CASE_CONTACTED
          " AND mode = " N_MODE_LIVE " AND resolve_by IS NOT NULL "
          " AND +due_at IS NULL) AS late ORDER BY number");

int store_cases_due_after_horizon(Store *store, WallTime horizon, Arena *arena, int64_t **ret_numbers)
{
        return rows_find(store->db, &SQL_CASES_DUE_LATE, VALUES(V_INTEGER(horizon.us)), arena, ret_numbers);
}

ROW_TYPE(CHANNEL_DUE, "channel_due", ChannelDue, { AS("text", ChannelDue, channel) }, { OF(ChannelDue, next_at) });
STATEMENT(SQL_CHANNELS_DUE, KEYED,
          PENDING_CHANNELS "SELECT {channel_due} FROM (SELECT text, "
          "(SELECT min(next_at) FROM delivery WHERE " IS_PENDING " AND channel = text) AS next_at "
          "FROM pending) AS pending "
          "WHERE next_at IS NOT NULL", .rows = &CHANNEL_DUE);

int store_channel_next_due_times(Store *store, Arena *arena, ChannelDue **ret_rows)
{
        return rows_find(store->db, &SQL_CHANNELS_DUE, NULL, arena, ret_rows);
}

ROW_TYPE(INCONSISTENCIES, "counts", Inconsistencies, { OF(Inconsistencies, cases_without_step) },
         { OF(Inconsistencies, steps_overdue) }, { OF(Inconsistencies, deliveries_without_attempt) });
/* A held case waits for its pending alert; an entry of a list waits for that list, or for the sweep that follows it. */
#define WITHOUT_STEP(catch_all)                                                              \
        "cases AS c WHERE " IS_OPEN_AND_LIVE " AND due_at IS NULL "                          \
        "AND (steps IS NOT NULL OR owner <> " catch_all ") AND NOT (is_held = 1 AND EXISTS " \
        "(SELECT 1 FROM delivery AS d WHERE d.case_number = c.number AND +d." IS_PENDING "))"
#define LOWEST " ORDER BY " NOT_BY("number") " LIMIT 10"
_Static_assert(CASE_NUMBERS_MAX == 10, "in the SQL");
STATEMENT(SQL_CASES_STRANDED, SCAN,
          "SELECT {number} FROM (SELECT number FROM cases WHERE due_at < ?1 UNION SELECT number FROM " WITHOUT_STEP("?2")
          ") AS stranded" LOWEST);
STATEMENT(SQL_INCONSISTENCIES, SCAN,
          "SELECT {counts} FROM (SELECT (SELECT count(*) FROM " WITHOUT_STEP("?2") ") AS cases_without_step, "
          "(SELECT count(*) FROM cases WHERE due_at < ?1) AS steps_overdue, "
          "(SELECT count(*) FROM delivery AS d WHERE " IS_PENDING " AND next_at IS NULL AND NOT (list > 0 AND (EXISTS "
          " (SELECT 1 FROM delivery AS l WHERE l.case_number = 0 AND l.epoch = " N_EPOCH_OF_LISTS
          " AND l.rung = " N_RUNG_PLAIN " "
          "  AND l.occurrence = d.list AND +l." IS_PENDING ") "
          " OR EXISTS (SELECT 1 FROM sweep WHERE sweep.list = d.list)))) AS deliveries_without_attempt) AS found",
          .rows = &INCONSISTENCIES);

static int numbers_find(Store *store, const Statement *statement, const BoundValue *values, int64_t count,
                        CaseNumbers *ret)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(512);
        int64_t *numbers = NULL;
        const int found = count > 0 ? rows_find(store->db, statement, values, arena, &numbers) : 0;
        *ret = (CaseNumbers){ count };
        for (int i = 0; i < found; i++)
                ret->numbers[i] = numbers[i];
        return MIN_OF(found, 0);
}

int store_inconsistencies(Store *store, WallTime overdue_before, Text catch_all, Inconsistencies *ret)
{
        const BoundValue *values = VALUES(V_INTEGER(overdue_before.us), V_TEXT(catch_all));
        const int r = row_find(store->db, &SQL_INCONSISTENCIES, values, NULL, ret);
        return r < 0 ? r
                     : numbers_find(store, &SQL_CASES_STRANDED, values, ret->cases_without_step + ret->steps_overdue,
                                    &ret->cases);
}

#define CLOCK_SKEW_US "3600000000" /* A response may be dated after its alert, by a clock that is a little ahead. */
#define TO_PERSON                                                                                 \
        "FROM delivery AS d WHERE d.case_number = c.number AND d.recipient NOT LIKE 'channel:%' " \
        "AND d.why <> " N_RECIPIENT_CUSTOMER
/* clang-format off */
#define UNNOTIFIED                                                                                                   \
        " FROM (SELECT number, " EITHER("max", "greatest") "(opened_at, submitted_at) AS since, "                    \
        "coalesce((SELECT min(coalesce(d.next_at, d.due_at)) " TO_PERSON " AND +d." IS_PENDING "), due_at, 0) "      \
        "AS first_at FROM cases AS c WHERE " IS_OPEN_AND_LIVE " AND source = ?1 AND is_drill = 0 "                   \
        "AND told_at IS NULL AND attempts = 0 "                                                                      \
        "AND NOT EXISTS (SELECT 1 " TO_PERSON " AND +d.state = " N_DELIVERY_ACCEPTED                                 \
        " AND (+d.epoch = c.epoch OR d.ended_at >= c.submitted_at - " CLOCK_SKEW_US "))) AS waiting "                        \
        "WHERE (first_at - since > ?3 OR " TYPED("?2", "bigint") " - since > ?3) AND (number > ?4 OR first_at > ?5)"
/* clang-format on */
ROW_TYPE(UNNOTIFIED_CASES, "unnotified", UnnotifiedCases, { AS("count(*)", UnnotifiedCases, count) },
         { AS("max(number)", UnnotifiedCases, last_number) }, { AS("max(first_at)", UnnotifiedCases, last_at) });
STATEMENT(SQL_UNNOTIFIED, SCAN, "SELECT {unnotified}" UNNOTIFIED, .rows = &UNNOTIFIED_CASES);
STATEMENT(SQL_UNNOTIFIED_NUMBERS, SCAN, "SELECT {number}" UNNOTIFIED LOWEST);

int store_cases_unnotified(Store *store, Text source, WallTime now, Span wait, UnnotifiedCases dismissed,
                           UnnotifiedCases *ret, CaseNumbers *ret_numbers)
{
        int64_t name = -1;
        int r = number_of_name(store, source, &name);
        if (r < 0 && r != -ENOENT)
                return r;
        const BoundValue *values = VALUES(V_INTEGER(name), V_INTEGER(now.us), V_INTEGER(wait.us),
                                          V_INTEGER(dismissed.last_number), V_INTEGER(dismissed.last_at.us));
        r = row_find(store->db, &SQL_UNNOTIFIED, values, NULL, ret);
        return r < 0 ? r : numbers_find(store, &SQL_UNNOTIFIED_NUMBERS, values, ret->count, ret_numbers);
}
