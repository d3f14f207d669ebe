#include "query/customer_appointment.h"

#include "case/delivery_key.h"

static const char *const appointment_state_texts[APPOINTMENT_STATE_MAX] = { "none",   "booked",      "cancelled",
                                                                            "passed", "not-reached", "contacted" };
DEFINE_TEXT(AppointmentState, appointment_state)

static bool appointment_was_announced(const CustomerHistory *h, const FollowUp *appointment)
{
        for (const Delivery *row = h->rows; row < h->rows + h->row_count; row++)
                if (row->message == MESSAGE_CUSTOMER_APPOINTMENT &&
                    delivery_follow_up_number(row) == appointment->number)
                        return customer_history_last_log_row(h, row) != NULL;
        return false;
}

/* Returns the state after an event that has replaced the appointment `before` with `after`. Either may be NULL. */
static CustomerAppointment appointment_replace(const CustomerHistory *h, const CaseEvent *e, const FollowUp *before,
                                               const FollowUp *after)
{
        /* A slip that was undone before the customer was told of it is not their concern. */
        if (before && e->kind == EVENT_UNDO && !appointment_was_announced(h, before))
                before = NULL;
        const bool was_ahead = before && wall_before(e->at, before->due_at);
        if (after) {
                const bool is_moved = was_ahead && before->due_at.us != after->due_at.us;
                return (CustomerAppointment){ APPOINTMENT_BOOKED, after->due_at,
                                              is_moved ? before->due_at : WALL_NONE };
        }
        if (!before)
                return (CustomerAppointment){ APPOINTMENT_NONE };
        if (e->kind == EVENT_CONTACT)
                return (CustomerAppointment){ APPOINTMENT_CONTACTED, before->due_at };
        return (CustomerAppointment){ was_ahead ? APPOINTMENT_CANCELLED : APPOINTMENT_PASSED, before->due_at };
}

/* Returns the state after an event that may record the appointment's result. */
static AppointmentState state_after_call(const CustomerAppointment *a, const CaseEvent *e)
{
        const bool awaits_result =
                a->state == APPOINTMENT_BOOKED || a->state == APPOINTMENT_PASSED || a->state == APPOINTMENT_NOT_REACHED;
        if (!awaits_result || wall_before(case_event_done_at(e), a->at))
                return a->state;
        if (e->kind == EVENT_CONTACT)
                return APPOINTMENT_CONTACTED;
        return e->kind == EVENT_ATTEMPT ? APPOINTMENT_NOT_REACHED : a->state;
}

static int32_t number_or_zero(const FollowUp *f)
{
        return f ? f->number : 0;
}

/* Replays the events, because many kinds end an appointment: a cancellation, a call, a closing and an undo. */
CustomerAppointment customer_appointment_find(const Case *c, const CustomerHistory *h, WallTime now, Arena *scratch)
{
        CustomerAppointment found = { APPOINTMENT_NONE };
        Case replayed = { .number = c->number };
        for (int i = h->event_count - 1; i >= 0; i--) {
                const CaseEvent *e = &h->events[i].event;
                CaseOutcome outcome;
                case_step(&replayed, e, scratch, &outcome);
                const FollowUp *before = follow_up_appointment(replayed.follow_ups, WALL_NONE);
                const FollowUp *after = follow_up_appointment(outcome.next.follow_ups, WALL_NONE);
                if (number_or_zero(before) != number_or_zero(after))
                        found = appointment_replace(h, e, before, after);
                if (!events_is_undone(h->events, i))
                        found.state = state_after_call(&found, e);
                replayed = outcome.next;
        }

        if (wall_before(now, found.at))
                return found;
        if (c->state == CASE_CLOSED || wall_before(found.at, c->submitted_at))
                return (CustomerAppointment){ APPOINTMENT_NONE };
        if (found.state == APPOINTMENT_BOOKED)
                return (CustomerAppointment){ APPOINTMENT_PASSED, found.at };
        return found;
}
