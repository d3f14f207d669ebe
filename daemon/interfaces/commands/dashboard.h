/* dashboard.h - writes the data that the report page shows in addition to its metrics: scores, the top causes and
 * topics, and improvements.
 * Errors:  negative errno from the store; the request may already have been failed with that error. */
#pragma once

#include "commands/page_view.h"
#include "report/summary.h"

/* Adds the dashboard's members to the open JSON object. */
int dashboard_write(const PageView *view, const ReportRequest *request, const Summary *summary) MUST_CHECK;
