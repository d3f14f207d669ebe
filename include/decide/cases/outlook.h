/* outlook.h - a case with its upcoming notifications. */
#pragma once

#include "cases/forecast.h"

/* A case as it stands, with what the ladder knows only when it looks at it: whether the owner has been told, and what it
 * will say next if nobody does anything. -ENOENT. Texts in the arena. */
typedef struct CaseOutlook {
        Case c; /* told_at: as soon as the owner's alert was accepted */
        AlertState alert;
        StepList said;
        const Silence *silence; /* that holds it back, until the session is used again; NULL: none */
        WallTime hands_over_at; /* see forecast_hand_over() */
} CaseOutlook;
