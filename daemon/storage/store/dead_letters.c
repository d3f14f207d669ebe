#include "store/dead_letters.h"
#include "store/internal.h"
#include "store/retention.h"
#include "text/mask.h"

#include <errno.h>

STATEMENT(SQL_DEAD_LETTER_ADD, KEYED,
          "INSERT INTO dead_letter ({dead_letter}) VALUES ({dead_letter?}) "
          "ON CONFLICT (topic, partition, record_offset, log) DO NOTHING");

int store_dead_letter_add(Store *store, DeadLetterRow *row)
{
        row->bytes = (int64_t)(row->key.len + row->value.len + row->headers.len);
        int r = row_add(store->db, &SQL_DEAD_LETTER_ADD, row);
        if (r > 0)
                counters_add_dead_letters(store, 1, row->bytes);
        return r;
}

STATEMENT(SQL_DEAD_LETTER_SAVE, KEYED,
          "UPDATE dead_letter SET state = ?1 WHERE number = ?2 AND (state = " N_DEAD_LETTER_PENDING
          " OR " TYPED("?1", "bigint") " >= " N_DEAD_LETTER_REPLAYED ")");

int store_dead_letter_save(Store *store, int64_t row, DeadLetterState state)
{
        return statement_change(store->db, &SQL_DEAD_LETTER_SAVE, NULL, VALUES(V_INTEGER(state), V_INTEGER(row)));
}

STATEMENT(SQL_DEAD_LETTERS_ALL, SCAN, "SELECT {dead_letter_line} FROM dead_letter ORDER BY number DESC LIMIT ?");

int store_dead_letters_all(Store *store, size_t limit, Arena *arena, DeadLetterRow **ret_rows)
{
        return rows_find(store->db, &SQL_DEAD_LETTERS_ALL, VALUES(V_LIMIT(limit)), arena, ret_rows);
}

/* The concatenation keeps the planner from reading all of the topic's rows through their index. */
#define OPEN_LETTERS                                                                                          \
        "FROM dead_letter WHERE topic || '' = ? AND number > ? AND recorded_at >= ? AND " IS_UNHANDLED_LETTER \
        " AND reason <> 'poison'"
STATEMENT(SQL_DEAD_LETTERS_OPEN, SCAN, "SELECT {dead_letter_line} " OPEN_LETTERS " ORDER BY number LIMIT ?");
STATEMENT(SQL_DEAD_LETTERS_OPEN_COUNT, SCAN, "SELECT count(*) " OPEN_LETTERS);
STATEMENT(SQL_DEAD_LETTER_NEWEST, KEYED, "SELECT max(number) FROM dead_letter");

int store_unhandled_dead_letters(Store *store, const DeadLetterFilter *filter, Arena *arena, OpenDeadLetters *ret)
{
        const int64_t after = filter->after_number, since = filter->recorded_since.us;
        int r = ret->row_count =
                rows_find(store->db, &SQL_DEAD_LETTERS_OPEN,
                          VALUES(V_TEXT(filter->topic), V_INTEGER(after), V_INTEGER(since), V_LIMIT(filter->limit)),
                          arena, &ret->rows);
        if (r >= 0)
                r = number_find(store->db, &SQL_DEAD_LETTERS_OPEN_COUNT,
                                VALUES(V_TEXT(filter->topic), V_INTEGER(after), V_INTEGER(since)), 0, &ret->count);
        return r < 0 ? r : number_find(store->db, &SQL_DEAD_LETTER_NEWEST, NULL, 0, &ret->last_number);
}

/* clang-format off */
#define OLDEST_IN(state) \
        EITHER("state = " state " ORDER BY number", "state BETWEEN " state " AND " state " ORDER BY state, number")
/* clang-format on */
STATEMENT(SQL_DEAD_LETTERS_PENDING, KEYED, "SELECT {dead_letter} FROM dead_letter "
          "WHERE " OLDEST_IN(N_DEAD_LETTER_PENDING) " LIMIT ?");

int store_dead_letters_pending(Store *store, size_t limit, Arena *arena, DeadLetterRow **ret_rows)
{
        return rows_find(store->db, &SQL_DEAD_LETTERS_PENDING, VALUES(V_LIMIT(limit)), arena, ret_rows);
}

STATEMENT(SQL_DEAD_LETTERS_AFTER, KEYED,
          "SELECT {dead_letter} FROM dead_letter WHERE number > ? AND bytes > 0 "
          "AND state <> " N_DEAD_LETTER_REPLAYED " ORDER BY number LIMIT ?");

int store_dead_letters_after(Store *store, int64_t row, size_t limit, Arena *arena, DeadLetterRow **ret_rows)
{
        return rows_find(store->db, &SQL_DEAD_LETTERS_AFTER, VALUES(V_INTEGER(row), V_LIMIT(limit)), arena, ret_rows);
}

STATEMENT(SQL_DEAD_LETTER_OLDEST, KEYED,
          "SELECT {dead_letter_line} FROM dead_letter WHERE bytes > 0 AND " OLDEST_IN("?1") " LIMIT 1");
STATEMENT(SQL_DEAD_LETTER_TRIM, KEYED,
          "UPDATE dead_letter SET key = NULL, value = NULL, headers = NULL, bytes = 0, reason = ?, "
          "state = CASE state WHEN " N_DEAD_LETTER_PENDING " THEN " N_DEAD_LETTER_KEPT " ELSE state END "
          "WHERE number = ?");

/* Discards the bytes of the oldest dead letter in this state that still has any. Returns 1, or 0 if there is none. */
static int oldest_bytes_discard(Store *store, DeadLetterState state)
{
        DeadLetterRow oldest;
        int r = row_find(store->db, &SQL_DEAD_LETTER_OLDEST, VALUES(V_INTEGER(state)), store->db->scratch, &oldest);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        counters_add_dead_letters(store, 0, -oldest.bytes);
        /* Without the bytes, a later erasure could not tell whom the reason quotes. */
        dead_letter_erase(&oldest, store->db->scratch);
        return statement_change(store->db, &SQL_DEAD_LETTER_TRIM, NULL,
                                VALUES(V_TEXT(oldest.reason), V_INTEGER(oldest.row)));
}

/* If a reload lowers the limit, trimming is spread over several transactions. */
enum {
        TRIMMED_AT_ONCE_MAX = 1000
};

int store_dead_letters_trim(Store *store, int64_t bytes_max, bool takes_all, int64_t *ret_lost)
{
        static const DeadLetterState order[] = { DEAD_LETTER_PUBLISHED, DEAD_LETTER_REPLAYED, DEAD_LETTER_LEFT,
                                                 DEAD_LETTER_KEPT, DEAD_LETTER_PENDING };
        enum {
                DECIDED = 3 /* The first three states need no further handling. */
        };
        size_t at = 0, count = takes_all ? COUNT_OF(order) : DECIDED;
        int64_t lost = 0;
        for (int i = 0; i < TRIMMED_AT_ONCE_MAX && at < count && counters_get(store)->dead_letter_bytes > bytes_max;
             i++) {
                int r = oldest_bytes_discard(store, order[at]);
                if (r < 0)
                        return r;
                lost += r == 1 && at >= DECIDED;
                at += r == 0;
        }
        *ret_lost = lost;
        return 0;
}

const char *dead_letter_state_text(DeadLetterState state)
{
        static const char *const texts[DEAD_LETTER_STATE_MAX] = {
                [DEAD_LETTER_KEPT] = "kept",           [DEAD_LETTER_PENDING] = "pending",
                [DEAD_LETTER_PUBLISHED] = "published", [DEAD_LETTER_REPLAYED] = "replayed",
                [DEAD_LETTER_LEFT] = "left",
        };
        must(state < DEAD_LETTER_STATE_MAX);
        return texts[state];
}

void dead_letter_erase(DeadLetterRow *row, Arena *arena)
{
        const char *quote = memchr(row->reason.data, '"', row->reason.len);
        if (quote)
                row->reason =
                        arena_textf(arena, "%.*s" WORDS_ERASED, (int)(quote - row->reason.data), row->reason.data);
        row->key = row->value = row->headers = TEXT_NONE;
}
