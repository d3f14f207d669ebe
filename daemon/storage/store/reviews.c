#include "store/reviews.h"

#include <errno.h>

#include "store/internal.h"

STATEMENT(SQL_REVIEW_ADD, KEYED, "INSERT INTO review ({review}) VALUES ({review?}) ON CONFLICT DO NOTHING");

int store_review_add(Store *store, const ReviewRow *row)
{
        return statement_change(store->db, &SQL_REVIEW_ADD, row, NULL);
}

STATEMENT(SQL_REVIEW_UPDATE, KEYED, "UPDATE review SET customer = ?, fields = ?, versions = ? WHERE number = ?");

int store_review_update(Store *store, const ReviewRow *row)
{
        return statement_run(store->db, &SQL_REVIEW_UPDATE, NULL,
                             VALUES(V_TEXT(row->customer), V_TEXT(row->response.fields), V_TEXT(row->response.versions),
                                    V_INTEGER(row->response.row)));
}

#define OF_RESPONSE " WHERE source = ? AND response_id = ?"
STATEMENT(SQL_REVIEW_REMOVE, KEYED, "DELETE FROM review" OF_RESPONSE);

int store_review_remove(Store *store, Text source, Text id)
{
        int64_t name;
        const int r = number_of_name(store, source, &name);
        if (r < 0)
                return r == -ENOENT ? 0 : r;
        return statement_run(store->db, &SQL_REVIEW_REMOVE, NULL, VALUES(V_INTEGER(name), V_TEXT(id)));
}

static int case_number_fill(Store *store, Arena *arena, ReviewRow *row)
{
        ResponseRow stored;
        const int r = store_response_find(store, row->response.source, row->response.id, arena, &stored);
        row->response.case_number = r < 0 ? 0 : stored.case_number;
        return r == -ENOENT ? 0 : r;
}

STATEMENT(SQL_REVIEW_LOAD, KEYED, "SELECT {review} FROM review WHERE number = ?");

int store_review_load(Store *store, int64_t number, Arena *arena, ReviewRow *ret)
{
        const int r = row_find(store->db, &SQL_REVIEW_LOAD, VALUES(V_INTEGER(number)), arena, ret);
        return r < 0 ? r : case_number_fill(store, arena, ret);
}

STATEMENT(SQL_REVIEW_FIND, KEYED, "SELECT {review} FROM review" OF_RESPONSE);

int store_review_find(Store *store, Text source, Text id, Arena *arena, ReviewRow *ret)
{
        int64_t name;
        int r = number_of_name(store, source, &name);
        if (r >= 0)
                r = row_find(store->db, &SQL_REVIEW_FIND, VALUES(V_INTEGER(name), V_TEXT(id)), arena, ret);
        return r < 0 ? r : case_number_fill(store, arena, ret);
}

STATEMENT(SQL_REVIEWS, SCAN, "SELECT {review} FROM review ORDER BY number DESC LIMIT ?");

int store_reviews(Store *store, size_t limit, Arena *arena, ReviewRow **ret_rows)
{
        const int count = rows_find(store->db, &SQL_REVIEWS, VALUES(V_INTEGER((int64_t)limit)), arena, ret_rows);
        for (int i = 0; i < count; i++) {
                const int r = case_number_fill(store, arena, &(*ret_rows)[i]);
                if (r < 0)
                        return r;
        }
        return count;
}

STATEMENT(SQL_REVIEWS_UNOPENED, KEYED,
          "SELECT {review} FROM review WHERE submitted_at > ? AND (SELECT 1 FROM response "
          "WHERE response.source = review.source AND response.response_id = review.response_id) IS NULL "
          "ORDER BY submitted_at DESC, number DESC LIMIT ?");

int store_reviews_without_case(Store *store, WallTime since, int64_t limit, Arena *arena, ReviewRow **ret_rows)
{
        return rows_find(store->db, &SQL_REVIEWS_UNOPENED, VALUES(V_TIME(since), V_INTEGER(limit)), arena, ret_rows);
}

STATEMENT(SQL_REVIEW_REQUESTS, KEYED,
          "SELECT {delivery} FROM delivery WHERE case_number = 0 AND epoch = ? AND rung = " N_RUNG_PLAIN
          " AND occurrence = ? "
          "AND " NOT_BY("message") " = ?");

int store_review_requests(Store *store, int64_t number, int32_t epoch, Arena *arena, Delivery **ret_rows)
{
        return rows_find(store->db, &SQL_REVIEW_REQUESTS,
                         VALUES(V_INTEGER(epoch), V_INTEGER(number), V_INTEGER(MESSAGE_REVIEW)), arena, ret_rows);
}

STATEMENT(SQL_REVIEW_DELIVERY, SCAN,
          "SELECT {delivery} FROM delivery WHERE case_number = 0 AND rung = " N_RUNG_PLAIN " AND occurrence = ? "
          "AND message = ? "
          "ORDER BY epoch DESC, number DESC LIMIT 1");

int store_review_delivery(Store *store, int64_t number, Arena *arena, Delivery *ret)
{
        return row_find(store->db, &SQL_REVIEW_DELIVERY, VALUES(V_INTEGER(number), V_INTEGER(MESSAGE_REVIEW)), arena,
                        ret);
}
