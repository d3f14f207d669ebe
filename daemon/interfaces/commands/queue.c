/* queue.c - a person's work queue, for closedloopctl and the API. */
#include "answers.h"
#include "commands/page_view.h"
#include "outbox/reviewer.h"
#include "query/work_queue.h"
#include "store/cases.h"

enum {
        LIMIT_DEFAULT = 200
};

static int item_write(const PageView *p, const WorkItem *item)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(8192);
        Case c;
        Response response;
        int r = store_case_load(session_store(p->session), item->case_number, scratch, &c);
        if (r < 0)
                return r;
        r = page_response_load(p, &c, 0, scratch, &response);
        if (r < 0)
                return r;
        const CaseEvent *note = NULL;
        const bool shows_note = item->kind != WORK_HELP && item->kind != WORK_REPLY;
        if (shows_note && access_decide(&p->principal, OPERATION_READ_CASES, &c) == ACCESS_FULL) {
                r = work_unread_note_load(session_store(p->session), &c, scratch, &note);
                if (r < 0)
                        return r;
        }
        JsonWriter *w = &p->q->json;
        json_open(w, '{');
        json_members(w, J_INTEGER("case", c.number), J_WORD("kind", work_rules(item->kind)->name),
                     J_WORD("section", work_section_text(item->section)), J_TIME("due", item->due),
                     J_BOOL("overdue", item->is_overdue), J_TEXT("who", item->who), J_TEXT("what", item->what));
        json_field_text(w, "substitute", item->substitute);
        if (item->event > 0)
                json_field_integer(w, "event", item->event);
        json_members(w, J_TEXT("customer", c.customer),
                     J_TEXT("customer_name", c.unit.data ? c.unit : response_text(&response, FIELD_NAME)),
                     J_TEXT("owner", c.owner), J_WORD("severity", severity_text(c.severity)),
                     J_TIME("deadline", c.window_ends_at), J_INTEGER("attempts", c.attempts),
                     J_TIME("last_attempt_at", c.last_attempt_at), J_TEXT("last_attempt_result", c.last_attempt_result),
                     J_TIME("resolve_by", c.resolve_by));
        if (note) {
                json_key(w, "note");
                json_object(w, J_TEXT("by", note->by), J_TIME("at", note->at), J_TEXT("text", note->note));
        }
        json_close(w, '}');
        return 0;
}

static int review_write_if_readable(const PageView *p, const ReviewItem *review)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(8192);
        Txn tx = txn_new(p->session, scratch, p->now);
        Subject s;
        const int r = subject_of_review(&tx, review->number, scratch, &s, &(int64_t){ 0 });
        if (r < 0)
                return r;
        const Case example = { .owner = p->principal.person, .territory = response_text(s.response, FIELD_TERRITORY) };
        if (access_decide(&p->principal, OPERATION_READ_CASES, &example) == ACCESS_FULL)
                json_object(&p->q->json, J_INTEGER("review", review->number),
                            J_TIME("submitted_at", review->submitted_at),
                            J_TEXT("customer", response_text(s.response, FIELD_CUSTOMER)),
                            J_TEXT("customer_name", response_text(s.response, FIELD_NAME)),
                            J_TEXT("comment", response_text(s.response, FIELD_COMMENT)),
                            J_INTEGER("customer_case", review->customer_case));
        return 0;
}

/* Writes the responses that wait for the person's review as "reviews". They are kept out of "items", because clients
 * rely on every item having a case. */
static int reviews_write(const PageView *p, Text person)
{
        ReviewItem *reviews;
        const int count = reviews_of_person(p->session, person, p->now, p->q->arena, &reviews);
        if (count < 0)
                return count;
        json_field_open(&p->q->json, "reviews", '[');
        for (int i = 0; i < count; i++) {
                const int r = review_write_if_readable(p, &reviews[i]);
                if (r < 0)
                        return r;
        }
        json_close(&p->q->json, ']');
        return 0;
}

static void queue_keep_visible(WorkQueue *queue, const Principal *principal)
{
        WorkQueue kept = { .items = queue->items };
        for (size_t i = 0; i < queue->count; i++) {
                const WorkItem item = queue->items[i];
                /* A person may see a task assigned to them whoever owns the case, so check only the territory. */
                const Case example = { .owner = principal->person, .territory = item.territory };
                if (item.section == WORK_REFERRED ||
                    access_decide(principal, OPERATION_READ_CASES, &example) == ACCESS_NONE)
                        continue;
                kept.items[kept.count++] = item;
                kept.counts[item.section]++;
        }
        *queue = kept;
}

static bool queue_person_check(Request *q, const Config *config, Text person, WallTime now)
{
        if (person.len == 0)
                return request_misused(q, TEXT("person is required: name the person whose queue to show"));
        if (q->principal.person.data && !text_equal(person, q->principal.person))
                return request_fail(q, ERROR_FORBIDDEN, "this token can only show its own person's queue");
        const RequestError error = q->interface == INTERFACE_API ? ERROR_USAGE : ERROR_NOT_FOUND;
        if (request_fail_joiner(q, error, &config->roster, person, now))
                return false;
        return roster_person(&config->roster, person, now) ||
               request_fail_stranger(q, error, "", &config->roster, person);
}

void command_queue(Request *q, const QueueArgs *a, Session *session, WallTime now)
{
        const PageView p = page_view(q, session, now);
        Text person = a->person.len > 0 ? a->person : q->principal.person;
        WorkQueue *queue = NULL;
        if (!queue_person_check(q, p.config, person, now) ||
            !store_answered(q, session, work_queues(session, (TextList){ &person, 1 }, now, q->arena, &queue)))
                return;
        queue_keep_visible(queue, &q->principal);
        const size_t first = MIN_OF((size_t)a->skip, queue->count);
        const size_t end = first + MIN_OF(a->limit > 0 ? (size_t)a->limit : LIMIT_DEFAULT, queue->count - first);
        json_open(&q->json, '{');
        json_members(&q->json, J_TEXT("person", person), J_INTEGER("more", queue->count - end));
        json_field_open(&q->json, "counts", '{');
        for (WorkSection section = 0; section < WORK_REFERRED; section++)
                json_field_integer(&q->json, work_section_text(section), (int64_t)queue->counts[section]);
        json_close(&q->json, '}');
        json_field_open(&q->json, "items", '[');
        for (size_t i = first; i < end; i++)
                if (!store_answered(q, session, item_write(&p, &queue->items[i])))
                        return;
        json_close(&q->json, ']');
        if (store_answered(q, session, reviews_write(&p, person)))
                json_close(&q->json, '}');
}
