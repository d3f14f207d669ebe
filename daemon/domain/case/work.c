#include "case/work.h"

#include "case/call_progress.h"
#include "case/shift.h"

/* ---- What is it? ------------------------------------------------------------------------------------------------- */

static WorkKind own_work_kind(const Case *c)
{
        if (c->state == CASE_OPEN)
                return c->mode == MODE_UNIT ? WORK_REVIEW : WORK_CALL;
        return wall_is_set(c->resolve_by) ? WORK_RESOLUTION : WORK_RESULT;
}

WorkKind work_kind_of(const Case *c, const FollowUp *f)
{
        if (!f)
                return own_work_kind(c);
        const WorkKind kind = follow_up_kind(f);
        return kind == WORK_RESULT && c->state == CASE_CLOSED ? WORK_QUESTIONED_RESULT : kind;
}

bool follow_up_is_open(const Case *c, const FollowUp *f)
{
        return f->kind != FOLLOW_UP_CALL || wall_before(c->last_attempt_at, f->due_at);
}

/* ---- When is it due? --------------------------------------------------------------------------------------------- */

static WallTime work_starts_at(const Case *c, const Work *work)
{
        if (work->follow_up && work_is_timed_call(work))
                return work->follow_up->due_at;
        if (!work_rules(work->kind)->is_owners)
                return WALL_NONE;
        if (c->state == CASE_OPEN)
                return wall_later(call_retry_starts_at(c), work->is_silenced ? c->silenced_until : WALL_NONE);

        /* The outcome is not known before the last commitment is due. */
        const FollowUp *last = follow_up_last(c->follow_ups, FOLLOW_UP_COMMITMENT);
        return last ? last->due_at : WALL_NONE;
}

static WallTime work_due_at(const Case *c, const Work *work)
{
        if (!work_rules(work->kind)->has_due_time)
                return WALL_NONE;
        if (work->kind == WORK_CALL)
                return call_due_at(c);
        return work->follow_up ? work->follow_up->due_at : c->resolve_by;
}

/* Work is overdue from the instant at which it is due, because that is when the escalation steps fire. */
static bool work_is_overdue(const Case *c, const Work *work, WallTime now)
{
        if (work->kind == WORK_CALL) /* It may wait for an appointment, and only a live case has a deadline. */
                return case_is_overdue(c, (WallTime){ now.us + 1 });
        return work_rules(work->kind)->can_be_overdue && !wall_before(now, work->due_at);
}

/* ---- Whose is it? ------------------------------------------------------------------------------------------------ */

static Party work_assignee(const Case *c, const Work *work, const Staff *staff)
{
        const bool is_owners = !work->follow_up || work_rules(work->kind)->is_owners;
        const Text id = is_owners ? c->owner : work->follow_up->who;
        const Party named = roster_owner(staff->roster, id, staff->now);
        return party_is_somebody(named) ? named : staff->catch_all;
}

/* The owner's shift counts as working time, so it can bring their return forward. */
static WallTime work_back_at(const Case *c, const Work *work, const Staff *staff)
{
        const Text assignee = party_id(work->assignee);
        const WallTime back_at = absence_back_at(staff->absences, assignee, staff->now);
        if (!text_equal(assignee, c->owner))
                return back_at;
        return wall_earlier(back_at, wall_later(staff->now, case_shift_after_absence(c, staff->absences, staff->now)));
}

bool work_waits_for_assignee(const Work *work, const Staff *staff)
{
        const AbsenceRule rule = work_rules(work->kind)->if_away;
        if (rule == ABSENCE_RULE_WAIT)
                return true;

        const Text assignee = party_id(work->assignee);
        const WallTime back_at = work->back_at;
        const bool is_due_after_return = !wall_before(work->due_at, back_at);
        if (rule == ABSENCE_RULE_COVER_IF_DUE)
                return is_due_after_return;
        if (rule == ABSENCE_RULE_COVER) { /* Between the end of an absence and the return, only what cannot wait. */
                const bool has_ended =
                        wall_before(staff->now, back_at) && !absence_at(staff->absences, assignee, staff->now);
                return has_ended && is_due_after_return;
        }

        /* One absence must include both the call's time and the present. */
        const WallTime first = wall_earlier(work->due_at, staff->now), last = wall_later(work->due_at, staff->now);
        return !wall_before(last, absence_ends(staff->absences, assignee, first));
}

static Substitute work_substitute(const Case *c, const Work *work, const Staff *staff, Arena *arena)
{
        const WorkRules *rules = work_rules(work->kind);
        if (work_waits_for_assignee(work, staff))
                return (Substitute){ COVER_NONE };
        const bool is_owners = text_equal(party_id(work->assignee), c->owner);
        if (is_owners && !wall_before(staff->now, case_shift_after_absence(c, staff->absences, staff->now)))
                return (Substitute){ COVER_NONE };

        const Covering covering = rules->is_covered_on_day_off ? COVERING_REQUESTS : COVERING_CURRENT_WORK;
        return substitute_find(staff, work->assignee, covering, rules->excludes_owner ? c->owner : TEXT_NONE, arena);
}

/* ---- The list ---------------------------------------------------------------------------------------------------- */

Work work_of(const Case *c, const FollowUp *f, const Staff *staff, Arena *arena)
{
        Work work = { .kind = work_kind_of(c, f), .follow_up = f };
        work.is_silenced = c->silence != 0 && work_rules(work.kind)->can_be_silenced;
        work.starts_at = work_starts_at(c, &work);
        work.due_at = work_due_at(c, &work);
        work.is_overdue = work_is_overdue(c, &work, staff->now);

        work.assignee = work_assignee(c, &work, staff);
        work.back_at = work_back_at(c, &work, staff);
        work.acting = work.assignee;
        const Substitute substitute = work_substitute(c, &work, staff, arena);
        if (party_is_somebody(substitute.party)) {
                work.acting = substitute.party;
                work.cover = substitute.why;
        }
        return work;
}

/* Returns the follow-up that holds the reminders of the case's own item, or NULL. */
static const FollowUp *own_follow_up(const Case *c)
{
        const WorkKind kind = own_work_kind(c);
        for (size_t i = 0; i < c->follow_ups.count; i++)
                if (work_kind_of(c, &c->follow_ups.items[i]) == kind)
                        return &c->follow_ups.items[i];
        return NULL;
}

/* Returns whether a planned call or an appointment says when the case's own item is done. Somebody else's does so only
 * if it is the appointment that the escalation waits for. */
static bool call_schedules_own_work(const Case *c, const Work *call, const Work *own)
{
        const bool is_open_cases_appointment = c->state == CASE_OPEN && call->kind == WORK_APPOINTMENT;
        if (is_open_cases_appointment && wall_before(case_call_by(c), call->due_at))
                return false; /* The customer has complained again since it was agreed, so a call is due first. */
        if (is_open_cases_appointment && wall_is_set(c->agreed_at))
                return true;
        if (own->cover != COVER_NONE && call->cover == COVER_NONE)
                return false; /* The substitute cannot wait for it. */
        const Text caller = party_id(call->assignee);
        return text_equal(caller, party_id(own->assignee)) || party_includes(own->assignee, caller);
}

WorkList case_work(const Case *c, const Staff *staff, Arena *arena)
{
        WorkList list = { arena_array(arena, Work, c->follow_ups.count + 1), 0 };
        Work *own = NULL;
        if (c->state == CASE_OPEN || c->state == CASE_CONTACTED) {
                own = &list.items[list.count++];
                *own = work_of(c, own_follow_up(c), staff, arena);
        }

        for (size_t i = 0; i < c->follow_ups.count; i++) {
                const FollowUp *f = &c->follow_ups.items[i];
                if (work_rules(work_kind_of(c, f))->is_owners || !follow_up_is_open(c, f))
                        continue;
                Work *work = &list.items[list.count++];
                *work = work_of(c, f, staff, arena);
                if (own && work_is_timed_call(work))
                        own->is_scheduled |= call_schedules_own_work(c, work, own);
        }
        return list;
}

const Work *work_find(WorkList list, WorkKind kind)
{
        for (const Work *work = list.items; work < list.items + list.count; work++)
                if (work->kind == kind)
                        return work;
        return NULL;
}

bool work_list_involves(WorkList list, Text person)
{
        for (size_t i = 0; i < list.count; i++)
                if (work_belongs_to(&list.items[i], person))
                        return true;
        return false;
}
