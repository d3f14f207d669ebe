/* board.c - the team page: what needs action, each owner's workload, and the recent results. */
#include <errno.h>

#include "case/call_progress.h"
#include "commands/sheet.h"
#include "math/tally.h"
#include "page_parts.h"
#include "report/reach.h"
#include "stats/figure_labels.h"
#include "store/cases.h"
#include "team.h"

enum {
        OLDEST_MAX = 10,
        BROKEN_MAX = 16,  /* channels */
        DAYS_MAX = 90, /* of the results: each day's cases are read */
};

static void line_write(JsonWriter *w, const Figures *f, const Notation *notation)
{
        json_members(w, J_TEXT("name", f->name), J_INTEGER("waiting", f->waiting), J_INTEGER("overdue", f->overdue));
        json_key(w, "in_time");
        figure_write(w, f, FIGURE_IN_TIME, notation);
}

/* For the exports. */
static void groups_write(JsonWriter *w, const char *key, FigureGroups groups, const Notation *notation)
{
        json_field_open(w, key, '[');
        for (size_t i = 0; i < groups.count; i++) {
                json_open(w, '{');
                line_write(w, &groups.items[i], notation);
                json_close(w, '}');
        }
        json_close(w, ']');
}

/* The workload of each owner, and the most urgent waiting cases. */
static int open_cases_write(const PageView *p, CaseFilter filter)
{
        JsonWriter *w = &p->q->json;
        Case *oldest = NULL;
        int r = team_workload_write(p, &filter);
        if (r >= 0)
                r = team_outcomes_write(p);
        filter.state = STATE_FILTER_WAITING;
        filter.is_urgent_first = true;
        filter.limit = OLDEST_MAX;
        const int count = r < 0 ? r : store_cases(session_store(p->session), &filter, p->q->arena, &oldest);
        r = MIN_OF(count, 0);
        json_field_open(w, "oldest", '{');
        json_field_open(w, "items", '[');
        for (int i = 0; i < count && r >= 0; i++) {
                const Case *c = &oldest[i];
                const WorkItem call = { c->number, WORK_CALL, .due = call_due_at(c),
                                        .is_overdue = case_is_overdue(c, p->now) };
                r = team_item_write(p, &call, c->owner);
        }
        json_close(w, ']');
        json_close(w, '}');
        return r;
}

static int broken_write(const PageView *p)
{
        Waiting *waits = arena_array(p->q->arena, Waiting, BROKEN_MAX);
        size_t count = 0;
        int r = query_waiting(p->session, p->now, p->q->arena, waits, BROKEN_MAX, &count);
        json_field_open(&p->q->json, "broken", '[');
        for (size_t i = 0; i < count; i++)
                json_object(&p->q->json, J_TEXT("channel", waits[i].channel), J_INTEGER("messages", waits[i].count),
                            J_TEXT("since", page_time(p, waits[i].since)));
        json_close(&p->q->json, ']');
        return r;
}

typedef struct ResultPeriod {
        WallTime from, earliest; /* the latter is its limit */
        int64_t older;           /* overdue cases beyond that */
} ResultPeriod;

static int overdue_include(const void *row, void *userdata)
{
        const CaseKey *key = row;
        ResultPeriod *period = userdata;
        period->older += wall_before(key->asked_at, period->earliest);
        period->from = wall_later(wall_earlier(period->from, key->asked_at), period->earliest);
        return 0;
}

/* It reaches back to the oldest overdue case, so that the headline cannot be spotless beside one. */
static int period_choose(const PageView *p, CaseFilter overdue, ResultPeriod *ret)
{
        const int64_t tomorrow = zone_day(p->eyes.zone, p->now) + 1;
        *ret = (ResultPeriod){ zone_day_begins(p->eyes.zone, tomorrow - RECENT_DAYS),
                               zone_day_begins(p->eyes.zone, tomorrow - DAYS_MAX) };
        overdue.state = STATE_FILTER_OVERDUE;
        overdue.until = ret->from;
        return store_scan_cases(session_store(p->session), &overdue, overdue_include, ret);
}

static int results_write(const PageView *p, const SheetReader *reader, const CaseFilter *team)
{
        JsonWriter *w = &p->q->json;
        ResultPeriod period;
        FigureTable table;
        Reach reach;
        int r = period_choose(p, reader->under.count ? *team : (CaseFilter){ .now = p->now }, &period);
        const int64_t first = zone_day(reader->zone, period.from);
        const FigureQuery query = { .from = zone_day_begins(reader->zone, first),
                                    .now = p->now,
                                    .zone = reader->zone,
                                    .under = reader->under,
                                    .with_all_waiting = true,
                                    .skips_revenue = !p->q->is_download,
                                    .by = { BY_TERRITORY, BY_UNIT },
                                    .reader = figure_reader_of(&p->principal) };
        if (r >= 0)
                r = figures_make(session_store(p->session), p->config, &query, p->q->arena, &table);
        if (r >= 0)
                r = reach_find(session_store(p->session), &p->principal, &query, &reach);
        if (r < 0)
                return r;
        figures_write(w, &table.all, &reader->notation);
        const Text scope = reader->under.count ? TEXT("scope=team&") : TEXT("");
        json_members(
                w, J_INTEGER("days", zone_day(reader->zone, p->now) + 1 - first),
                J_TEXT("list", arena_join(p->q->arena, scope, TEXT("from="), tally_day_text(p->q->arena, first), TEXT("&"))),
                J_INTEGER("older_overdue", period.older),
                J_BOOL("is_of_company", !reader->under.count), J_BOOL("has_links", reach.has_cases));
        figure_labels_write(w, p->eyes.language);
        figure_on_time_columns_write(w, p->eyes.language);
        groups_write(w, "territories", table.by[0], &reader->notation);
        groups_write(w, "units", table.by[1], &reader->notation);
        return 0;
}

int board_page(const PageView *p)
{
        Request *q = p->q;
        SheetReader reader;
        if (!sheet_reader(q, p->config, p->now, &reader))
                return -ENOENT;
        const bool has_team = principal_has_team(&p->principal);
        /* One scope for the whole page. A manager who may read the company's results finds them under Reports. */
        if (p->principal.is_manager && !p->principal.is_operator)
                reader.under = p->principal.teams;
        const CaseQuery open = {
                p->principal, p->config, { STATE_FILTER_OPEN, p->now }, has_team ? SCOPE_FILTER_TEAM : SCOPE_FILTER_ANY
        };
        const CaseFilter filter = case_list_filter(&open, q->arena);
        json_open(&q->json, '{');
        json_field_text(&q->json, "scope", has_team ? TEXT("scope=team&") : TEXT_NONE);
        json_field_open(&q->json, "covered", '[');
        for (size_t i = 1; i < reader.under.count; i++)
                json_object(&q->json, J_TEXT("manager", page_name(p, reader.under.ids[i])));
        json_close(&q->json, ']');
        board_duty_write(p, &reader.under);
        int r = results_write(p, &reader, &filter);
        if (r >= 0 && (has_team || p->principal.is_case_reader))
                r = open_cases_write(p, filter);
        if (r >= 0)
                r = broken_write(p);
        json_close(&q->json, '}');
        return r;
}
