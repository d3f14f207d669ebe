#include "report/request.h"

#include "math/tally.h"
#include "text/sink.h"

Text report_day_text(Arena *arena, int64_t day)
{
        return day > 0 ? tally_day_text(arena, day) : TEXT_NONE;
}

Text report_scope_url_parameter(Text grouping, Text name, Arena *arena)
{
        return name.data ? arena_join(arena, TEXT("&only="), grouping, TEXT("%3D"), sink_url(arena, name)) : TEXT_NONE;
}

/* Returns the URL query for the period: "period=month", or "from=...&until=...". */
static Text period_url_query(const ReportRequest *request)
{
        Arena *arena = request->arena;
        return request->period_name.data
                       ? arena_join(arena, TEXT("period="), request->period_name)
                       : arena_join(arena, TEXT("from="), report_day_text(arena, request->period.from), TEXT("&until="),
                                    report_day_text(arena, request->period.until - 1));
}

void report_head_write(const ReportRequest *request)
{
        Arena *arena = request->arena;
        const Text name = request->period_name;
        const int64_t today = zone_day(request->zone, request->now);
        const bool is_running = request->period.from <= today && today < request->period.until;
        const int64_t last = is_running ? today : request->period.until - 1;
        json_members(request->json, J_TIME("at", request->now), J_INTEGER("at_us", request->now.us),
                     J_TEXT("period", name), J_TEXT("from", report_day_text(arena, request->period.from)),
                     J_TEXT("until", tally_day_text(arena, last)),
                     J_TEXT("reader", request->reader ? request->reader->name : TEXT_NONE),
                     J_WORD("language", language_tag(request->notation.language)),
                     J_INTEGER("at_least", request->config->reports.at_least),
                     J_TEXT("currency", request->notation.currency),
                     J_TEXT("same_days",
                            name.data || request->has_chosen_days ? period_url_query(request) : TEXT("period=digest")));
}

void report_links_write(const ReportRequest *request, Text grouping, Text name)
{
        static const char *const FILTERS[] = { "unit", "department", "territory" };
        Arena *arena = request->arena;
        const bool is_filter = text_is_one_of(grouping, FILTERS);
        const Text scope = !name.data
                                   ? TEXT("")
                                   : arena_join(arena, is_filter ? TEXT("") : TEXT("group="), grouping,
                                                is_filter ? TEXT("=") : TEXT("%3D"), sink_url(arena, name), TEXT("&"));
        json_members(request->json, J_TEXT("list", arena_join(arena, period_url_query(request), TEXT("&"), scope)),
                     J_TEXT("list_scope", scope), J_BOOL("has_links", request->reach.has_cases),
                     J_BOOL("has_comment_links", request->reach.has_comments));
}
