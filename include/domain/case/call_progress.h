/* call_progress.h - says how far staff have got with the first contact of an open case, for messages and pages.
 *
 * A case has one response deadline, `window_ends_at`. After an appointment or its cancellation, escalation waits until
 * case_call_by(). That is a waiting time, which nobody was promised, so it is never shown as a deadline.
 * Owns:    nothing. Pure. */
#pragma once

#include "case/case.h"

typedef enum CallStage {
        CALL_NOT_TRIED,
        CALL_NOT_REACHED,
        CALL_APPOINTMENT_AHEAD,
        CALL_APPOINTMENT_UNRECORDED, /* its time has passed, and nobody has recorded a result */
        CALL_APPOINTMENT_CANCELLED,
        CALL_STAGE_MAX, /* no call is awaited */
} CallStage;

typedef struct CallProgress {
        CallStage stage;
        WallTime appointment_at; /* unset if there is no appointment, or the case no longer has its time */
        bool is_deadline_met;    /* by an appointment that was agreed in time */
} CallProgress;

CallProgress call_progress(const Case *c, WallTime now);

/* Returns when the next attempt is due, or WALL_NONE if there is no wait. After the last attempt that pauses escalation,
 * the next is due when it would count towards "unreachable". A more severe response ends the wait, and so does a
 * corrected phone number, which unsets apart_until. */
WallTime call_retry_starts_at(const Case *c);

/* Returns when an open case's call is due: at the deadline, or when the wait for an appointment's result ends. */
WallTime call_due_at(const Case *c);

/* Returns whether a call at that time would miss a deadline that can still be met. */
bool call_would_miss_deadline(const Case *c, WallTime now, WallTime at);
