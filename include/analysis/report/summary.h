/* summary.h - builds the case report: the statistics of a period compared with the previous period, broken down by
 * group, by cause and over time.
 * Errors:  those of figures_make(). */
#pragma once

#include "report/request.h"
#include "stats/figures.h"

typedef struct Summary {
        FigureQuery query;
        FigureTable table;
        FigureGroups causes; /* The groups of cases that have a cause, costliest first. */
        const Figures *no_cause; /* The figures of the cases without a cause; NULL if there are none. */
} Summary;

/* Computes the report and writes it as members of a JSON object that the caller has opened. The period and the
 * managers come from `request`, not from `selection`. */
int summary_write(const ReportRequest *request, const FigureQuery *selection, Summary *ret) MUST_CHECK;
/* Parses the name of a grouping. The name of a field for which groupable_field_label() has a caption gives BY_FIELD. */
bool summary_grouping_parse(const Config *config, Text name, Grouping *ret);

/* Returns the caption of a field that reports can group by: one that a source labels, or keeps when the customer is
 * erased. Returns TEXT_NONE for all other fields, including those that identify the customer. */
Text groupable_field_label(const Config *config, FieldId field);

/* Returns a sentence that says for how many of the cases the cause is known, or TEXT_NONE if all or none have a
 * cause. */
Text summary_cause_coverage(const Figures *all, FigureGroups causes, const Notation *notation, Arena *arena);
Text summary_scope_query(const FigureQuery *query, Arena *arena); /* Returns report_scope_url_parameter() for the query's scope. */
/* Returns true if the first cause really is the costliest. It is not if a cause with too few cases to show its cost
 * has cost more. */
bool summary_ranks_by_cost(FigureGroups causes);
