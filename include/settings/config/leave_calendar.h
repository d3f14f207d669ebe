/* leave_calendar.h - turns a leave calendar, from a file or a feed, into absences.
 * Owns:    nothing; results live in the arena.
 * Called:  from any thread. */
#pragma once

#include "config/config.h"

typedef struct LeaveCalendar {
        AbsenceList absences;
        size_t strangers;     /* events that match nobody in the roster */
        const Text *warnings; /* about events that were skipped; they never quote a title */
        size_t warning_count;
} LeaveCalendar;

/* Returns NULL, or why the calendar as a whole cannot be read; *ret is then empty. */
const char *leave_calendar_read(const Config *config, Text origin, Text content, WallTime now, Arena *arena,
                                LeaveCalendar *ret) MUST_CHECK;

/* Absences that ended before this time are of no interest. */
WallTime leave_horizon(const Config *config, WallTime now);
