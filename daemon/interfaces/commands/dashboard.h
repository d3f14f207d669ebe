/* dashboard.h - what the report's page shows beyond the figures: scores, ranked causes and topics, and improvements.
 * Errors:  those of the store; the request may already have failed with them. */
#pragma once

#include "commands/page_view.h"
#include "report/summary.h"

/* Writes members of an open object. */
int dashboard_write(const PageView *view, const ReportRequest *request, const Summary *summary) MUST_CHECK;
