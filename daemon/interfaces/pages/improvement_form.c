/* improvement_form.c - turns the forms of /improvements/ into commands. */
#include "base/clock.h"
#include "commands/improvements.h"
#include "visit.h"

/* Returns the query string of the page to show after saving: the improvement, or the list if the user has lost
 * access by handing it over. */
static Text redirect_query_string(const Visit *v, Request *q)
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
                visit_redirect(v, arena_join(q->arena, v->request->path, redirect_query_string(v, q)));
        } else if (field.data) {
                visit_field_error_add(v, text_is(field, "cause") || text_is(field, "topic") ? "subject" : field.data,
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
static void argument_set_from_field(Visit *v, Request *q, const char *name, const char *missing)
{
        const Text value = web_field(v->request, name);
        (void)form_field_read_and_validate(v, name, missing);
        if (value.data)
                (void)arguments_set(q, arguments_option(q, text_from(name)), value);
}

static void detail_arguments_set(Visit *v, Request *q)
{
        /* The field has the form "cause:billing" or "topic:NAME". */
        Text kind, name = web_field(v->request, "subject");
        argument_set_from_field(v, q, "title", PHRASE("Enter a title"));
        if (text_split(&name, ':', &kind) && name.len > 0 && choices_have("cause|topic", kind))
                (void)arguments_set(q, arguments_option(q, kind), name);
        else
                visit_field_error_add(v, "subject", PHRASE("Choose a cause or topic"));
        argument_set_from_field(v, q, "unit", NULL);
        argument_set_from_field(v, q, "owner", PHRASE("Choose an owner"));
        argument_set_from_field(v, q, "department", NULL);
        argument_set_from_field(v, q, "due", PHRASE("Enter a due date"));
        argument_set_from_field(v, q, "notes", NULL);
}

static CommandId form_command(Text number, Text action)
{
        if (number.len == 0)
                return COMMAND_IMPROVEMENT_ADD;
        if (text_is(action, "done"))
                return COMMAND_IMPROVEMENT_DONE;
        if (text_is(action, "drop"))
                return COMMAND_IMPROVEMENT_DROP;
        return COMMAND_IMPROVEMENT_UPDATE;
}

void improvement_form_post(Visit *v)
{
        Request *q = &v->actions[0];
        const Text number = visit_parameter(v, "number"), action = web_field(v->request, "action");
        const CommandId id = form_command(number, action);
        visit_request_init(v, q, on_saved);
        (void)arguments_begin(q, command_get(id));
        (void)arguments_parse(q, arguments_find(q, PARAMETER_NUMBER), number);
        if (id == COMMAND_IMPROVEMENT_DONE)
                argument_set_from_field(v, q, "on", NULL);
        else if (id == COMMAND_IMPROVEMENT_UPDATE && text_is(action, "reopen"))
                ((ImprovementUpdateArgs *)q->arguments)->reopen = true;
        else if (id != COMMAND_IMPROVEMENT_DROP)
                detail_arguments_set(v, q);
        if (id == COMMAND_IMPROVEMENT_UPDATE)
                argument_set_from_field(v, q, "if-version", NULL);
        if (v->errors.len > 0)
                visit_show(v);
        else
                visit_command_run(v, q);
}
