/* shift.h - hours of duty that count as working time for one case alone.
 *
 * When a case goes to somebody who is on duty, the event stores their shift. A later rota therefore changes nothing
 * about the case, and the person's other cases still wait for their usual hours. Pure. */
#pragma once

#include "case/case.h"
#include "roster/absence.h"

/* All zeros: there is none. */
typedef struct DutyShift {
        Party holder; /* A group's shift is also that of its members. */
        IntervalList times;
} DutyShift;

DutyShift case_shift(const Case *c, const Roster *roster, WallTime now);
bool shift_is_held_by(const DutyShift *shift, Party party);
/* Returns the party's working hours, with the shift if it is theirs. */
Hours shift_hours(const DutyShift *shift, Party party);

/* Returns the times as a case stores them: without what is over, and at most SHIFT_INTERVALS_MAX days of them.
 * A working day is one on which an interval begins, so a long interval is cut at the start of each further day whose
 * noon it includes. */
IntervalList shift_cut_into_days(IntervalList times, const Zone *zone, WallTime now, Arena *arena);

/* If the owner is absent or not yet back at `at`, returns their first moment in the case's shift after that absence.
 * Otherwise, or if there is none, returns WALL_NEVER. Somebody who takes Friday off is back for Saturday's duty. */
WallTime case_shift_after_absence(const Case *c, AbsenceList absences, WallTime at);
