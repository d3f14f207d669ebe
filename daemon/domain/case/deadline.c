#include "case/deadline.h"

#include "case/measure.h"

enum {
        DEADLINES_MAX = 256 /* The limit per case; further reopenings replace the last deadline. */
};

/* Returns whether the case was closed although the customer still needed a call. */
static bool is_closed_unreached(const Case *c)
{
        return text_is(c->outcome, outcome_text(OUTCOME_UNREACHABLE)) ||
               (case_is_lost(c) && !wall_is_set(c->contacted_at));
}

static bool is_closed_in_time(const Case *c, const Deadline *d)
{
        return c->state == CASE_CLOSED && !wall_is_set(d->met_at) && c->closed_at.us <= d->due_at.us;
}

Deadline deadline_from_case_fields(const Case *c)
{
        const Measure *m = &c->measure;
        Deadline d = { .asked_at = m->asked_at,
                       .due_at = m->promised_at,
                       .met_at = c->first_contact_at,
                       .rep = m->rep.data ? m->rep : c->owner,
                       .unit = m->unit,
                       .epoch = 1,
                       .lacks_time = m->lacks_time };
        if (is_closed_in_time(c, &d) && !is_closed_unreached(c))
                d.waived_at = c->closed_at;
        return d;
}

Deadline deadline_current(const Case *c)
{
        const DeadlineList *list = &c->measure.deadlines;
        return list->count > 0 ? list->items[list->count - 1] : deadline_from_case_fields(c);
}

static bool deadline_equal(const Deadline *a, const Deadline *b)
{
        const bool has_same_dates = a->asked_at.us == b->asked_at.us && a->due_at.us == b->due_at.us;
        const bool has_same_result = a->met_at.us == b->met_at.us && a->waived_at.us == b->waived_at.us &&
                                     a->worked.is_known == b->worked.is_known;
        const bool has_same_hand_over =
                a->since.us == b->since.us && a->epoch == b->epoch && a->lacks_time == b->lacks_time;
        const bool has_same_owners =
                text_equal(a->rep, b->rep) && text_equal(a->unit, b->unit) && text_equal(a->former, b->former);
        return has_same_dates && has_same_result && has_same_hand_over && has_same_owners;
}

static bool is_reopening_by_staff(const CaseEvent *event)
{
        return case_event_is_complaint(event) || (event->kind == EVENT_REOPEN && !case_event_is_nobodys(event));
}

static Deadline deadline_new(const CaseEvent *event, const Case *next)
{
        return (Deadline){ .asked_at = next->submitted_at,
                           .due_at = next->window_ends_at,
                           .rep = next->owner,
                           .unit = event->measure.unit,
                           .epoch = next->epoch,
                           .lacks_time = event->measure.lacks_time,
                           .is_self_set = event->engine >= 4 && is_reopening_by_staff(event) };
}

/* Returns whether the event starts a new deadline. If a case that was closed without a contact is reopened, by staff
 * or by the customer's "not resolved", its old deadline resumes instead: the customer has been waiting all along. */
static bool event_adds_deadline(const Case *c, const CaseEvent *event, const Case *next, const Deadline *last)
{
        if (next->state != CASE_OPEN || next->epoch == c->epoch ||
            (next->mode != MODE_LIVE && next->mode != c->measure.mode))
                return false;
        /* The contact was recorded late, and the customer has responded again since. */
        if (event->kind == EVENT_CONTACT)
                return next->submitted_at.us != last->asked_at.us;
        const bool may_resume = event->kind == EVENT_REOPEN || (event->kind == EVENT_REJECT && event->engine >= 4);
        return c->state != CASE_OPEN &&
               (!may_resume || wall_is_set(c->contacted_at) || next->submitted_at.us != c->submitted_at.us);
}

static void deadline_hand_over(Deadline *d, const CaseEvent *event, const Case *next)
{
        if (!d->lacks_time) {
                d->former = d->rep;
                d->former_unit = d->unit;
        }
        d->rep = next->owner;
        d->unit = event->measure.unit;
        d->lacks_time = event->measure.lacks_time;
        if (event->is_brief_return) /* The returning owner's earlier time with the case still counts. */
                return;
        d->epoch = next->epoch;
        /* A claim does not restart the time: the claimant was alerted with the group. */
        if (event->kind == EVENT_ASSIGN || event->kind == EVENT_REOPEN)
                d->since = event->at;
}

/* Only a closing or an amendment before the deadline waives it, and not if it overrides the customer's "not
 * resolved". */
static bool may_waive(const Deadline *d, const Case *c, const CaseEvent *event)
{
        const bool sets_outcome = c->state != CASE_CLOSED || event->kind == EVENT_AMEND;
        if (event->engine < 4 || wall_is_set(d->waived_at))
                return true;
        return sets_outcome && !event->overrides_no && case_event_done_at(event).us <= d->due_at.us;
}

/* Applies the event to the last deadline, which is not met yet: a stricter policy, a new owner, or a closing. */
static void deadline_apply_event(Deadline *d, const Case *c, const CaseEvent *event, const Case *next)
{
        d->lacks_time |= event->had_no_time;
        if (event->changes_policy && c->state == CASE_OPEN && wall_before(next->window_ends_at, d->due_at)) {
                d->due_at = next->window_ends_at;
                d->lacks_time |= event->measure.lacks_time;
        }
        if (!text_equal(c->owner, next->owner) && case_event_done_at(event).us <= d->due_at.us)
                deadline_hand_over(d, event, next);
        const bool is_waived = is_closed_in_time(next, d) && !is_closed_unreached(next) && may_waive(d, c, event);
        d->waived_at = is_waived ? next->closed_at : WALL_NONE;
        const bool is_given_up_in_time = is_closed_in_time(next, d) && is_closed_unreached(next);
        if (is_given_up_in_time && (event->engine < 4 || case_event_done_at(event).us <= d->due_at.us)) {
                d->lacks_time = true;
                d->former = d->former_unit = TEXT_NONE;
        }
}

/* Marks deadlines as met by the contact or appointment. One contact meets the deadlines of all earlier responses,
 * including a deadline that an earlier closing left unmet. */
static void deadlines_mark_met(DeadlineList list, const CaseEvent *event)
{
        const WallTime at = case_event_done_at(event);
        for (Deadline *d = list.items; d < list.items + list.count; d++) {
                const bool is_last = d == list.items + list.count - 1;
                const bool is_met = wall_is_set(d->met_at) && !(event->backdates && wall_before(at, d->met_at));
                if (is_met || wall_is_set(d->waived_at) || (d > list.items && at.us < d->asked_at.us))
                        continue;
                d->met_at = at;
                d->worked = is_last ? event->worked : (Real){ 0 };
        }
}

/* Marks the deadlines that the cancelled appointment had met as unmet again. A deadline from a reopening by staff
 * was dropped from the list when it was met, so it is added back. */
static void deadlines_revert_appointment(DeadlineList *list, const Case *c)
{
        const Deadline last = list->items[list->count - 1];
        for (Deadline *d = list->items; d < list->items + list->count; d++)
                if (d->met_at.us == c->agreed_at.us && d->met_at.us != c->first_contact_at.us) {
                        d->met_at = WALL_NONE;
                        d->worked = (Real){ 0 };
                }
        if (wall_is_set(list->items[list->count - 1].met_at) && last.asked_at.us != c->submitted_at.us &&
            list->count < DEADLINES_MAX)
                list->items[list->count++] = (Deadline){ .asked_at = c->submitted_at,
                                                         .due_at = c->window_ends_at,
                                                         .rep = c->owner,
                                                         .unit = last.unit,
                                                         .epoch = c->epoch,
                                                         .is_self_set = true };
}

size_t deadline_count(const Case *c)
{
        return MAX_OF(c->measure.deadlines.count, (size_t)1);
}

bool deadline_was_met_late(const Case *c)
{
        const Deadline d = deadline_current(c);
        return c->mode == MODE_LIVE && !c->is_drill && wall_is_set(c->contacted_at) && wall_before(d.due_at, d.met_at);
}

static Deadline deadline_by_index(const Case *c, size_t index)
{
        return c->measure.deadlines.count > 0 ? c->measure.deadlines.items[index] : deadline_from_case_fields(c);
}

static bool is_missed(const Deadline *d, WallTime now)
{
        return wall_before(d->due_at, now) && !wall_is_set(d->waived_at) && !deadline_is_met_in_time(d);
}

/* Returns the deadlines after an undo. A miss is kept unless the undone action itself caused it, as a mistaken
 * reopening does. */
static DeadlineList deadlines_after_undo(const Case *c, const CaseEvent *event, const Case *next, Arena *arena)
{
        const size_t restored = deadline_count(next);
        DeadlineList list = { arena_array(arena, Deadline, restored + deadline_count(c)), restored };
        bool keeps_miss = false;
        for (size_t i = 0; i < restored; i++)
                list.items[i] = deadline_by_index(next, i);
        for (size_t i = 0; i < deadline_count(c); i++) {
                const Deadline d = deadline_by_index(c, i);
                size_t j = 0;
                while (j < restored && list.items[j].asked_at.us != d.asked_at.us)
                        j++;
                const bool is_lost = j == restored || !is_missed(&list.items[j], event->at);
                if (is_lost && is_missed(&d, event->at) && !wall_before(d.due_at, event->undone_at)) {
                        list.items[j < restored ? j : list.count++] = d;
                        keeps_miss = true;
                }
        }
        return keeps_miss ? list : next->measure.deadlines;
}

DeadlineList deadlines_step(const Case *c, const CaseEvent *event, const Case *next, Arena *arena)
{
        if (event->kind == EVENT_UNDO)
                return event->engine >= 4 && wall_is_set(c->measure.promised_at)
                               ? deadlines_after_undo(c, event, next, arena)
                               : next->measure.deadlines;
        if (event->engine < 3 || c->state == CASE_NEW || next->mode == MODE_UNIT ||
            !wall_is_set(next->measure.asked_at))
                return c->measure.deadlines;

        const DeadlineList before = measure_begins(c, event) ? (DeadlineList){ 0 } : c->measure.deadlines;
        DeadlineList list = { arena_array(arena, Deadline, before.count + 2), MAX_OF(before.count, (size_t)1) };
        Deadline *last = &list.items[list.count - 1];
        if (before.count > 0)
                memcpy(list.items, before.items, before.count * sizeof(Deadline));
        else
                *last = measure_begins(c, event) ? deadline_new(event, next) : deadline_from_case_fields(c);
        if (measure_begins(c, event))
                return list;

        if (wall_is_set(c->agreed_at) && !wall_is_set(next->agreed_at) && next->epoch == c->epoch) {
                deadlines_revert_appointment(&list, c);
                last = &list.items[list.count - 1];
        }
        const bool adds = event_adds_deadline(c, event, next, last);
        if (!wall_is_set(last->met_at) && (!adds || c->state == CASE_OPEN))
                deadline_apply_event(last, c, event, next);
        if (event->backdates ||
            (c->state == CASE_OPEN && (event->kind == EVENT_CONTACT || event->kind == EVENT_APPOINTMENT)))
                deadlines_mark_met(list, event);
        if (list.count > 1 && last->is_self_set && deadline_is_met_in_time(last) && wall_is_set(last[-1].met_at))
                list.count--;
        if (adds) {
                list.count += list.count < DEADLINES_MAX;
                list.items[list.count - 1] = deadline_new(event, next);
        }
        const Deadline implied = deadline_from_case_fields(next);
        return list.count == 1 && deadline_equal(list.items, &implied) ? (DeadlineList){ 0 } : list;
}
