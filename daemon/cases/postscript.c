/* postscript.c - what follows for a case although nobody has done anything with it. */
#include "cases/events.h"
#include "cases/owners.h"

enum {
        ROWS_MAX = 64 /* the newest messages of a case that are looked at */
};

static bool is_unsent(const Work *w, const Delivery *row)
{
        return row->state == DELIVERY_PENDING && !work_is_out(w, row->row);
}

/* In the place of one that waits (see news_gather()), or an hour after the last. */
static WallTime next_time(const Work *w, const Delivery *newest, int count, Message message)
{
        for (int i = 0; i < count; i++) {
                const Delivery *row = &newest[i];
                if (row->message != message || row->state == DELIVERY_DROPPED)
                        continue;
                WallTime at = is_unsent(w, row) ? row->due_at : wall_add(row->due_at, SPAN_HOUR);
                return wall_earlier(wall_later(at, w->now), wall_add(w->now, SPAN_HOUR));
        }
        return w->now;
}

/* A message is put into words when it leaves: an alert that has not left says how it is by then. */
int work_postscript(Work *w, const Subject *s, Message message, bool is_urgent, StepList *ret)
{
        Delivery *rows;
        const DeliveryFilter filter = { .case_number = s->c.number, .limit = ROWS_MAX };
        int count = store_deliveries(w->store, &filter, w->arena, &rows);
        if (count < 0)
                return count;
        LadderScene then = s->scene;
        then.now = is_urgent ? w->now : next_time(w, rows, count, message);
        if (!roster_can_tell(then.roster, then.owner, then.now))
                then.now = w->now;
        *ret = ladder_tell_owner(&then, message, w->arena);
        for (int i = 0; i < count && s->c.state == CASE_OPEN; i++)
                if (is_owner_alert(rows[i].message, rows[i].why) && is_unsent(w, &rows[i]))
                        *ret = steps_without(*ret, rows[i].recipient);
        for (size_t i = 0; i < s->c.steps.count; i++)
                if (s->c.steps.items[i].message == MESSAGE_ALERT)
                        *ret = steps_without(*ret, s->c.steps.items[i].recipient);
        return 0;
}

int work_go_on(Work *w, Subject *s, Text by, WallTime submitted)
{
        CaseOutcome outcome;
        Party owner = work_owner_is_gone(w, s->c.owner) ? work_successor(w, s) : s->scene.owner;
        CaseEvent event = {
                .kind = EVENT_REOPEN,
                .engine = CASE_ENGINE,
                .at = w->now,
                .by = by,
                .mode = s->c.mode == MODE_TOO_OLD ? MODE_LIVE : s->c.mode,
                .holds = work_holds(w),
        };
        subject_scene(w, s, work_cover(w, owner, &event));
        work_event_start(w, s, event.mode, submitted, &event);
        return work_decide(w, s, &event, &outcome);
}
