/* reviews.c - the command "reviews", which lists the responses on the review lists. */
#include "store/reviews.h"

#include "answers.h"

enum {
        ROWS_DEFAULT = 50
};

static int review_write(Request *q, Store *store, const ReviewRow *row)
{
        const ResponseRow *response = &row->response;
        const JsonValue *fields = NULL;
        Delivery request;
        const int r = store_review_delivery(store, response->row, q->arena, &request);
        if (r < 0)
                return r;
        (void)json_read_in(q->arena, response->fields, &fields);
        json_object(&q->json, J_INTEGER("review", response->row), J_TEXT("source", response->source),
                    J_TEXT("response", response->id), J_TIME("submitted_at", response->submitted_at),
                    J_TEXT("customer", row->customer), J_TEXT("name", json_text(json_get(fields, TEXT("name")))),
                    J_TEXT("comment", json_text(json_get(fields, TEXT("comment")))),
                    J_TEXT("recipient", request.recipient), J_WORD("delivery", delivery_state_text(request.state)),
                    J_INTEGER("case", response->case_number));
        return 0;
}

void command_reviews(Request *q, const ReviewsArgs *a, Session *session, WallTime now UNUSED)
{
        ReviewRow *rows;
        const int count =
                store_reviews(session_store(session), a->limit > 0 ? (size_t)a->limit : ROWS_DEFAULT, q->arena, &rows);
        if (!store_answered(q, session, count))
                return;
        json_open(&q->json, '[');
        for (int i = 0; i < count; i++)
                if (!store_answered(q, session, review_write(q, session_store(session), &rows[i])))
                        return;
        json_close(&q->json, ']');
}
