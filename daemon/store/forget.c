/* What waits to be erased, the erasing, and whom it was done for. */
#include "table.h"

#include <errno.h>

const Beside store_besides[] = {
        { "an answer that waits for more of itself", STATEMENT_THEIR_WAITING, STATEMENT_FORGET_WAITING,
          .erasure = ERASURE_NONE },
        { "an answer to be thanked for", STATEMENT_THEIR_PROMOTERS, STATEMENT_FORGET_PROMOTERS, STATEMENT_AGE_PROMOTERS,
          ERASURE_COMMENTS },
        { "a silence", STATEMENT_THEIR_SILENCES, STATEMENT_FORGET_SILENCES, STATEMENT_AGE_SILENCES, ERASURE_COMMENTS },
        { "what a pilot has followed", STATEMENT_THEIR_FOLLOWED, .erasure = ERASURE_NONE },
        { 0 },
};

int store_forgetting(Store *store, ForgettingRow *ret)
{
        return row_find(store, STATEMENT_FORGETTING, NULL, NULL, ret);
}

int store_forgetting_save(Store *store, const ForgettingRow *row)
{
        return statement_run(store, STATEMENT_FORGETTING_SAVE, row, NULL);
}

int store_forgotten_at(Store *store, Text mark, WallTime *ret)
{
        return number_find(store, STATEMENT_FORGOTTEN_AT, VALUES(V_TEXT(mark)), 0, &ret->us);
}

int store_customer_forget(Store *store, Text customer, Text mark, WallTime now)
{
        int r = statement_run(store, STATEMENT_FORGOTTEN_ADD, NULL, VALUES(V_TEXT(mark), V_TIME(now)));
        for (const Beside *b = store_besides; b->what && r >= 0; b++)
                if (b->forget)
                        r = statement_run(store, b->forget, NULL, VALUES(V_TEXT(customer)));
        return r < 0 ? r : statement_run(store, STATEMENT_AGEING_OF_CUSTOMER, NULL, VALUES(V_TEXT(customer)));
}

int store_beside_write(Store *store, Text customer, bool with_personal, Arena *arena, JsonWriter *w)
{
        int count = 0;
        json_open(w, '[');
        for (const Beside *b = store_besides; b->what && count >= 0; b++) {
                const Table *t = store->tables[b->find];
                char *row;
                count = rows_find(store, b->find, VALUES(V_TEXT(customer)), arena, &row);
                for (int i = 0; i < count; i++, row += t->row_bytes) {
                        json_open(w, '{');
                        json_field_text(w, "what", text_from(b->what));
                        json_key(w, "row");
                        row_write(t, row, with_personal, w);
                        json_close(w, '}');
                }
        }
        json_close(w, ']');
        return MIN_OF(count, 0);
}

int store_thanks_of_customer(Store *store, Text customer, Arena *arena, Delivery **ret_rows)
{
        return rows_find(store, STATEMENT_THEIR_THANKS, VALUES(V_TEXT(customer)), arena, ret_rows);
}

int store_beside_age(Store *store, Text source, const Retention *retention, WallTime now, int limit)
{
        int count = 0;
        for (const Beside *b = store_besides; b->what && count < limit; b++) {
                if (b->erasure == ERASURE_NONE)
                        continue;
                WallTime before = retention_start(retention, b->erasure, now);
                int r = statement_change(store, b->age, NULL,
                                         VALUES(V_TEXT(source), V_TIME(before), V_INTEGER(limit - count)));
                if (r < 0)
                        return r;
                count += r;
        }
        return count;
}

int store_sources(Store *store, Arena *arena, Text **ret_rows)
{
        return rows_find(store, STATEMENT_SOURCES, NULL, arena, ret_rows);
}

/* ---- what waits ------------------------------------------------------------------------------------------------- */

/* 1: there are more. */
static int ageing_fill(Store *store, StatementId last, StatementId add, int64_t limit, int64_t *up_to)
{
        int64_t all, after = *up_to;
        int r = number_find(store, last, NULL, 0, &all);
        if (r < 0 || all <= after)
                return r;
        *up_to = MIN_OF(all, after + limit);
        r = statement_run(store, add, NULL, VALUES(V_INTEGER(after), V_INTEGER(*up_to)));
        return r < 0 ? r : *up_to < all;
}

int store_ageing_fill(Store *store, int64_t limit, ForgettingRow *so_far)
{
        int r = ageing_fill(store, STATEMENT_CASE_LAST, STATEMENT_AGEING_OF_CASES, limit, &so_far->last_case);
        return r != 0 ? r
                      : ageing_fill(store, STATEMENT_DEAD_LETTER_LAST, STATEMENT_AGEING_OF_LETTERS, limit,
                                    &so_far->last_letter);
}

int store_ageing_add(Store *store, const AgeingRow *row)
{
        return statement_run(store, STATEMENT_AGEING_ADD, row, NULL);
}

int store_ageing_take(Store *store, const AgeingRow *row)
{
        return statement_run(store, STATEMENT_AGEING_TAKE, NULL, VALUES(V_INTEGER(row->number), V_INTEGER(row->kind)));
}

int store_ageing_oldest(Store *store, AgeingKind kind, Text after, Arena *arena, AgeingRow *ret)
{
        return row_find(store, STATEMENT_AGEING_OLDEST, VALUES(V_INTEGER(kind), V_TEXT(after)), arena, ret);
}

int store_case_answered_at(Store *store, int64_t case_number, WallTime *ret)
{
        return number_find(store, STATEMENT_RESPONSE_LATEST, VALUES(V_INTEGER(case_number)), 0, &ret->us);
}

/* ---- row by row ------------------------------------------------------------------------------------------------- */

int store_responses_after(Store *store, int64_t case_number, int64_t row, size_t limit, Arena *arena,
                          ResponseRow **ret_rows)
{
        return rows_find(store, STATEMENT_RESPONSES_AFTER,
                         VALUES(V_INTEGER(case_number), V_INTEGER(row), V_LIMIT(limit)), arena, ret_rows);
}

int store_response_erase(Store *store, const ResponseRow *row)
{
        return statement_run(store, STATEMENT_RESPONSE_ERASE, NULL,
                             VALUES(V_TEXT(row->id), V_TEXT(row->fields), V_TEXT(row->trail), V_TEXT(row->traceparent),
                                    V_INTEGER(row->row)));
}

int store_events_after(Store *store, int64_t case_number, int32_t sequence, size_t limit, Arena *arena,
                       EventRow **ret_rows)
{
        return rows_find(store, STATEMENT_EVENTS_AFTER,
                         VALUES(V_INTEGER(case_number), V_INTEGER(sequence), V_LIMIT(limit)), arena, ret_rows);
}

int store_event_erase(Store *store, const EventRow *row)
{
        return statement_run(store, STATEMENT_EVENT_ERASE, row,
                             VALUES(V_INTEGER(row->case_number), V_INTEGER(row->sequence)));
}

int store_deliveries_drop(Store *store, int64_t case_number, WallTime now)
{
        int r = statement_change(store, STATEMENT_DELIVERIES_DROP, NULL, VALUES(V_TIME(now), V_INTEGER(case_number)));
        if (r > 0)
                figures_count_delivery(&store->figures, -r, DELIVERY_PENDING);
        return MIN_OF(r, 0);
}

int store_deliveries_erase(Store *store, int64_t case_number)
{
        return statement_run(store, STATEMENT_DELIVERIES_ERASE, NULL, VALUES(V_INTEGER(case_number)));
}

int store_dead_letters_whole(Store *store, int64_t row, size_t limit, Arena *arena, DeadLetterRow **ret_rows)
{
        return rows_find(store, STATEMENT_DEAD_LETTERS_WHOLE, VALUES(V_INTEGER(row), V_LIMIT(limit)), arena, ret_rows);
}

int store_dead_letter_erase(Store *store, int64_t row)
{
        DeadLetterRow letter;
        arena_reset(store->scratch);
        int r = row_find(store, STATEMENT_DEAD_LETTER_LINE, VALUES(V_INTEGER(row)), store->scratch, &letter);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        store->figures.dead_letter_bytes -= letter.bytes;
        dead_letter_erase(&letter, store->scratch);
        return statement_run(store, STATEMENT_DEAD_LETTER_TRIM, NULL, VALUES(V_TEXT(letter.reason), V_INTEGER(row)));
}
