/* substitute.h - says who acts for a person at a given time: during an absence, on a day off, or after they have left.
 * Hand-overs, recipients, access rights, pages and replies all ask substitute_find(). roster/absence.h describes the
 * chain of candidates.
 * Owns:    nothing; the functions are pure. */
#pragma once

#include "case/case.h"
#include "roster/absence.h"

/* What the substitute is wanted for. An absence and a departure need cover for all of these. */
typedef enum Covering {
        /* Work that the person already has. An absence counts until they are at work again. Otherwise the work waits over a day off. */
        COVERING_CURRENT_WORK,
        /* New work. An absence counts from the end of the last working day before it. Whether a day off counts depends
         * on the deadline: see ladder_day_off_owner(). */
        COVERING_NEW_WORK,
        /* Escalations and requests for help, and the access that they need. These are also covered on a day off. */
        COVERING_REQUESTS,
} Covering;

typedef struct Substitute {
        CoverWhy why;     /* COVER_AWAY, COVER_DAY_OFF or COVER_LEFT; COVER_NONE if no substitute is needed */
        Party party;      /* nobody if no substitute is needed, or none is available */
        bool is_delegate; /* They were found among the delegates, and not as the manager, director or catch-all. */
        Text trail;       /* For an absence or a departure: how they were found, for administrators. */
} Substitute;

/* Returns who acts for the person or group at staff->now. `excluded` is never chosen, and may be absent. */
Substitute substitute_find(const Staff *staff, Party party, Covering covering, Text excluded, Arena *arena);

/* Returns whether an open case needs no substitute for its owner, who is away at `at`: its escalation waits for an
 * appointment that follows their return. */
bool case_waits_for_absent_owner(const Case *c, AbsenceList absences, WallTime at);
