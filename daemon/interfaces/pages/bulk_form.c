/* bulk_form.c - reassigns the cases that were selected in the case list. */
#include <errno.h>

#include "access/link.h"
#include "commands/reassign.h"
#include "store/cases.h"
#include "text/sink.h"
#include "visit.h"

enum {
        /* The limit for the skipped cases in the redirect's URL, because proxies limit header sizes. */
        SKIPPED_BYTES_MAX = 2000
};

/* Parses a selection such as "12.3-15.1" and appends it to `cases`. Each item is a case number and the sequence
 * number that the case had when the list was shown. */
static bool selection_parse(Text rest, SelectedCase *cases, size_t *count)
{
        Text item, number;
        while (text_split(&rest, '-', &item)) {
                int64_t sequence;
                if (*count == REASSIGN_CASES_MAX)
                        return false;
                if (!text_split(&item, '.', &number) || !text_integer(number, &cases[*count].number))
                        return false;
                if (!text_integer(item, &sequence) || sequence < 1 || sequence > INT32_MAX)
                        return false;
                cases[(*count)++].sequence = (int32_t)sequence;
        }
        return true;
}

/* Reads the selected cases from the posted form. Returns their number, or 0 if the selection is malformed. */
static size_t selection_read(const WebRequest *r, SelectedCase *cases)
{
        const char *field = web_field(r, "all").data ? "all" : "case";
        Text rest = r->body, name, value;
        size_t count = 0;
        while (web_pair(r->arena, &rest, &name, &value))
                if (text_is(name, field) && !selection_parse(value, cases, &count))
                        return 0;
        return count;
}

typedef struct BulkForm {
        Visit *visit;
        Reassignment request;
        SelectedCase cases[REASSIGN_CASES_MAX];
        Buffer skipped; /* "&skipped=NUMBER:REASON" for as many skipped cases as fit. */
        size_t failed;  /* The number of cases that were skipped. */
} BulkForm;

static void skipped_case_record(BulkForm *form, int64_t number, Text reason)
{
        const Text encoded = sink_url(form->skipped.arena, reason);
        form->failed++;
        if (form->skipped.len + encoded.len < SKIPPED_BYTES_MAX)
                buffer_putf(&form->skipped, "&skipped=%lld:" TEXT_F, (long long)number, TEXT_ARG(encoded));
}

/* Removes the cases that the user may not act on from the selection. If a case changes owner after this check, the
 * engine's sequence check rejects it. */
static void selection_filter_by_access(Request *q, Session *session, WallTime now)
{
        BulkForm *form = q->userdata;
        const Principal reader = principal_at_work(session, q->caller, now);
        CLEANUP(arena_freep) Arena *scratch = arena_new(8192);
        size_t kept = 0;
        for (size_t i = 0; i < form->request.count; i++) {
                const SelectedCase selected = form->cases[i];
                Case c;
                arena_reset(scratch);
                const int r = store_case_load(session_store(session), selected.number, scratch, &c);
                if (r < 0 && r != -ENOENT) {
                        (void)request_fail(q, ERROR_IO, "could not read the database");
                        return;
                }
                if (r < 0 || selected.sequence > c.sequence || access_decide(&reader, OPERATION_ACT, &c) == ACCESS_NONE)
                        skipped_case_record(form, selected.number, TEXT(""));
                else
                        form->cases[kept++] = selected;
        }
        form->request.count = kept;
}

static void reassign_start(Request *q)
{
        const BulkForm *form = q->userdata;
        if (q->error || form->request.count == 0)
                request_end(q);
        else
                cases_reassign(q, &form->request);
}

static int64_t json_member_integer(const JsonValue *object, const char *key)
{
        int64_t value;
        return json_integer(json_get(object, text_from(key)), &value) ? value : 0;
}

static int64_t covered_case_count(const JsonValue *result)
{
        int64_t count = 0;
        for (JsonWalk cases = json_walk(json_get(result, TEXT("cases"))); json_next(&cases);)
                count += json_is_true(json_get(cases.value, TEXT("to_delegate")));
        return count;
}

/* Returns the URL of the case list with the same filters, plus the result parameters that bulk_result_write() reads. */
static Text result_url(BulkForm *form, const JsonValue *result)
{
        Arena *arena = form->visit->request->arena;
        Buffer url = buffer_in(arena);
        buffer_put(&url, arena_join(arena, TEXT("?to="), sink_url(arena, form->request.to)));
        for (FilterId id = 0; id < FILTER_MAX; id++) {
                const Text value = sink_url(arena, visit_parameter(form->visit, FILTER_KINDS[id].name));
                if (value.len > 0)
                        buffer_putf(&url, "&%s=" TEXT_F, FILTER_KINDS[id].name, TEXT_ARG(value));
        }
        const int64_t covered = covered_case_count(result);
        buffer_putf(&url, "&reassigned=%lld&covered=%lld&unchanged=%lld&failed=%zu",
                    (long long)(json_member_integer(result, "reassigned") - covered), (long long)covered,
                    (long long)json_member_integer(result, "unchanged"), form->failed);
        return arena_join(arena, buffer_text(&url), buffer_text(&form->skipped));
}

static void on_reassigned(Request *q)
{
        BulkForm *form = q->userdata;
        Visit *v = form->visit;
        const JsonValue *result = NULL;
        if (q->data.len > 0)
                must(json_read_in(q->arena, buffer_text(&q->data), &result) == JSON_FAULT_NONE);
        else if (q->error)
                v->refused = q->reason;
        for (JsonWalk cases = json_walk(json_get(result, TEXT("cases"))); json_next(&cases);) {
                const JsonValue *c = cases.value;
                const Text verdict = json_text(json_get(c, TEXT("result"))),
                           reason = json_text(json_get(c, TEXT("reason")));
                /* If every case was refused, show the form again with the reason. */
                if (json_member_integer(result, "refused") == (int64_t)form->request.count)
                        v->refused = reason;
                else if (text_is(verdict, "refused") || text_is(verdict, "changed"))
                        skipped_case_record(form, json_member_integer(c, "number"),
                                            text_is(verdict, "refused") ? reason : TEXT(""));
        }
        if (v->refused.data)
                visit_show(v);
        else
                visit_redirect(v, result_url(form, result));
}

static int64_t count_parameter_read(const Visit *v, const char *name)
{
        int64_t count;
        return text_integer(visit_parameter(v, name), &count) && count > 0 ? count : 0;
}

int bulk_result_write(const PageView *p)
{
        const Visit *v = p->q->userdata;
        JsonWriter *w = &p->q->json;
        int64_t shown = 0;
        if (v->request->is_post)
                return 0;
        json_field_open(w, "bulk", '{');
        json_field_open(w, "skipped", '[');
        for (Text rest = p->query, name, value, number; web_pair(p->q->arena, &rest, &name, &value);) {
                CaseHit hit = { 0 };
                ListRow row = { 0 };
                if (!text_is(name, "skipped") || !text_split(&value, ':', &number) ||
                    !text_integer(number, &hit.number))
                        continue;
                const int r = list_row_load(p, &hit, p->q->arena, &row);
                if (r < 0 && r != -ENOENT)
                        return r;
                json_object(w, J_INTEGER("number", hit.number), J_TEXT("customer", row.customer),
                            J_TEXT("reason", value));
                shown++;
        }
        json_close(w, ']');
        json_members(w, J_TEXT("new_owner", page_name(p, visit_parameter(v, "to"))),
                     J_INTEGER("reassigned", count_parameter_read(v, "reassigned")),
                     J_INTEGER("covered", count_parameter_read(v, "covered")),
                     J_INTEGER("unchanged", count_parameter_read(v, "unchanged")),
                     J_INTEGER("omitted", count_parameter_read(v, "failed") - shown));
        json_close(w, '}');
        return 0;
}

void list_post(Visit *v)
{
        const WebRequest *r = v->request;
        BulkForm *form = arena_new_of(r->arena, BulkForm);
        const Text to = form_field_read_and_validate(v, "to", PHRASE("Choose a colleague")),
                   note = form_field_read_and_validate(v, "note", NULL);
        form->visit = v;
        form->skipped = buffer_in(r->arena);
        form->request = (Reassignment){ .by = v->link.person,
                                        .to = to,
                                        .note = note.len > 0 ? note : TEXT_NONE,
                                        .cases = form->cases,
                                        .count = selection_read(r, form->cases) };
        if (form->request.count == 0)
                visit_field_error_add(v, "case", PHRASE("Select at least one case"));
        if (v->errors.len > 0) {
                visit_show(v);
                return;
        }
        visit_request_init(v, &v->q, on_reassigned);
        v->q.userdata = form;
        v->q.then = reassign_start;
        request_query(&v->q, selection_filter_by_access);
}
