/* customer_appointment.h - works out what became of the customer's latest appointment, for their page.
 * Owns:    nothing. Pure. */
#pragma once

#include "outbox/customer_history.h"

typedef enum AppointmentState {
        APPOINTMENT_NONE,
        APPOINTMENT_BOOKED,
        APPOINTMENT_CANCELLED,
        APPOINTMENT_PASSED, /* Staff have recorded nothing since. */
        APPOINTMENT_NOT_REACHED,
        APPOINTMENT_CONTACTED,
        APPOINTMENT_STATE_MAX,
} AppointmentState;

const char *appointment_state_text(AppointmentState state); /* "none", "booked", ... */

typedef struct CustomerAppointment {
        AppointmentState state;
        WallTime at;
        WallTime moved_from; /* The time of the appointment that this one replaced, or unset. */
} CustomerAppointment;

/* A past appointment is left out once the case has been closed or reopened. */
CustomerAppointment customer_appointment_find(const Case *c, const CustomerHistory *h, WallTime now, Arena *scratch);
