#include "backend.h"

#include <errno.h>

int store_dead_letter_add(Store *store, DeadLetterRow *row)
{
        row->bytes = (int64_t)(row->key.len + row->value.len + row->headers.len);
        int r = row_add(store, STATEMENT_DEAD_LETTER_ADD, row);
        if (r > 0) {
                store->figures.dead_letters++;
                store->figures.dead_letter_bytes += row->bytes;
        }
        return r;
}

int store_dead_letter_save(Store *store, int64_t row, DeadLetterState state)
{
        return statement_change(store, STATEMENT_DEAD_LETTER_SAVE, NULL, VALUES(V_INTEGER(state), V_INTEGER(row)));
}

int store_dead_letters_all(Store *store, size_t limit, Arena *arena, DeadLetterRow **ret_rows)
{
        return rows_find(store, STATEMENT_DEAD_LETTERS_ALL, VALUES(V_LIMIT(limit)), arena, ret_rows);
}

int store_dead_letters_pending(Store *store, size_t limit, Arena *arena, DeadLetterRow **ret_rows)
{
        return rows_find(store, STATEMENT_DEAD_LETTERS_PENDING, VALUES(V_LIMIT(limit)), arena, ret_rows);
}

int store_dead_letters_after(Store *store, int64_t row, size_t limit, Arena *arena, DeadLetterRow **ret_rows)
{
        return rows_find(store, STATEMENT_DEAD_LETTERS_AFTER, VALUES(V_INTEGER(row), V_LIMIT(limit)), arena, ret_rows);
}

/* 1: the oldest in this state has lost its bytes; 0: none is left that has any. */
static int trim_one(Store *store, DeadLetterState state)
{
        DeadLetterRow oldest;
        int r = row_find(store, STATEMENT_DEAD_LETTER_OLDEST, VALUES(V_INTEGER(state)), store->scratch, &oldest);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        store->figures.dead_letter_bytes -= oldest.bytes;
        dead_letter_erase(&oldest, store->scratch); /* nobody could tell later whom its reason quotes */
        return statement_change(store, STATEMENT_DEAD_LETTER_TRIM, NULL,
                                VALUES(V_TEXT(oldest.reason), V_INTEGER(oldest.row)));
}

/* A smaller limit after a reload is reached over several turns. */
enum {
        TRIMMED_AT_ONCE_MAX = 1000
};

int store_dead_letters_trim(Store *store, int64_t bytes_max, bool takes_all, int64_t *ret_lost)
{
        static const DeadLetterState order[] = { DEAD_LETTER_PUBLISHED, DEAD_LETTER_REPLAYED, DEAD_LETTER_LEFT,
                                                 DEAD_LETTER_KEPT, DEAD_LETTER_PENDING };
        enum {
                DECIDED = 3 /* of them */
        };
        size_t at = 0, count = takes_all ? COUNT_OF(order) : DECIDED;
        int64_t lost = 0;
        for (int i = 0; i < TRIMMED_AT_ONCE_MAX && at < count && store->figures.dead_letter_bytes > bytes_max; i++) {
                int r = trim_one(store, order[at]);
                if (r < 0)
                        return r;
                lost += r == 1 && at >= DECIDED;
                at += r == 0;
        }
        *ret_lost = lost;
        return 0;
}
