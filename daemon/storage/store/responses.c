#include "store/responses.h"
#include "store/case_scan.h"
#include "store/internal.h"

#include <errno.h>

#define BY_ID(id, source) VALUES(V_TEXT(id), V_INTEGER(source))
#define BY_PLACE(place, topic)                                                                                    \
        VALUES(V_INTEGER((place).offset), V_INTEGER((place).partition), V_INTEGER(topic), V_INTEGER((place).log), \
               V_INTEGER((place).item))

STATEMENT(SQL_RESPONSE_FIND, KEYED, "SELECT {response} FROM response WHERE response_id = ? AND source = ?",
          PREFETCH("response", { BY_MEMBER(ResponseRow, id) }));
STATEMENT(SQL_RESPONSE_AT, KEYED,
          "SELECT number FROM response WHERE record_offset = ? AND partition = ? AND topic = ? AND log = ? AND item = ?",
          PREFETCH("response", { BY_MEMBER(ResponseRow, place.offset), BY_MEMBER(ResponseRow, place.partition) }));
STATEMENT(SQL_RESPONSE_LAST, KEYED, "SELECT max(number) FROM response", PREFETCH("response"));

void store_response_prefetch(Store *store, Text source, Text id, const Place *place)
{
        int64_t number;
        if (number_of_name(store, source, &number) >= 0)
                (void)prefetch_intercept_query(store->db, &SQL_RESPONSE_FIND, BY_ID(id, number));
        if (number_of_name(store, place->topic, &number) >= 0)
                (void)prefetch_intercept_query(store->db, &SQL_RESPONSE_AT, BY_PLACE(*place, number));
        (void)prefetch_intercept_query(store->db, &SQL_CASE_NEXT, NULL);
        (void)prefetch_intercept_query(store->db, &SQL_RESPONSE_LAST, NULL);
        (void)prefetch_intercept_query(store->db, &SQL_DELIVERY_LAST, NULL);
}

/* Returns the number of the row that the prefetched query has found, 0 if it has found none, or -1 if it was not
 * prefetched. */
static int64_t prefetched_row_number(Store *store, const Statement *id, const BoundValue *marks)
{
        int64_t number;
        return prefetch_result(store->db, id, marks) && number_find(store->db, id, marks, 0, &number) >= 0 ? number
                                                                                                           : -1;
}

STATEMENT(SQL_RESPONSE_ADD, KEYED,
          "INSERT INTO response ({response}) VALUES ({response?}) ON CONFLICT "
          EITHER("(source, response_id) DO NOTHING ON CONFLICT (topic, partition, record_offset, log, item) ", "")
          "DO NOTHING", .row_key = { 0, 1 });

int store_response_add(Store *store, ResponseRow *row)
{
        int64_t source, topic;
        if (!store->db->ahead || number_of_name(store, row->source, &source) < 0 ||
            number_of_name(store, row->place.topic, &topic) < 0)
                return row_add(store->db, &SQL_RESPONSE_ADD, row);
        const int64_t by_id = prefetched_row_number(store, &SQL_RESPONSE_FIND, BY_ID(row->id, source));
        const int64_t by_place = prefetched_row_number(store, &SQL_RESPONSE_AT, BY_PLACE(row->place, topic));
        if (by_id == 0 && by_place == 0)
                return row_add_deferred(store->db, &SQL_RESPONSE_ADD, &SQL_RESPONSE_LAST, row);
        return by_id > 0 || by_place > 0 ? 0 : row_add(store->db, &SQL_RESPONSE_ADD, row);
}

int store_response_find(Store *store, Text source, Text id, Arena *arena, ResponseRow *ret)
{
        int64_t number;
        int r = number_of_name(store, source, &number);
        return r < 0 ? r : row_find(store->db, &SQL_RESPONSE_FIND, BY_ID(id, number), arena, ret);
}

STATEMENT(SQL_RESPONSE_REMOVE, KEYED, "DELETE FROM response WHERE number = ?");

int store_response_remove(Store *store, int64_t row)
{
        return statement_run(store->db, &SQL_RESPONSE_REMOVE, NULL, VALUES(V_INTEGER(row)));
}

STATEMENT(SQL_RESPONSE_WAITING, KEYED,
          "SELECT {response} FROM response WHERE settles_at IS NOT NULL ORDER BY settles_at, number LIMIT 1");

int store_response_waiting(Store *store, Arena *arena, ResponseRow *ret)
{
        return row_find(store->db, &SQL_RESPONSE_WAITING, NULL, arena, ret);
}

STATEMENT(SQL_RESPONSES_SHIFT, SCAN, "UPDATE response SET settles_at = settles_at + ? WHERE settles_at IS NOT NULL");

int store_responses_shift(Store *store, Span by)
{
        return statement_run(store->db, &SQL_RESPONSES_SHIFT, NULL, VALUES(V_INTEGER(by.us)));
}

ROW_TYPE(RESPONSE_ID, "response_id", ResponseKey, { AS("number", ResponseKey, row) },
         { CODED(name_codec, "source", ResponseKey, source) }, { AS("response_id", ResponseKey, id) },
         { AS("CASE WHEN NOT " IS_OFF("?3") " THEN " MEMBER("fields", "customer") " END", ResponseKey, customer) },
         { OF(ResponseKey, recorded_at) });
STATEMENT(SQL_RESPONSE_IDS, KEYED,
          "SELECT {response_id} FROM response WHERE number < ?1 ORDER BY number DESC LIMIT ?2", .rows = &RESPONSE_ID);

int store_response_keys(Store *store, int64_t before, size_t limit, bool with_customers, Arena *arena,
                        ResponseKey **ret_rows)
{
        return rows_find(store->db, &SQL_RESPONSE_IDS,
                         VALUES(V_INTEGER(before), V_INTEGER(limit), V_INTEGER(with_customers)), arena, ret_rows);
}

STATEMENT(SQL_RESPONSES_OF_CASE, KEYED,
          "SELECT {response} FROM response WHERE case_number = ? ORDER BY number DESC" PAGED);
STATEMENT(SQL_RESPONSE_STANDING, KEYED,
          "SELECT {response} FROM response WHERE case_number = ? AND is_withdrawn = 0 ORDER BY number DESC LIMIT 1",
          PREFETCH("response", { BY_MEMBER(ResponseRow, case_number) }));

int store_response_of_case(Store *store, int64_t case_number, Arena *arena, ResponseRow *ret)
{
        int r = row_find(store->db, &SQL_RESPONSE_STANDING, VALUES(V_INTEGER(case_number)), arena, ret);
        if (r != -ENOENT)
                return r;
        return row_find(store->db, &SQL_RESPONSES_OF_CASE,
                        VALUES(V_INTEGER(case_number), V_PAGE(((Page){ .limit = 1 }))), arena, ret);
}

STATEMENT(SQL_RESPONSE_AFTER, KEYED,
          "SELECT min(submitted_at) FROM response WHERE case_number = ? AND submitted_at >= ? AND is_withdrawn = 0");

int store_response_after(Store *store, int64_t case_number, WallTime t, WallTime *ret)
{
        return number_find(store->db, &SQL_RESPONSE_AFTER, VALUES(V_INTEGER(case_number), V_INTEGER(t.us)),
                           WALL_NEVER.us, &ret->us);
}

int store_responses_of_case(Store *store, int64_t case_number, Page page, Arena *arena, ResponseRow **ret_rows)
{
        return rows_find(store->db, &SQL_RESPONSES_OF_CASE, VALUES(V_INTEGER(case_number), V_PAGE(page)), arena,
                         ret_rows);
}

STATEMENT(SQL_RESPONSES_OF_ID, SCAN, "SELECT {response} FROM response WHERE response_id = ?",
          PREFETCH("response", { BY_MEMBER(ResponseRow, id) }));

int store_responses_of_id(Store *store, Text id, Arena *arena, ResponseRow **ret_rows)
{
        return rows_find(store->db, &SQL_RESPONSES_OF_ID, VALUES(V_TEXT(id)), arena, ret_rows);
}

enum {
        MANUAL_SEARCHED_MAX = 10000 /* Searches cover only this many of the newest manual complaints. */
};

#define IS_MANUAL "topic = ?1 AND partition = 0"
STATEMENT(SQL_MANUAL_SERIAL, KEYED, "SELECT max(record_offset) FROM response WHERE " IS_MANUAL);

int store_last_manual_serial(Store *store, int64_t *ret)
{
        int64_t topic;
        const int r = number_of_name(store, TEXT(MANUAL_TOPIC), &topic);
        *ret = 0;
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        return number_find(store->db, &SQL_MANUAL_SERIAL, VALUES(V_INTEGER(topic)), 0, ret);
}

STATEMENT(SQL_RESPONSES_ENTERED_BY, SCAN,
          "SELECT {response} FROM response WHERE " IS_MANUAL " AND record_offset > ?2 AND "
          MEMBER("fields", ENTERED_BY_KEY) " = ?3 ORDER BY record_offset DESC LIMIT ?4");

int store_responses_entered_by(Store *store, Text person, size_t limit, Arena *arena, ResponseRow **ret_rows)
{
        int64_t topic, serial;
        int r = store_last_manual_serial(store, &serial);
        if (r < 0 || serial == 0)
                return MIN_OF(r, 0);
        r = number_of_name(store, TEXT(MANUAL_TOPIC), &topic);
        return r < 0 ? r
                     : rows_find(store->db, &SQL_RESPONSES_ENTERED_BY,
                                 VALUES(V_INTEGER(topic), V_INTEGER(serial - MANUAL_SEARCHED_MAX), V_TEXT(person),
                                        V_INTEGER(limit)),
                                 arena, ret_rows);
}

/* The first event keeps the ID with which the case was opened. */
STATEMENT(SQL_CUSTOMER_REPLACED, SCAN,
          "SELECT c.customer AS {text} FROM response r JOIN cases c ON c.number = r.case_number "
          "JOIN case_event e ON e.case_number = c.number AND e.sequence = 1 "
          "WHERE r.topic = ?1 AND r.partition = 0 AND r.record_offset > ?2 AND c.customer IS NOT NULL AND "
          SAME_CUSTOMER(MEMBER("e.detail", "customer"), "?3") " ORDER BY r.record_offset DESC LIMIT 1");

int store_customer_current_id(Store *store, Text customer, Arena *arena, Text *ret)
{
        int64_t topic, serial;
        *ret = customer;
        int r = store_case_exists(store, &(CaseFilter){ .customer = customer });
        if (r != 0)
                return MIN_OF(r, 0);
        r = store_last_manual_serial(store, &serial);
        if (r < 0 || serial == 0)
                return r;
        r = number_of_name(store, TEXT(MANUAL_TOPIC), &topic);
        if (r < 0)
                return r;
        r = row_find(store->db, &SQL_CUSTOMER_REPLACED,
                     VALUES(V_INTEGER(topic), V_INTEGER(serial - MANUAL_SEARCHED_MAX), V_TEXT(customer)), arena, ret);
        return r == -ENOENT ? 0 : r;
}

STATEMENT(SQL_ANONYMOUS_ADD, KEYED,
          "INSERT INTO anonymous (source, territory, answers, first_at, last_at) VALUES (?1, ?2, 1, ?3, ?3) "
          "ON CONFLICT (source, territory) DO UPDATE SET answers = anonymous.answers + 1, last_at = excluded.last_at");

int store_anonymous_add(Store *store, Text source, Text territory, WallTime now)
{
        int64_t number;
        int r = number_for_name(store, source, &number);
        if (r < 0)
                return r;
        return statement_run(store->db, &SQL_ANONYMOUS_ADD, NULL,
                             VALUES(V_INTEGER(number), V_TEXT(territory.data ? territory : TEXT("")), V_TIME(now)));
}

STATEMENT(SQL_ANONYMOUS, SCAN, "SELECT {anonymous} FROM anonymous ORDER BY answers DESC, territory, source LIMIT ?");

int store_anonymous(Store *store, size_t limit, Arena *arena, AnonymousRow **ret_rows)
{
        return rows_find(store->db, &SQL_ANONYMOUS, VALUES(V_LIMIT(limit)), arena, ret_rows);
}

ROW_TYPE(CURRENT_RESPONSE, "current", CurrentResponse, { OF(CurrentResponse, case_number) },
         { OF(CurrentResponse, is_corrected) }, { OF(CurrentResponse, customer) },
         { AS(MEMBER("fields", "email"), CurrentResponse, email) },
         { AS(MEMBER("fields", "phone"), CurrentResponse, phone) });
#define SELECT_CURRENT(index, which)                                                               \
        "SELECT {current} FROM cases" EITHER(                                                      \
                index, "") " CROSS JOIN response WHERE case_number = cases.number AND " NEEDS_CALL \
                           " AND is_drill = 0 AND " which " ORDER BY cases.number DESC"
STATEMENT(SQL_SCAN_UNCLOSED, SCAN, SELECT_CURRENT(" INDEXED BY case_list", IN_CASE_LIST " AND " IS_OPEN_OR_CONTACTED),
          .rows = &CURRENT_RESPONSE);
STATEMENT(SQL_SCAN_CLOSED, SCAN,
          SELECT_CURRENT(" NOT INDEXED", "cases.number > (SELECT max(number) FROM cases) - 20000 AND closed_at >= ? AND "
                                         "outcome <> 'duplicate' AND forgotten_at IS NULL"), .rows = &CURRENT_RESPONSE);

int store_scan_unclosed_or_closed_since(Store *store, WallTime closed_since, RowVisit visit, void *userdata)
{
        return wall_is_set(closed_since)
                       ? rows_visit(store->db, &SQL_SCAN_CLOSED, VALUES(V_TIME(closed_since)), visit, userdata)
                       : rows_visit(store->db, &SQL_SCAN_UNCLOSED, NULL, visit, userdata);
}

/* clang-format off */
STATEMENT(SQL_UNCLOSED_COMPLAINTS, KEYED,
          "SELECT {current} FROM response CROSS JOIN " /* OFFSET and the subquery make PostgreSQL look up row by row */
          EITHER("cases", "LATERAL (SELECT * FROM cases WHERE number = response.case_number OFFSET 0) AS cases")
          " WHERE " IS_MANUAL " AND record_offset > ?2 AND " NOT_BY("cases.number") " = " NOT_BY("case_number")
          " AND " NOT_BY("state") " < " N_CASE_CLOSED " AND "
          "(SELECT 1 FROM response AS other WHERE other.case_number = response.case_number AND " NOT_BY("other.topic") " <> ?1 LIMIT 1) IS NULL "
          "ORDER BY " NOT_BY("cases.number") " DESC", .rows = &CURRENT_RESPONSE);
/* clang-format on */

int store_unclosed_complaints_without_survey(Store *store, Arena *arena, CurrentResponse **ret_rows)
{
        enum {
                SEARCHED_MAX = 1000
        };
        int64_t topic, serial;
        int r = store_last_manual_serial(store, &serial);
        if (r < 0 || serial == 0)
                return MIN_OF(r, 0);
        r = number_of_name(store, TEXT(MANUAL_TOPIC), &topic);
        if (r < 0)
                return r;
        return rows_find(store->db, &SQL_UNCLOSED_COMPLAINTS,
                         VALUES(V_INTEGER(topic), V_INTEGER(serial - SEARCHED_MAX)), arena, ret_rows);
}
