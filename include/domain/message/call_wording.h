/* call_wording.h - words the progress of an open case's first contact, for messages and pages alike.
 * Owns:    nothing. Pure; the texts are in the arena. */
#pragma once

#include "case/call_progress.h"
#include "message/wording.h"

/* Returns what became of the appointment, as a sentence without a full stop. It is absent if the case had no
 * appointment, or if that is still ahead. */
Text call_wording_appointment(const Case *c, const Reader *reader, WallTime now, Arena *arena);

/* Returns the progress for a line in a list: "not tried", "not reached: voicemail at 10:05", or what became of the
 * appointment. It is absent if no call is awaited, or if an appointment is ahead. */
Text call_wording_line(const Facts *entry, Arena *arena);
