/* case_row.c - writes one case as a list row, for any page. */
#include "page_parts.h"
#include "query/call_request.h"
#include "text/grapheme.h"
#include "values/account_name.h"

enum {
        NAME_CHARACTERS = 80,
        EXCERPT_CHARACTERS = 120,
        COMMENT_CHARACTERS = 2000
};

bool page_can_reassign(const PageView *p, const Case *c)
{
        return c->state != CASE_CLOSED && access_decide(&p->principal, OPERATION_ACT, c) != ACCESS_NONE;
}

int page_call_preference_write(const PageView *p, const Case *c, Arena *scratch)
{
        EventRow *newest = NULL;
        if (!case_awaits_call(c) || c->sequence <= 1)
                return 0;
        const int count = store_events(session_store(p->session), c->number, PAGE_ALL, scratch, &newest);
        if (count < 0)
                return count;
        const CallRequest request = call_request_find(c, newest, count);
        if (!request.latest)
                return 0;

        const EventRow *asked = request.timed ?: request.first;
        const Text later = request.latest == asked ? TEXT_NONE : request.latest->event.note;
        json_key(&p->q->json, "row_wish");
        json_object(&p->q->json,
                    J_TEXT("wanted", page_time(p, request.is_time_answered ? WALL_NONE : asked->event.due_at)),
                    J_TEXT("text", grapheme_excerpt(scratch, asked->event.note, EXCERPT_CHARACTERS)),
                    J_TEXT("later", grapheme_excerpt(scratch, later, EXCERPT_CHARACTERS)));
        return 0;
}

/* Adds the deadline for answering the customer's message, and the time of the next call. */
static void reply_and_call_times_write(const PageView *p, const Case *c, Arena *scratch)
{
        const WorkList list = page_case_work(p, c, scratch);
        const Work *reply = work_find(list, WORK_REPLY), *call = NULL;
        for (const Work *work = list.items; work < list.items + list.count; work++)
                if (work_is_timed_call(work) && (!call || wall_before(work->due_at, call->due_at)))
                        call = work;

        json_members(&p->q->json, J_TEXT("answer_by", page_deadline(p, reply ? reply->due_at : WALL_NONE)),
                     J_BOOL("is_answer_late", reply && reply->is_overdue));
        json_members(&p->q->json, J_TEXT("next_call", page_time(p, call ? call->due_at : WALL_NONE)),
                     J_BOOL("is_appointment", call && call->kind == WORK_APPOINTMENT));
}

/* Adds the amount that a report has counted for the case. Without one, a user with full access gets the account's
 * value and the amount entered at closing. */
static int amounts_write(const PageView *p, ListRow *row)
{
        Case *c = &row->c;
        json_field_text(&p->q->json, "counted", page_money_if_known(p, row->counted));
        json_members(&p->q->json, J_INTEGER("share_part", row->share_part), J_INTEGER("share_of", row->share_of));
        if (row->counted.is_known || !row->is_full) {
                /* Write null, or the template would use the value of the enclosing case page. */
                json_field_text(&p->q->json, "case_value", TEXT_NONE);
                return 0;
        }
        const int r = c->measure.value.number > 0 ? 0 : case_value_resolve(session_store(p->session), p->config, c);
        json_field_text(&p->q->json, "case_value", page_money_if_known(p, c->measure.value));
        json_field_text(&p->q->json, "closing_amount", page_money_if_known(p, c->measure.amount));
        return r;
}

/* Returns the status as pages show it, such as "Call overdue". Exports use row->status, with the shorter "Overdue"
 * and "Unresolved". */
static Text status_label(const PageView *p, const ListRow *row)
{
        if (case_is_unresolved(&row->c, p->now))
                return text_from(phrase(p->eyes.language, PHRASE("Resolution overdue")));
        return case_is_overdue(&row->c, p->now) ? text_from(phrase(p->eyes.language, PHRASE("Call overdue")))
                                                : row->status;
}

int64_t page_account_link_key(const PageView *p, const Case *c, Text name, Arena *scratch)
{
        const bool is_listed = !c->is_drill && c->mode != MODE_SHADOW && c->mode != MODE_CONTROL;
        if (!is_listed || c->account == 0 || account_key(name, scratch) != c->account)
                return 0;
        Principal reader = p->principal;
        reader.has_counted_cases = false;
        const Case of_owner = { .owner = c->owner, .territory = c->territory };
        return access_decide(&reader, OPERATION_READ_CASES, &of_owner) == ACCESS_NONE ? 0 : c->account;
}

int list_row_write(const PageView *p, ListRow *row, bool is_comment, Arena *scratch)
{
        JsonWriter *w = &p->q->json;
        const Case *c = &row->c;
        const TextList tags = is_comment ? list_row_topics(p, row, scratch) : (TextList){ 0 };
        json_members(w, J_TEXT("customer", grapheme_excerpt(scratch, row->customer, NAME_CHARACTERS)),
                     J_TEXT("account", grapheme_excerpt(scratch, row->account, NAME_CHARACTERS)),
                     J_TEXT("comment", is_comment ? grapheme_lines(scratch, row->comment, COMMENT_CHARACTERS)
                                                  : grapheme_excerpt(scratch, row->comment, EXCERPT_CHARACTERS)),
                     J_TEXT("status", status_label(p, row)), J_TEXT("outcome", row->outcome), J_TEXT("unit", row->unit),
                     J_TEXT("score", wording_score(scratch, p->eyes.language, &p->config->rules, &row->response)),
                     J_TEXT("answered", page_time(p, row->submitted_at)), J_BOOL("may_quote", row->may_quote),
                     J_TEXT("responded", page_time(p, row->response.submitted)));
        json_field_integer(w, "account_key", row->is_masked ? 0 : page_account_link_key(p, c, row->account, scratch));
        if (!row->is_masked)
                json_members(
                        w, J_INTEGER("number", c->number), J_TEXT("token", page_listed_token(p, c)),
                        J_BOOL("can_select", page_can_reassign(p, c)),
                        J_TEXT("selection", arena_textf(scratch, "%lld.%d", (long long)c->number, (int)c->sequence)),
                        J_WORD("state", case_state_text(c->state)),
                        J_WORD("severity", phrase(p->eyes.language, severity_text(c->severity))),
                        J_BOOL("is_severe", c->severity >= SEVERITY_HIGH), J_TEXT("owner", page_name(p, c->owner)),
                        J_TEXT("attempt", wording_attempt(scratch, &p->eyes, p->now, c)),
                        J_TEXT("territory", grapheme_excerpt(scratch, c->territory, NAME_CHARACTERS)),
                        J_TEXT("settled", page_time(p, c->state == CASE_CLOSED ? c->closed_at : c->contacted_at)),
                        J_BOOL("is_late", case_is_overdue(c, p->now) || case_is_unresolved(c, p->now)));
        if (!row->is_masked)
                page_call_due_write(p, c);
        const int r = amounts_write(p, row);
        if (r < 0)
                return r;
        json_field_open(w, "tags", '[');
        for (size_t i = 0; i < tags.count; i++)
                json_put_text(w, tags.texts[i]);
        json_close(w, ']');
        if (is_comment)
                return 0;
        reply_and_call_times_write(p, c, scratch);
        return row->is_full ? page_call_preference_write(p, c, scratch) : 0;
}
