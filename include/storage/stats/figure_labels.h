/* figure_labels.h - names the figures of stats/figures.h for pages, exports and the command line, and decides which of
 * them an installation has. All names come from FIGURE_KINDS and subset_title().
 * Owns:    nothing; texts are in the arena. Pure. */
#pragma once

#include "stats/figures.h"

/* Returns whether the figure belongs to a feature that is off. `all` is the report's total: a figure that has data from
 * the time when its feature was on stays. */
bool figure_is_off(const Config *config, const Figures *all, FigureId id);

/* Returns the label with a capital letter. Counts that ignore the period are marked "(now)". */
Text subset_label(Subset subset, const Language *language, Arena *arena);
/* These name the numerator and the denominator of a share, for the columns of an export. */
Text share_part_label(FigureId id, const Language *language, Arena *arena);
Text share_sample_label(FigureId id, const Language *language, Arena *arena);
/* Writes the JSON member "labels", which has each figure's and count's label under its key. */
void figure_labels_write(JsonWriter *w, const Language *language);

/* These write the JSON member "columns", for render/table_export.h: that of a report, and that of the Team page. */
void figure_columns_write(JsonWriter *w, const Config *config, const Figures *all, Grouping by, const Language *language);
void figure_on_time_columns_write(JsonWriter *w, const Language *language);
