#include "outbox/miss_context.h"

#include "case/call_progress.h"
#include "case/daily_summary.h"
#include "outbox/recipient.h"
#include "store/events.h"
#include "store/outbox.h"

enum {
        SATURDAY = 5 /* as in Civil.weekday */
};

/* One piece of overdue work, and the events of its case. */
typedef struct Miss {
        const FollowUp *work; /* NULL: the first contact */
        const Person *assignee;
        WallTime due_at;
        const EventRow *newest;
        int count;
} Miss;

/* Returns to whom the event gives the work; absent if it names nobody. */
static Text event_assignee(const CaseEvent *e, const FollowUp *work)
{
        if (!work || work->kind == FOLLOW_UP_RESOLUTION)
                return e->owner;
        const FollowUp *changed = follow_up_find(e->follow_ups, work->number);
        return changed && wall_is_set(changed->due_at) ? changed->who : TEXT_NONE;
}

/* Returns who else had the work when it was due. If the assignee had it, returns who had it before them, provided that
 * they first got it less than least_notice earlier. Otherwise the result is absent. */
static Text former_assignee(const Subject *s, const Miss *miss)
{
        Text holder = TEXT_NONE;
        Text predecessor = TEXT_NONE;
        WallTime first_held_at = WALL_NONE;
        for (int i = miss->count - 1; i >= 0 && !wall_before(miss->due_at, miss->newest[i].event.at); i--) {
                const Text next = event_assignee(&miss->newest[i].event, miss->work);
                if (!next.data)
                        continue;
                if (text_equal(next, miss->assignee->id) && !wall_is_set(first_held_at)) {
                        first_held_at = miss->newest[i].event.at;
                        predecessor = holder;
                }
                holder = next;
        }
        if (!text_equal(holder, miss->assignee->id))
                return holder;

        LadderScene scene = s->scene;
        scene.owner = (Party){ .person = miss->assignee };
        const WallTime notice_ends_at = ladder_delay_from(&scene, s->policy->least_notice, first_held_at);
        return wall_before(miss->due_at, notice_ends_at) ? predecessor : TEXT_NONE;
}

static bool person_works_on_day(const Person *p, int64_t day)
{
        const WallTime starts_at = hours_next_open(&p->hours, p->zone, zone_day_begins(p->zone, day));
        return wall_before(starts_at, zone_day_begins(p->zone, day + 1));
}

/* A day that the reader has off too, such as a Saturday, needs no explanation. Readers without working hours are taken
 * to work Monday to Friday. */
static bool is_due_on_day_off(const Miss *miss, const Person *reader)
{
        const int64_t day = zone_day(miss->assignee->zone, miss->due_at);
        if (person_works_on_day(miss->assignee, day))
                return false;
        if (reader->hours.is_always)
                return zone_local(miss->assignee->zone, miss->due_at).weekday < SATURDAY;
        return person_works_on_day(reader, day);
}

static MissContext miss_explain(const Txn *tx, const Subject *s, const Miss *miss, const Person *reader)
{
        const Text former_id = former_assignee(s, miss);
        const Person *former = former_id.data ? roster_person_last(&tx->config->roster, former_id, tx->now) : NULL;
        if (former)
                return (MissContext){ MISS_TAKEN_OVER, former->name };
        if (text_equal(reader->id, miss->assignee->id)) /* They know their own calendar. */
                return (MissContext){ MISS_UNEXPLAINED };
        if (wall_before(miss->due_at, absence_back_at(s->scene.absences, miss->assignee->id, miss->due_at)))
                return (MissContext){ MISS_AWAY };
        return (MissContext){ is_due_on_day_off(miss, reader) ? MISS_DAY_OFF : MISS_UNEXPLAINED };
}

/* Returns the time that the case's line names: the deadline, or the appointment that has met it. */
static WallTime call_missed_at(const Case *c, WallTime now)
{
        const CallProgress progress = call_progress(c, now);
        if (!progress.is_deadline_met)
                return c->window_ends_at;
        return wall_is_set(progress.appointment_at) ? progress.appointment_at : case_call_by(c);
}

static MissContext work_explain(Txn *tx, const Subject *s, const FollowUp *work, const Person *reader, Miss miss)
{
        if (!work_or_first_contact_is_overdue(&s->c, work, tx->now))
                return (MissContext){ MISS_UNEXPLAINED };
        miss.work = work;
        miss.assignee = responsible_party(tx, s, work).person;
        miss.due_at = work ? work->due_at : call_missed_at(&s->c, tx->now);
        return miss.assignee ? miss_explain(tx, s, &miss, reader) : (MissContext){ MISS_UNEXPLAINED };
}

/* An alert that is planned for the owner's working hours is due only then. */
static bool alert_is_late(const Delivery *alert, WallTime now)
{
        if (alert->state == DELIVERY_DROPPED)
                return false;
        const WallTime arrived_at = alert->state == DELIVERY_ACCEPTED ? alert->ended_at : now;
        return alert->fell_over || wall_since(arrived_at, alert->due_at).us >= SPAN_HOUR.us;
}

/* Returns 1 if the owner's alert is undelivered, or if a delay has left them less than least_notice. */
static int alert_was_delayed(Txn *tx, const Subject *s)
{
        AlertState alert;
        WallTime told_at;
        const int r = store_alert_state(tx->store, s->c.number, s->c.epoch, &alert, &told_at);
        if (r < 0 || alert == ALERT_NONE)
                return r;
        if (alert == ALERT_GIVEN_UP && !wall_is_set(s->c.told_at))
                return 1;

        const WallTime missed_at = call_missed_at(&s->c, tx->now);
        if (wall_is_set(s->c.told_at))
                told_at = s->c.told_at;
        if (!wall_before(missed_at, ladder_delay_from(&s->scene, s->policy->least_notice, told_at)))
                return 0;

        if (wall_since(s->c.opened_at, s->c.submitted_at).us >= SPAN_HOUR.us) /* as after a downtime */
                return 1;

        Delivery *rows;
        const int count = store_deliveries(tx->store, &(DeliveryFilter){ s->c.number }, tx->arena, &rows);
        for (int i = 0; i < count; i++) {
                const bool is_alert = is_owner_alert(rows[i].message, rows[i].why) && rows[i].epoch == s->c.epoch;
                if (is_alert && alert_is_late(&rows[i], tx->now))
                        return 1;
        }
        return MIN_OF(count, 0);
}

int miss_context_describe(Txn *tx, Subject *s, const Person *reader)
{
        EventRow *newest;
        const int count = store_events(tx->store, s->c.number, PAGE_ALL, tx->arena, &newest);
        if (count < 0)
                return count;

        const Miss history = { .newest = newest, .count = count };
        const FollowUpList work = s->c.follow_ups;
        MissContext *contexts = arena_array(s->memory, MissContext, work.count + 1);
        for (size_t i = 0; i < work.count; i++)
                contexts[i] = work_explain(tx, s, &work.items[i], reader, history);
        s->occasion.missed_work = contexts;
        s->occasion.missed_call = work_explain(tx, s, NULL, reader, history);
        if (s->occasion.missed_call.reason != MISS_UNEXPLAINED ||
            !work_or_first_contact_is_overdue(&s->c, NULL, tx->now))
                return 0;

        const int r = alert_was_delayed(tx, s);
        if (r > 0)
                s->occasion.missed_call.reason = MISS_ALERT_DELAYED;
        return MIN_OF(r, 0);
}
