/* pilot_report.h - the results of a pilot and its baseline (stats/pilot.h) as JSON, worded for the reader. */
#pragma once

#include "stats/pilot.h"

typedef struct PilotSheet {
        Arena *arena;
        JsonWriter *w;
        const Config *config;
        Notation notation;
        Pilot pilot;
        bool has_links; /* to cases */
} PilotSheet;

void pilot_report_write(const PilotSheet *s);
void pilot_baseline_write(const PilotSheet *s);

/* The caveat beside "revenue kept"; for four weeks or more of the whole company, with the pilot's finding. */
int pilot_return_words(Store *store, const Config *config, const FigureQuery *query, const Notation *notation, Arena *arena,
                       Text *ret) MUST_CHECK;
