/* volume.h - how many of an export's dissatisfied responses arrive in a week. Pure. */
#pragma once

#include "setup/assessment.h"

typedef struct Volume {
        double weeks;        /* that the file covers; NAN without dates, or if it is less than one */
        double weekly_share; /* of the file's dissatisfied responses, at the current rate; NAN like weeks */
        int recent_weeks;    /* that show the current rate, as it clearly differs; 0: the average does */
        int64_t stragglers;  /* responses after the survey ended, which the current rate leaves out */
        int64_t last_day;    /* before them */
        double paused_weeks; /* between rounds, and not among the weeks; 0 if they make little difference */
} Volume;

Volume volume_of(const GroupList *days);
