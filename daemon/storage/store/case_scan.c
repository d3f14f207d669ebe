#include "store/case_scan.h"

#include "base/buffer.h"
#include "store/internal.h"

enum {
        RECENT_CASES = 2000, /* A page of the newest cases is first looked for among this many. */
        FACET_CASES = 5000,
        /* With a JSON array of numbers below this size, the cases are looked up one by one. */
        FEW_NUMBERS_BYTES = 64 << 10,
        WHOLE_TABLE = -1,
        ALL_ACCOUNTS = -2
};

/* ---- conditions -------------------------------------------------------------------------------------------------- */

#define UNIT "coalesce(unit, rep_unit)"
#define ITEMS(type) EITHER("SELECT value FROM json_each(?)", "SELECT json_array_elements_text(?::json)::" type)
/* A test of each row, which uses no index. PostgreSQL hashes this list, whereas it would search that of AMONG() linearly. */
#define IS_LISTED(column, type) EITHER("+", "(") column " IN (" ITEMS(type) EITHER(")", ")) IS TRUE")
#define IS_WAITING "state = " N_CASE_OPEN " AND mode = " N_MODE_LIVE " AND is_drill = 0"
/* clang-format off */
#define URGENCY                                                                                       \
        "CASE WHEN state = " N_CASE_CLOSED " THEN 2000000000000000000 - number "                      \
        "ELSE coalesce(agreed_until, window_ends_at, 0) / 1000000 * " N_SEVERITY_MAX " - severity - " \
        "CASE WHEN severity = " N_SEVERITY_CRITICAL " THEN 100000000000000000 ELSE 0 END + "          \
        "CASE WHEN " IS_WAITING " THEN 0 ELSE 1000000000000000000 END END"
/* clang-format on */

/* Only literals go into the text; whatever comes from a user is bound. */
typedef struct Select {
        Buffer sql;
        BoundValue values[MARKS_MAX];
        size_t value_count;
} Select;

/* Appends `sql`, and binds `value` to every "?" in it. */
static void sql_put(Select *s, const char *sql, BoundValue value)
{
        must(s->value_count + 1 < MARKS_MAX);
        s->values[s->value_count++] = value;
        for (; *sql; sql++) {
                buffer_put_char(&s->sql, *sql);
                if (*sql == '?')
                        buffer_put_integer(&s->sql, (int64_t)s->value_count);
        }
}

static void put_if_nonzero(Select *s, const char *sql, int64_t number)
{
        if (number != 0)
                sql_put(s, sql, (BoundValue)V_INTEGER(number));
}

static void put_if_present(Select *s, const char *sql, Text text)
{
        if (text.data)
                sql_put(s, sql, (BoundValue)V_TEXT(text));
}

static void either_spelling_put(Select *s, const char *column, Text name, Text other)
{
        const Text is_value =
                arena_textf(s->sql.arena, "%s = ?" IN_PGSQL(" AND " INDEXED("%s") " = " INDEXED("?")), column, column);
        put_if_present(s, arena_join(s->sql.arena, TEXT(" AND ("), is_value).data, name);
        put_if_present(s, arena_join(s->sql.arena, TEXT(" OR "), is_value).data,
                       text_equal(name, other) ? TEXT_NONE : other);
        buffer_put(&s->sql, name.data ? TEXT(")") : TEXT(""));
}

static void name_condition_put(Select *s, const char *column, Text name, Text other_spelling)
{
        if (text_is(name, FILTER_UNSET))
                buffer_putf(&s->sql, " AND coalesce(%s, '') IN ('', '" FILTER_UNSET "')", column);
        else
                either_spelling_put(s, column, name, other_spelling);
}

static bool has_few_owners(const CaseFilter *f)
{
        return f->owner.data || (f->visible.owners.data && f->visible.owners.len < FEW_OWNERS_BYTES);
}

static bool has_few_numbers(const CaseFilter *f)
{
        return f->numbers.data && f->numbers.len < FEW_NUMBERS_BYTES;
}

/* The closed cases are most of the table. */
static bool includes_closed(const CaseFilter *f)
{
        return f->state == STATE_FILTER_ANY || f->state == STATE_FILTER_CLOSED;
}

/* Returns whether the territory's index is the best. The open cases, or those of one team, may be fewer than a
 * territory's. */
static bool uses_territory_index(const CaseFilter *f)
{
        const bool names_territory = f->territory[0].data && !text_is(f->territory[0], FILTER_UNSET);
        const bool is_narrow = !f->territories || f->territories->is_narrow;
        return names_territory && is_narrow && !has_few_owners(f) && includes_closed(f);
}

static void territory_set_put(Select *s, const TerritorySet *set, bool is_by_index)
{
        buffer_put_literal(&s->sql, " AND territory IS NOT NULL");
        put_if_present(s,
                       is_by_index ? " AND (territory IN (" ITEMS("text") "))" IN_PGSQL(" IS TRUE")
                                   : " AND " IS_LISTED("territory", "text"),
                       set->values);
        if (!set->dated_values.data)
                return;
        buffer_put_literal(&s->sql, " AND ((CASE");
        for (size_t i = 0; i < set->change_count; i++)
                buffer_putf(&s->sql, " WHEN asked_at < %lld THEN '%zu:'", (long long)set->changes[i].us, i);
        buffer_putf(&s->sql, " ELSE '%zu:' END || territory)", set->change_count);
        put_if_present(s, " IN (" ITEMS("text") "))" IN_PGSQL(" IS TRUE"), set->dated_values);
}

static void conditions_put(Select *s, const CaseFilter *f, bool is_by_number)
{
        /* All states and modes are spelt out, so that the index case_list can be entered at an owner. */
        static const char *const STATES[STATE_FILTER_MAX] = {
                [STATE_FILTER_ANY] = "state IN (" N_CASE_OPEN ", " N_CASE_CONTACTED ", " N_CASE_CLOSED ")",
                [STATE_FILTER_OPEN] = IS_OPEN_OR_CONTACTED,
                [STATE_FILTER_WAITING] = IS_WAITING,
                [STATE_FILTER_OVERDUE] = IS_WAITING,
                [STATE_FILTER_CONTACTED] = "state = " N_CASE_CONTACTED,
                [STATE_FILTER_CLOSED] = "state = " N_CASE_CLOSED,
                [STATE_FILTER_UNRESOLVED] = "state = " N_CASE_CONTACTED,
        };
        if (is_by_number) /* comparisons cost less than lists */
                buffer_putf(&s->sql, " %s%s", f->state == STATE_FILTER_ANY ? "state > " N_CASE_NEW : STATES[f->state],
                            f->visible.hides_silent ? " AND mode <> " N_MODE_SHADOW " AND mode <> " N_MODE_CONTROL
                                                    : "");
        else
                buffer_putf(&s->sql, " %s AND mode IN (" VISIBLE_MODES "%s)", STATES[f->state],
                            f->visible.hides_silent ? "" : ", " N_MODE_SHADOW ", " N_MODE_CONTROL);
        buffer_put(&s->sql, f->visible.hides_drills ? TEXT(" AND is_drill = 0") : TEXT_NONE);
        put_if_present(s,
                       is_by_number && !has_few_owners(f) ? " AND " IS_LISTED("owner", "text")
                                                          : " AND owner" AMONG(ITEMS("text")),
                       f->visible.owners);
        either_spelling_put(s, "territory", f->visible.territory[0], f->visible.territory[1]);
        if (f->state == STATE_FILTER_OVERDUE)
                sql_put(s, " AND window_ends_at < ? AND " CALL_BY " < ?", (BoundValue)V_INTEGER(f->now.us));
        if (f->state == STATE_FILTER_UNRESOLVED)
                sql_put(s, " AND resolve_by < ?", (BoundValue)V_INTEGER(f->now.us));
        put_if_present(s, " AND owner = ?", f->owner);
        name_condition_put(s, UNIT, f->unit, TEXT_NONE);
        if (f->territories)
                territory_set_put(s, f->territories, !is_by_number && uses_territory_index(f));
        else
                name_condition_put(s, "territory", f->territory[0], f->territory[1]);
        put_if_present(s, " AND department = ?", f->department);
        if (text_starts(f->source, TEXT("!")))
                put_if_present(s, " AND source NOT IN (SELECT number FROM name WHERE text = ?)",
                               text_from_offset(f->source, 1));
        else
                put_if_present(s, " AND source IN (SELECT number FROM name WHERE text = ?)", f->source);
        name_condition_put(s, "cause", f->cause, TEXT_NONE);
        put_if_present(s, " AND " THEIRS("?"), f->customer);
        put_if_nonzero(s, " AND (? >> " TYPED("severity", "int") ") & 1 = 1", f->severities);
        put_if_nonzero(s, " AND asked_at >= ?", f->from.us);
        put_if_nonzero(s, " AND coalesce(asked_at, 0) < ?", f->until.us);
        put_if_nonzero(s, " AND number < ?", f->before);
        put_if_nonzero(s, " AND number = ?", f->number);
        put_if_nonzero(s, " AND account = ? AND account <> 0", f->account);
        put_if_present(
                s, has_few_numbers(f) ? " AND number IN (" ITEMS("bigint") ")" : " AND " IS_LISTED("number", "bigint"),
                f->numbers);
}

/* SQLite has no statistics here, so the query names the index. Returns that hint and the start of the WHERE clause. */
static const char *index_hint_and_where_prefix(const CaseFilter *f, int64_t recent, bool is_by_number)
{
        if (f->customer.data)
                return EITHER("INDEXED BY case_customer", "") " WHERE";
        if (f->account != 0)
                return EITHER("INDEXED BY case_account", "") " WHERE";
        if (recent == ALL_ACCOUNTS)
                return EITHER("INDEXED BY case_group", "") " WHERE";
        if (is_by_number)
                return EITHER("NOT INDEXED", "") " WHERE";
        if (uses_territory_index(f))
                return EITHER("INDEXED BY case_territory", "") " WHERE";
        return EITHER("INDEXED BY case_list", "") " WHERE " IN_CASE_LIST " AND";
}

/* Appends `head` and the FROM and WHERE clauses.
 * `recent` limits the search to that many of the newest cases; 0 searches all. WHOLE_TABLE also searches all, for
 * columns that are not in the index, and ALL_ACCOUNTS does so by revenue group. */
static void select_put(Select *s, const char *head, const CaseFilter *f, int64_t recent)
{
        const bool is_by_number = recent != 0 || f->number != 0 || has_few_numbers(f);
        buffer_putf(&s->sql, "%s FROM cases %s", head, index_hint_and_where_prefix(f, recent, is_by_number));
        conditions_put(s, f, is_by_number);
        if (recent > 0 && f->before > 0)
                put_if_nonzero(s, " AND number >= ?", MAX_OF(f->before - recent, INT64_C(1)));
        else if (recent > 0)
                put_if_nonzero(s, " AND number > (SELECT max(number) FROM cases) - ?", recent);
}

/* Returns `recent` for a query that needs columns outside case_list. If the filter selects most cases, one pass over
 * the table is faster than a look-up for each. */
static int64_t recent_limit_for_unindexed_columns(const CaseFilter *f)
{
        return includes_closed(f) && !has_few_owners(f) ? WHOLE_TABLE : 0;
}

static Statement select_compose(Store *store, Select *s, const char *tail, const Table *rows)
{
        buffer_put(&s->sql, text_from(tail));
        return statement_compose(store->db, buffer_text(&s->sql).data, rows, s->sql.arena);
}

static int select_visit(Store *store, Select *s, const Table *rows, ScanVisitor visit, void *userdata)
{
        Statement statement = select_compose(store, s, "", rows);
        statement.is_binary = true;
        return rows_visit(store->db, &statement, s->values, visit, userdata);
}

/* ---- lists ------------------------------------------------------------------------------------------------------- */

static const char *sort_key(const CaseFilter *f, int64_t recent)
{
        if (f->is_by_value)
                return "value DESC NULLS LAST, number";
        if (f->is_urgent_first)
                return URGENCY ", number";
        if (recent > 0 || uses_territory_index(f))
                return "number DESC";
        return "-number";
}

static void order_put(Select *s, const CaseFilter *f, int64_t recent)
{
        if (f->is_by_value && f->valued_owners.data)
                put_if_present(s,
                               " ORDER BY CASE WHEN " IS_LISTED("owner",
                                                                "text") " THEN cases.value END DESC NULLS LAST, number",
                               f->valued_owners);
        else
                buffer_putf(&s->sql, " ORDER BY %s", sort_key(f, recent));
}

/* Chooses the page in the index, so that only its own rows are read. With `columns` NULL, it selects only the case
 * numbers, in order. */
static void page_put(Select *s, const char *columns, const CaseFilter *f, int64_t recent)
{
        if (columns)
                buffer_putf(&s->sql, "SELECT %s FROM cases WHERE number" EITHER(" IN (", " = ANY (ARRAY("), columns);
        select_put(s, columns ? "SELECT number" : "SELECT {number}", f, recent);
        order_put(s, f, recent);
        put_if_nonzero(s, " LIMIT ?", f->limit > 0 ? (int64_t)f->limit : INT32_MAX);
        put_if_nonzero(s, " OFFSET ?", (int64_t)f->skip);
        if (columns)
                buffer_put_literal(&s->sql, EITHER(")", "))"));
}

static int page_select(Store *store, const CaseFilter *f, int64_t recent, bool is_whole, Arena *arena, void *ret_rows)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Select s = { .sql = buffer_in(scratch) };
        page_put(&s, is_whole ? "{cases}" : NULL, f, recent);
        if (is_whole)
                order_put(&s, f, recent);
        const Statement statement = select_compose(store, &s, "", NULL);
        return rows_find(store->db, &statement, s.values, arena, ret_rows);
}

/* Most pages are filled by the cases that come first in their order: the open ones, or the most recent. Only if those
 * are too few are all cases considered. */
static int page_find(Store *store, const CaseFilter *f, bool is_whole, Arena *arena, void *ret_rows)
{
        CaseFilter open = *f;
        int count = 0;
        open.state = STATE_FILTER_OPEN;
        if (f->is_by_value)
                return page_select(store, f, recent_limit_for_unindexed_columns(f), is_whole, arena, ret_rows);
        if (f->limit == 0 || f->customer.data || f->account != 0)
                return page_select(store, f, 0, is_whole, arena, ret_rows);
        if (!f->is_urgent_first)
                count = page_select(store, f, RECENT_CASES + (int64_t)f->limit, is_whole, arena, ret_rows);
        else if (f->state == STATE_FILTER_ANY)
                count = page_select(store, &open, 0, is_whole, arena, ret_rows);
        return count < 0 || (size_t)count == f->limit ? count : page_select(store, f, 0, is_whole, arena, ret_rows);
}

int store_case_numbers(Store *store, const CaseFilter *filter, Arena *arena, int64_t **ret_rows)
{
        return page_find(store, filter, false, arena, ret_rows);
}

int store_cases(Store *store, const CaseFilter *filter, Arena *arena, Case **ret_rows)
{
        return page_find(store, filter, true, arena, ret_rows);
}

int store_cases_visit(Store *store, CaseFilter filter, ScanVisitor visit_case, void *userdata)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(1 << 16);
        int count, r = 0;
        filter.limit = 1024;
        do {
                Case *cases;
                arena_reset(arena);
                count = store_cases(store, &filter, arena, &cases);
                for (int i = 0; i < count && r == 0; i++) {
                        filter.before = cases[i].number;
                        r = visit_case(&cases[i], userdata);
                }
        } while (r == 0 && count == (int)filter.limit);
        return MIN_OF(count, MIN_OF(r, 0));
}

int store_case_count(Store *store, const CaseFilter *filter, int64_t *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Select s = { .sql = buffer_in(scratch) };
        select_put(&s, "SELECT count(*)", filter, 0);
        const Statement statement = select_compose(store, &s, "", NULL);
        return number_find(store->db, &statement, s.values, 0, ret);
}

static int case_exists_with_limit_clause(Store *store, const CaseFilter *filter, const char *limit)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Select s = { .sql = buffer_in(scratch) };
        int64_t found;
        select_put(&s, "SELECT 1", filter, 0);
        const Statement statement = select_compose(store, &s, limit, NULL);
        const int r = number_find(store->db, &statement, s.values, 0, &found);
        return r < 0 ? r : (int)found;
}

int store_case_exists(Store *store, const CaseFilter *filter)
{
        return case_exists_with_limit_clause(store, filter, " LIMIT 1");
}

int store_filter_selects_most_cases(Store *store, const CaseFilter *filter)
{
        return case_exists_with_limit_clause(store, filter,
                                             " LIMIT 1 OFFSET (SELECT coalesce(max(number), 0) / 2 FROM cases)");
}

ROW_TYPE(OWNER_LOAD, "owner_load", OwnerLoad, { OF(OwnerLoad, owner) }, { AS("sum(n)", OwnerLoad, cases) },
         { AS("sum(n) FILTER (WHERE mode = " N_MODE_LIVE ")", OwnerLoad, live) },
         { AS("sum(waiting)", OwnerLoad, waiting) }, { AS("sum(overdue)", OwnerLoad, overdue) },
         { AS("sum(unresolved)", OwnerLoad, unresolved) });

/* The inner groups are in the order of the index, which saves sorting the cases. */
int store_owner_loads(Store *store, const CaseFilter *filter, Arena *arena, OwnerLoad **ret_rows)
{
        const Text head = arena_textf(
                arena,
                "SELECT {owner_load} FROM (SELECT owner, mode, count(*) AS n, count(*) FILTER (WHERE " IS_WAITING
                ") AS waiting, count(*) FILTER (WHERE " IS_WAITING " AND " CALL_BY " < %lld) AS overdue, "
                "count(*) FILTER (WHERE state = " N_CASE_CONTACTED " AND resolve_by < %lld) AS unresolved",
                (long long)filter->now.us, (long long)filter->now.us);
        Select s = { .sql = buffer_in(arena) };
        select_put(&s, head.data, filter, 0);
        const Statement statement = select_compose(
                store, &s, " GROUP BY state, mode, owner) AS g GROUP BY owner ORDER BY owner", &OWNER_LOAD);
        return rows_find(store->db, &statement, s.values, arena, ret_rows);
}

ROW_TYPE(CASE_FACETS, "case_facets", CaseFacets, { OF(CaseFacets, owner) }, { AS(UNIT, CaseFacets, unit) },
         { OF(CaseFacets, territory) });

int store_case_facets(Store *store, const CaseFilter *filter, Arena *arena, CaseFacets **ret_rows)
{
        Select s = { .sql = buffer_in(arena) };
        const CaseFilter open = { STATE_FILTER_OPEN, .visible = filter->visible, .is_urgent_first = true,
                                  .limit = FACET_CASES };
        page_put(&s, "{case_facets}", &open, 0);
        select_put(&s, " UNION SELECT {case_facets}", filter, FACET_CASES);
        const Statement statement = select_compose(store, &s, "", &CASE_FACETS);
        return rows_find(store->db, &statement, s.values, arena, ret_rows);
}

/* SQLite jumps from one territory to the next in the index, instead of reading an entry for each case. */
ROW_TYPE(CASE_TERRITORY, "case_territory", CaseFacets, { OF(CaseFacets, territory) });
STATEMENT(SQL_SCAN_TERRITORIES, SCAN,
          EITHER("WITH RECURSIVE seen (territory) AS (SELECT min(territory) FROM cases WHERE territory IS NOT NULL "
                 "UNION ALL SELECT (SELECT min(c.territory) FROM cases AS c WHERE c.territory > seen.territory) "
                 "FROM seen WHERE territory IS NOT NULL) SELECT {case_territory} FROM seen",
                 "SELECT DISTINCT {case_territory} FROM cases") " WHERE territory IS NOT NULL",
          .rows = &CASE_TERRITORY);

int store_scan_territories(Store *store, ScanVisitor visit_facets, void *userdata)
{
        return rows_visit(store->db, &SQL_SCAN_TERRITORIES, NULL, visit_facets, userdata);
}

ROW_TYPE(CASE_KEY, "case_key", CaseKey, { OF(CaseKey, number) }, { AS(URGENCY, CaseKey, urgency) },
         { OF(CaseKey, mode) }, { OF(CaseKey, owner) }, { OF(CaseKey, asked_at) });

ROW_TYPE(VALUED_CASE_KEY, "case_key", CaseKey, { OF(CaseKey, number) }, { OF(CaseKey, mode) }, { OF(CaseKey, owner) },
         { OF(CaseKey, asked_at) }, { OF(CaseKey, value) });

int store_scan_cases(Store *store, const CaseFilter *filter, ScanVisitor visit_key, void *userdata)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Select s = { .sql = buffer_in(scratch) };
        select_put(&s, "SELECT {case_key}", filter, 0);
        return select_visit(store, &s, filter->is_by_value ? &VALUED_CASE_KEY : &CASE_KEY, visit_key, userdata);
}

#define LATEST_RESPONSE \
        "CASE WHEN responses > 1 THEN (SELECT max(submitted_at) FROM response WHERE case_number = cases.number) END"
/* clang-format off */
#define ACCOUNT_COLUMNS \
        REVENUE_COLUMNS, { OF(AccountRow, state), .end = CASE_STATE_MAX }, \
        { AS("CASE WHEN state = " N_CASE_OPEN " AND mode = " N_MODE_LIVE " THEN " CALL_BY " END", AccountRow, call_by) }, \
        { AS(LATEST_RESPONSE, AccountRow, latest_at) }
/* clang-format on */
_Static_assert(offsetof(AccountRow, fact) == 0, "for REVENUE_COLUMNS");
ROW_TYPE(ACCOUNT_ROW, "account_row", AccountRow, ACCOUNT_COLUMNS);
/* These columns are not in the index case_group, which makes a scan several times slower. */
ROW_TYPE(WIDE_ACCOUNT_ROW, "account_row", AccountRow, ACCOUNT_COLUMNS, { OF(AccountRow, customer) },
         { OF(AccountRow, has_tasks) }, { OF(Fact, territory) });

int store_scan_account_cases(Store *store, const CaseFilter *filter, ScanVisitor visit_case, void *userdata)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(4096);
        Select s = { .sql = buffer_in(scratch) };
        const CaseFilter whole_groups = { .visible.hides_drills = filter->visible.hides_drills,
                                          .visible.hides_silent = filter->visible.hides_silent };
        select_put(&s, IN_PGSQL("SELECT * FROM (") "SELECT {account_row}", &whole_groups, ALL_ACCOUNTS);
        if (filter->account == 0 && (filter->visible.owners.data || filter->visible.territory[0].data)) {
                select_put(&s, " AND revenue_group IN (SELECT revenue_group", filter, 0);
                buffer_put_char(&s.sql, ')');
        }
        put_if_nonzero(
                &s, " AND revenue_group = (SELECT revenue_group FROM cases WHERE account = ? AND account <> 0 LIMIT 1)",
                filter->account);
        buffer_put_literal(&s.sql, " AND (account <> 0 OR forgotten_at IS NOT NULL)");
        /* OFFSET makes PostgreSQL finish each row before the sort. Otherwise it would sort the columns that the
         * subqueries need as well, or walk the index and fetch the cases at random. */
        buffer_put_literal(&s.sql, IN_PGSQL(" OFFSET 0) AS unsorted") " ORDER BY revenue_group, asked_at, number");
        const bool is_wide = filter->account != 0 || filter->visible.territory[0].data;
        return select_visit(store, &s, is_wide ? &WIDE_ACCOUNT_ROW : &ACCOUNT_ROW, visit_case, userdata);
}

/* ---- responses and follow-ups ------------------------------------------------------------------------------------ */

ROW_TYPE(RESPONSE_FIELDS, "response_fields", ResponseFields, { OF(ResponseFields, number) },
         { OF(ResponseFields, case_number) }, { OF(ResponseFields, submitted_at) }, { OF(ResponseFields, fields) });
#define SELECT_FIELDS "SELECT {response_fields} FROM response WHERE submitted_at >= ?1"
#define V_SINCE(since) V_INTEGER(wall_is_set(since) ? (since).us : INT64_MIN)
STATEMENT(SQL_SCAN_RESPONSES, SCAN, SELECT_FIELDS, .rows = &RESPONSE_FIELDS, .is_binary = true);
STATEMENT(SQL_SCAN_CASE_RESPONSES, KEYED, SELECT_FIELDS " AND case_number = ?2", .rows = &RESPONSE_FIELDS);

STATEMENT(SQL_SCAN_RESPONSES_OF_CASES, SCAN,
          "SELECT {response_fields} FROM response WHERE case_number" AMONG(ITEMS("bigint")), .rows = &RESPONSE_FIELDS,
          .is_binary = true);

int store_scan_responses_of_cases(Store *store, Text numbers, ScanVisitor visit_key, void *userdata)
{
        return rows_visit(store->db, &SQL_SCAN_RESPONSES_OF_CASES, VALUES(V_TEXT(numbers)), visit_key, userdata);
}

STATEMENT(SQL_SCAN_LISTED, SCAN,
          "SELECT {response_fields} FROM (SELECT number, CAST(0 AS BIGINT) AS case_number, submitted_at, fields "
          "FROM promoter WHERE fields IS NOT NULL "
          "UNION ALL SELECT number, 0, submitted_at, fields FROM review) AS response", .rows = &RESPONSE_FIELDS);

int store_scan_promoters_and_reviews(Store *store, ScanVisitor visit_key, void *userdata)
{
        return rows_visit(store->db, &SQL_SCAN_LISTED, NULL, visit_key, userdata);
}

int store_scan_responses(Store *store, int64_t case_number, WallTime since, ScanVisitor visit_key, void *userdata)
{
        if (case_number == 0)
                return rows_visit(store->db, &SQL_SCAN_RESPONSES, VALUES(V_SINCE(since)), visit_key, userdata);
        return rows_visit(store->db, &SQL_SCAN_CASE_RESPONSES, VALUES(V_SINCE(since), V_INTEGER(case_number)),
                          visit_key, userdata);
}

/* Fibonacci hashing, so that the sample does not follow a pattern in the order of arrival. */
bool response_is_sampled(int64_t number, int64_t step)
{
        return ((uint64_t)number & INT32_MAX) * UINT64_C(0x9e3779b97f4a7c15) >> 32 <= UINT32_MAX / (uint64_t)step;
}

/* IS_SAMPLED is the SQL form of response_is_sampled(). The factor is split in two halves, because products must not
 * overflow in SQL. */
#define NUMBER_TIMES(factor) "(number & 2147483647) * " factor
#define IS_SAMPLED "((" NUMBER_TIMES("2654435769") " + (" NUMBER_TIMES("2135587861") " >> 32)) & 4294967295) <= ?2"
STATEMENT(SQL_SCAN_SAMPLE, SCAN,
          SELECT_FIELDS " AND " EITHER("number IN (SELECT number FROM response INDEXED BY response_case WHERE " IS_SAMPLED ")", IS_SAMPLED),
          .rows = &RESPONSE_FIELDS, .is_binary = true);

int store_scan_sample(Store *store, int64_t step, WallTime since, ScanVisitor visit_key, void *userdata)
{
        return rows_visit(store->db, &SQL_SCAN_SAMPLE, VALUES(V_SINCE(since), V_INTEGER(UINT32_MAX / step)), visit_key,
                          userdata);
}

ROW_TYPE(CASE_WORK, "case_work", Case, { KEPT(COLUMN_NUMBER, "number", Case, number) },
         { OF(Case, state), .end = CASE_STATE_MAX }, { OF(Case, mode), .end = MODE_MAX },
         { OF(Case, severity), .end = SEVERITY_MAX }, { OF(Case, owner) }, { OF(Case, territory) },
         { OF(Case, submitted_at) }, { OF(Case, window_ends_at) }, { OF(Case, contacted_at) }, { OF(Case, attempts) },
         { OF(Case, last_attempt_at) }, { OF(Case, apart_until) }, { OF(Case, paused_until) }, { OF(Case, silence) },
         { OF(Case, silenced_until) }, { OF(Case, agreed_until) }, { OF(Case, retry_at) }, { OF(Case, resolve_by) },
         { OF(Case, agreed_at) }, { CODED(follow_ups_codec, "follow_ups", Case, follow_ups) },
         { CODED(shift_codec, "shift", Case, shift) });
STATEMENT(SQL_WORK_OF_OWNER, SCAN,
          "SELECT {case_work} FROM cases" EITHER(" INDEXED BY case_list", "") " WHERE " IN_CASE_LIST
          " AND " IS_OPEN_OR_CONTACTED " AND mode IN (" VISIBLE_MODES ") AND owner = ? AND is_drill = 0 "
          "AND severity / " N_SEVERITY_CRITICAL " = ?"
          " AND (mode <> " N_MODE_TOO_OLD " OR state = " N_CASE_CONTACTED " OR attempts > 0 OR follow_ups IS NOT NULL)"
          " ORDER BY state, mode, window_ends_at LIMIT ?", .rows = &CASE_WORK);

int store_work_queue_of_owner(Store *store, Text owner, bool are_critical, int64_t limit, Arena *arena, Case **ret_rows)
{
        return rows_find(store->db, &SQL_WORK_OF_OWNER,
                         VALUES(V_TEXT(owner), V_INTEGER(are_critical), V_INTEGER(limit)), arena, ret_rows);
}

STATEMENT(SQL_WORK_WITH_FOLLOW_UPS, SCAN,
          "SELECT {case_work} FROM cases" EITHER(" INDEXED BY case_follow_up", "")
          " WHERE has_tasks = 1 AND mode IN (" VISIBLE_MODES ") AND is_drill = 0", .rows = &CASE_WORK);

int store_work_with_follow_ups(Store *store, Arena *arena, Case **ret_rows)
{
        return rows_find(store->db, &SQL_WORK_WITH_FOLLOW_UPS, NULL, arena, ret_rows);
}

STATEMENT(SQL_SCAN_TASKS, SCAN,
          "SELECT {cases} FROM cases" EITHER(" INDEXED BY case_follow_up", "") " WHERE has_tasks = 1 "
          "AND " NEEDS_CALL " AND is_drill = 0");

int store_scan_live_cases_with_follow_ups(Store *store, ScanVisitor visit_case, void *userdata)
{
        return rows_visit(store->db, &SQL_SCAN_TASKS, NULL, visit_case, userdata);
}

STATEMENT(SQL_OVERDUE_OF_OWNER, SCAN,
          "SELECT {cases} FROM cases" EITHER(" INDEXED BY case_list", "") " WHERE " IN_CASE_LIST
          " AND " IS_OPEN_OR_CONTACTED " AND mode = " N_MODE_LIVE " AND owner = ? AND is_drill = 0"
          " AND CASE state WHEN " N_CASE_OPEN " THEN coalesce(agreed_until, window_ends_at) ELSE resolve_by END < ?");

int store_scan_overdue_of_owner(Store *store, Text owner, WallTime now, ScanVisitor visit_case, void *userdata)
{
        return rows_visit(store->db, &SQL_OVERDUE_OF_OWNER, VALUES(V_TEXT(owner), V_TIME(now)), visit_case, userdata);
}

ROW_TYPE(MISSED_DEADLINE, "missed_deadline", MissedDeadline, { OF(MissedDeadline, window_ends_at) },
         { OF(MissedDeadline, number) }, { OF(MissedDeadline, owner) },
         { AS("(SELECT min(recipient) FROM delivery AS d WHERE d.case_number = cases.number AND d.epoch = cases.epoch "
              "AND d.rung >= 0 AND d.why = " N_RECIPIENT_MANAGER " AND ((+d." IS_PENDING " AND d.list = 0) "
              "OR (+d.state = " N_DELIVERY_ACCEPTED " AND d.ended_at >= coalesce(agreed_until, window_ends_at))))",
              MissedDeadline, notified_manager) });
STATEMENT(SQL_MISSED_DEADLINES, SCAN,
          "SELECT {missed_deadline} FROM cases" EITHER(" INDEXED BY case_not_closed", "")
          " WHERE " IS_OPEN_AND_LIVE " AND window_ends_at BETWEEN ?1 AND ?3"
          " AND (window_ends_at > ?1 OR number > ?2) ORDER BY window_ends_at, number LIMIT ?4", .rows = &MISSED_DEADLINE);

int store_missed_deadlines(Store *store, MissedDeadline after, WallTime now, size_t limit, Arena *arena,
                           MissedDeadline **ret_rows)
{
        return rows_find(
                store->db, &SQL_MISSED_DEADLINES,
                VALUES(V_INTEGER(after.window_ends_at.us), V_INTEGER(after.number), V_TIME(now), V_INTEGER(limit)),
                arena, ret_rows);
}

STATEMENT(SQL_CASES_WITH_OUTCOME_EVENTS, SCAN,
          "SELECT {case_work} FROM (SELECT case_number, max(at) AS last_at, max(kind) AS top_kind FROM case_event" EITHER(" INDEXED BY case_event_outcome", "")
          " WHERE (kind = " N_EVENT_CLOSE " OR kind = " N_EVENT_REOPEN " OR kind = " N_EVENT_DECLINE
          " OR kind = " N_EVENT_AMEND ") AND at >= ? GROUP BY case_number) AS recent "
          "CROSS JOIN cases WHERE number = case_number AND " NEEDS_CALL " AND is_drill = 0 AND forgotten_at IS NULL "
          "AND (top_kind > " N_EVENT_CLOSE " OR epoch > 1 OR outcome NOT IN ('recovered', 'partly') "
          "OR (customer_view = " N_CUSTOMER_SILENT " AND informs_customer = 1 AND EXISTS "
          "(SELECT 1 FROM case_event AS e WHERE e.case_number = number AND detail LIKE '%\"unmarked\":1%'))) ORDER BY last_at DESC, number", .rows = &CASE_WORK);

int store_cases_with_outcomes_to_check(Store *store, WallTime since, Arena *arena, Case **ret_rows)
{
        return rows_find(store->db, &SQL_CASES_WITH_OUTCOME_EVENTS, VALUES(V_TIME(since)), arena, ret_rows);
}

STATEMENT(SQL_RESPONSE_BY_NUMBER, KEYED, "SELECT {response} FROM response WHERE number = ?");

int store_response_by_number(Store *store, int64_t number, Arena *arena, ResponseRow *ret)
{
        return row_find(store->db, &SQL_RESPONSE_BY_NUMBER, VALUES(V_INTEGER(number)), arena, ret);
}
