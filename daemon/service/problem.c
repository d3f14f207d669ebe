#include "service/problem.h"

enum {
        STATUS_PROBLEMS_MAX = 100,
        SHARED_PROBLEMS_MAX = 32, /* the instance's row is written every few seconds */
};

#define PROBLEM_TYPE(notice, name, notification, scope) \
        { NOTICE_##notice, name, PROBLEM_##notification, PROBLEM_OF_##scope },
const ProblemType PROBLEM_TYPES[] = { PROBLEMS(PROBLEM_TYPE){ 0 } };

const ProblemType *problem_type_named(Text name)
{
        for (const ProblemType *type = PROBLEM_TYPES; type->name; type++)
                if (text_is(name, type->name))
                        return type;
        return NULL;
}

HealthProblem *problems_add(Problems *list, NoticeId notice, const char *fault, Text detail, WallTime since)
{
        const ProblemType *type = PROBLEM_TYPES;
        while (type->name && type->notice != notice)
                type++;
        must(type->name != NULL);
        list->items = arena_grow(list->arena, list->items, list->count, &list->capacity, sizeof(HealthProblem));
        list->items[list->count] = (HealthProblem){ .type = type, .fault = fault, .detail = detail, .since = since };
        return &list->items[list->count++];
}

void problems_add_of_source(Problems *list, NoticeId notice, const char *fault, Text source, Text detail,
                            WallTime since)
{
        if (detail.len == 0)
                return;
        HealthProblem *p = problems_add(list, notice, fault, detail, since);
        p->kind = "source";
        p->subject = source;
}

static size_t problems_count(const Problems *list, const ProblemType *type)
{
        size_t count = 0;
        for (size_t i = 0; i < list->count; i++)
                count += list->items[i].type == type;
        return count;
}

bool problems_have(const Problems *list, const ProblemType *type)
{
        return problems_count(list, type) > 0;
}

Text problem_title(const ProblemType *type, const char *kind, Text subject, Arena *arena)
{
        const char *what = notice_row(type->notice)->subject;
        return kind ? arena_textf(arena, "%s, %s \"" TEXT_F "\"", what, kind, TEXT_ARG(subject)) : text_from(what);
}

static void waiting_write(JsonWriter *w, const Waiting *o, size_t others)
{
        json_field_text(w, "host", o->host);
        if (o->host.data)
                json_field_integer(w, "other_channels", (int64_t)others);
        json_field_open(w, "waiting", '{');
        json_members(w, J_INTEGER("messages", o->count), J_BOOL("and_more", o->is_more), J_TIME("since", o->since),
                     J_INTEGER("fell_over", o->fell_over));
        if (o->next_at.us != WALL_NEVER.us) {
                json_members(w, J_TIME("next_at", o->next_at), J_TEXT("reader", o->reader),
                             J_TEXT("next_channel", o->next_channel));
        }
        json_close(w, '}');
}

static void problem_write(JsonWriter *w, const HealthProblem *p)
{
        const NoticeRow *row = notice_row(p->type->notice);
        json_open(w, '{');
        json_members(w, J_WORD("problem", p->type->name), J_WORD("what", row->subject), J_WORD("fault", p->fault));
        if (p->kind)
                json_field_text(w, p->kind, p->subject);
        if (p->waiting)
                waiting_write(w, p->waiting, p->others);
        json_field_text(w, "words", p->detail);
        if (wall_is_set(p->since))
                json_field_time(w, "since", p->since);
        json_members(w, J_WORD("cause", row->cause), J_WORD("advice", row->cure),
                     J_WORD("message_id", row->message_id));
        json_close(w, '}');
}

void problems_write_status(const Problems *list, JsonWriter *w)
{
        const size_t shown = MIN_OF(list->count, (size_t)STATUS_PROBLEMS_MAX);
        json_field_bool(w, "well", list->count == 0);
        json_field_open(w, "troubles", '[');
        for (size_t i = 0; i < shown; i++)
                problem_write(w, &list->items[i]);
        json_close(w, ']');
        json_field_integer(w, "more_troubles", (int64_t)(list->count - shown));
}

void problems_write_shared(const Problems *list, JsonWriter *w)
{
        json_members(w, J_WORD("trouble", list->count > 0 ? notice_row(list->items->type->notice)->subject : NULL));
        json_field_open(w, "problems", '[');
        for (size_t i = 0; i < MIN_OF(list->count, (size_t)SHARED_PROBLEMS_MAX); i++)
                json_object(w, J_WORD("problem", list->items[i].type->name), J_TEXT("subject", list->items[i].subject));
        json_close(w, ']');
}

void problems_read_shared(Problems *list, Text state)
{
        const JsonValue *root = NULL;
        (void)json_read_in(list->arena, state, &root);
        for (JsonWalk walk = json_walk(json_get(root, TEXT("problems"))); json_next(&walk);) {
                const ProblemType *type = problem_type_named(json_text(json_get(walk.value, TEXT("problem"))));
                if (type)
                        problems_add(list, type->notice, NULL, TEXT_NONE, WALL_NONE)->subject =
                                json_text(json_get(walk.value, TEXT("subject")));
        }
}

void problems_set_metrics(const Problems *list, Metrics *metrics)
{
        for (const ProblemType *type = PROBLEM_TYPES; type->name; type++)
                metrics_set(metrics, METRIC_PROBLEMS, text_from(type->name), TEXT_NONE,
                            (double)problems_count(list, type));
}

void problems_write_table(Buffer *b)
{
        buffer_put_literal(b, "| Operators are notified | Problems |\n|---|---|\n");
        for (int is_later = 0; is_later <= 1; is_later++) {
                const char *separator = is_later ? "| After five minutes | " : "| At once | ";
                for (const ProblemType *type = PROBLEM_TYPES; type->name; type++) {
                        if ((type->notification == PROBLEM_LATER) != is_later)
                                continue;
                        buffer_putf(b, "%s`%s`", separator, type->name);
                        separator = ", ";
                }
                buffer_put_literal(b, " |\n");
        }
}
