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

IntervalList shift_cut_into_days(IntervalList times, const Zone *zone, WallTime now, Arena *arena)
{
        Interval *days = arena_array(arena, Interval, SHIFT_INTERVALS_MAX);
        size_t count = 0;
        for (size_t i = 0; i < times.count; i++) {
                Interval rest = times.items[i];
                while (wall_before(rest.from, rest.until) && count < SHIFT_INTERVALS_MAX) {
                        const int64_t next_day = zone_day(zone, rest.from) + 1;
                        const bool goes_on = wall_before(zone_day_minute(zone, next_day, 12 * 60), rest.until);
                        const WallTime end = goes_on ? zone_day_begins(zone, next_day) : rest.until;
                        if (wall_before(now, end))
                                days[count++] = (Interval){ rest.from, end };
                        rest.from = end;
                }
        }
        return (IntervalList){ days, count };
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
