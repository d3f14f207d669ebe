/* kept_work.c - finds how far finished commitments and appointments hold a case's resolution deadline. A case lists
 * only its open work, so the finished work is read from its events. */
#include "case/resolution_deadline.h"
#include "case/resolution_history.h"
#include "cases/events.h"
#include "store/events.h"

/* A case's actions, newest first. */
typedef struct Actions {
        EventRow *newest;
        int count;
} Actions;

/* Loads the case's stored actions, and puts the event that is being applied before them. */
static int actions_load(Txn *tx, const Case *c, const CaseEvent *event, Actions *ret)
{
        EventRow *stored;
        const int count = store_acts(tx->store, c->number, PAGE_ALL, tx->arena, &stored);
        if (count < 0)
                return count;
        EventRow *newest = arena_array(tx->arena, EventRow, (size_t)count + 1);
        newest[0] = (EventRow){ c->number, c->sequence + 1, *event };
        for (int i = 0; i < count; i++)
                newest[i + 1] = stored[i];
        *ret = (Actions){ newest, count + 1 };
        return 0;
}

/* Returns the follow-up with its last agreed time. The time is unset if the action that created it was undone. */
static FollowUp work_as_last_agreed(const Actions *actions, FollowUp work)
{
        WallTime moved_to = WALL_NONE;
        for (int i = 0; i < actions->count; i++) {
                const EventRow *row = &actions->newest[i];
                const bool is_origin = row->sequence == work.number;
                const bool is_move = row->event.kind == EVENT_RESCHEDULE && row->event.keeps == work.number;
                if (!(is_origin || is_move) || events_is_undone(actions->newest, i))
                        continue;
                if (is_move && !wall_is_set(moved_to))
                        moved_to = row->event.due_at;
                if (is_origin) {
                        work.due_at = wall_is_set(moved_to) ? moved_to : row->event.due_at;
                        work.is_appointment = row->event.kind == EVENT_APPOINTMENT;
                }
        }
        return work;
}

/* Returns the deadline that the work which this event finishes had justified; unset if it finishes none. */
static WallTime finished_work_time(const LadderScene *scene, const Actions *actions, const CaseEvent *event)
{
        WallTime last = WALL_NONE;
        for (size_t i = 0; i < event->follow_ups.count; i++) {
                if (wall_is_set(event->follow_ups.items[i].due_at))
                        continue;
                const FollowUp work = work_as_last_agreed(actions, event->follow_ups.items[i]);
                last = wall_later(last, resolution_time_for_work(scene, &work));
        }
        return last;
}

int kept_work_until(Txn *tx, const Subject *s, const CaseEvent *event, WallTime *ret)
{
        const Resolution *attempt = resolution_last(s->c.resolutions);
        const bool is_extended =
                attempt && !wall_is_set(attempt->ended_at) && wall_before(attempt->first_due_at, attempt->due_at);
        if (!is_extended || event->kind == EVENT_DUE) {
                *ret = WALL_NONE;
                return 0;
        }
        Actions actions;
        const int r = actions_load(tx, &s->c, event, &actions);
        if (r < 0)
                return r;

        WallTime until = WALL_NONE;
        for (int i = 0; i < actions.count && actions.newest[i].sequence > attempt->sequence; i++) {
                const CaseEvent *action = &actions.newest[i].event;
                const bool finishes_work = action->kind == EVENT_KEPT || action->kind == EVENT_CONTACT;
                if (finishes_work && !events_is_undone(actions.newest, i))
                        until = wall_later(until, finished_work_time(&s->scene, &actions, action));
        }
        *ret = wall_is_set(until) ? wall_earlier(until, attempt->due_at) : WALL_NONE;
        return 0;
}
