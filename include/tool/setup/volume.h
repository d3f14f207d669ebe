/* volume.h - estimates how many of an export's dissatisfied responses arrive in a week. Pure. */
#pragma once

#include "setup/assessment.h"

typedef struct Volume {
        double weeks;        /* The weeks that the file covers; NAN without dates, or if it covers less than a week. */
        /* The fraction of the file's dissatisfied responses that arrives in a week at the current rate; NAN if
         * `weeks` is. */
        double weekly_share;
        /* The number of final weeks on which the current rate is based, because they clearly differ from the
         * average; 0 if the average is used. */
        int recent_weeks;
        int64_t stragglers;  /* responses after the survey ended, which the current rate leaves out */
        int64_t last_day;    /* The last day before the stragglers. */
        double paused_weeks; /* The weeks between survey rounds, which `weeks` excludes; 0 if they make little difference. */
} Volume;

Volume weekly_volume_estimate(const GroupList *days);
