#include "case/call_progress.h"

/* An appointment that was agreed before the customer's latest complaint does not replace the call for it. */
static const FollowUp *appointment_for_call(const Case *c)
{
        const FollowUp *appointment = follow_up_appointment(c->follow_ups, WALL_NONE);
        if (!appointment || !wall_is_set(c->agreed_at))
                return NULL;
        return wall_before(case_call_by(c), appointment->due_at) ? NULL : appointment;
}

static bool appointment_is_cancelled(const Case *c)
{
        return c->appointments > 0 && !wall_is_set(c->agreed_at);
}

CallProgress call_progress(const Case *c, WallTime now)
{
        if (c->state != CASE_OPEN || c->mode == MODE_UNIT)
                return (CallProgress){ CALL_STAGE_MAX };
        const FollowUp *appointment = appointment_for_call(c);
        const bool is_agreed = wall_is_set(c->agreed_at);
        const bool has_other_appointment = !appointment && follow_up_appointment(c->follow_ups, now);
        CallProgress progress = { .stage = c->attempts > 0 ? CALL_NOT_REACHED : CALL_NOT_TRIED };
        if (has_other_appointment)
                return progress;

        progress.is_deadline_met = is_agreed && !wall_before(c->window_ends_at, c->agreed_at);
        if (appointment) {
                progress.appointment_at = appointment->due_at;
                /* An attempt from an hour before the appointment on is its result. */
                const bool has_result = wall_before(wall_sub(appointment->due_at, SPAN_HOUR), c->last_attempt_at);
                if (wall_before(now, appointment->due_at))
                        progress.stage = CALL_APPOINTMENT_AHEAD;
                else if (!has_result)
                        progress.stage = CALL_APPOINTMENT_UNRECORDED;
        } else if (appointment_is_cancelled(c)) {
                progress.stage = CALL_APPOINTMENT_CANCELLED;
        } else if (is_agreed && !wall_before(c->agreed_at, c->last_attempt_at)) {
                progress.stage = CALL_APPOINTMENT_UNRECORDED; /* A hand-over or a plan has removed its follow-up. */
        }
        return progress;
}

WallTime call_retry_starts_at(const Case *c)
{
        const bool waits = wall_is_set(c->apart_until) && !wall_before(c->last_attempt_at, c->submitted_at);
        if (!waits)
                return WALL_NONE;
        return wall_is_set(c->retry_at) ? c->retry_at : wall_later(c->apart_until, c->paused_until);
}

WallTime call_due_at(const Case *c)
{
        return wall_is_set(c->agreed_at) ? case_call_by(c) : c->window_ends_at;
}

bool call_would_miss_deadline(const Case *c, WallTime now, WallTime at)
{
        const bool is_pending = c->state == CASE_OPEN && !call_progress(c, now).is_deadline_met;
        return is_pending && wall_before(now, c->window_ends_at) && wall_before(c->window_ends_at, at);
}
