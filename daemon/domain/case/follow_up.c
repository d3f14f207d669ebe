#include "case/follow_up.h"

#include "case/overdue.h"
#include "case/resolution_deadline.h"
#include "case/work.h"

enum {
        DAYS_UNTIL_OUTCOME = 2 /* working days after the contact */
};

static const Span CALL_TAKES = { 30 * INT64_C(60) * 1000000 };

/* ---- one --------------------------------------------------------------------------------------------------------- */

/* Its number has to fit into the steps that speak of it; what has 65,000 events is no customer. */
void follow_up_add(CaseEvent *event, FollowUp f, Arena *arena)
{
        if (f.number > UINT16_MAX)
                return;
        FollowUp *items = arena_array(arena, FollowUp, event->follow_ups.count + 1);
        if (event->follow_ups.count > 0)
                memcpy(items, event->follow_ups.items, event->follow_ups.count * sizeof(FollowUp));
        items[event->follow_ups.count] = f;
        event->follow_ups = (FollowUpList){ items, event->follow_ups.count + 1 };
}

/* Returns the assignee, with the working hours of whoever acts for them. A request is addressed to the assignee, and
 * finds the substitute when it leaves; but it must not wait for the working days of somebody who is away. */
static Party keeper_of(const LadderScene *scene, const Case *c, const FollowUp *f, Arena *arena)
{
        const Staff staff = ladder_staff(scene);
        const Work work = work_of(c, f, &staff, arena);
        if (work.cover != COVER_AWAY || !work.assignee.person)
                return work.assignee;
        if (wall_before(work.back_at, ladder_next_at_work(scene, work.acting, scene->now)))
                return work.assignee; /* They are at work first. */

        Person *covered = arena_new_of(arena, Person);
        *covered = *work.assignee.person;
        covered->hours = *party_hours(work.acting);
        covered->zone = party_zone(work.acting);
        return (Party){ covered };
}

void follow_up_call(const LadderScene *scene, const Case *c, Text who, WallTime at, Arena *arena, CaseEvent *event)
{
        FollowUp f = { .number = c->sequence + 1, .kind = FOLLOW_UP_CALL, .who = who, .due_at = at };
        f.is_appointment = event->kind == EVENT_APPOINTMENT;
        f.next_at = ladder_next_at_work(scene, keeper_of(scene, c, &f, arena), wall_add(at, CALL_TAKES));
        for (size_t i = 0; i < c->follow_ups.count; i++) /* it takes the place of the one before */
                if (c->follow_ups.items[i].kind == FOLLOW_UP_CALL &&
                    (f.is_appointment || !event->keeps_appointment || !c->follow_ups.items[i].is_appointment))
                        follow_up_end(&c->follow_ups.items[i], arena, event);
        follow_up_add(event, f, arena);
}

void follow_up_call_made(const Case *c, Arena *arena, CaseEvent *event)
{
        const Span early = event->keeps_appointment ? SPAN_HOUR : SPAN_ZERO;
        const WallTime until = wall_later(event->at, wall_add(case_event_done_at(event), early));
        for (size_t i = 0; i < c->follow_ups.count; i++)
                if (c->follow_ups.items[i].kind == FOLLOW_UP_CALL && c->follow_ups.items[i].due_at.us <= until.us)
                        follow_up_end(&c->follow_ups.items[i], arena, event);
}

void follow_up_outcome(const LadderScene *scene, const Case *c, Arena *arena, CaseEvent *event)
{
        Party owner = scene->owner;
        if (scene->policy->has_resolution) /* its reminder asks for the outcome */
                return;
        for (size_t i = 0; i < c->follow_ups.count; i++) /* of who had it before */
                if (c->follow_ups.items[i].kind == FOLLOW_UP_OUTCOME)
                        follow_up_end(&c->follow_ups.items[i], arena, event);
        follow_up_add(event,
                      (FollowUp){ .number = c->sequence + 1,
                                  .kind = FOLLOW_UP_OUTCOME,
                                  .who = party_id(owner),
                                  .due_at = scene->now,
                                  .next_at = hours_add_days(party_hours(owner), party_zone(owner), scene->now,
                                                            DAYS_UNTIL_OUTCOME) },
                      arena);
}

static FollowUp commitment_schedule(const LadderScene *scene, Party keeper, FollowUp f)
{
        LadderScene theirs = *scene;
        theirs.owner = keeper;
        return overdue_schedule(&theirs, f);
}

void follow_up_reschedule(const LadderScene *scene, const Case *c, const FollowUp *f, Arena *arena, CaseEvent *event)
{
        FollowUp moved = *f;
        moved.due_at = event->due_at;
        follow_up_add(event, commitment_schedule(scene, keeper_of(scene, c, f, arena), moved), arena);
}

void follow_up_end(const FollowUp *f, Arena *arena, CaseEvent *event)
{
        follow_up_add(event, (FollowUp){ .number = f->number, .kind = f->kind, .who = f->who }, arena);
}

/* ---- those that are due ------------------------------------------------------------------------------------------ */

/* Who has promised something and does not have the case is no owner. */
static void tell(CaseEvent *event, const Case *c, StepList tells, const FollowUp *f, Arena *arena)
{
        for (size_t i = 0; i < tells.count; i++) {
                tells.items[i].occurrence = f->number;
                if (tells.items[i].why == RECIPIENT_OWNER && !text_equal(f->who, c->owner))
                        tells.items[i].why = RECIPIENT_PERSON;
        }
        steps_append(&event->tells, tells, arena);
}

void follow_up_commitment(const LadderScene *scene, const Case *c, Party keeper, bool is_new_to_them, Arena *arena,
                          CaseEvent *event)
{
        const FollowUp f = { .number = c->sequence + 1,
                             .kind = FOLLOW_UP_COMMITMENT,
                             .who = party_id(keeper),
                             .what = event->note,
                             .due_at = event->due_at };
        LadderScene theirs = *scene;
        theirs.owner = keeper;
        if (is_new_to_them)
                tell(event, c, ladder_tell_owner(&theirs, MESSAGE_COMMITMENT, arena), &f, arena);
        follow_up_add(event, overdue_schedule(&theirs, f), arena);
}

void follow_up_move(const LadderScene *scene, const FollowUp *f, Party keeper, Arena *arena, CaseEvent *event)
{
        LadderScene theirs = *scene;
        FollowUp moved = follow_up_reassigned(*f, party_id(keeper));
        theirs.owner = keeper;
        if (f->kind == FOLLOW_UP_CALL)
                moved.next_at = ladder_next_at_work(scene, keeper, wall_add(wall_later(f->due_at, scene->now), CALL_TAKES));
        else if (f->kind == FOLLOW_UP_COMMITMENT && wall_before(scene->now, f->due_at))
                moved = overdue_schedule(&theirs, moved);
        else if (overdue_applies(f))
                moved = overdue_reassign(&theirs, *f, moved.who);
        StepList tells = ladder_tell_owner(&theirs, follow_up_rules(f)->announcement, arena);
        for (size_t i = 0; i < event->steps.count && event->kind == EVENT_ASSIGN; i++) /* the hand-over lists it */
                if (is_owner_alert(event->steps.items[i].message, event->steps.items[i].why))
                        tells = steps_without(tells, event->steps.items[i].recipient);
        for (size_t i = 0; i < event->tells.count; i++)
                if (event->tells.items[i].message == MESSAGE_HANDED_OVER)
                        tells = steps_without(tells, event->tells.items[i].recipient);
        tell(event, &(Case){ .owner = moved.who }, steps_without(tells, event->by), &moved, arena);
        follow_up_add(event, moved, arena);
}

/* A commitment moves the resolution deadline to its own due time. One message to the owner is enough then. */
static StepList without_notified_owner(StepList tells, const CaseEvent *event)
{
        for (size_t i = 0; i < event->tells.count; i++)
                if (event->tells.items[i].why == RECIPIENT_OWNER)
                        tells = steps_without(tells, event->tells.items[i].recipient);
        return tells;
}

static void follow_up_ask(const LadderScene *scene, const Case *c, FollowUp f, Arena *arena, CaseEvent *event)
{
        LadderScene theirs = *scene;
        theirs.owner = keeper_of(scene, c, &f, arena);
        if (overdue_applies(&f)) {
                const StepList tells = overdue_notify(&theirs, &f, arena);
                tell(event, c, f.kind == FOLLOW_UP_RESOLUTION ? without_notified_owner(tells, event) : tells, &f, arena);
        } else {
                if (follow_up_is_open(c, &f))
                        tell(event, c, ladder_tell_owner(&theirs, follow_up_rules(&f)->reminder, arena), &f, arena);
                f.next_at = WALL_NONE;
        }
        follow_up_add(event, f, arena);
}

void follow_ups_ask(const LadderScene *scene, const Case *c, Arena *arena, CaseEvent *event)
{
        const bool is_silenced = c->follow_ups.count > 0 && silence_find(scene->silences, scene->roster, c, scene->now);
        for (int pass = 0; pass < 2; pass++) /* the resolution deadline last: it yields to the other questions */
                for (size_t i = 0; i < c->follow_ups.count && !scene->holds; i++) {
                        const FollowUp *f = &c->follow_ups.items[i];
                        if (pass == (f->kind == FOLLOW_UP_RESOLUTION) && wall_is_set(f->next_at) &&
                            f->next_at.us <= scene->now.us && !(is_silenced && follow_up_can_be_silenced(f)))
                                follow_up_ask(scene, c, *f, arena, event);
                }
}

/* The date of a call or a commitment is somebody's choice, and the customer may know it. */
static FollowUp due_limit(const LadderScene *scene, const Case *c, const CaseEvent *event, FollowUp f)
{
        if (f.kind == FOLLOW_UP_RESOLUTION)
                return resolution_limit(scene, c, event->resolve_by_policy, f);
        if (f.kind == FOLLOW_UP_COMMITMENT && wall_before(scene->now, f.due_at))
                f.asked = 0;
        else if (f.kind != FOLLOW_UP_COMMITMENT && f.kind != FOLLOW_UP_CALL)
                f.due_at = wall_earlier(f.due_at, f.kind == FOLLOW_UP_REPLY ? event->window_ends_at : scene->now);
        return f;
}

/* When it would be asked about again, were it asked about now. */
static WallTime next_limit(const LadderScene *scene, const Case *c, const FollowUp *f, Arena *arena)
{
        CaseEvent trial = { 0 };
        if (f->kind == FOLLOW_UP_CALL)
                return ladder_next_at_work(scene, keeper_of(scene, c, f, arena), wall_add(wall_later(f->due_at, scene->now), CALL_TAKES));
        if (f->kind == FOLLOW_UP_OUTCOME || f->kind == FOLLOW_UP_HELP)
                return hours_add_days(party_hours(scene->owner), party_zone(scene->owner), scene->now, DAYS_UNTIL_OUTCOME);
        if (f->kind == FOLLOW_UP_COMMITMENT && wall_before(scene->now, f->due_at))
                return commitment_schedule(scene, keeper_of(scene, c, f, arena), *f).next_at;
        follow_up_ask(scene, c, *f, arena, &trial);
        return trial.follow_ups.count > 0 ? trial.follow_ups.items[0].next_at : f->next_at;
}

void follow_ups_limit(const LadderScene *scene, const Case *c, Arena *arena, CaseEvent *event)
{
        for (size_t i = 0; i < c->follow_ups.count; i++) {
                const FollowUp *old = &c->follow_ups.items[i];
                FollowUp f = due_limit(scene, c, event, *old);
                const bool repeats = f.kind == FOLLOW_UP_RESOLUTION || f.kind == FOLLOW_UP_REPLY;
                f.next_at = wall_earlier(repeats && !wall_is_set(f.next_at) ? WALL_NEVER : f.next_at,
                                         next_limit(scene, c, &f, arena));
                if (f.due_at.us != old->due_at.us || f.next_at.us != old->next_at.us)
                        follow_up_add(event, f, arena);
        }
}

/* ---- lists ------------------------------------------------------------------------------------------------------- */

void follow_ups_restore(FollowUpList from, FollowUpList to, Arena *arena, CaseEvent *event)
{
        for (size_t i = 0; i < from.count; i++)
                if (!follow_up_find(to, from.items[i].number))
                        follow_up_end(&from.items[i], arena, event);
        for (size_t i = 0; i < to.count; i++) {
                const FollowUp *now = follow_up_find(from, to.items[i].number);
                FollowUp then = to.items[i];
                then.who = now ? now->who : then.who;
                if (!now || now->due_at.us != then.due_at.us)
                        follow_up_add(event, then, arena);
        }
}
