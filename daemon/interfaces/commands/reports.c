/* reports.c - the commands `report`, `scores` and `topics`: reads their options and checks access. */
#include <errno.h>

#include "answers.h"
#include "commands/sheet.h"
#include "dashboard.h"
#include "report/digest.h"
#include "report/scores.h"
#include "report/summary.h"
#include "report/topics.h"
#include "stats/shifts.h"

static bool period_take(Request *q, Text name, OptionalInteger first, OptionalInteger last, ReportRequest *request)
{
        const Zone *zone = request->zone;
        const int64_t today = zone_day(zone, request->now);
        if (!first.is_given && !last.is_given) {
                request->period_name = name.data ? name : TEXT("30-days");
                must(report_period_named(request->period_name, today, &request->period));
                return true;
        }
        if (name.data)
                return request_misused(q, TEXT("specify either --period, or --from and --until"));
        WallTime from = WALL_NONE, until = zone_day_begins(zone, today + 1);
        if (!sheet_period(q, first, last, zone, &from, &until))
                return false;
        request->period = report_period_of(wall_is_set(from) ? zone_day(zone, from) : 0, zone_day(zone, until), today);
        return true;
}

static bool request_take(Request *q, Session *session, WallTime now, ReportRequest *ret)
{
        SheetReader reader;
        if (!sheet_reader(q, session_config(session), now, &reader))
                return false;
        *ret = (ReportRequest){
                .store = session_store(session),
                .config = session_config(session),
                .arena = q->arena,
                .json = &q->json,
                .now = now,
                .reader = reader.person,
                .under = reader.under,
                .zone = reader.zone,
                .notation = reader.notation,
                .has_chosen_days = q->interface == INTERFACE_PAGE && !q->has_signed_days,
        };
        return true;
}

/* --only GROUPING=NAME; both are absent if it is not given. */
static bool only_take(Request *q, Text only, Text *ret_grouping, Text *ret_name)
{
        *ret_grouping = TEXT_NONE;
        *ret_name = only;
        return !ret_name->data || (text_split(ret_name, '=', ret_grouping) && ret_name->len > 0) ||
               request_fail(q, ERROR_USAGE, "--only takes a grouping and a name, such as unit=South");
}

static bool grouping_take(Request *q, const Config *config, Text said, FigureQuery *query, Grouping *ret)
{
        if (said.data && !summary_grouping_parse(config, said, ret))
                return request_fail(q, ERROR_USAGE,
                                    "the grouping must be one of rep, manager, unit, department, territory, rule, "
                                    "source, cause, account, week, month, year, or a custom field that has a label or "
                                    "erased_with = \"nothing\"");
        if (*ret != BY_FIELD)
                return true;
        if (query->field.data && !text_equal(query->field, said))
                return request_fail(q, ERROR_USAGE, "--by and --only cannot name two different custom fields");
        query->field = said;
        return true;
}

/* A page narrows the report only to a unit or to the scope of its reader's digest: rep=NAME would show a hidden row. */
static bool is_scope_allowed(Request *q, const ReportRequest *request, const FigureQuery *query)
{
        Text own;
        return !query->scope || query->scope == BY_UNIT || query->scope == BY_ACCOUNT || q->interface != INTERFACE_PAGE ||
               (!request->under.count && digest_scope(request->config, q->caller, &own) == query->scope &&
                text_equal(own, query->name)) ||
               request_fail(q, ERROR_USAGE, "you do not have access to this report");
}

static bool reach_take(Request *q, Session *session, FigureQuery *query, ReportRequest *request)
{
        query->from = report_day_begins(request->zone, request->period.from);
        query->until = zone_day_begins(request->zone, request->period.until);
        query->now = request->now;
        query->zone = request->zone;
        query->under = request->under;
        return sheet_reach(q, session, query, &request->reach);
}

/* Two reports that are one day apart reveal that day's few cases. So a reader who cannot open the cases compares reps over
 * whole months only. Returns whether the period has changed. */
static bool period_widen(const FigureQuery *query, ReportRequest *request)
{
        const ReportPeriod given = request->period;
        if (!request->has_chosen_days || !grouping_is_of_people(query->by[0]) || request->reach.has_cases ||
            request->period_name.data)
                return false;
        const Civil first = civil_from_days(given.from), last = civil_from_days(given.until - 1);
        request->period = report_period_of(civil_days(first.year, first.month, 1),
                                           civil_days(last.year + last.month / 12, last.month % 12 + 1, 1),
                                           zone_day(request->zone, request->now));
        request->reach = (Reach){ 0 };
        return request->period.from != given.from || request->period.until != given.until;
}

static bool has_several_managers(const ReportRequest *request)
{
        const Roster *roster = &request->config->roster;
        Text first = TEXT_NONE;
        for (const Person *p = roster->persons; p < roster->persons + roster->person_count; p++) {
                const bool is_covered = !request->under.count || roster_is_under_any(roster, p->id, &request->under, request->now);
                if (p->manager.len == 0 || !is_covered)
                        continue;
                if (first.data && !text_equal(first, p->manager))
                        return true;
                first = p->manager;
        }
        return false;
}

/* A page starts with the widest grouping that has something to compare. Scripts always get the same one. */
static Grouping default_grouping(const Request *q, const ReportRequest *request, const FigureQuery *query)
{
        if (q->interface != INTERFACE_PAGE)
                return BY_UNIT;
        if (query->scope == BY_UNIT)
                return BY_REP;
        size_t units;
        (void)units_under(request->config, &request->under, request->now, request->arena, &units);
        if (units > 1)
                return BY_UNIT;
        return has_several_managers(request) ? BY_MANAGER : BY_REP;
}

void command_report(Request *q, const ReportArgs *a, Session *session, WallTime now)
{
        ReportRequest request;
        FigureQuery query = { .with_all_waiting = true };
        Text scope;
        if (!request_take(q, session, now, &request) || !only_take(q, a->only, &scope, &query.name) ||
            !period_take(q, a->period, a->from, a->until, &request) ||
            !grouping_take(q, request.config, a->by, &query, &query.by[0]) ||
            !grouping_take(q, request.config, scope, &query, &query.scope) || !is_scope_allowed(q, &request, &query) ||
            !reach_take(q, session, &query, &request))
                return;
        if (!query.by[0])
                query.by[0] = default_grouping(q, &request, &query);
        Summary summary;
        query.reader = figure_reader_of(&q->principal);
        request.is_shown = a->html || (q->interface == INTERFACE_PAGE && !q->is_download);
        json_open(&q->json, '{');
        if (period_widen(&query, &request))
                json_field_bool(&q->json, "is_widened", true);
        const bool has_dashboard = a->html || q->interface == INTERFACE_PAGE;
        query.with_numbers = query.with_varying = has_dashboard;
        int r = summary_write(&request, &query, &summary);
        if (r >= 0 && has_dashboard) {
                const PageView view = page_view(q, session, now);
                r = dashboard_write(&view, &request, &summary);
        }
        if (r >= 0)
                json_close(&q->json, '}');
        if (r == -E2BIG)
                (void)request_fail(q, ERROR_USAGE,
                                   "this period has too many cases or accounts for the memory limit; choose a "
                                   "shorter one");
        else if (!q->error)
                (void)!store_answered(q, session, r);
}

static bool score_grouping_refuse(Request *q, const Config *config)
{
        Buffer fields = buffer_in(q->arena);
        ScoreGrouping built_in;
        for (FieldId field = 0; field < config->fields.count; field++) {
                const Text name = config->fields.fields[field].name;
                if (score_field_is_counted(config, field) && !score_grouping_parse(name, &built_in))
                        buffer_putf(&fields, ", " TEXT_F, TEXT_ARG(name));
        }
        return request_fail(q, ERROR_USAGE,
                            "the grouping must be one of unit, manager, rep, territory, department, source, day, week, "
                            "month, quarter, year" TEXT_F ". To count new scores by another text field, set "
                            "erased_with = \"nothing\" on it in its source or lookup",
                            TEXT_ARG(fields.len > 0 ? buffer_text(&fields) : TEXT("")));
}

static bool score_grouping_take(Request *q, const Config *config, Text said, ScoreSelection *selection,
                                ScoreGrouping *ret)
{
        if (!said.data)
                return true;
        if (!score_grouping_find(config, said, ret))
                return score_grouping_refuse(q, config);
        if (*ret != SCORES_BY_FIELD)
                return true;
        if (selection->field.data && !text_equal(selection->field, said))
                return request_fail(q, ERROR_USAGE, "--by and --only cannot name two different custom fields");
        selection->field = said;
        return true;
}

static bool score_selection_check(Request *q, const ScoreSelection *selection)
{
        if (!score_selection_is_possible(selection))
                return request_fail(q, ERROR_USAGE,
                                    "scores by a custom field cannot be combined with territory or department; use "
                                    "unit, manager, rep, source or a period");
        return q->interface != INTERFACE_PAGE || scores_page_may_show(selection) ||
               request_fail(q, ERROR_USAGE, "you do not have access to this report");
}

void command_scores(Request *q, const ScoresArgs *a, Session *session, WallTime now)
{
        ReportRequest request;
        ScoreSelection selection = { .by = SCORES_BY_UNIT };
        Text scope;
        if (!request_take(q, session, now, &request))
                return;
        request.zone = request.config->zone; /* the histograms are by the company's days */
        if (!period_take(q, a->period, a->from, a->until, &request) ||
            !only_take(q, a->only, &scope, &selection.name) ||
            !score_grouping_take(q, request.config, a->by, &selection, &selection.by) ||
            !score_grouping_take(q, request.config, scope, &selection, &selection.scope) ||
            !score_selection_check(q, &selection))
                return;
        FigureQuery cases = { .name = selection.name };
        const bool has_case_list =
                !scope.data || (selection.scope != SCORES_BY_FIELD && grouping_parse(scope, &cases.scope));
        if (has_case_list && !reach_take(q, session, &cases, &request))
                return;
        if (!a->by.data && (!scope.data || selection.scope == SCORES_BY_UNIT))
                must(score_grouping_parse(text_from(grouping_text(default_grouping(q, &request, &cases))), &selection.by));
        const bool is_widened =
                score_grouping_is_of_people(selection.by) && period_widen(&(FigureQuery){ .by = { BY_REP } }, &request);
        request.reach.has_cases = request.reach.has_cases && reach_has_any(request.store, request.config, &cases) > 0;
        (void)!store_answered(q, session, scores_write(&request, &selection, is_widened));
}

void command_topics(Request *q, const TopicsArgs *a, Session *session, WallTime now)
{
        ReportRequest request;
        if (request_take(q, session, now, &request) && period_take(q, a->period, a->from, a->until, &request))
                (void)!store_answered(q, session, topics_write(&request));
}
