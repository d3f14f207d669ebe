/* review_form.c - handles the button that opens a case for a response under review, on a review list and in "My
 * work". */
#include <errno.h>

#include "case/delivery_key.h"
#include "outbox/reviewer.h"
#include "store/outbox.h"
#include "store/reviews.h"
#include "visit.h"

/* Writes the review's number as the request's result. The form names the review's delivery, which proves that the
 * review was sent to this user; otherwise the function returns -ENOENT. */
static int delivered_review_number_write(const PageView *p)
{
        const Visit *v = p->q->userdata;
        Delivery row;
        int64_t number;
        const int r = text_integer(web_field(v->request, "review"), &number)
                              ? store_delivery_load(session_store(p->session), number, p->q->arena, &row)
                              : -ENOENT;
        if (r < 0)
                return r;
        if (row.message != MESSAGE_REVIEW || !text_equal(row.recipient, p->reader->id))
                return -ENOENT;
        json_put_integer(&p->q->json, delivery_review_number(&row));
        return 0;
}

/* Writes the posted review number as the request's result, or 0 if the review is not the user's. A review that
 * already has a case is accepted, so that a double click is harmless. */
static int posted_review_write_if_own(const PageView *p)
{
        const Visit *v = p->q->userdata;
        ReviewItem *own = NULL;
        ReviewRow row = { 0 };
        int64_t number;
        if (!text_integer(web_field(v->request, "review"), &number))
                return -ENOENT;
        int r = store_review_load(session_store(p->session), number, p->q->arena, &row);
        if (r >= 0 || r == -ENOENT)
                r = reviews_of_person(p->session, p->reader->id, p->now, p->q->arena, &own);
        bool is_allowed = row.response.case_number > 0;
        for (int i = 0; i < r; i++)
                is_allowed |= own[i].number == number;
        json_put_integer(&p->q->json, is_allowed ? number : 0);
        return MIN_OF(r, 0);
}

static void on_case_opened(Request *q)
{
        Visit *v = q->userdata;
        if (q->error) {
                v->refused = request_plain_reason(q);
                visit_show(v);
        } else if (v->kind->post == own_form_post) {
                visit_redirect(v, v->request->path);
        } else {
                grouped_page_redirect_to_entry(v, "review", "review");
        }
}

static void review_case_open(Request *found)
{
        Visit *v = found->userdata;
        Request *q = &v->actions[0];
        if (found->error) {
                visit_render(found);
                return;
        }
        if (text_is(buffer_text(&found->data), "0")) {
                v->refused = text_from(PHRASE("this response is not on the review list"));
                visit_show(v);
                return;
        }
        visit_request_init(v, q, on_case_opened);
        const Command *command = command_get(COMMAND_REVIEW_OPEN);
        (void)arguments_begin(q, command);
        (void)arguments_set(q, &command->parameters[0], buffer_text(&found->data));
        visit_command_run(v, q);
}

void review_form_post(Visit *v)
{
        visit_run_on_database_thread(v, request_query, delivered_review_number_write, review_case_open);
}

void own_form_post(Visit *v)
{
        if (web_field(v->request, "review").data)
                visit_run_on_database_thread(v, request_query, posted_review_write_if_own, review_case_open);
        else
                absence_form_post(v);
}
