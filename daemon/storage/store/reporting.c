/* Reports have no index of their own. A case id starts with the time of its first response, so the index of ids gives the
 * range of case numbers that a period covers. */
#include "store/reporting.h"

#include "case/deadline.h"
#include "store/internal.h"

#include <errno.h>

typedef struct NumberRange {
        int64_t first, last;
} NumberRange;

ROW_TYPE(RANGE, "range", NumberRange, { AS("min(" NOT_BY("number") ")", NumberRange, first) },
         { AS("max(" NOT_BY("number") ")", NumberRange, last) });
STATEMENT(SQL_FACT_NUMBERS, SCAN, "SELECT {range} FROM cases WHERE id >= ? AND id < ?", .rows = &RANGE);

static int case_number_range_find(Store *store, WallTime from, WallTime until, NumberRange *ret)
{
        *ret = (NumberRange){ 0, INT64_MAX };
        if (from.us <= 0)
                return 0;
        const int64_t most = (INT64_C(1) << 48) - 1;
        const int64_t ms[] = { from.us / 1000, wall_is_set(until) ? MIN_OF(until.us / 1000 + 1, most) : most };
        char ids[2][6];
        for (int i = 0; i < 2; i++)
                for (int j = 0; j < 6; j++)
                        ids[i][j] = (char)(ms[i] >> (40 - 8 * j));
        return row_find(store->db, &SQL_FACT_NUMBERS,
                        VALUES({ BOUND_BYTES, .text = { ids[0], 6 } }, { BOUND_BYTES, .text = { ids[1], 6 } }), NULL,
                        ret);
}

static int outcome_read(Db *db, Cursor *cursor, int column, Arena *arena UNUSED, void *row UNUSED, void *member)
{
        const Text text = db->driver->text(cursor, column);
        *(Outcome *)member = OUTCOME_MAX;
        return text.len == 0 || outcome_parse(text, member);
}

const Codec outcome_codec = { .read = outcome_read };

/* FIRST_FIELDS reads the first response's fields only if ?3 is true. */
#define LAST_ATTEMPT EITHER("json_extract(resolutions, '$[#-1][0]')", "(resolutions::json -> -1 ->> 0)::bigint")
#define LAST_QUESTION                                                                                        \
        TYPED("CASE WHEN informs_customer = 1 AND state = " N_CASE_CLOSED                                    \
              " AND resolutions IS NOT NULL THEN " QUESTION("cases.number", ">= " LAST_ATTEMPT,              \
                                                            "has_tasks = 1") " ELSE " N_QUESTION_OFF " END", \
              "bigint")
#define FIRST_FIELDS "CASE WHEN NOT " IS_OFF("?3") " THEN " FIRST_RESPONSE " END"
/* clang-format off */
ROW_TYPE(FACT, "case", Fact, VALUE_COLUMNS, { AS("first_mode", Fact, mode), .end = MODE_MAX }, { OF(Fact, promised_at) },
         { AS("first_contact_at", Fact, reached_at) }, { OF(Fact, closed_at) },
         { AS("CASE WHEN state = " N_CASE_OPEN " AND mode = " N_MODE_LIVE " THEN " CALL_BY " END", Fact, waits_until) },
         { AS(TYPED("CASE WHEN " IS_HISTORY " THEN 1 ELSE 0 END", "bigint"), Fact, is_history) },
         { AS("CASE WHEN state = " N_CASE_CONTACTED " AND " NEEDS_CALL " THEN contacted_at END",
              Fact, contacted_since) },
         { OF(Fact, resolve_by) }, { OF(Fact, customer_asked_at) }, { AS("lacks_time", Fact, deadline.lacks_time) },
         { CODED(deadlines_codec, "deadlines", Fact, deadlines) }, { OF(Fact, rep) }, { AS("rep_unit", Fact, unit) },
         { OF(Fact, department) }, { OF(Fact, territory) }, { OF(Fact, rule) }, { CODED(name_codec, "source", Fact, source) },
         { OF(Fact, cause) }, { OF(Fact, our_delay) }, { OF(Fact, worked) }, { OF(Fact, score) }, { OF(Fact, second_score) },
         { OF(Fact, second_at) }, { OF(Fact, contacted_at) }, { CODED(resolutions_codec, "resolutions", Fact, resolutions) },
         { AS(LAST_QUESTION, Fact, question), .end = QUESTION_MAX }, { OF(Fact, confirmation) }, { AS(FIRST_FIELDS, Fact, fields) });
/* clang-format on */

#define FACTS_WHERE "SELECT {case} FROM cases WHERE " IS_FACT " AND "
#define IS_ASKED "asked_at BETWEEN ?1 AND ?2"
#define V_PERIOD(from, until) V_INTEGER((from).us), V_INTEGER(wall_is_set(until) ? (until).us - 1 : INT64_MAX)

typedef struct FactWalk {
        FactVisit visit;
        void *userdata;
} FactWalk;

static Deadline fact_first_deadline(const Fact *f)
{
        if (f->deadlines.count > 0)
                return f->deadlines.items[0];
        const Case c = { .state = wall_is_set(f->closed_at) ? CASE_CLOSED : CASE_OPEN,
                         .owner = f->rep,
                         .first_contact_at = f->reached_at,
                         .closed_at = f->closed_at,
                         .outcome = text_from(f->outcome < OUTCOME_MAX ? outcome_text(f->outcome) : NULL),
                         .measure = { .asked_at = f->asked_at,
                                      .promised_at = f->promised_at,
                                      .unit = f->unit,
                                      .lacks_time = f->deadline.lacks_time } };
        return deadline_from_case_fields(&c);
}

static int fact_visit(const void *row, void *userdata)
{
        const FactWalk *walk = userdata;
        Fact f = *(const Fact *)row;
        Text *const names[] = { &f.owner, &f.rep, &f.unit, &f.department, &f.territory, &f.rule, &f.cause };
        for (size_t i = 0; i < COUNT_OF(names); i++)
                if (names[i]->len == 0)
                        *names[i] = TEXT_NONE;
        f.rep = f.rep.data ? f.rep : f.owner;
        f.deadline = fact_first_deadline(&f);
        return walk->visit(&f, walk->userdata);
}

STATEMENT(SQL_FACTS, SCAN, FACTS_WHERE "number BETWEEN ?4 AND ?5 AND " IS_ASKED " ORDER BY number",
          .rows = &FACT, .is_binary = true);
STATEMENT(SQL_FACTS_WOKEN, SCAN, FACTS_WHERE "is_woken = 1 AND number NOT BETWEEN ?4 AND ?5 AND " IS_ASKED,
          .rows = &FACT);

static int facts_visit(Store *store, WallTime from, WallTime until, bool with_fields, FactVisit visit, void *userdata)
{
        FactWalk walk = { visit, userdata };
        NumberRange range;
        int r = case_number_range_find(store, from, until, &range);
        if (r < 0)
                return r;
        const BoundValue *values =
                VALUES(V_PERIOD(from, until), V_INTEGER(with_fields), V_INTEGER(range.first), V_INTEGER(range.last));
        r = rows_visit(store->db, &SQL_FACTS, values, fact_visit, &walk);
        return r < 0 ? r : rows_visit(store->db, &SQL_FACTS_WOKEN, values, fact_visit, &walk);
}

int store_facts(Store *store, WallTime from, WallTime until, FactVisit visit, void *userdata)
{
        return facts_visit(store, from, until, false, visit, userdata);
}

int store_facts_with_fields(Store *store, WallTime from, WallTime until, FactVisit visit, void *userdata)
{
        return facts_visit(store, from, until, true, visit, userdata);
}

STATEMENT(SQL_LOSSES, SCAN,
          "SELECT {case} FROM cases WHERE is_drill = 0 AND first_mode IN (" CALL_MODES ") "
          "AND " NOT_BY("asked_at") " <= ?2 AND number" AMONG(
                  "SELECT case_number FROM case_event" EITHER(" INDEXED BY case_event_loss", "") " WHERE " IS_LOSS_EVENT " AND at >= ?1"),
          .rows = &FACT);

int store_losses(Store *store, WallTime since, WallTime until, bool with_fields, FactVisit visit, void *userdata)
{
        return rows_visit(store->db, &SQL_LOSSES, VALUES(V_PERIOD(since, until), V_INTEGER(with_fields)), fact_visit,
                          &(FactWalk){ visit, userdata });
}

STATEMENT(SQL_FACTS_WAITING, SCAN, FACTS_WHERE IS_UNCLOSED " AND " IS_OPEN_OR_CONTACTED " AND " NEEDS_CALL
          " AND (mode = " N_MODE_LIVE " OR state = " N_CASE_CONTACTED ") AND NOT " IS_ASKED,
          .rows = &FACT);

int store_facts_waiting(Store *store, WallTime from, WallTime until, bool with_fields, FactVisit visit, void *userdata)
{
        return rows_visit(store->db, &SQL_FACTS_WAITING, VALUES(V_PERIOD(from, until), V_INTEGER(with_fields)),
                          fact_visit, &(FactWalk){ visit, userdata });
}

STATEMENT(SQL_FACTS_REOPENED, SCAN,
          FACTS_WHERE "deadlines IS NOT NULL AND submitted_at BETWEEN ?1 AND ?2 AND " NOT_BY("asked_at") " < ?1", .rows = &FACT);

int store_facts_reopened(Store *store, WallTime from, bool with_fields, FactVisit visit, void *userdata)
{
        return from.us <= 0 ? 0
                            : rows_visit(store->db, &SQL_FACTS_REOPENED,
                                         VALUES(V_PERIOD(from, WALL_NONE), V_INTEGER(with_fields)), fact_visit,
                                         &(FactWalk){ visit, userdata });
}

STATEMENT(SQL_FACTS_FOLLOWED_UP, SCAN, FACTS_WHERE "due_at BETWEEN ?1 AND ?2 AND follow_ups IS NOT NULL",
          .rows = &FACT);

int store_facts_followed_up(Store *store, FactVisit visit, void *userdata)
{
        return rows_visit(store->db, &SQL_FACTS_FOLLOWED_UP,
                          VALUES(V_INTEGER(0), V_INTEGER(INT64_MAX), V_INTEGER(false)), fact_visit,
                          &(FactWalk){ visit, userdata });
}

ROW_TYPE(FACT_RESPONSE, "response", Fact, { AS("c.number", Fact, number) },
         { AS("first_mode", Fact, mode), .end = MODE_MAX }, { OF(Fact, owner) }, { OF(Fact, rep) },
         { AS("rep_unit", Fact, unit) }, { OF(Fact, department) }, { AS("r.submitted_at", Fact, asked_at) },
         { OF(Fact, fields) }, { CODED(name_codec, "r.source", Fact, source) });
STATEMENT(SQL_FACT_RESPONSES, SCAN,
          "SELECT {response} FROM response AS r CROSS JOIN cases AS c "
          "WHERE c.number = +r.case_number AND r.submitted_at BETWEEN ?1 AND ?2 AND " IS_FACT, .rows = &FACT_RESPONSE);

int store_response_facts(Store *store, WallTime from, WallTime until, FactVisit visit, void *userdata)
{
        return rows_visit(store->db, &SQL_FACT_RESPONSES, VALUES(V_PERIOD(from, until)), fact_visit,
                          &(FactWalk){ visit, userdata });
}

STATEMENT(SQL_FACT_ACTS, SCAN,
          "SELECT case_number, " MEMBER("detail", "by") " FROM case_event WHERE case_number BETWEEN ?1 AND ?2 "
          "AND kind = ?3 AND (kind <> " N_EVENT_CLOSE " OR " MEMBER("detail", "may_quote") " IS NOT NULL)");

int store_fact_acts(Store *store, WallTime from, WallTime until, EventKind kind, ActVisit visit, void *userdata)
{
        const Driver *d = store->db->driver;
        NumberRange range;
        int r = case_number_range_find(store, from, until, &range);
        if (r < 0)
                return r;
        Cursor *s = d->ask(store->db, &SQL_FACT_ACTS,
                           VALUES(V_INTEGER(range.first), V_INTEGER(range.last), V_INTEGER(kind)), true);
        while (r >= 0 && (r = d->step(store->db, s)) > 0)
                r = visit(d->integer(s, 0), d->text(s, 1), userdata);
        d->done(store->db, s);
        return r;
}

STATEMENT(SQL_ACTS_INVOLVING, SCAN,
          "SELECT {case_event} FROM case_event WHERE " IS_ACTION " AND case_number" AMONG(
                  "SELECT DISTINCT case_number FROM case_event WHERE case_number BETWEEN ?1 AND ?2 AND " IS_ACTION
                  " AND (" MEMBER("detail", "by") " = ?3 OR " MEMBER("detail", "keeper") " = ?3)")
          " ORDER BY case_number, sequence DESC");

int store_actions_in_cases_involving(Store *store, Text person, WallTime from, WallTime until, Arena *arena,
                                     EventRow **ret_rows)
{
        NumberRange range;
        const int r = case_number_range_find(store, from, until, &range);
        return r < 0 ? r
                     : rows_find(store->db, &SQL_ACTS_INVOLVING,
                                 VALUES(V_INTEGER(range.first), V_INTEGER(range.last), V_TEXT(person)), arena,
                                 ret_rows);
}

STATEMENT(SQL_CASE_MARK_HISTORY, KEYED, "UPDATE cases SET is_history = 1 WHERE number = ?", .keeps_prefetched = true);

int store_case_mark_history(Store *store, int64_t number)
{
        return statement_run(store->db, &SQL_CASE_MARK_HISTORY, NULL, VALUES(V_INTEGER(number)));
}

STATEMENT(SQL_CASE_IS_HISTORY, KEYED, "SELECT 1 FROM cases WHERE number = ? AND " IS_HISTORY);

int store_case_is_history(Store *store, int64_t number)
{
        int64_t found;
        const int r = number_find(store->db, &SQL_CASE_IS_HISTORY, VALUES(V_INTEGER(number)), 0, &found);
        return r < 0 ? r : (int)found;
}

STATEMENT(SQL_CONTACT_SAMPLE, KEYED, "UPDATE cases SET sampled_at = ?, confirmation = " N_CONFIRMATION_ASKED
          " WHERE number = ?");

int store_contact_sample(Store *store, int64_t number, WallTime now)
{
        return statement_run(store->db, &SQL_CONTACT_SAMPLE, NULL, VALUES(V_TIME(now), V_INTEGER(number)));
}

STATEMENT(SQL_CASES_SAMPLED, KEYED,
          "SELECT {cases} FROM cases WHERE " THEIRS("?1") " AND sampled_at <= ?2 "
          "ORDER BY sampled_at DESC, number DESC LIMIT 64");

int store_cases_sampled(Store *store, Text customer, WallTime until, Arena *arena, Case **ret_rows)
{
        return rows_find(store->db, &SQL_CASES_SAMPLED, VALUES(V_TEXT(customer), V_TIME(until)), arena, ret_rows);
}

STATEMENT(SQL_CONTACT_CONFIRM, KEYED,
          "UPDATE cases SET confirmation = ? WHERE number = ? AND confirmation = " N_CONFIRMATION_ASKED,
          .keeps_prefetched = true);

int store_contact_confirm(Store *store, int64_t number, bool was_reached)
{
        return statement_run(store->db, &SQL_CONTACT_CONFIRM, NULL,
                             VALUES(V_INTEGER(was_reached ? CONFIRMATION_YES : CONFIRMATION_NO), V_INTEGER(number)));
}

STATEMENT(SQL_CONFIRMATION, KEYED, "SELECT confirmation FROM cases WHERE number = ?");

int store_confirmation(Store *store, int64_t number)
{
        int64_t found;
        int r = number_find(store->db, &SQL_CONFIRMATION, VALUES(V_INTEGER(number)), CONFIRMATION_NONE, &found);
        return r < 0 ? r : (int)found;
}

ROW_TYPE(SECOND_SCORE, "second_score", SecondScore, { AS("second_score", SecondScore, score) },
         { AS("second_at", SecondScore, at) });
STATEMENT(SQL_SECOND_SCORE, KEYED,
          "UPDATE cases SET {second_score=} WHERE asked_at >= ?4 AND asked_at < ?2 "
          "AND coalesce(first_contact_at, promised_at) < ?2 "
          "AND (second_at IS NULL OR second_at > ?2 OR second_at <= first_contact_at) "
          "AND number = ?3", .rows = &SECOND_SCORE, .keeps_prefetched = true);

int store_second_score(Store *store, int64_t case_number, WallTime since, const SecondScore *second)
{
        return statement_run(store->db, &SQL_SECOND_SCORE, second, VALUES(V_INTEGER(case_number), V_INTEGER(since.us)));
}

STATEMENT(SQL_SECOND_SCORE_OF, KEYED, "SELECT {second_score} FROM cases WHERE number = ?", .rows = &SECOND_SCORE);

int store_second_score_of(Store *store, int64_t case_number, SecondScore *ret)
{
        return row_find(store->db, &SQL_SECOND_SCORE_OF, VALUES(V_INTEGER(case_number)), NULL, ret);
}
