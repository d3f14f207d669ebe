/* line_context.c - finds out who has the work of a summary's line, and whether they had a chance to do it, so that the
 * summary does not blame them wrongly. It changes neither who is listed nor the reports. */
#include "case/call_progress.h"
#include "case/work.h"
#include "outbox/summary.h"
#include "store/outbox.h"
#include "txn/history.h"

enum {
        SATURDAY = 5 /* as in Civil.weekday */
};

/* One piece of overdue work, and the events of its case. */
typedef struct Miss {
        const Work *work;
        const Person *assignee;
        WallTime due_at;
        const EventRow *newest;
        int count;
} Miss;

/* Returns to whom the event gives the work; absent if it names nobody. */
static Text event_assignee(const CaseEvent *e, const Work *work)
{
        if (work_rules(work->kind)->is_owners)
                return e->owner;
        const FollowUp *changed = follow_up_find(e->follow_ups, work->follow_up->number);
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

static bool person_works_on_day(const Subject *s, const Person *p, int64_t day)
{
        const WallTime starts_at = ladder_next_at_work(&s->scene, (Party){ p }, zone_day_begins(p->zone, day));
        return wall_before(starts_at, zone_day_begins(p->zone, day + 1));
}

/* A day that the reader has off too, such as a Saturday, needs no explanation. Readers without working hours are taken
 * to work Monday to Friday. */
static bool is_due_on_day_off(const Subject *s, const Miss *miss, const Person *reader)
{
        const int64_t day = zone_day(miss->assignee->zone, miss->due_at);
        if (person_works_on_day(s, miss->assignee, day))
                return false;
        if (reader->hours.is_always)
                return zone_local(miss->assignee->zone, miss->due_at).weekday < SATURDAY;
        return person_works_on_day(s, reader, day);
}

static MissContext miss_explain(const Txn *tx, const Subject *s, const Miss *miss, const Person *reader)
{
        const Text former_id = former_assignee(s, miss);
        const Person *former = former_id.data ? roster_person_last(&tx->config->roster, former_id, tx->now) : NULL;
        if (former)
                return (MissContext){ MISS_TAKEN_OVER, former->name };
        if (text_equal(reader->id, miss->assignee->id)) /* They know their own calendar. */
                return (MissContext){ MISS_UNEXPLAINED };
        if (miss->work->cover != COVER_NONE) /* The line is about the substitute, and names the absence anyway. */
                return (MissContext){ MISS_UNEXPLAINED };
        if (wall_before(miss->due_at, absence_back_at(s->scene.absences, miss->assignee->id, miss->due_at)))
                return (MissContext){ MISS_AWAY };
        return (MissContext){ is_due_on_day_off(s, miss, reader) ? MISS_DAY_OFF : MISS_UNEXPLAINED };
}

/* Returns the time that the case's line names: the deadline, or the appointment that has met it. */
static WallTime call_missed_at(const Case *c, WallTime now)
{
        const CallProgress progress = call_progress(c, now);
        if (!progress.is_deadline_met)
                return c->window_ends_at;
        return wall_is_set(progress.appointment_at) ? progress.appointment_at : case_call_by(c);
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

        return history_alert_was_late(tx, &s->c);
}

/* Returns when the customer's response or message gave the assignee the work. Staff choose the dates of other work,
 * so for that the result is unset. */
static WallTime work_asked_at(const Case *c, const Miss *miss)
{
        if (miss->work->kind == WORK_CALL && c->attempts == 0)
                return wall_later(c->submitted_at, c->told_at);
        if (miss->work->kind != WORK_REPLY)
                return WALL_NONE;
        for (int i = 0; i < miss->count; i++)
                if (miss->newest[i].sequence == miss->work->follow_up->number)
                        return miss->newest[i].event.at;
        return WALL_NONE;
}

/* A summary that leaves for another reason also lists work that is not due for escalation yet, such as the weekend's. */
static bool assignee_lacks_working_time(const Subject *s, const Miss *miss, WallTime now)
{
        const WallTime asked_at = work_asked_at(&s->c, miss);
        if (!wall_is_set(asked_at))
                return false;
        const WallTime starts_at = ladder_next_at_work(&s->scene, (Party){ miss->assignee }, asked_at);
        if (!wall_before(starts_at, now))
                return true;

        LadderScene scene = s->scene;
        scene.owner = miss->work->assignee;
        return wall_before(now, ladder_delay_from(&scene, s->policy->least_notice, starts_at));
}

/* ---- the context of each item ------------------------------------------------------------------------------------ */

/* What the contexts of one line's items are made from. */
typedef struct LineFacts {
        Txn *tx;
        const Subject *s;
        const Person *reader;
        const EventRow *newest;
        int event_count;
} LineFacts;

static int miss_describe(const LineFacts *facts, const Work *work, MissContext *context)
{
        Txn *tx = facts->tx;
        const Miss miss = {
                .work = work,
                .assignee = work->assignee.person,
                .due_at = work->kind == WORK_CALL ? call_missed_at(&facts->s->c, tx->now) : work->due_at,
                .newest = facts->newest,
                .count = facts->event_count,
        };
        *context = miss_explain(tx, facts->s, &miss, facts->reader);
        if (context->reason != MISS_UNEXPLAINED)
                return 0;

        const int was_delayed = work->kind == WORK_CALL ? alert_was_delayed(tx, facts->s)
                                                        : history_request_was_late(tx, &facts->s->c, work);
        if (was_delayed < 0)
                return was_delayed;
        if (was_delayed)
                context->reason = MISS_ALERT_DELAYED;
        else if (facts->reader != miss.assignee && assignee_lacks_working_time(facts->s, &miss, tx->now))
                context->reason = MISS_NO_WORKING_TIME;
        return 0;
}

/* Returns when the person is back, or WALL_NONE if they work today or leave before their return. */
static WallTime person_back_at(const Person *p, AbsenceList absences, WallTime now)
{
        const WallTime back_at = absence_back_at(absences, p->id, hours_next_open(&p->hours, p->zone, now));
        const bool is_later_day = zone_day(p->zone, back_at) > zone_day(p->zone, now);
        return is_later_day && wall_before(back_at, p->until) ? back_at : WALL_NONE;
}

static int work_describe(const LineFacts *facts, const FollowUp *f, WorkContext *context)
{
        Txn *tx = facts->tx;
        const Staff staff = txn_staff(tx);
        const Work work = work_of(&facts->s->c, f, &staff, tx->arena);
        const Person *assignee = work.assignee.person;
        *context = (WorkContext){ .is_overdue = work.is_overdue };
        if (!assignee)
                return 0;

        context->back_at = person_back_at(assignee, staff.absences, tx->now);
        if (work.cover != COVER_NONE)
                context->substitute = party_name(work.acting);
        return work.is_overdue ? miss_describe(facts, &work, &context->miss) : 0;
}

int summary_line_describe(Txn *tx, Subject *s, const Delivery *line)
{
        const Person *reader = txn_recipient(tx, line);
        if (!reader || daily_summary_section(line) >= SUMMARY_TOO_OLD)
                return 0;

        EventRow *newest;
        const int event_count = store_events(tx->store, s->c.number, PAGE_ALL, tx->arena, &newest);
        if (event_count < 0)
                return event_count;
        const LineFacts facts = { tx, s, reader, newest, event_count };

        const FollowUpList follow_ups = s->c.follow_ups;
        WorkContext *contexts = arena_array(s->memory, WorkContext, follow_ups.count);
        for (size_t i = 0; i < follow_ups.count; i++) {
                const int r = work_describe(&facts, &follow_ups.items[i], &contexts[i]);
                if (r < 0)
                        return r;
        }
        s->occasion.follow_up_work = contexts;

        const int r = work_describe(&facts, NULL, &s->occasion.own_work);
        if (s->c.state != CASE_OPEN) /* A resolution is explained with its follow-up. */
                s->occasion.own_work.miss = (MissContext){ MISS_UNEXPLAINED };
        return r;
}
