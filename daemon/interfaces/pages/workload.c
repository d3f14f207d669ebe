/* workload.c - writes each owner's open work for the team page. The database does the counting; only the export
 * loads the members' work queues. */
#include <stdlib.h>

#include "page_parts.h"
#include "team.h"
#include "web/web.h"

enum {
        UNFOLDED_MAX = 12, /* When rows are sorted by need for attention, only this many are shown unfolded. */
        PROBED_MAX = 100   /* At most this many idle owners are checked for past cases, at one query each. */
};

typedef enum Fold {
        FOLD_FIRST,
        FOLD_MORE,
        FOLD_IDLE,
        FOLD_MAX,
} Fold;

static const char *const FOLD_NAMES[FOLD_MAX] = { "first", "more", "idle" };

typedef struct OwnerRow {
        OwnerLoad load; /* This must be first: it starts with the owner's ID, which text_order() compares. */
        Text name;
        int64_t commitments, requests, replies;
} OwnerRow;

typedef struct OwnerRows {
        OwnerRow *items;
        size_t count;
} OwnerRows;

/* ---- tasks ------------------------------------------------------------------------------------------------------- */

static int task_compare_by_urgency(const void *a, const void *b)
{
        const WorkItem *x = a, *y = b;
        if (x->kind == WORK_HELP && (x->severity == SEVERITY_CRITICAL) != (y->severity == SEVERITY_CRITICAL))
                return x->severity == SEVERITY_CRITICAL ? -1 : 1;
        if (x->due.us != y->due.us)
                return x->due.us < y->due.us ? -1 : 1;
        return (x->case_number > y->case_number) - (x->case_number < y->case_number);
}

static void item_add(const PageView *p, WorkQueue *list, WorkItem item)
{
        list->items = arena_grow(p->q->arena, list->items, list->count, &list->capacity, sizeof(WorkItem));
        list->items[list->count++] = item;
}

/* Returns the list on which the item belongs, or NULL. */
static WorkQueue *task_list_for(const Work *work, TeamTasks *tasks)
{
        if (work->kind == WORK_HELP)
                return &tasks->requests;
        if (work->kind == WORK_REPLY)
                return &tasks->replies;
        return work->kind == WORK_COMMITMENT && work->is_overdue ? &tasks->commitments : NULL;
}

/* An item is on the page of its assignee's managers. The case's managers see it too, except a request for help, which
 * is for whoever was asked. */
static bool task_is_visible(const PageView *p, const Case *c, const Work *work)
{
        const Principal *reader = &p->principal;
        if (work_belongs_to(work, reader->person) || principal_supervises(reader, party_id(work->assignee)))
                return true;
        return work->kind != WORK_HELP && access_decide(reader, OPERATION_ACT, c) != ACCESS_NONE;
}

static void case_tasks_add(const PageView *p, const Case *c, bool is_of_company, TeamTasks *tasks)
{
        const WorkList all = page_case_work(p, c, p->q->arena);
        for (const Work *work = all.items; work < all.items + all.count; work++) {
                WorkQueue *list = task_list_for(work, tasks);
                if (!list || !(is_of_company || task_is_visible(p, c, work)))
                        continue;
                WorkItem item = work_item_new(c, work);
                if (work->kind == WORK_HELP) /* It counts in the row of the rep who needs help. */
                        item.who = c->owner;
                item_add(p, list, item);
        }
}

static int task_write(const PageView *p, WorkItem item)
{
        const int r = work_item_load_text(session_store(p->session), p->q->arena, &item);
        return r < 0 ? r : team_item_write(p, &item, item.who);
}

int team_tasks_find(const PageView *p, bool is_of_company, TeamTasks *ret)
{
        Case *cases = NULL;
        const int count = store_work_with_follow_ups(session_store(p->session), p->q->arena, &cases);
        *ret = (TeamTasks){ 0 };
        for (int i = 0; i < count; i++)
                case_tasks_add(p, &cases[i], is_of_company, ret);
        WorkQueue *const lists[] = { &ret->commitments, &ret->requests, &ret->replies };
        for (size_t i = 0; i < COUNT_OF(lists); i++)
                if (lists[i]->count > 1)
                        qsort(lists[i]->items, lists[i]->count, sizeof(WorkItem), task_compare_by_urgency);
        return MIN_OF(count, 0);
}

static int task_list_write(const PageView *p, const char *key, const WorkQueue *tasks)
{
        enum {
                ROWS = 5,
                EXPANDED_ROWS = 200
        };
        JsonWriter *w = &p->q->json;
        const bool is_expanded = web_parameter(p->q->arena, p->query, key).data != NULL;
        const size_t shown = MIN_OF(tasks->count, (size_t)(is_expanded ? EXPANDED_ROWS : ROWS));
        json_field_open(w, key, '{');
        json_members(w, J_INTEGER("count", tasks->count), J_INTEGER("omitted", tasks->count - shown),
                     J_BOOL("can_expand", !is_expanded && shown < tasks->count));
        json_field_open(w, "items", '[');
        for (size_t i = 0; i < shown; i++) {
                const int r = task_write(p, tasks->items[i]);
                if (r < 0)
                        return r;
        }
        json_close(w, ']');
        json_close(w, '}');
        return 0;
}

int team_tasks_write(const PageView *p, const TeamTasks *tasks)
{
        int r = task_list_write(p, "requests", &tasks->requests);
        if (r < 0)
                return r;
        r = task_list_write(p, "replies", &tasks->replies);
        if (r < 0)
                return r;
        return task_list_write(p, "commitments", &tasks->commitments);
}

/* ---- owners ------------------------------------------------------------------------------------------------------ */

static OwnerRow *row_find(OwnerRows by_id, Text id)
{
        return bsearch(&id, by_id.items, by_id.count, sizeof(OwnerRow), text_order);
}

/* Returns one row for each team member, and for each other owner of open cases, such as a group or a former
 * employee. */
static OwnerRows owner_rows_build(const PageView *p, const OwnerLoad *loads, size_t load_count, const TeamTasks *tasks)
{
        const TextList ids = team_members_except_user(p);
        const OwnerRows members = { arena_array(p->q->arena, OwnerRow, ids.count + load_count + 1), ids.count };
        OwnerRows rows = members;
        for (size_t i = 0; i < ids.count; i++)
                rows.items[i].load.owner = ids.texts[i];
        for (size_t i = 0; i < load_count; i++)
                (row_find(members, loads[i].owner) ?: &rows.items[rows.count++])->load = loads[i];
        qsort(rows.items, rows.count, sizeof(OwnerRow), text_order);
        for (size_t i = 0; i < tasks->commitments.count; i++) {
                OwnerRow *keeper = row_find(rows, tasks->commitments.items[i].who);
                if (keeper)
                        keeper->commitments++;
        }
        for (size_t i = 0; i < tasks->requests.count; i++) {
                OwnerRow *owner = row_find(rows, tasks->requests.items[i].who);
                if (owner)
                        owner->requests++;
        }
        for (size_t i = 0; i < tasks->replies.count; i++) {
                OwnerRow *keeper = row_find(rows, tasks->replies.items[i].who);
                if (keeper)
                        keeper->replies++;
        }
        for (size_t i = 0; i < rows.count; i++)
                rows.items[i].name = page_name(p, rows.items[i].load.owner);
        return rows;
}

static int64_t urgent_item_count(const OwnerRow *row)
{
        return row->requests + row->replies + row->load.overdue + row->load.unresolved + row->commitments;
}

static int row_order_by_name(const void *a, const void *b)
{
        const OwnerRow *x = a, *y = b;
        return text_compare(x->name, y->name) ?: text_order(a, b);
}

static int row_order_by_urgent_items(const void *a, const void *b)
{
        const OwnerRow *x = a, *y = b;
        const int64_t more = (urgent_item_count(y) - urgent_item_count(x)) ?: y->load.waiting - x->load.waiting;
        return more != 0 ? (more > 0 ? 1 : -1) : row_order_by_name(a, b);
}

static bool row_is_idle(const OwnerRow *row)
{
        return row->load.cases == 0 && urgent_item_count(row) == 0;
}

static void queue_counts_write(JsonWriter *w, const WorkQueue *queue)
{
        json_members(w, J_INTEGER("now", queue->counts[WORK_NOW]), J_INTEGER("later", queue->counts[WORK_LATER]),
                     J_INTEGER("outcomes", queue->counts[WORK_OUTCOME]), J_INTEGER("attempts", queue->attempts));
}

/* Writes one owner's row. `queue` is the owner's work queue for an export, and otherwise NULL. */
static void row_write(const PageView *p, const OwnerRow *row, Fold fold, bool has_page, const WorkQueue *queue)
{
        JsonWriter *w = &p->q->json;
        const Text id = row->load.owner;
        const bool is_person = person_is_user_or_team_member(p, id);
        json_open(w, '{');
        person_and_absences_write(p, id);
        owner_case_counts_write(w, &row->load);
        json_members(w, J_INTEGER("overdue_commitments", row->commitments), J_INTEGER("help_requests", row->requests),
                     J_INTEGER("messages_waiting", row->replies), J_WORD("fold", FOLD_NAMES[fold]),
                     J_BOOL("has_page", has_page), J_BOOL("is_person", is_person),
                     J_BOOL("is_away", absence_at(session_absences(p->session), id, p->now) != NULL));
        if (queue && is_person)
                queue_counts_write(w, queue);
        json_close(w, '}');
}

/* Loads every owner's work queue if the table is being exported. Otherwise leaves *ret unchanged. */
static int queues_load_if_exporting(const PageView *p, OwnerRows rows, WorkQueue **ret)
{
        const Text export = web_parameter(p->q->arena, p->query, "export");
        if (!export.data || (export.len > 0 && !text_is(export, "owners")))
                return 0;
        const TextList ids = { arena_array(p->q->arena, Text, rows.count), rows.count };
        for (size_t i = 0; i < rows.count; i++)
                ids.texts[i] = rows.items[i].load.owner;
        return work_queues(p->session, ids, p->now, p->q->arena, ret);
}

static int rows_write(const PageView *p, OwnerRows rows)
{
        JsonWriter *w = &p->q->json;
        const bool is_by_name = text_is(web_parameter(p->q->arena, p->query, "sort"), "name");
        WorkQueue *queues = NULL;
        int64_t sizes[FOLD_MAX] = { 0 };
        qsort(rows.items, rows.count, sizeof(OwnerRow), is_by_name ? row_order_by_name : row_order_by_urgent_items);
        int r = queues_load_if_exporting(p, rows, &queues);
        if (r < 0)
                return r;
        json_field_bool(w, "is_by_name", is_by_name);
        json_field_open(w, "owners", '[');
        for (size_t i = 0; i < rows.count; i++) {
                const OwnerRow *row = &rows.items[i];
                Fold fold = FOLD_MORE;
                if (row_is_idle(row))
                        fold = FOLD_IDLE;
                else if (is_by_name || sizes[FOLD_FIRST] < UNFOLDED_MAX)
                        fold = FOLD_FIRST;
                const bool is_probed = ++sizes[fold] <= PROBED_MAX && fold == FOLD_IDLE;
                r = is_probed ? owner_has_cases_in_state(p, row->load.owner, STATE_FILTER_ANY) : 1;
                if (r < 0)
                        return r;
                row_write(p, row, fold, r > 0, queues ? &queues[i] : NULL);
        }
        json_close(w, ']');
        json_field_open(w, "folds", '[');
        for (Fold fold = 0; fold < FOLD_MAX; fold++)
                json_object(w, J_WORD("shown_fold", FOLD_NAMES[fold]), J_INTEGER("size", sizes[fold]));
        json_close(w, ']');
        return r;
}

void owner_case_counts_write(JsonWriter *w, const OwnerLoad *load)
{
        json_members(w, J_INTEGER("open", load->cases), J_INTEGER("waiting", load->waiting),
                     J_INTEGER("overdue", load->overdue), J_INTEGER("unresolved", load->unresolved));
}

int team_workload_write(const PageView *p, const CaseFilter *open)
{
        OwnerLoad *loads = NULL, total = { 0 };
        TeamTasks tasks;
        const int count = store_owner_loads(session_store(p->session), open, p->q->arena, &loads);
        int r = count < 0 ? count : team_tasks_find(p, !principal_has_team(&p->principal), &tasks);
        if (r < 0)
                return r;
        for (int i = 0; i < count; i++) {
                total.cases += loads[i].cases;
                total.waiting += loads[i].waiting;
                total.overdue += loads[i].overdue;
                total.unresolved += loads[i].unresolved;
        }
        json_field_open(&p->q->json, "total", '{');
        owner_case_counts_write(&p->q->json, &total);
        json_close(&p->q->json, '}');
        r = rows_write(p, owner_rows_build(p, loads, (size_t)count, &tasks));
        return r < 0 ? r : team_tasks_write(p, &tasks);
}
