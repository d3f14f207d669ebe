/* retention.h - how long what is known of a customer is kept. Plain values.
 * Units:   months are the calendar's, in UTC: one before 31 March is the last of February. */
#pragma once

#include "base/instant.h"

/* All zeros: for ever. */
typedef struct Period {
        int32_t months, days;
} Period;

/* "90 days", "13 months", "2 years" or "for ever"; from one day to a hundred years. */
bool period_parse(Text text, Period *ret);
int32_t period_days(Period period); /* about; for ever: INT32_MAX */
/* What is from before this is older than the period. WALL_NONE: nothing is. */
WallTime period_start(Period period, WallTime now);

/* How much is taken; each includes the one before. */
typedef enum Erasure {
        ERASURE_NONE,
        ERASURE_COMMENTS, /* what the customer wrote, and what was noted about them */
        ERASURE_PERSON,   /* who they are */
        ERASURE_MAX,
} Erasure;

typedef struct Retention {
        Period comments, people;
} Retention;

/* From what is older than this, so much is taken. WALL_NONE: from nothing. */
WallTime retention_start(const Retention *retention, Erasure erasure, WallTime now);
