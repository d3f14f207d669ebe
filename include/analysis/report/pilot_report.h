/* pilot_report.h - writes the results of a pilot and its baseline (stats/pilot.h) as JSON, in the reader's language. */
#pragma once

#include "stats/pilot.h"

typedef struct PilotSheet {
        Arena *arena;
        JsonWriter *w;
        const Config *config;
        Notation notation;
        Pilot pilot;
        bool has_links; /* The report may link to case lists. */
} PilotSheet;

void pilot_report_write(const PilotSheet *s);
void pilot_baseline_write(const PilotSheet *s);

/* Sets *ret to the caveat that is shown beside "revenue kept". For a company-wide report of four weeks or more, it
 * includes the pilot's net result, if there is one. */
int pilot_return_words(Store *store, const Config *config, const FigureQuery *query, const Notation *notation, Arena *arena,
                       Text *ret) MUST_CHECK;
