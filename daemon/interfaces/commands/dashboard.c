#include "dashboard.h"

#include <errno.h>
#include <math.h>
#include <stdlib.h>

#include "commands/improvements.h"
#include "config/taxonomy.h"
#include "report/scores.h"
#include "stats/figure_labels.h"
#include "stats/shifts.h"

enum {
        RANKED_MAX = 6,
        /* The printed page has room for this many open improvements, and as many completed ones. */
        IMPROVEMENTS_MAX = 2
};

typedef struct Dashboard {
        const PageView *view;
        const ReportRequest *request;
        const FigureQuery *query;
        JsonWriter *w;
        Text unit;                 /* The report's unit; absent if the report is not limited to one. */
        Improvement *improvements; /* Open improvements by due date, then completed ones, latest first. */
        size_t improvement_count;
} Dashboard;

static int improvements_load(Dashboard *d)
{
        const int count = store_improvements(d->request->store, d->request->arena, &d->improvements);
        for (int i = 0; i < count; i++) {
                const Improvement m = d->improvements[i];
                const bool matches_unit = !d->unit.data || !m.unit.data || text_equal(m.unit, d->unit);
                if (m.state != IMPROVEMENT_DROPPED && matches_unit &&
                    improvement_allows(&m, &d->view->principal, OPERATION_READ_IMPROVEMENTS))
                        d->improvements[d->improvement_count++] = m;
        }
        return MIN_OF(count, 0);
}

static int top_improvements_write(const Dashboard *d)
{
        int seen[IMPROVEMENT_STATE_MAX] = { 0 }, omitted = 0;
        json_field_open(d->w, "improvements", '[');
        for (size_t i = 0; i < d->improvement_count; i++) {
                if (++seen[d->improvements[i].state] > IMPROVEMENTS_MAX) {
                        omitted++;
                        continue;
                }
                json_open(d->w, '{');
                if (d->improvements[i].state == IMPROVEMENT_OPEN)
                        improvement_write(d->view, &d->improvements[i]);
                else if (!improvement_write_with_effect_and_cost(d->view, &d->improvements[i]))
                        return -EIO;
                json_close(d->w, '}');
        }
        json_close(d->w, ']');
        json_key(d->w, "more_improvements");
        json_object(d->w, J_INTEGER("n", omitted));
        return 0;
}

/* Opens the JSON object for one row of a ranking; the caller closes it. `filter` is "cause" or "topic". `share` is
 * the length of the row's bar, as a fraction of the longest bar. */
static void ranking_row_open(const Dashboard *d, const char *filter, Text name, Text label, int64_t count, double share)
{
        json_open(d->w, '{');
        json_members(d->w, J_WORD("filter", filter), J_TEXT("name", name), J_TEXT("label", label),
                     J_INTEGER("count", count), J_INTEGER("bar", share > 0 ? lround(ceil(100 * fmin(share, 1))) : 0));
        for (size_t i = 0; name.data && i < d->improvement_count; i++) {
                const Improvement *m = &d->improvements[i];
                if (text_equal(strcmp(filter, "cause") == 0 ? m->cause : m->topic, name)) {
                        json_field_open(d->w, "improvement", '{');
                        improvement_write(d->view, m);
                        json_close(d->w, '}');
                        break;
                }
        }
}

static double cost_estimate_or_nan(const Figures *f)
{
        return f->of[FIGURE_COST].is_enough ? f->of[FIGURE_COST].estimate.value : NAN;
}

static void cause_write(const Dashboard *d, const Figures *f, bool has_costs, double longest)
{
        const Language *language = d->view->eyes.language;
        ranking_row_open(d, "cause", f->name,
                         f->name.data ? cause_label(d->view->config, f->name, language)
                                      : text_from(phrase(language, PHRASE("No cause recorded"))),
                         f->cases, (has_costs ? cost_estimate_or_nan(f) : (double)f->cases) / longest);
        json_field_number(d->w, "cost", cost_estimate_or_nan(f));
        json_field_bool(d->w, "has_cost", !isnan(cost_estimate_or_nan(f)));
        json_close(d->w, '}');
}

static int figures_compare_by_case_count(const void *a, const void *b)
{
        const Figures *x = a, *y = b;
        return x->cases != y->cases ? (y->cases > x->cases ? 1 : -1) : text_compare(x->name, y->name);
}

/* Writes the top causes, followed by a row for the cases without a cause. */
static int causes_write(const Dashboard *d, const Summary *summary)
{
        const Figures *top = summary->causes.items, *rest = summary->no_cause;
        const size_t count = MIN_OF(summary->causes.count, (size_t)RANKED_MAX);
        const bool has_costs = summary_ranks_by_cost(summary->causes);
        if (!has_costs && count > 1)
                qsort(summary->causes.items, summary->causes.count, sizeof(Figures), figures_compare_by_case_count);
        double longest = 1;
        if (count > 0)
                longest = has_costs ? cost_estimate_or_nan(top) : (double)top->cases;
        json_field_bool(d->w, "has_costs", has_costs);
        json_field_open(d->w, "top_causes", '[');
        for (size_t i = 0; i < count; i++)
                cause_write(d, &top[i], has_costs, longest);
        if (count > 0 && rest)
                /* This row gets no bar, which would dwarf those of the named causes. */
                cause_write(d, rest, has_costs, INFINITY);
        json_close(d->w, ']');
        const int r = count > 0 && d->request->reach.has_comments
                              ? reach_has_comment(d->request->store, d->view->config, d->query, summary->table.numbers,
                                                  top->name)
                              : 0;
        json_field_bool(d->w, "has_cause_comments", r > 0);
        return MIN_OF(r, 0);
}

static int top_topics_write(const Dashboard *d, Text numbers)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        const Taxonomy *taxonomy = d->view->config->reports.taxonomy;
        CaseResults found;
        int64_t most = 0;
        if (taxonomy->topic_count == 0)
                return 0;
        const int r = comment_topics_count(d->request->store, d->view->config, d->query, numbers, scratch, &found);
        if (r < 0)
                return r;
        json_field_bool(d->w, "is_estimate", found.sample_step > 1);
        json_field_open(d->w, "top_topics", '[');
        for (int rank = 0; rank < RANKED_MAX; rank++) {
                size_t next = 0;
                for (size_t i = 1; i < taxonomy->topic_count; i++)
                        next = found.topics[i].current > found.topics[next].current ? i : next;
                const Category *topic = &taxonomy->topics[next];
                const int64_t count = found.topics[next].current;
                if (count == 0)
                        break;
                most = MAX_OF(most, count);
                ranking_row_open(d, "topic", topic->name, topic_label(topic, d->view->eyes.language), count,
                                 (double)count / (double)most);
                json_close(d->w, '}');
                found.topics[next].current = 0;
        }
        json_close(d->w, ']');
        return 0;
}

static void unit_names_write(const Dashboard *d)
{
        size_t count;
        const Text *units = units_under(d->view->config, &d->query->under, d->view->now, d->request->arena, &count);
        json_field_open(d->w, "units", '[');
        for (size_t i = 0; i < count; i++)
                json_put_text(d->w, units[i]);
        json_close(d->w, ']');
}

static bool rep_pages_are_accessible(const Dashboard *d, FigureGroups reps)
{
        bool has_pages = d->request->reach.has_cases && d->query->by[0] == BY_REP;
        for (size_t i = 0; i < reps.count && has_pages; i++)
                has_pages = access_decide(&d->view->principal, OPERATION_READ_CASES,
                                          &(Case){ .owner = reps.items[i].name }) != ACCESS_NONE;
        return has_pages;
}

/* Returns 1 if a breakdown by account would have rows for this user, 0 if not, or a negative errno. */
static int account_breakdown_is_available(const Dashboard *d)
{
        const FigureQuery *q = d->query;
        const CaseQuery in_full = { d->view->principal,
                                    d->view->config,
                                    { .unit = d->unit,
                                      .department = q->scope == BY_DEPARTMENT ? q->name : TEXT_NONE,
                                      .from = q->from,
                                      .until = q->until },
                                    .reads_fields = true };
        if (!config_maps_field(d->view->config, FIELD_ACCOUNT))
                return 0;
        const CaseFilter filter = case_list_filter(&in_full, d->request->arena);
        return store_case_exists(d->request->store, &filter);
}

/* Writes the links of the comparison: the groupings that have something to compare, and the current one. */
static void groupings_write(const Dashboard *d, unsigned varying, bool has_accounts)
{
        static const struct {
                Grouping by;
                const char *label;
        } CHOICES[] = {
                { BY_UNIT, PHRASE("Unit") },
                { BY_MANAGER, PHRASE("Manager") },
                { BY_REP, PHRASE("Rep") },
                { BY_DEPARTMENT, PHRASE("Department") },
                { BY_TERRITORY, PHRASE("Territory") },
                { BY_RULE, PHRASE("Rule") },
                { BY_SOURCE, PHRASE("Survey") },
                { BY_WEEK, PHRASE("Week") },
                { BY_MONTH, PHRASE("Month") },
                { BY_ACCOUNT, PHRASE("Account") },
        };
        const unsigned offered =
                varying | 1U << d->query->by[0] | 1U << BY_WEEK | 1U << BY_MONTH | (unsigned)has_accounts << BY_ACCOUNT;
        json_field_open(d->w, "groupings", '[');
        for (size_t i = 0; i < COUNT_OF(CHOICES); i++)
                if (offered >> CHOICES[i].by & 1)
                        json_object(d->w, J_WORD("name", grouping_text(CHOICES[i].by)),
                                    J_WORD("label", phrase(d->view->eyes.language, CHOICES[i].label)));
        json_close(d->w, ']');
}

/* Returns the report's grouping if Scores has it too, so that it stays chosen there. */
static Text grouping_for_scores(const Dashboard *d)
{
        const FigureQuery *q = d->query;
        const Text name = q->by[0] == BY_FIELD ? q->field : text_from(grouping_text(q->by[0]));
        ScoreGrouping by;
        const bool has_simple_scope = !q->scope || q->scope == BY_UNIT;
        return has_simple_scope && score_grouping_find(d->view->config, name, &by) ? name : TEXT_NONE;
}

int dashboard_write(const PageView *view, const ReportRequest *request, const Summary *summary)
{
        const FigureQuery *query = &summary->query;
        Dashboard d = { view, request, query, request->json, query->scope == BY_UNIT ? query->name : TEXT_NONE };
        const Text scope = text_from(grouping_text(query->scope));
        ScoreSelection selection = { .name = query->name };
        int r = improvements_load(&d);
        if (r < 0)
                return r;
        r = top_improvements_write(&d);
        if (r < 0)
                return r;
        const int has_accounts = account_breakdown_is_available(&d);
        if (has_accounts < 0)
                return has_accounts;
        report_links_write(request, scope, query->name);
        json_members(d.w, J_TEXT("only_unit", d.unit), J_TEXT("scores_by", grouping_for_scores(&d)),
                     J_BOOL("has_rep_pages", rep_pages_are_accessible(&d, summary->table.by[0])));
        figure_columns_write(d.w, request->config, &summary->table.all, query->by[0], request->notation.language);
        unit_names_write(&d);
        groupings_write(&d, summary->table.varying, has_accounts > 0);
        r = causes_write(&d, summary);
        if (r < 0)
                return r;
        if (!query->scope || score_grouping_parse(scope, &selection.scope)) {
                r = scores_cards_write(request, &selection);
                if (r < 0)
                        return r;
        }
        return top_topics_write(&d, summary->table.numbers);
}
