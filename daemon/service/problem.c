#include "service/problem.h"

enum {
        STATUS_PROBLEMS_MAX = 100,
        SHARED_PROBLEMS_MAX = 32, /* kept small, because the instance's row is written every few seconds */
};

Problems problems_new(const ProblemRow *stored, size_t stored_count, Arena *arena)
{
        return (Problems){ .arena = arena,
                           .stored = stored,
                           .stored_count = stored_count,
                           .has_recovered = arena_array(arena, bool, stored_count) };
}

HealthProblem *problems_add(Problems *list, NoticeId notice, const char *fault, Text detail, WallTime since)
{
        const ProblemType *type = problem_type(notice);
        list->doubtful_parts |= 1U << type->part;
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

HealthProblem *problems_add_of_entry(Problems *list, NoticeId notice, Text entry, Text detail)
{
        HealthProblem *p = problems_add(list, notice, "the configuration", detail, WALL_NONE);
        p->kind = "entry";
        p->subject = entry;
        return p;
}

const ProblemRow *problems_find_stored(const Problems *list, NoticeId notice, Text subject)
{
        const char *name = problem_type(notice)->name;
        for (size_t i = 0; i < list->stored_count; i++)
                if (text_is(list->stored[i].name, name) && text_compare(list->stored[i].subject, subject) == 0)
                        return &list->stored[i];
        return NULL;
}

void problems_add_recovery(Problems *list, NoticeId notice, Text subject)
{
        const ProblemRow *row = problems_find_stored(list, notice, subject);
        if (row)
                list->has_recovered[row - list->stored] = true;
}

/* Returns whether stored problem i stays open until there is evidence of recovery. That includes any row with an
 * item, which only the code that recorded it can end. */
static bool awaits_recovery(const Problems *list, size_t i)
{
        const ProblemType *type = problem_type_named(list->stored[i].name);
        return type && (type->end == END_RECOVERED || list->stored[i].item.len > 0) && !list->has_recovered[i];
}

bool problems_part_is_in_doubt(const Problems *list, ProblemPart part)
{
        return part != PART_OTHER && (list->doubtful_parts >> part & 1);
}

bool problems_stored_stays_open(const Problems *list, size_t stored_index)
{
        const ProblemType *type = problem_type_named(list->stored[stored_index].name);
        return awaits_recovery(list, stored_index) || (type && problems_part_is_in_doubt(list, type->part));
}

static bool problem_matches_stored_row(const HealthProblem *p, const ProblemType *type, const ProblemRow *row)
{
        const bool is_alike = p->type == type || (p->type->part == PART_CHANNEL && row->item.len == 0);
        return is_alike && (text_compare(p->subject, row->subject) == 0 ||
                            (p->waiting && text_equal(p->waiting->host, row->subject)));
}

void problems_add_stored(Problems *list)
{
        const size_t found = list->count;
        const unsigned doubtful_parts = list->doubtful_parts;
        for (size_t i = 0; i < list->stored_count; i++) {
                const ProblemRow *row = &list->stored[i];
                const ProblemType *type = problem_type_named(row->name);
                bool is_new = awaits_recovery(list, i);
                for (size_t j = 0; j < found && is_new; j++)
                        is_new = !problem_matches_stored_row(&list->items[j], type, row);
                if (!is_new)
                        continue;
                HealthProblem *p = problems_add(list, type->notice, "unknown", row->detail, row->since);
                p->kind = row->kind.len > 0 ? row->kind.data : NULL;
                p->subject = row->subject;
                p->is_for_status = true;
        }
        list->doubtful_parts = doubtful_parts;
}

static size_t type_count(const Problems *list, const ProblemType *type)
{
        size_t count = 0;
        for (size_t i = 0; i < list->count; i++)
                count += list->items[i].type == type;
        return count;
}

bool problems_have(const Problems *list, const ProblemType *type)
{
        return type_count(list, type) > 0;
}

size_t problems_count(const Problems *list, ProblemKind kind)
{
        size_t count = 0;
        for (size_t i = 0; i < list->count; i++)
                count += list->items[i].type->kind == kind;
        return count;
}

static void waiting_deliveries_write(JsonWriter *w, const Waiting *o, size_t others)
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
                waiting_deliveries_write(w, p->waiting, p->others);
        json_field_text(w, "words", p->detail);
        if (p->reply.len > 0)
                json_field_text(w, "reply", p->reply);
        if (wall_is_set(p->since))
                json_field_time(w, "since", p->since);
        json_members(w, J_WORD("cause", row->cause), J_WORD("advice", row->cure),
                     J_WORD("message_id", row->message_id));
        json_close(w, '}');
}

static void problems_write_of_kind(const Problems *list, ProblemKind kind, const char *key, JsonWriter *w)
{
        json_field_open(w, key, '[');
        for (size_t i = 0, shown = 0; i < list->count && shown < STATUS_PROBLEMS_MAX; i++)
                if (list->items[i].type->kind == kind) {
                        problem_write(w, &list->items[i]);
                        shown++;
                }
        json_close(w, ']');
}

void problems_write_status(const Problems *list, JsonWriter *w)
{
        const int64_t count = (int64_t)problems_count(list, KIND_PROBLEM);
        json_field_bool(w, "well", count == 0);
        problems_write_of_kind(list, KIND_PROBLEM, "troubles", w);
        json_field_integer(w, "more_troubles", MAX_OF(count - STATUS_PROBLEMS_MAX, INT64_C(0)));
        problems_write_of_kind(list, KIND_HINT, "hints", w);
}

void problems_write_shared(const Problems *list, JsonWriter *w)
{
        const char *worst = NULL;
        json_field_open(w, "problems", '[');
        for (size_t i = 0; i < MIN_OF(list->count, (size_t)SHARED_PROBLEMS_MAX); i++) {
                const HealthProblem *p = &list->items[i];
                if (!worst && p->type->kind == KIND_PROBLEM)
                        worst = notice_row(p->type->notice)->subject;
                if (!p->is_for_status)
                        json_object(w, J_WORD("problem", p->type->name), J_TEXT("subject", p->subject));
        }
        json_close(w, ']');
        json_members(w, J_WORD("trouble", worst));
}

void problems_read_from_other_instance(Problems *list, Text state)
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
                metrics_set(metrics, type->kind == KIND_HINT ? METRIC_HINTS : METRIC_PROBLEMS, text_from(type->name),
                            TEXT_NONE, (double)type_count(list, type));
}
