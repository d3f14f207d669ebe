/* summary.h - the case report: the figures of a period beside those of the one before, by group, by cause and over time.
 * Errors:  those of figures_make(). */
#pragma once

#include "report/request.h"
#include "stats/figures.h"

/* Of `selection` only by[0], scope, name and field are used. */
int summary_write(const ReportRequest *request, const FigureQuery *selection) MUST_CHECK;

/* The caption of a field that reports can group by: one that a source labels, or keeps when the customer is erased.
 * Absent for all others, and for those that identify the customer. */
Text summary_field_label(const Config *config, FieldId field);

Text summary_scope_query(const FigureQuery *query, Arena *arena); /* see report_scope_query() */
