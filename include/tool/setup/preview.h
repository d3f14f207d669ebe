/* preview.h - what a configuration would do with a sample, for the administrator who is about to write it.
 * Owns:    nothing; everything is in the sample's arena. */
#pragma once

#include "config/config.h"
#include "setup/source_plan.h"

typedef struct Preview {
        size_t ignored, judged, flagged, repeated, undated;
        size_t anonymous, too_old, alerted; /* of the flagged */
        LeafList unused;                    /* fields with values that the source does not read */
        Buffer text;                        /* the mapping with an example, and these counts */
        Buffer warnings;                    /* one in each line */
} Preview;

Preview preview_make(const Config *config, const SourcePlan *plan, const ResponseSample *s, Text rule, WallTime now);
