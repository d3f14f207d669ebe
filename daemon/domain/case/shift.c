#include "case/shift.h"

DutyShift case_shift(const Case *c, const Roster *roster, WallTime now)
{
        if (c->shift.count == 0)
                return (DutyShift){ 0 };
        return (DutyShift){ roster_party(roster, c->owner, now), c->shift };
}

bool shift_is_held_by(const DutyShift *shift, Party party)
{
        if (shift->times.count == 0 || !party_is_somebody(shift->holder))
                return false;
        if (party.group)
                return party.group == shift->holder.group;
        return party_includes(shift->holder, party.person->id);
}

Hours shift_hours(const DutyShift *shift, Party party)
{
        Hours hours = *party_hours(party);
        if (shift_is_held_by(shift, party))
                hours.extra = shift->times;
        return hours;
}

WallTime case_shift_after_absence(const Case *c, AbsenceList absences, WallTime at)
{
        const Absence *absence = c->shift.count > 0 ? absence_until_return(absences, c->owner, at) : NULL;
        if (!absence)
                return WALL_NEVER;
        const WallTime ends_at =
                absence_ends(absences, c->owner, wall_earlier(at, (WallTime){ absence->until.us - 1 }));
        for (size_t i = 0; i < c->shift.count; i++)
                if (wall_before(ends_at, c->shift.items[i].until))
                        return wall_later(ends_at, c->shift.items[i].from);
        return WALL_NEVER;
}
