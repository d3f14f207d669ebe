#include "store/retention.h"
#include "db/sqlite.h"
#include "store/dead_letters.h"
#include "store/events.h"
#include "store/internal.h"
#include "store/responses.h"
#include "text/mask.h"

#include <errno.h>

/* The customer is not set to NULL, which would make the silence apply to every customer. */
#define SILENCE_ERASED "customer = '" WORDS_ERASED "', reason = '" WORDS_ERASED "'"
STATEMENT(SQL_THEIR_FOLLOWED, KEYED,
          "SELECT {followed} FROM followed WHERE case_number" AMONG("SELECT number FROM cases WHERE " THEIRS("?1")));
STATEMENT(SQL_THEIR_WAITING, KEYED,
          "SELECT {response} FROM response WHERE case_number = 0 AND " SAME_CUSTOMER(MEMBER("fields", "customer"), "?1"));
STATEMENT(SQL_FORGET_WAITING, KEYED,
          "DELETE FROM response WHERE case_number = 0 AND " SAME_CUSTOMER(MEMBER("fields", "customer"), "?1"));
STATEMENT(SQL_THEIR_SILENCES, SCAN,
          "SELECT {silence} FROM silence WHERE " SAME_CUSTOMER("customer", "?1") " ORDER BY number");
STATEMENT(SQL_FORGET_SILENCES, SCAN,
          "UPDATE silence SET " SILENCE_ERASED ", state = " N_SILENCE_OVER ", "
          "ends_at = CASE WHEN state < " N_SILENCE_ENDING " THEN (SELECT asked_at FROM forgetting) ELSE ends_at END "
          "WHERE " SAME_CUSTOMER("customer", "?1"));
STATEMENT(SQL_AGE_SILENCES, SCAN,
          "UPDATE silence SET " SILENCE_ERASED " WHERE number"
          AMONG("SELECT number FROM silence WHERE state = " N_SILENCE_OVER " AND customer <> '" WORDS_ERASED "' "
                "AND coalesce(source, ?1) = ?1 AND ends_at < ?2 LIMIT ?3"));
STATEMENT(SQL_THEIR_PROMOTERS, KEYED, "SELECT {promoter} FROM promoter WHERE " THEIRS("?1"));
STATEMENT(SQL_FORGET_PROMOTERS, KEYED, "DELETE FROM promoter WHERE " THEIRS("?1"));
STATEMENT(SQL_AGE_PROMOTERS, KEYED,
          "DELETE FROM promoter WHERE number"
          AMONG("SELECT number FROM promoter WHERE source = (SELECT number FROM name WHERE text = ?) "
                "AND submitted_at < ? LIMIT ?"));
STATEMENT(SQL_THEIR_REVIEWS, KEYED, "SELECT {review} FROM review WHERE " THEIRS("?1"));
STATEMENT(SQL_FORGET_REVIEWS, KEYED, "DELETE FROM review WHERE " THEIRS("?1"));
STATEMENT(SQL_AGE_REVIEWS, KEYED,
          "DELETE FROM review WHERE number"
          AMONG("SELECT number FROM review WHERE " NOT_BY("source") " = (SELECT number FROM name WHERE text = ?) "
                "AND submitted_at < ? LIMIT ?"));

STATEMENT(SQL_THEIR_LOG, KEYED,
          "SELECT {customer_log} FROM customer_log WHERE case_number" AMONG("SELECT number FROM cases WHERE " THEIRS("?1")));

const Beside store_besides[] = {
        { "a message to the customer, or an address that gets none", &SQL_THEIR_LOG, .erasure = ERASURE_NONE },
        { "a partial response", &SQL_THEIR_WAITING, &SQL_FORGET_WAITING, .erasure = ERASURE_NONE },
        { "a response to be thanked for", &SQL_THEIR_PROMOTERS, &SQL_FORGET_PROMOTERS, &SQL_AGE_PROMOTERS,
          ERASURE_COMMENTS },
        { "a response on a review list", &SQL_THEIR_REVIEWS, &SQL_FORGET_REVIEWS, &SQL_AGE_REVIEWS, ERASURE_COMMENTS },
        { "a silence", &SQL_THEIR_SILENCES, &SQL_FORGET_SILENCES, &SQL_AGE_SILENCES, ERASURE_COMMENTS },
        { "data collected for a pilot", &SQL_THEIR_FOLLOWED, .erasure = ERASURE_NONE },
        { 0 },
};

STATEMENT(SQL_FORGETTING, KEYED, "SELECT {forgetting} FROM forgetting WHERE one = 1");

int store_forgetting(Store *store, ForgettingRow *ret)
{
        return row_find(store->db, &SQL_FORGETTING, NULL, NULL, ret);
}

STATEMENT(SQL_FORGETTING_SAVE, KEYED, "UPDATE forgetting SET {forgetting=} WHERE one = 1");

int store_forgetting_save(Store *store, const ForgettingRow *row)
{
        return statement_run(store->db, &SQL_FORGETTING_SAVE, row, NULL);
}

STATEMENT(SQL_FORGOTTEN_AT, KEYED, "SELECT at FROM forgotten WHERE mark = ?",
          PREFETCH("forgotten", { { COLUMN_TEXT } }));

int store_forgotten_at(Store *store, Text mark, WallTime *ret)
{
        return number_find(store->db, &SQL_FORGOTTEN_AT, VALUES(V_TEXT(mark)), 0, &ret->us);
}

STATEMENT(SQL_FORGOTTEN_ADD, KEYED,
          "INSERT INTO forgotten VALUES (?, ?) "
          "ON CONFLICT (mark) DO UPDATE SET at = excluded.at WHERE excluded.at > forgotten.at");

int store_forgotten_add(Store *store, Text mark, WallTime at)
{
        return statement_run(store->db, &SQL_FORGOTTEN_ADD, NULL, VALUES(V_TEXT(mark), V_TIME(at)));
}

/* Queues cases for erasure. The newest comes first, because a new response would join that one. */
#define AGEING_ASKED_OF(which)                                                           \
        "INSERT INTO ageing SELECT number, " N_AGEING_ASKED ", '*', -number FROM cases " \
        "WHERE " which " ON CONFLICT DO NOTHING"
STATEMENT(SQL_AGEING_OF_CUSTOMER, KEYED, AGEING_ASKED_OF(THEIRS("?1")));
STATEMENT(SQL_AGEING_OF_CASE, KEYED, AGEING_ASKED_OF("number = ?1"));

int store_case_forget(Store *store, int64_t number)
{
        return statement_run(store->db, &SQL_AGEING_OF_CASE, NULL, VALUES(V_INTEGER(number)));
}

int store_caseless_data_erase(Store *store, Text customer)
{
        for (const Beside *b = store_besides; b->what; b++) {
                const int r = b->forget ? statement_run(store->db, b->forget, NULL, VALUES(V_TEXT(customer))) : 0;
                if (r < 0)
                        return r;
        }
        return 0;
}

int store_customer_forget(Store *store, Text customer)
{
        const int r = store_caseless_data_erase(store, customer);
        return r < 0 ? r : statement_run(store->db, &SQL_AGEING_OF_CUSTOMER, NULL, VALUES(V_TEXT(customer)));
}

static void row_write(const Table *t, const void *row, bool with_personal, JsonWriter *w)
{
        json_open(w, '{');
        for (const Column *c = t->columns; c < t->columns + t->count; c++) {
                const void *at = (const char *)row + c->offset;
                if (c->privacy == PRIVACY_PERSONAL && !with_personal)
                        continue;
                if (c->kind == COLUMN_TEXT || c->codec == &name_codec)
                        json_field_text(w, c->name, *(const Text *)at);
                else if (c->kind == COLUMN_TIME)
                        json_field_time(w, c->name, *(const WallTime *)at);
                else if (c->kind == COLUMN_INTEGER || c->kind == COLUMN_NUMBER)
                        json_field_integer(w, c->name, *(const int64_t *)at);
                else if (c->word_of)
                        json_field_text(w, c->name, text_from(c->word_of(*(const int32_t *)at)));
                else if (c->kind == COLUMN_INT32)
                        json_field_integer(w, c->name, *(const int32_t *)at);
                else if (c->kind == COLUMN_BOOL)
                        json_field_bool(w, c->name, *(const bool *)at);
        }
        json_close(w, '}');
}

int store_beside_write(Store *store, Text customer, bool with_personal, Arena *arena, JsonWriter *w)
{
        int count = 0;
        json_open(w, '[');
        for (const Beside *b = store_besides; b->what && count >= 0; b++) {
                const Table *t = statement_table(store->db, b->find);
                char *row;
                count = rows_find(store->db, b->find, VALUES(V_TEXT(customer)), arena, &row);
                for (int i = 0; i < count; i++, row += t->row_bytes) {
                        json_open(w, '{');
                        json_field_text(w, "what", text_from(b->what));
                        json_field_bool(w, "is_first", i == 0);
                        json_field_bool(w, "is_personal", b->forget != NULL);
                        json_key(w, "row");
                        row_write(t, row, with_personal, w);
                        json_close(w, '}');
                }
        }
        json_close(w, ']');
        return MIN_OF(count, 0);
}

STATEMENT(SQL_THEIR_THANKS, KEYED,
          "SELECT {delivery} FROM delivery WHERE case_number = 0 AND epoch = 0 AND rung = " N_RUNG_PLAIN " "
          "AND occurrence = (SELECT number FROM promoter WHERE " THEIRS("?1") ")");

int store_thanks_of_customer(Store *store, Text customer, Arena *arena, Delivery **ret_rows)
{
        return rows_find(store->db, &SQL_THEIR_THANKS, VALUES(V_TEXT(customer)), arena, ret_rows);
}

STATEMENT(SQL_THEIR_REVIEW_REQUESTS, SCAN,
          "SELECT {delivery} FROM delivery WHERE case_number = 0 AND rung = " N_RUNG_PLAIN " AND message = ?2 "
          "AND occurrence" AMONG("SELECT number FROM review WHERE " THEIRS("?1")));

int store_review_requests_of_customer(Store *store, Text customer, Arena *arena, Delivery **ret_rows)
{
        return rows_find(store->db, &SQL_THEIR_REVIEW_REQUESTS, VALUES(V_TEXT(customer), V_INTEGER(MESSAGE_REVIEW)),
                         arena, ret_rows);
}

int store_beside_age(Store *store, Text source, const Retention *retention, WallTime now, int limit)
{
        int count = 0;
        for (const Beside *b = store_besides; b->what && count < limit; b++) {
                if (b->erasure == ERASURE_NONE)
                        continue;
                WallTime before = retention_start(retention, b->erasure, now);
                int r = statement_change(store->db, b->age, NULL,
                                         VALUES(V_TEXT(source), V_TIME(before), V_INTEGER(limit - count)));
                if (r < 0)
                        return r;
                count += r;
        }
        return count;
}

STATEMENT(SQL_SOURCES, SCAN, "SELECT {text} FROM name ORDER BY text");

int store_sources(Store *store, Arena *arena, Text **ret_rows)
{
        return rows_find(store->db, &SQL_SOURCES, NULL, arena, ret_rows);
}

/* ---- the erasure queue ------------------------------------------------------------------------------------------ */

/* Queues up to `limit` rows after *up_to, and advances it. Returns 1 if there are more. */
static int ageing_queue_fill(Store *store, const Statement *last, const Statement *add, int64_t limit, int64_t *up_to)
{
        int64_t all, after = *up_to;
        int r = number_find(store->db, last, NULL, 0, &all);
        if (r < 0 || all <= after)
                return r;
        *up_to = MIN_OF(all, after + limit);
        r = statement_run(store->db, add, NULL, VALUES(V_INTEGER(after), V_INTEGER(*up_to)));
        return r < 0 ? r : *up_to < all;
}

/* clang-format off */
/* Builds rows of `ageing` for the cases with a number in (?1, ?2]. */
#define AGES_OF_CASES(kind, which)                                                            \
        "SELECT number, " kind ", (SELECT text FROM name WHERE name.number = cases.source), " \
        "(SELECT " which "(submitted_at) FROM response WHERE case_number = cases.number) "    \
        "FROM cases WHERE number > ?1 AND number <= ?2 AND source > 0"
/* clang-format on */
STATEMENT(SQL_CASE_LAST, KEYED, "SELECT max(number) FROM cases");

int store_case_last_number(Store *store, int64_t *ret)
{
        return number_find(store->db, &SQL_CASE_LAST, NULL, 0, ret);
}

STATEMENT(SQL_AGEING_OF_CASES, KEYED,
          "INSERT INTO ageing " AGES_OF_CASES(N_AGEING_PERSON, "max")
          " UNION ALL " AGES_OF_CASES(N_AGEING_COMMENTS, "min"));
STATEMENT(SQL_DEAD_LETTER_LAST, KEYED, "SELECT max(number) FROM dead_letter");
STATEMENT(SQL_AGEING_OF_LETTERS, KEYED,
          "INSERT INTO ageing SELECT number, " N_AGEING_LETTER ", topic, CASE "
          "WHEN record_at < recorded_at THEN record_at ELSE "
          "recorded_at END FROM dead_letter WHERE number > ? AND number <= ?");

int store_ageing_fill(Store *store, int64_t limit, ForgettingRow *so_far)
{
        int r = ageing_queue_fill(store, &SQL_CASE_LAST, &SQL_AGEING_OF_CASES, limit, &so_far->last_case);
        return r != 0 ? r
                      : ageing_queue_fill(store, &SQL_DEAD_LETTER_LAST, &SQL_AGEING_OF_LETTERS, limit,
                                          &so_far->last_letter);
}

STATEMENT(SQL_AGEING_ADD, KEYED,
          "INSERT INTO ageing ({ageing}) VALUES ({ageing?}) "
          "ON CONFLICT (number, kind) DO UPDATE SET since = excluded.since WHERE excluded.since < ageing.since");

int store_ageing_add(Store *store, const AgeingRow *row)
{
        return statement_run(store->db, &SQL_AGEING_ADD, row, NULL);
}

STATEMENT(SQL_AGEING_TAKE, KEYED, "DELETE FROM ageing WHERE number = ? AND " NOT_BY("kind") " = ?");

int store_ageing_take(Store *store, const AgeingRow *row)
{
        return statement_run(store->db, &SQL_AGEING_TAKE, NULL, VALUES(V_INTEGER(row->number), V_INTEGER(row->kind)));
}

STATEMENT(SQL_AGEING_OLDEST, KEYED,
          "SELECT {ageing} FROM ageing WHERE kind = ? AND source > ? ORDER BY source, since NULLS FIRST, number "
          "LIMIT 1");

int store_ageing_oldest(Store *store, AgeingKind kind, Text after, Arena *arena, AgeingRow *ret)
{
        return row_find(store->db, &SQL_AGEING_OLDEST, VALUES(V_INTEGER(kind), V_TEXT(after)), arena, ret);
}

#define COUNT_NOT_IN_USE                                                                                         \
        "SELECT count(*) FROM cases WHERE source = (SELECT number FROM name WHERE text = ?1) "                   \
        "AND forgotten_at IS NULL AND due_at IS NULL AND (state <> " N_CASE_OPEN " OR mode <> " N_MODE_LIVE ") " \
        "AND is_drill = 0 AND "
STATEMENT(SQL_AGEING_COMMENTS_COUNT, SCAN,
          COUNT_NOT_IN_USE "EXISTS (SELECT 1 FROM response WHERE case_number = cases.number "
                           "AND submitted_at < ?2 AND submitted_at >= ?3)");
STATEMENT(SQL_AGEING_PEOPLE_COUNT, SCAN,
          COUNT_NOT_IN_USE "(SELECT max(submitted_at) FROM response WHERE case_number = cases.number) < ?2");

int store_retention_affected_count(Store *store, Text source, Erasure erasure, WallTime old, WallTime new, int64_t *ret)
{
        if (erasure == ERASURE_PERSON)
                return number_find(store->db, &SQL_AGEING_PEOPLE_COUNT, VALUES(V_TEXT(source), V_TIME(new)), 0, ret);
        return number_find(store->db, &SQL_AGEING_COMMENTS_COUNT,
                           VALUES(V_TEXT(source), V_TIME(new), V_INTEGER(old.us)), 0, ret);
}

STATEMENT(SQL_RESPONSE_LATEST, KEYED, "SELECT max(submitted_at) FROM response WHERE case_number = ?");

int store_case_answered_at(Store *store, int64_t case_number, WallTime *ret)
{
        return number_find(store->db, &SQL_RESPONSE_LATEST, VALUES(V_INTEGER(case_number)), 0, &ret->us);
}

/* ---- row by row ------------------------------------------------------------------------------------------------- */

STATEMENT(SQL_ERASED_CASES, KEYED,
          "SELECT {cases} FROM cases WHERE number > ? AND number <= ? AND forgotten_at IS NOT NULL ORDER BY number LIMIT ?");

int store_erased_cases(Store *store, int64_t after, int64_t last, size_t limit, Arena *arena, Case **ret_rows)
{
        return rows_find(store->db, &SQL_ERASED_CASES, VALUES(V_INTEGER(after), V_INTEGER(last), V_LIMIT(limit)), arena,
                         ret_rows);
}

STATEMENT(SQL_RESPONSES_AFTER, KEYED,
          "SELECT {response} FROM response WHERE case_number = ? AND number > ? ORDER BY number LIMIT ?");

int store_responses_after(Store *store, int64_t case_number, int64_t row, size_t limit, Arena *arena,
                          ResponseRow **ret_rows)
{
        return rows_find(store->db, &SQL_RESPONSES_AFTER,
                         VALUES(V_INTEGER(case_number), V_INTEGER(row), V_LIMIT(limit)), arena, ret_rows);
}

STATEMENT(SQL_RESPONSE_ERASE, KEYED,
          "UPDATE response SET response_id = ?, fields = ?, trail = ?, traceparent = ?, versions = ? WHERE number = ?");

int store_response_erase(Store *store, const ResponseRow *row)
{
        return statement_run(store->db, &SQL_RESPONSE_ERASE, NULL,
                             VALUES(V_TEXT(row->id), V_TEXT(row->fields), V_TEXT(row->trail), V_TEXT(row->traceparent),
                                    V_TEXT(row->versions), V_INTEGER(row->row)));
}

STATEMENT(SQL_EVENTS_AFTER, KEYED,
          "SELECT {case_event} FROM case_event WHERE case_number = ? AND sequence > ? ORDER BY sequence LIMIT ?");

int store_events_after(Store *store, int64_t case_number, int32_t sequence, size_t limit, Arena *arena,
                       EventRow **ret_rows)
{
        return rows_find(store->db, &SQL_EVENTS_AFTER,
                         VALUES(V_INTEGER(case_number), V_INTEGER(sequence), V_LIMIT(limit)), arena, ret_rows);
}

STATEMENT(SQL_EVENT_ERASE, KEYED, "UPDATE case_event SET {case_event=} WHERE case_number = ? AND sequence = ?");

int store_event_rewrite(Store *store, const EventRow *row)
{
        return statement_run(store->db, &SQL_EVENT_ERASE, row,
                             VALUES(V_INTEGER(row->case_number), V_INTEGER(row->sequence)));
}

STATEMENT(SQL_CASE_TERRITORY_REPLACE, KEYED, "UPDATE cases SET territory = ? WHERE number = ?");

int store_case_territory_replace(Store *store, int64_t case_number, Text territory)
{
        return statement_run(store->db, &SQL_CASE_TERRITORY_REPLACE, NULL,
                             VALUES(V_TEXT(territory), V_INTEGER(case_number)));
}

STATEMENT(SQL_DELIVERIES_DROP, KEYED,
          "UPDATE delivery " SET_DROPPED " WHERE case_number = ? AND +" IS_PENDING);

int store_deliveries_drop(Store *store, int64_t case_number, WallTime now)
{
        int r = statement_change(store->db, &SQL_DELIVERIES_DROP, NULL, VALUES(V_TIME(now), V_INTEGER(case_number)));
        if (r > 0)
                counters_add_delivery(store, -r, DELIVERY_PENDING);
        return MIN_OF(r, 0);
}

STATEMENT(SQL_DELIVERIES_ERASE, KEYED,
          "UPDATE delivery SET note = NULL, detail = NULL WHERE case_number = ? AND state <> " N_DELIVERY_PENDING);

int store_deliveries_erase(Store *store, int64_t case_number)
{
        return statement_run(store->db, &SQL_DELIVERIES_ERASE, NULL, VALUES(V_INTEGER(case_number)));
}

STATEMENT(SQL_DEAD_LETTERS_WHOLE, KEYED,
          "SELECT {dead_letter} FROM dead_letter WHERE number > ? AND bytes > 0 ORDER BY number LIMIT ?");

int store_dead_letters_whole(Store *store, int64_t row, size_t limit, Arena *arena, DeadLetterRow **ret_rows)
{
        return rows_find(store->db, &SQL_DEAD_LETTERS_WHOLE, VALUES(V_INTEGER(row), V_LIMIT(limit)), arena, ret_rows);
}

STATEMENT(SQL_DEAD_LETTER_LINE, KEYED, "SELECT {dead_letter_line} FROM dead_letter WHERE number = ?");

int store_dead_letter_erase(Store *store, int64_t row)
{
        DeadLetterRow letter;
        arena_reset(store->db->scratch);
        int r = row_find(store->db, &SQL_DEAD_LETTER_LINE, VALUES(V_INTEGER(row)), store->db->scratch, &letter);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        counters_add_dead_letters(store, 0, -letter.bytes);
        dead_letter_erase(&letter, store->db->scratch);
        return statement_run(store->db, &SQL_DEAD_LETTER_TRIM, NULL, VALUES(V_TEXT(letter.reason), V_INTEGER(row)));
}

int store_wipe(Store *store)
{
        int r = db_check_fatal_error(store->db);
        return r < 0 || store->db->is_shared ? r : sqlite_wipe(store->db);
}
