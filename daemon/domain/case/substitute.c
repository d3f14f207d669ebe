#include "case/substitute.h"

#include "case/shift.h"

static CoverWhy absence_or_departure(const Staff *staff, Party party, Covering covering)
{
        if (!party_is_somebody(party))
                return COVER_NONE;
        if (!roster_has(staff->roster, party_id(party), staff->now))
                return COVER_LEFT;
        if (covering == COVERING_CURRENT_WORK && party.person)
                return absence_until_return(staff->absences, party.person->id, staff->now) ? COVER_AWAY : COVER_NONE;
        const bool is_away = covering == COVERING_NEW_WORK ? !staff_is_free(staff, party) : staff_is_away(staff, party);
        return is_away ? COVER_AWAY : COVER_NONE;
}

Substitute substitute_find(const Staff *staff, Party party, Covering covering, Text excluded, Arena *arena)
{
        const CoverWhy why = absence_or_departure(staff, party, covering);
        if (why != COVER_NONE) {
                const StandIn found = staff_stand_in(staff, party, excluded, arena);
                return (Substitute){ why, found.party, found.is_delegate, found.trail };
        }

        const Person *delegate = covering == COVERING_REQUESTS ? staff_day_off_delegate(staff, party.person) : NULL;
        if (!delegate || text_equal(delegate->id, excluded))
                return (Substitute){ COVER_NONE };
        return (Substitute){ COVER_DAY_OFF, { .person = delegate }, .is_delegate = true };
}

bool case_waits_for_absent_owner(const Case *c, AbsenceList absences, WallTime at)
{
        if (c->state == CASE_OPEN && absence_at(absences, c->owner, at) &&
            wall_before(case_shift_after_absence(c, absences, at), case_call_by(c)))
                return true;

        const FollowUp *appointment = c->state == CASE_OPEN ? follow_up_appointment(c->follow_ups, at) : NULL;
        if (!appointment || !absence_at(absences, c->owner, at))
                return false;

        /* If the customer has complained again since it was booked, a call is due first. */
        if (wall_before(c->paused_until, appointment->due_at))
                return false;
        return !wall_before(appointment->due_at, absence_ends(absences, c->owner, at));
}
