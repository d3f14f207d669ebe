/* request.h - the parameters that all reports share (reader, period and JSON output), and helpers that write their
 * common members. */
#pragma once

#include "config/config.h"
#include "report/period.h"
#include "report/reach.h"
#include "stats/quantity.h"
#include "store/connection.h"

typedef struct ReportRequest {
        Store *store;
        const Config *config;
        Arena *arena;
        JsonWriter *json;
        WallTime now;
        const Person *reader; /* The person who reads the report; NULL for an administrator. */
        Leaders under;        /* Limits the report to the teams of these managers; if empty, there is no limit. */
        const Zone *zone;
        Notation notation;
        Text period_name; /* The period's name, such as "month"; absent if it was given by dates. */
        ReportPeriod period;
        bool has_chosen_days; /* The reader chose the period on a page; it does not come from a digest's link. */
        bool is_shown;        /* The report is rendered as a page, which has room for fewer rows than CSV or JSON. */
        Reach reach;
} ReportRequest;

/* Writes the JSON members that all reports share: time, period, reader, language, and the URL query that keeps the
 * period in links. */
void report_head_write(const ReportRequest *request);
Text report_day_text(Arena *arena, int64_t day);                 /* Formats a day as "2026-11-20". Returns TEXT_NONE if day <= 0. */
/* Returns a URL parameter that limits a report to one group, such as "&only=unit%3DSouth", or TEXT_NONE if name is
 * absent. */
Text report_scope_url_parameter(Text grouping, Text name, Arena *arena);
/* Writes the JSON members for links to the case list. "list" has the URL filters for period and scope, and
 * "list_scope" those for the scope alone; each ends with "&". Also writes "has_links" and "has_comment_links". */
void report_links_write(const ReportRequest *request, Text grouping, Text name);
