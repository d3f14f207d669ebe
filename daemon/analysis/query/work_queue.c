#include "query/work_queue.h"

#include <stdlib.h>

#include "case/call_progress.h"
#include "case/overdue.h"
#include "case/substitute.h"
#include "query/query.h"
#include "store/case_scan.h"
#include "store/retention.h"

enum {
        HEAD_ITEMS = 100
};

/* A case with follow-ups. Their assignees may be anybody, so these cases are loaded once for all queues. */
typedef struct TaskCase {
        const Case *c;
        Party owner;
        WorkList work;
} TaskCase;

typedef struct AbsentOwner {
        Text id;
        Party substitute;
} AbsentOwner;

typedef struct QueueBuild {
        Store *store;
        Staff staff;
        Arena *arena, *scratch;
        int64_t limit; /* The maximum number of cases to load for each owner. */
        TaskCase *task_cases;
        size_t task_case_count;
        AbsentOwner *absent;
        size_t absent_count;
} QueueBuild;

int work_unread_note_load(Store *store, const Case *c, Arena *arena, const CaseEvent **ret)
{
        EventRow *row = NULL;
        const int count =
                c->unread_note > 0 ? store_events_after(store, c->number, c->unread_note - 1, 1, arena, &row) : 0;
        *ret = count > 0 ? &row->event : NULL;
        return MIN_OF(count, 0);
}

/* ---- one item ---------------------------------------------------------------------------------------------------- */

WorkItem work_item_new(const Case *c, const Work *work)
{
        const bool is_own = work_rules(work->kind)->is_owners;
        WorkItem item = { .case_number = c->number,
                          .kind = work->kind,
                          .due = work->due_at,
                          .is_overdue = work->is_overdue,
                          .who = party_id(work->assignee),
                          .territory = c->territory,
                          .severity = c->severity };
        if (work->cover != COVER_NONE)
                item.substitute = party_id(work->acting);
        if (!is_own) {
                item.due = work->follow_up->due_at;
                item.event = work->follow_up->number;
                item.what = work->follow_up->what;
        }
        return item;
}

int work_item_load_text(Store *store, Arena *arena, WorkItem *item)
{
        if (item->kind != WORK_HELP && item->kind != WORK_REPLY)
                return 0;

        EventRow *row;
        const int count = store_events_after(store, item->case_number, item->event - 1, 1, arena, &row);
        if (count <= 0)
                return count;
        item->what = row->event.note;
        if (item->kind == WORK_HELP)
                item->who = row->event.by;
        return 0;
}

static bool kind_is_outcome(WorkKind kind)
{
        return kind == WORK_RESOLUTION || kind == WORK_RESULT || kind == WORK_QUESTIONED_RESULT;
}

static WorkSection item_section(const Work *work, const Person *person, WallTime now)
{
        if (kind_is_outcome(work->kind)) /* It waits for an open commitment, also for an overdue one. */
                return wall_is_set(work->starts_at) ? WORK_LATER : WORK_OUTCOME;
        if (work->kind == WORK_COMMITMENT)
                return zone_day(person->zone, work->due_at) <= zone_day(person->zone, now) ? WORK_NOW : WORK_LATER;
        return wall_before(now, work->starts_at) ? WORK_LATER : WORK_NOW;
}

static void item_add(const QueueBuild *b, WorkItem item, WorkQueue *queue)
{
        item.who = arena_text(b->arena, item.who);
        item.what = arena_text(b->arena, item.what);
        item.substitute = arena_text(b->arena, item.substitute);
        item.territory = arena_text(b->arena, item.territory);
        queue->items = arena_grow(b->arena, queue->items, queue->count, &queue->capacity, sizeof(WorkItem));
        queue->items[queue->count++] = item;
        queue->counts[item.section]++;
}

/* ---- the cases' own items: the call, the review or the closing --------------------------------------------------- */

static void own_item_add(const QueueBuild *b, const Case *c, const Work *work, const Person *person, WorkQueue *queue)
{
        WorkItem item = work_item_new(c, work);
        item.section = item_section(work, person, b->staff.now);
        if (item.section == WORK_LATER)
                item.due = work->starts_at;
        else if (item.section == WORK_OUTCOME)
                item.due = c->contacted_at;
        item_add(b, item, queue);
}

static int owner_cases_add(const QueueBuild *b, Text owner, const Person *person, WorkQueue *queue)
{
        CLEANUP(arena_freep) Arena *rows = arena_new(1 << 16);

        /* Critical cases are loaded separately, so that the limit cannot hide them. */
        for (int are_critical = 0; are_critical <= 1; are_critical++) {
                Case *cases = NULL;
                const int count = store_work_queue_of_owner(b->store, owner, are_critical, b->limit, rows, &cases);
                if (count < 0)
                        return count;
                queue->is_partial |= count == b->limit;

                for (const Case *c = cases; c < cases + count; c++) {
                        const Work *own = case_work(c, &b->staff, rows).items;
                        if (!own->is_scheduled && work_belongs_to(own, person->id))
                                own_item_add(b, c, own, person, queue);
                        if (text_equal(owner, person->id))
                                queue->attempts += c->attempts;
                }
        }
        return 0;
}

static void absent_owners_find(QueueBuild *b)
{
        const Staff *staff = &b->staff;
        b->absent = arena_array(b->scratch, AbsentOwner, staff->absences.count);
        for (const Absence *a = staff->absences.items; a < staff->absences.items + staff->absences.count; a++) {
                const Person *owner = roster_person(staff->roster, a->person, staff->now);
                if (!owner || absence_until_return(staff->absences, a->person, staff->now) != a)
                        continue;
                const Substitute found =
                        substitute_find(staff, (Party){ owner }, COVERING_CURRENT_WORK, TEXT_NONE, b->scratch);
                b->absent[b->absent_count++] = (AbsentOwner){ a->person, found.party };
        }
}

/* Adds the cases of the person, of their groups, and of the absent colleagues for whom they substitute. */
static int own_items_add(const QueueBuild *b, const Person *person, WorkQueue *queue)
{
        const Roster *roster = b->staff.roster;
        int r = owner_cases_add(b, person->id, person, queue);
        for (size_t i = 0; i < roster->group_count && r >= 0; i++)
                if (group_has(&roster->groups[i], person->id))
                        r = owner_cases_add(b, roster->groups[i].id, person, queue);
        for (size_t i = 0; i < b->absent_count && r >= 0; i++)
                if (party_includes(b->absent[i].substitute, person->id))
                        r = owner_cases_add(b, b->absent[i].id, person, queue);
        return r;
}

/* ---- the other items --------------------------------------------------------------------------------------------- */

static int task_cases_load(QueueBuild *b)
{
        Case *cases = NULL;
        const int count = store_work_with_follow_ups(b->store, b->scratch, &cases);
        if (count < 0)
                return count;

        b->task_cases = arena_array(b->scratch, TaskCase, (size_t)count);
        for (const Case *c = cases; c < cases + count; c++) {
                const Party owner = roster_owner(b->staff.roster, c->owner, b->staff.now);
                b->task_cases[b->task_case_count++] = (TaskCase){ c, owner, case_work(c, &b->staff, b->scratch) };
        }
        return 0;
}

static int task_add(const QueueBuild *b, const TaskCase *t, const Work *work, const Person *person, WorkQueue *queue)
{
        const bool is_theirs = work_belongs_to(work, person->id);
        if (!is_theirs && !(work_rules(work->kind)->is_shown_to_owner && party_includes(t->owner, person->id)))
                return 0;

        WorkItem item = work_item_new(t->c, work);
        item.section = is_theirs ? item_section(work, person, b->staff.now) : WORK_REFERRED;
        if (work_is_timed_call(work)) /* It may stand for the case's own item, which comes first. */
                item.is_overdue = t->c->state != CASE_CLOSED && t->work.items[0].is_overdue;

        const int r = work_item_load_text(b->store, b->scratch, &item);
        if (r >= 0)
                item_add(b, item, queue);
        return r;
}

static int tasks_add(const QueueBuild *b, const Person *person, WorkQueue *queue)
{
        for (const TaskCase *t = b->task_cases; t < b->task_cases + b->task_case_count; t++)
                for (const Work *work = t->work.items; work < t->work.items + t->work.count; work++) {
                        if (work_rules(work->kind)->is_owners)
                                continue;
                        const int r = task_add(b, t, work, person, queue);
                        if (r < 0)
                                return r;
                }
        return 0;
}

/* ---- the queue --------------------------------------------------------------------------------------------------- */

static int64_t item_due_minute(const WorkItem *item)
{
        return wall_is_set(item->due) ? item->due.us / SPAN_MINUTE.us : INT64_MAX;
}

static bool item_is_due_appointment(const WorkItem *item)
{
        return item->kind == WORK_APPOINTMENT && item->section == WORK_NOW;
}

static int item_compare(const void *a, const void *b)
{
        const WorkItem *x = a, *y = b;
        const int64_t keys[][2] = { { x->section, y->section },
                                    { item_is_due_appointment(y), item_is_due_appointment(x) },
                                    { y->severity == SEVERITY_CRITICAL, x->severity == SEVERITY_CRITICAL },
                                    { item_due_minute(x), item_due_minute(y) },
                                    { y->severity, x->severity },
                                    { x->due.us, y->due.us },
                                    { x->case_number, y->case_number },
                                    { kind_is_outcome(x->kind), kind_is_outcome(y->kind) },
                                    { x->event, y->event } };
        for (size_t i = 0; i < COUNT_OF(keys); i++)
                if (keys[i][0] != keys[i][1])
                        return keys[i][0] < keys[i][1] ? -1 : 1;
        return 0;
}

static int queue_build(const QueueBuild *b, const Person *person, WorkQueue *queue)
{
        int r = own_items_add(b, person, queue);
        if (r < 0)
                return r;
        r = tasks_add(b, person, queue);
        if (r < 0)
                return r;

        if (queue->count > 1)
                qsort(queue->items, queue->count, sizeof(WorkItem), item_compare);
        return 0;
}

static int queues_build(Session *session, TextList people, WallTime now, int64_t limit, Arena *arena, WorkQueue **ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        QueueBuild b = { .store = session_store(session),
                         .staff = query_staff(session, now),
                         .arena = arena,
                         .scratch = scratch,
                         .limit = limit };
        WorkQueue *queues = arena_array(arena, WorkQueue, people.count);
        int r = task_cases_load(&b);
        if (r < 0)
                return r;
        absent_owners_find(&b);
        for (size_t i = 0; i < people.count; i++) {
                const Person *person = roster_person(b.staff.roster, people.texts[i], now);
                queues[i] = (WorkQueue){ 0 };
                if (!person)
                        continue;
                r = queue_build(&b, person, &queues[i]);
                if (r < 0)
                        return r;
        }
        *ret = queues;
        return 0;
}

int work_queues(Session *session, TextList people, WallTime now, Arena *arena, WorkQueue **ret)
{
        return queues_build(session, people, now, INT32_MAX, arena, ret);
}

int work_queue_build_first_items(Session *session, Text person, WallTime now, Arena *arena, WorkQueue **ret)
{
        for (int64_t limit = INT64_C(2) * HEAD_ITEMS;; limit *= 4) {
                const int r = queues_build(session, (TextList){ &person, 1 }, now, limit, arena, ret);
                if (r < 0 || !(*ret)->is_partial ||
                    (*ret)->counts[WORK_NOW] + (*ret)->counts[WORK_OUTCOME] >= HEAD_ITEMS)
                        return r;
        }
}

static const char *const work_section_texts[WORK_SECTION_MAX] = { "now", "later", "outcome", "referred" };
DEFINE_TEXT(WorkSection, work_section)
