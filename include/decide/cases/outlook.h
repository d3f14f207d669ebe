/* outlook.h - a case with its upcoming notifications. */
#pragma once

#include "cases/forecast.h"

/* A case, with the state of its owner's alert and a forecast of its notifications. The strings are in the caller's
 * arena. */
typedef struct CaseOutlook {
        Case c; /* Its told_at is set as soon as the owner's alert was accepted, even if the stored case lacks it. */
        AlertState alert;
        /* The notifications that will be sent if nobody acts. */
        StepList said;
        const Silence *silence; /* the silence that holds the case back, or NULL; valid until the session is used again */
        WallTime hands_over_at; /* see forecast_hand_over() */
} CaseOutlook;
