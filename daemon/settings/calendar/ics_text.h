/* ics_text.h - prepares a calendar for libical, which has no bounds of its own: decodes and unfolds it, keeps only the
 * properties that ics.c reads, and merges concatenated calendars.
 * Pure.    The result is in the arena and NUL-terminated. */
#pragma once

#include "base/arena.h"

/* This property replaces all others in an event that exceeds a limit. Its value describes the limits. */
#define ICS_OVERSIZED "X-CLOSEDLOOP-OVERSIZED"
#define ICS_BUSY_STATUS "X-MICROSOFT-CDO-BUSYSTATUS"
#define ICS_NOT_WHOLE "it is not one whole calendar, from BEGIN:VCALENDAR to END:VCALENDAR"

/* Stores the prepared text in *ret and returns NULL, or returns why the calendar cannot be read. */
const char *ics_text_prepare(Text content, Arena *arena, Text *ret) MUST_CHECK;
