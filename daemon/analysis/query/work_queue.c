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

/* A pending follow-up of a case: a commitment, planned call, appointment, request for help, customer message or
 * questioned outcome. `keeper` is its assignee, and `stand_in` the substitute of an absent assignee. */
typedef struct Task {
        const Case *c;
        const FollowUp *follow_up;
        Party owner, keeper, stand_in;
} Task;

typedef struct AbsentOwner {
        Text id;
        WallTime back_at;
        Party stand_in;
} AbsentOwner;

typedef struct QueueBuild {
        Store *store;
        Staff staff;
        Arena *arena, *scratch;
        int64_t limit; /* The maximum number of cases to load for each owner. */
        Task *tasks;
        size_t task_count, task_capacity;
        AbsentOwner *absent;
        size_t absent_count;
} QueueBuild;

/* Returns the person or group with this ID, or the fallback if they cannot be notified. */
static Party notifiable_party_or_fallback(const Staff *staff, Text id, Party fallback)
{
        const Party party = roster_party(staff->roster, id, staff->now);
        return roster_can_tell(staff->roster, party, staff->now) ? party : fallback;
}

bool work_is_pending_call(const Case *c, const FollowUp *f)
{
        return f->kind == FOLLOW_UP_CALL && c->last_attempt_at.us < f->due_at.us;
}

int work_unread_note_load(Store *store, const Case *c, Arena *arena, const CaseEvent **ret)
{
        EventRow *row = NULL;
        const int count =
                c->unread_note > 0 ? store_events_after(store, c->number, c->unread_note - 1, 1, arena, &row) : 0;
        *ret = count > 0 ? &row->event : NULL;
        return MIN_OF(count, 0);
}

static bool follow_up_is_task(const Case *c, const FollowUp *f)
{
        if (f->kind == FOLLOW_UP_COMMITMENT || f->kind == FOLLOW_UP_HELP || f->kind == FOLLOW_UP_REPLY)
                return true;
        if (f->kind == FOLLOW_UP_OUTCOME)
                return c->state == CASE_CLOSED;
        return work_is_pending_call(c, f);
}

static int tasks_load(QueueBuild *b)
{
        Case *cases = NULL;
        const int count = store_work_with_follow_ups(b->store, b->scratch, &cases);
        for (int i = 0; i < count; i++)
                for (size_t j = 0; j < cases[i].follow_ups.count; j++) {
                        Task t = { .c = &cases[i], .follow_up = &cases[i].follow_ups.items[j] };
                        if (!follow_up_is_task(t.c, t.follow_up))
                                continue;
                        t.owner = notifiable_party_or_fallback(&b->staff, t.c->owner, b->staff.catch_all);
                        Party fallback = t.owner;
                        if (t.follow_up->kind == FOLLOW_UP_HELP) {
                                const Text manager = roster_manager(b->staff.roster, t.owner, b->staff.now);
                                fallback = notifiable_party_or_fallback(&b->staff, manager, b->staff.catch_all);
                        }
                        t.keeper = notifiable_party_or_fallback(&b->staff, t.follow_up->who, fallback);
                        const Covering covering =
                                t.follow_up->kind == FOLLOW_UP_HELP ? COVERING_REQUESTS : COVERING_CURRENT_WORK;
                        t.stand_in = substitute_find(&b->staff, t.keeper, covering, TEXT_NONE, b->scratch).party;
                        b->tasks = arena_grow(b->scratch, b->tasks, b->task_count, &b->task_capacity, sizeof(Task));
                        b->tasks[b->task_count++] = t;
                }
        return MIN_OF(count, 0);
}

static void absent_owners_find(QueueBuild *b)
{
        const Staff *staff = &b->staff;
        b->absent = arena_array(b->scratch, AbsentOwner, staff->absences.count);
        for (const Absence *a = staff->absences.items; a < staff->absences.items + staff->absences.count; a++) {
                const Party owner = absence_at(staff->absences, a->person, staff->now) == a
                                            ? roster_party(staff->roster, a->person, staff->now)
                                            : (Party){ 0 };
                if (!owner.person)
                        continue;
                const Party substitute =
                        substitute_find(staff, owner, COVERING_CURRENT_WORK, TEXT_NONE, b->scratch).party;
                const WallTime back_at = absence_back_at(staff->absences, a->person, staff->now);
                b->absent[b->absent_count++] = (AbsentOwner){ a->person, back_at, substitute };
        }
}

static void item_add(const QueueBuild *b, const Case *c, WorkItem item, WorkQueue *queue)
{
        item.case_number = c->number;
        item.severity = c->severity;
        const bool is_listed = queue->count > 0 && queue->items[queue->count - 1].case_number == c->number;
        /* The workload sums the attempts, so only a case's first item carries them. */
        item.attempts = is_listed ? 0 : c->attempts;
        item.who = arena_text(b->arena, item.who.data ? item.who : c->owner);
        item.what = arena_text(b->arena, item.what);
        item.territory = arena_text(b->arena, c->territory);
        queue->items = arena_grow(b->arena, queue->items, queue->count, &queue->capacity, sizeof(WorkItem));
        queue->items[queue->count++] = item;
        queue->counts[item.section]++;
}

/* Adds a planned call or appointment. It loads the follow-up's event, because only that distinguishes the two. */
static int planned_call_add(const QueueBuild *b, const Case *c, const FollowUp *f, WorkQueue *queue)
{
        EventRow *event = NULL;
        const int count = store_events_after(b->store, c->number, f->number - 1, 1, b->scratch, &event);
        const bool is_plan = count > 0 && event->event.kind == EVENT_PLAN;
        const WorkItem item = {
                .kind = is_plan ? WORK_CALL : WORK_APPOINTMENT,
                .section = wall_before(b->staff.now, f->due_at) ? WORK_LATER : WORK_NOW,
                .due = f->due_at,
                .is_overdue = case_is_overdue(c, b->staff.now) || case_is_unresolved(c, b->staff.now),
                .event = f->number,
                .who = f->who,
        };
        item_add(b, c, item, queue);
        return MIN_OF(count, 0);
}

/* Returns the time at which the next contact attempt is due, or WALL_NONE if there is no wait. After the last
 * attempt that pauses escalation, the next is due when it would count towards "unreachable". A more severe response
 * ends the wait, and so does a corrected phone number, which unsets apart_until. */
static WallTime next_attempt_time(const Case *c)
{
        const bool waits = wall_is_set(c->apart_until) && !wall_before(c->last_attempt_at, c->submitted_at);
        if (!waits)
                return WALL_NONE;
        return wall_is_set(c->retry_at) ? c->retry_at : wall_later(c->apart_until, c->paused_until);
}

/* Returns the item for recording the outcome. It is postponed until the last commitment is due, because the outcome
 * is not known before. */
static WorkItem outcome_item_make(const Case *c, WallTime now)
{
        const FollowUp *last = follow_up_last(c->follow_ups, FOLLOW_UP_COMMITMENT);
        return (WorkItem){ .kind = WORK_RESULT,
                           .section = last ? WORK_LATER : WORK_OUTCOME,
                           .due = last ? last->due_at : c->contacted_at,
                           .is_overdue = case_is_unresolved(c, now) };
}

/* Returns true if the appointment is later than the open case's deadline. The customer has then complained again
 * since it was agreed, so a call is due as well. */
static bool appointment_is_after_deadline(const Case *c, const FollowUp *f)
{
        return c->state == CASE_OPEN && f->is_appointment && wall_before(case_call_by(c), f->due_at);
}

static int case_items_add(const QueueBuild *b, const Case *c, WorkQueue *queue)
{
        bool is_scheduled = false;
        for (size_t i = 0; i < c->follow_ups.count; i++) {
                const FollowUp *f = &c->follow_ups.items[i];
                if (!work_is_pending_call(c, f))
                        continue;
                const int r = planned_call_add(b, c, f, queue);
                if (r < 0)
                        return r;
                is_scheduled |= !appointment_is_after_deadline(c, f);
        }
        if (is_scheduled)
                return 0;
        const WallTime start = wall_later(next_attempt_time(c), c->silence != 0 ? c->silenced_until : WALL_NONE);
        const bool is_later = wall_before(b->staff.now, start);
        const WorkItem call = { .kind = c->mode == MODE_UNIT ? WORK_REVIEW : WORK_CALL,
                                .section = is_later ? WORK_LATER : WORK_NOW,
                                .due = is_later ? start : call_due_at(c),
                                .is_overdue = case_is_overdue(c, b->staff.now) };
        item_add(b, c, c->state == CASE_OPEN ? call : outcome_item_make(c, b->staff.now), queue);
        return 0;
}

/* Adds the owner's cases to the queue. For a substitute's queue, back_at is the time at which the owner returns, and
 * only the contacted cases that must be resolved before then are added. If back_at is unset, all cases are added. */
static int owner_cases_add(const QueueBuild *b, Text owner, WallTime back_at, WorkQueue *queue)
{
        CLEANUP(arena_freep) Arena *rows = arena_new(1 << 16);
        /* Critical cases are loaded separately, so that the limit cannot hide them. */
        for (int are_critical = 0; are_critical <= 1; are_critical++) {
                Case *cases = NULL;
                const int count = store_work_queue_of_owner(b->store, owner, are_critical, b->limit, rows, &cases);
                if (count < 0)
                        return count;
                queue->is_partial |= count == b->limit;
                for (int i = 0; i < count; i++) {
                        if (!wall_is_set(back_at)) {
                                const int r = case_items_add(b, &cases[i], queue);
                                if (r < 0)
                                        return r;
                        } else if (case_is_unresolved(&cases[i], back_at)) {
                                item_add(b, &cases[i], outcome_item_make(&cases[i], b->staff.now), queue);
                        }
                }
        }
        return 0;
}

static int help_or_reply_item_add(const QueueBuild *b, const Task *t, WorkQueue *queue)
{
        EventRow *row = NULL;
        const FollowUp *f = t->follow_up;
        const bool is_reply = f->kind == FOLLOW_UP_REPLY;
        const int count = store_events_after(b->store, t->c->number, f->number - 1, 1, b->scratch, &row);
        if (count > 0)
                item_add(b, t->c,
                         (WorkItem){ .kind = is_reply ? WORK_REPLY : WORK_HELP,
                                     .section = WORK_NOW,
                                     .due = f->due_at,
                                     .is_overdue = is_reply && wall_before(f->due_at, b->staff.now),
                                     .event = f->number,
                                     .who = is_reply ? f->who : row->event.by,
                                     .what = row->event.note },
                         queue);
        return MIN_OF(count, 0);
}

static int task_item_add(const QueueBuild *b, const Task *t, const Person *person, WorkQueue *queue)
{
        const FollowUp *f = t->follow_up;
        const bool is_owner = party_includes(t->owner, person->id);
        const bool is_keeper = party_includes(t->keeper, person->id) || party_includes(t->stand_in, person->id);
        /* The owner already got this call with the case, unless the limit cut the case off. */
        if (f->kind == FOLLOW_UP_CALL)
                return (is_owner ? queue->is_partial : is_keeper) ? planned_call_add(b, t->c, f, queue) : 0;
        if (f->kind == FOLLOW_UP_HELP)
                return is_keeper ? help_or_reply_item_add(b, t, queue) : 0;
        if (f->kind == FOLLOW_UP_REPLY) {
                const bool has_to_answer = is_owner || (is_keeper && !reply_has_returned(&b->staff, t->c, f));
                return has_to_answer ? help_or_reply_item_add(b, t, queue) : 0;
        }
        if (f->kind == FOLLOW_UP_OUTCOME && is_keeper)
                item_add(b, t->c,
                         (WorkItem){
                                 .kind = WORK_RESULT, .section = WORK_OUTCOME, .due = f->due_at, .event = f->number },
                         queue);
        if (f->kind == FOLLOW_UP_OUTCOME || (!is_keeper && !is_owner))
                return 0;
        const bool is_due = zone_day(person->zone, f->due_at) <= zone_day(person->zone, b->staff.now);
        WorkItem item = { .kind = WORK_COMMITMENT,
                          .section = is_due ? WORK_NOW : WORK_LATER,
                          .due = f->due_at,
                          .is_overdue = wall_before(f->due_at, b->staff.now),
                          .event = f->number,
                          .who = f->who,
                          .what = f->what };
        if (!is_keeper)
                item.section = WORK_REFERRED;
        item_add(b, t->c, item, queue);
        return 0;
}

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
                                    { x->kind == WORK_RESULT, y->kind == WORK_RESULT },
                                    { x->event, y->event } };
        for (size_t i = 0; i < COUNT_OF(keys); i++)
                if (keys[i][0] != keys[i][1])
                        return keys[i][0] < keys[i][1] ? -1 : 1;
        return 0;
}

static int queue_build(const QueueBuild *b, const Person *person, WorkQueue *queue)
{
        const Roster *roster = b->staff.roster;
        int r = owner_cases_add(b, person->id, WALL_NONE, queue);
        if (r < 0)
                return r;
        for (size_t i = 0; i < roster->group_count; i++) {
                if (!group_has(&roster->groups[i], person->id))
                        continue;
                r = owner_cases_add(b, roster->groups[i].id, WALL_NONE, queue);
                if (r < 0)
                        return r;
        }
        for (size_t i = 0; i < b->absent_count; i++) {
                if (!party_includes(b->absent[i].stand_in, person->id))
                        continue;
                r = owner_cases_add(b, b->absent[i].id, b->absent[i].back_at, queue);
                if (r < 0)
                        return r;
        }
        for (size_t i = 0; i < b->task_count; i++) {
                r = task_item_add(b, &b->tasks[i], person, queue);
                if (r < 0)
                        return r;
        }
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
        int r = tasks_load(&b);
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

static const char *const work_kind_texts[WORK_KIND_MAX] = { "appointment", "call", "commitment", "review",
                                                            "outcome",     "help", "reply" };
DEFINE_TEXT(WorkKind, work_kind)

static const char *const work_section_texts[WORK_SECTION_MAX] = { "now", "later", "outcome", "referred" };
DEFINE_TEXT(WorkSection, work_section)
