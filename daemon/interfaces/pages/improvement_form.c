/* improvement_form.c - turns the forms of /improvements/ into commands. */
#include "base/clock.h"
#include "commands/improvements.h"
#include "visit.h"

/* Returns the query string of the page to show after saving: the improvement, or the list if the user has lost
 * access by handing it over. */
static Text saved_query(const Visit *v, Request *q)
{
        const Principal reader = visit_principal(v);
        const JsonValue *saved;
        must(json_read_in(q->arena, buffer_text(&q->data), &saved) == JSON_FAULT_NONE);
        Improvement m = { .owner = json_text(json_get(saved, TEXT("owner"))),
                          .created_by = json_text(json_get(saved, TEXT("created_by"))) };
        must(json_integer(json_get(saved, TEXT("number")), &m.number));
        if (!improvement_allows(&m, &reader, OPERATION_READ_IMPROVEMENTS))
                return TEXT("?saved=1");
        return arena_textf(q->arena, "?number=%lld&saved=1", (long long)m.number);
}

static void on_saved(Request *q)
{
        Visit *v = q->userdata;
        const Text field = text_from(q->act.invalid);
        if (!q->error) {
                visit_redirect(v, arena_join(q->arena, v->request->path, saved_query(v, q)));
        } else if (field.data) {
                visit_error(v, text_is(field, "cause") || text_is(field, "topic") ? "subject" : field.data,
                            q->act.problem);
                visit_show(v);
        } else if (q->error == ERROR_REFUSED) {
                v->refused = q->reason;
                visit_show(v);
        } else {
                visit_render(q);
        }
}

/* Validates a posted field and sets the argument of the same name. An optional field that is posted empty clears the
 * stored value. */
static void field_take(Visit *v, Request *q, const char *name, const char *missing)
{
        const Text value = web_field(v->request, name);
        (void)form_field(v, name, missing);
        if (value.data)
                (void)arguments_set(q, arguments_option(q, text_from(name)), value);
}

static void details_take(Visit *v, Request *q)
{
        /* The field has the form "cause:billing" or "topic:NAME". */
        Text kind, name = web_field(v->request, "subject");
        field_take(v, q, "title", PHRASE("Enter a title"));
        if (text_split(&name, ':', &kind) && name.len > 0 && choices_have("cause|topic", kind))
                (void)arguments_set(q, arguments_option(q, kind), name);
        else
                visit_error(v, "subject", PHRASE("Choose a cause or topic"));
        field_take(v, q, "unit", NULL);
        field_take(v, q, "owner", PHRASE("Choose an owner"));
        field_take(v, q, "department", NULL);
        field_take(v, q, "due", PHRASE("Enter a due date"));
        field_take(v, q, "notes", NULL);
}

void improvement_form_post(Visit *v)
{
        Request *q = &v->actions[0];
        const Text number = visit_parameter(v, "number"), action = web_field(v->request, "action");
        const CommandId id = number.len == 0           ? COMMAND_IMPROVEMENT_ADD
                             : text_is(action, "done") ? COMMAND_IMPROVEMENT_DONE
                             : text_is(action, "drop") ? COMMAND_IMPROVEMENT_DROP
                                                       : COMMAND_IMPROVEMENT_UPDATE;
        visit_request_init(v, q, on_saved);
        (void)arguments_begin(q, command_get(id));
        (void)arguments_parse(q, arguments_find(q, PARAMETER_NUMBER), number);
        if (id == COMMAND_IMPROVEMENT_DONE)
                field_take(v, q, "on", NULL);
        else if (id == COMMAND_IMPROVEMENT_UPDATE && text_is(action, "reopen"))
                ((ImprovementUpdateArgs *)q->arguments)->reopen = true;
        else if (id != COMMAND_IMPROVEMENT_DROP)
                details_take(v, q);
        if (id == COMMAND_IMPROVEMENT_UPDATE)
                field_take(v, q, "if-version", NULL);
        if (v->errors.len > 0)
                visit_show(v);
        else
                visit_command_run(v, q);
}
