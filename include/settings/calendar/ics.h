/* ics.h - the events of a calendar, each time that one takes place, as libical reads them.
 * Owns:    nothing; events live in the arena.
 * Errors:  words for whoever keeps the calendar. One that was cut off or exceeds a limit is refused as a whole. An
 *          event that cannot be read is skipped with a warning, which callers must show.
 * Called:  by any thread; reads the files of the zones that are named. It may run inside a memory bound.
 * Source:  RFC 5545: VEVENT with DTSTART, DTEND or DURATION, RRULE, RDATE, EXDATE, RECURRENCE-ID, SEQUENCE and STATUS. */
#pragma once

#include "base/arena.h"
#include "values/calendar.h"

enum { ICS_BYTES_MAX = 8 << 20 };

typedef struct IcsTime {
        int64_t us;    /* since 1970 */
        bool is_local; /* a date, or a time without a zone: by the clock of whoever it is about */
} IcsTime;
WallTime ics_instant(IcsTime t, const Zone *zone);

typedef struct IcsEvent {
        IcsTime from, until;
        Text summary, category;
        Text organizer, attendee; /* mail addresses; the latter only if there is just one */
        Text attendee_name;
        bool is_working_elsewhere; /* Outlook's "show as" */
} IcsEvent;

typedef struct IcsEvents {
        IcsEvent *items;
        size_t count, capacity;
        Text *warnings;
        size_t warning_count;
} IcsEvents;

/* Those between two instants, give or take a day; in no order. NULL, or what is wrong. */
const char *ics_read(Text content, WallTime from, WallTime until, Arena *arena, IcsEvents *ret) MUST_CHECK;
/* Returns whether the calendar is UTF-8 once it is unfolded. Some programs fold a line inside a character. */
bool ics_is_utf8(Text content);
/* Returns whether a result of ics_read() says that the calendar exceeds a limit on its size. */
bool ics_fault_is_size(const char *fault);
