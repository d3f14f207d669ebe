/* ics_text.h - prepares a calendar for libical, which has no bounds of its own: decodes and unfolds it, keeps only the
 * properties that ics.c reads, and splits it into its components. Concatenated calendars are merged.
 * Pure.    The results are in the arena and NUL-terminated. */
#pragma once

#include "base/arena.h"

/* This property replaces all others in an event that exceeds a limit. Its value describes the limits. */
#define ICS_OVERSIZED "X-CLOSEDLOOP-OVERSIZED"
#define ICS_BUSY_STATUS "X-MICROSOFT-CDO-BUSYSTATUS"
#define ICS_NOT_WHOLE "it is not a complete calendar from BEGIN:VCALENDAR to END:VCALENDAR"
#define ICS_TOO_MANY_VALUES "it has more than 500000 values or 500 time zones; export a shorter period"

/* A component directly inside VCALENDAR, from its BEGIN line to its END line. */
typedef struct IcsComponent {
        Text text;
        size_t pieces; /* The number of its lines, values and parameters. */
        bool is_zone;
} IcsComponent;

typedef struct IcsComponents {
        IcsComponent *items;
        size_t count, capacity;
} IcsComponents;

/* Stores the components in *ret and returns NULL, or returns why the calendar cannot be read. */
const char *ics_text_prepare(Text content, Arena *arena, IcsComponents *ret) MUST_CHECK;
