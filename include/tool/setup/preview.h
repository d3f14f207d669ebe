/* preview.h - shows what a configuration would do with a sample, for the administrator who is about to write it.
 * Owns:    nothing; everything is in the sample's arena. */
#pragma once

#include "config/config.h"
#include "setup/lookup_preview.h"
#include "setup/source_plan.h"

typedef struct Preview {
        size_t ignored, judged, flagged, repeated, undated;
        size_t anonymous, too_old, alerted; /* The flagged responses that are not repeats, by outcome. */
        LeafList unused;                    /* fields with values that the source does not read */
        LookupPreview *lookups; /* One for each lookup of the configuration. */
        Buffer text;                        /* The printable preview: the mapping with example values, and the counts. */
        Buffer warnings;                    /* The warnings, one per line. */
} Preview;

Preview preview_make(const Config *config, const SourcePlan *plan, const ResponseSample *s, Text rule, WallTime now);
