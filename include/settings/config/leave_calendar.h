/* leave_calendar.h - turns a leave calendar, from a file or a feed, into absences.
 * Owns:    nothing; results live in the arena.
 * Called:  from any thread. */
#pragma once

#include "config/config.h"

enum {
        /* What the service allocates for an absence: each database session has its own list, which grows by doubling. */
        ABSENCE_SERVICE_BYTES = 12 * sizeof(Absence)
};

typedef struct LeaveCalendar {
        AbsenceList absences;
        size_t strangers;     /* The number of events that match nobody in the roster. */
        const Text *warnings; /* Warnings about skipped events. They never quote an event's title. */
        size_t warning_count;
} LeaveCalendar;

/* Returns NULL on success. Otherwise returns why the whole calendar cannot be read, and *ret is empty. */
const char *leave_calendar_read(const Config *config, Text origin, Text content, WallTime now, Arena *arena,
                                LeaveCalendar *ret) MUST_CHECK;

/* The same for a feed, inside a memory bound of its own. It is refused if it leaves too little memory to store its
 * absences in place of the `stored_count` earlier ones. */
const char *leave_feed_read(const Config *config, Text origin, Text content, size_t stored_count, WallTime now,
                            Arena *arena, LeaveCalendar *ret) MUST_CHECK;

/* Returns the cut-off time for reading absences: those that ended before it are ignored. */
WallTime leave_horizon(const Config *config, WallTime now);
