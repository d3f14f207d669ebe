/* list_filters.c - turns command options and URL parameters into a case query, or says which of them is wrong. */
#include <stdlib.h>

#include "calendar/date.h"
#include "commands/lists.h"
#include "config/taxonomy.h"
#include "query/territory_filter.h"
#include "report/period.h"
#include "report/reach.h"
#include "report/summary.h"
#include "values/account_name.h"

enum {
        VALUE_BYTES_MAX = 1000
};

/* SCOPES, STATES and SEVERITIES must be in the order of ScopeFilter, StateFilter and Severity. */
static const FilterChoice SCOPES[] = {
        { "mine", PHRASE("My cases") },
        { "team", PHRASE("Team") },
        { "all", PHRASE("All") },
        { 0 },
};
static const FilterChoice STATES[] = {
        { "open", PHRASE("Open") },
        { "waiting", PHRASE("Waiting for a call") },
        { "overdue", PHRASE("Call overdue") },
        { "contacted", PHRASE("Contacted") },
        { "closed", PHRASE("Closed") },
        { "unresolved", PHRASE("Resolution overdue") },
        { 0 },
};
static const FilterChoice SEVERITIES[] = {
        { "low", PHRASE("low") },
        { "normal", PHRASE("normal") },
        { "high", PHRASE("high") },
        { "critical", PHRASE("critical") },
        { 0 },
};
static const FilterChoice PERIODS[] = {
        { "all", PHRASE("All time") },
        { "week", PHRASE("This week") },
        { "30-days", PHRASE("Last 30 days") },
        { "month", PHRASE("This month") },
        { "last-month", PHRASE("Last month") },
        { "quarter", PHRASE("This quarter") },
        { "last-quarter", PHRASE("Last quarter") },
        { "year", PHRASE("This year") },
        { "last-year", PHRASE("Last year") },
        { 0 },
};
static const FilterChoice SORTS[] = {
        { "urgent", PHRASE("Most urgent") },
        { "newest", PHRASE("Newest") },
        { "value", PHRASE("Highest value") },
        { 0 },
};

const FilterKind FILTER_KINDS[FILTER_MAX] = {
        [FILTER_SEARCH] = { "search", PHRASE("Search") },
        [FILTER_SCOPE] = { "scope", PHRASE("Cases"), SCOPES },
        [FILTER_STATE] = { "state", PHRASE("Status"), STATES },
        [FILTER_OWNER] = { "owner", PHRASE("Owner") },
        [FILTER_UNIT] = { "unit", PHRASE("Unit") },
        [FILTER_TERRITORY] = { "territory", PHRASE("Territory") },
        [FILTER_SEVERITY] = { "severity", PHRASE("Severity"), SEVERITIES },
        [FILTER_TOPIC] = { "topic", PHRASE("Topic") },
        [FILTER_PERIOD] = { "period", PHRASE("Period"), PERIODS },
        [FILTER_SORT] = { "sort", PHRASE("Sort by"), SORTS },
        [FILTER_FROM] = { "from", PHRASE("From") },
        [FILTER_UNTIL] = { "until", PHRASE("Until") },
        [FILTER_DEPARTMENT] = { "department", PHRASE("Department") },
        [FILTER_CUSTOMER] = { "customer", PHRASE("Customer") },
        [FILTER_CAUSE] = { "cause", PHRASE("Cause") },
        [FILTER_ACCOUNT] = { "account", PHRASE("Account") },
        [FILTER_SOURCE] = { "source", PHRASE("Source") },
        [FILTER_FIGURE] = { "figure", PHRASE("Report figure") },
        [FILTER_GROUP] = { "group", PHRASE("Report row") },
};

bool listing_reject_filter_value(const Listing *l, Text name, Text value)
{
        Request *q = l->view.q;
        const Text message =
                phrase_with(q->arena, l->view.eyes.language, PHRASE("“%value%” is not a valid value for “%name%”."),
                            { "name", name }, { "value", text_cut(value, 80) });
        return request_fail(q, ERROR_USAGE, TEXT_F, TEXT_ARG(message));
}

/* Fails the request because the filter's value is invalid, and returns false. `expected` lists the valid values or
 * gives an example, and may be empty. */
static bool filter_reject(const Listing *l, FilterId id, Text expected)
{
        Request *q = l->view.q;
        (void)listing_reject_filter_value(l, text_from(FILTER_KINDS[id].name), l->values[id]);
        if (expected.len > 0)
                q->reason = arena_join(q->arena, q->reason, TEXT(" "),
                                       phrase_with(q->arena, l->view.eyes.language,
                                                   PHRASE("Use one of these: %values%."), { "values", expected }));
        return false;
}

/* Validates a filter that has fixed choices. Sets *ret to the value's 1-based position among them, or to 0 if the
 * filter has no value or no fixed choices. */
static bool choice_read(const Listing *l, FilterId id, unsigned *ret)
{
        const FilterChoice *choices = FILTER_KINDS[id].choices;
        Buffer valid = buffer_in(l->view.q->arena);
        *ret = 0;
        if (!choices || !l->values[id].data)
                return true;
        for (unsigned i = 0; choices[i].value; i++) {
                if (text_is(l->values[id], choices[i].value))
                        *ret = i + 1;
                buffer_putf(&valid, "%s%s", i > 0 ? ", " : "", choices[i].value);
        }
        return *ret > 0 || filter_reject(l, id, buffer_text(&valid));
}

static bool day_read(const Listing *l, FilterId id, int64_t *day)
{
        return !l->values[id].data || !date_parse(l->values[id], l->view.q->arena, day) ||
               filter_reject(l, id, TEXT("YYYY-MM-DD"));
}

static WallTime day_start(const Listing *l, int64_t day)
{
        return day > 0 ? zone_day_begins(l->view.eyes.zone, day) : WALL_NONE;
}

/* Sets the query's time range. Explicit dates override a named period, because the form always sends a period. */
static bool period_filter_apply(Listing *l)
{
        const int64_t today = zone_day(l->view.eyes.zone, l->view.now);
        Text *name = &l->values[FILTER_PERIOD];
        ReportPeriod period = { 0 };
        int64_t first = 0, last = today;
        if (!day_read(l, FILTER_FROM, &first) || !day_read(l, FILTER_UNTIL, &last))
                return false;
        l->is_period_reversed = last < first;
        if (l->is_period_reversed)
                return request_fail(
                        l->view.q, ERROR_USAGE, "%s",
                        phrase(l->view.eyes.language, PHRASE("The end date cannot be before the start date.")));
        if (l->values[FILTER_FROM].data || l->values[FILTER_UNTIL].data) {
                *name = TEXT_NONE;
                period = report_period_of(first, last + 1, today);
        } else if (!name->data && l->query.lists_comments) {
                *name = TEXT("30-days");
        }
        if (name->data && !text_is(*name, "all") && !report_period_named(*name, today, &period))
                return filter_reject(l, FILTER_PERIOD, TEXT_NONE);
        const bool is_whole_or_default = text_is(*name, "all") || text_is(*name, "30-days");
        l->query.has_chosen_period = !is_whole_or_default;
        l->query.filter.from = day_start(l, period.from);
        l->query.filter.until = day_start(l, period.until);
        if (l->query.lists_comments && period.from > 0) {
                l->query.previous_from = day_start(l, period.previous_from);
                l->query.previous_until = day_start(l, period.previous_until);
        }
        return true;
}

static bool topic_filter_apply(Listing *l)
{
        const Config *config = l->view.config;
        Buffer valid = buffer_in(l->view.q->arena);
        if (!l->values[FILTER_TOPIC].data)
                return true;
        const Category *topic = topic_find(config, l->values[FILTER_TOPIC]);
        l->query.topic = topic ? topic->when : NULL;
        for (size_t i = 0; !topic && i < config->reports.taxonomy->topic_count; i++)
                buffer_putf(&valid, "%s" TEXT_F, i > 0 ? ", " : "", TEXT_ARG(config->reports.taxonomy->topics[i].name));
        return topic || filter_reject(l, FILTER_TOPIC, buffer_text(&valid));
}

Text state_filter_from_flags(Text state, bool is_open, bool is_overdue)
{
        if (is_overdue)
                return TEXT("overdue");
        return is_open && state.len == 0 ? TEXT("open") : state;
}

static Text filter_value_canonicalize(const Listing *l, FilterId id, Text value)
{
        const Config *config = l->view.config;
        if (id == FILTER_OWNER)
                return roster_canonical_id(&config->roster, value);
        if (id == FILTER_UNIT)
                return roster_canonical_unit(&config->roster, value);
        if (id == FILTER_CAUSE)
                return cause_canonical(config, value, l->view.q->arena);
        if (id == FILTER_TOPIC)
                return topic_canonical(config, value, l->view.q->arena);
        return value;
}

/* A row of territories.csv, or one of its items, selects the cases that match the row. Any other name is compared with
 * the cases' own territories. */
static bool territory_filter_apply(Listing *l)
{
        const PageView *p = &l->view;
        const Roster *roster = &p->config->roster;
        const Text name = l->values[FILTER_TERRITORY];
        CaseFilter *filter = &l->query.filter;
        if (!name.data)
                return true;
        const Text row = text_is(name, FILTER_UNSET) ? TEXT_NONE : territory_filter_row(roster, name, p->now);
        filter->territory[0] = name;
        filter->territory[1] = row.data ? row : name;
        if (!row.data)
                return true;
        const int r = territory_filter_resolve(session_store(p->session), roster, row, p->now, p->q->arena,
                                               &filter->territories);
        return store_answered(p->q, p->session, r);
}

/* Normalizes and validates the filter values, and fills the query. A page's empty values are ignored, because a
 * form also sends its empty fields. In a script, an empty value is probably an unset variable. */
static bool filters_read(Listing *l)
{
        Text *values = l->values;
        CaseFilter *filter = &l->query.filter;
        unsigned chosen[FILTER_MAX];
        for (FilterId id = 0; id < FILTER_MAX; id++) {
                const Text value = text_trim(values[id]);
                if (values[id].data && value.len == 0 && l->view.q->interface != INTERFACE_PAGE)
                        return request_fail(l->view.q, ERROR_USAGE, "--%s is empty; give a value, or leave it out",
                                            FILTER_KINDS[id].name);
                values[id] = value.len == 0 ? TEXT_NONE : filter_value_canonicalize(l, id, value);
                if (value.len > VALUE_BYTES_MAX && id != FILTER_CUSTOMER)
                        return filter_reject(l, id, TEXT_NONE);
                if (!choice_read(l, id, &chosen[id]))
                        return false;
        }
        l->query.search = values[FILTER_SEARCH];
        l->query.scope = (ScopeFilter)chosen[FILTER_SCOPE];
        filter->owner = values[FILTER_OWNER];
        filter->unit = values[FILTER_UNIT];
        filter->department = values[FILTER_DEPARTMENT];
        filter->source = values[FILTER_SOURCE];
        filter->customer = values[FILTER_CUSTOMER];
        filter->cause = values[FILTER_CAUSE];
        filter->state = (StateFilter)chosen[FILTER_STATE];
        filter->severities = (1U << chosen[FILTER_SEVERITY]) >> 1;
        if (chosen[FILTER_SORT] > 0)
                filter->is_urgent_first = text_is(values[FILTER_SORT], "urgent");
        filter->is_by_value = text_is(values[FILTER_SORT], "value") && !l->query.lists_comments;
        /* Filtering by account would reveal who wrote a masked comment. */
        if (values[FILTER_ACCOUNT].data && l->query.lists_comments)
                return filter_reject(l, FILTER_ACCOUNT, TEXT_NONE);
        if (values[FILTER_ACCOUNT].data)
                filter->account = account_key(values[FILTER_ACCOUNT], l->view.q->arena) ?: -1;
        return period_filter_apply(l) && topic_filter_apply(l) && territory_filter_apply(l);
}

static bool customer_id_resolve(Listing *l)
{
        const PageView *p = &l->view;
        Text *customer = &l->query.filter.customer;
        if (!customer->data)
                return true;
        const int r = store_customer_current_id(session_store(p->session), *customer, p->q->arena, customer);
        return store_answered(p->q, p->session, r);
}

/* Fails the request if an API token filters by an owner or territory that it may not see. A page shows an empty list
 * instead. */
static bool token_scope_check(const Listing *l)
{
        const Principal *p = &l->query.principal;
        const CaseFilter *f = &l->query.filter;
        Case example = { .owner = f->owner.data ? f->owner : p->person, .territory = p->territory };
        /* A token may name the row of its own territory. case_list_filter() still limits it to that territory. */
        const Text own_row = roster_retained_territory(&l->view.config->roster, p->territory, f->now, f->now);
        const bool is_own_row = f->territories && text_equal(own_row, f->territory[1]);
        if (f->territory[0].data && !text_equal(f->territory[0], p->territory) && !is_own_row)
                example.territory = f->territory[1];
        return p->kind != PRINCIPAL_TOKEN || access_decide(p, OPERATION_READ_CASES, &example) != ACCESS_NONE ||
               request_fail(l->view.q, ERROR_FORBIDDEN,
                            "this token has no access to the cases of this owner or "
                            "territory");
}

/* Checks an owner, unit or cause that the configuration does not have. The name is accepted if a stored case has it;
 * otherwise it is reported, so that a typo does not look like an empty list. */
static bool filter_name_check_used_by_cases(const Listing *l, FilterId id, CaseFilter only_by_name)
{
        const PageView *p = &l->view;
        const CaseQuery query = { p->principal, p->config, only_by_name, .lists_comments = l->query.lists_comments };
        const CaseFilter filter = case_list_filter(&query, p->q->arena);
        const int count = store_case_exists(session_store(p->session), &filter);
        if (!store_answered(p->q, p->session, count))
                return false;
        if (count > 0)
                return true;
        if (id != FILTER_OWNER || p->q->interface == INTERFACE_PAGE)
                return filter_reject(l, id, TEXT_NONE);
        /* For a script or an API client, a person without cases and an unknown one both give an empty list. */
        p->q->warning =
                arena_textf(p->q->arena, "warning: nobody in people.csv or groups.csv has the ID \"" TEXT_F "\"",
                            TEXT_ARG(only_by_name.owner));
        return true;
}

static bool filter_names_check(const Listing *l)
{
        const Config *config = l->view.config;
        const Roster *roster = &config->roster;
        const Text owner = l->query.filter.owner, unit = l->query.filter.unit, cause = l->query.filter.cause;
        const bool is_owner_unknown =
                owner.data && !roster_person_last(roster, owner, WALL_NEVER) && !roster_group(roster, owner);
        if (is_owner_unknown && !filter_name_check_used_by_cases(l, FILTER_OWNER, (CaseFilter){ .owner = owner }))
                return false;
        const bool is_unit_unknown = unit.data && !text_is(unit, FILTER_UNSET) && !roster_has_unit(roster, unit);
        if (is_unit_unknown && !filter_name_check_used_by_cases(l, FILTER_UNIT, (CaseFilter){ .unit = unit }))
                return false;
        const bool is_cause_unknown = cause.data && !text_is(cause, FILTER_UNSET) &&
                                      !text_is_among(cause, config->causes, config->cause_count);
        return !is_cause_unknown || filter_name_check_used_by_cases(l, FILTER_CAUSE, (CaseFilter){ .cause = cause });
}

static bool name_matches(Text wanted, Text name)
{
        return !wanted.data || text_equal(wanted, name.data ? name : TEXT(FILTER_UNSET));
}

static bool fact_matches_filter_and_access(const Fact *f, const void *userdata)
{
        const CaseQuery *query = userdata;
        const CaseFilter *filter = &query->filter;
        if (!name_matches(filter->unit, f->unit) || !name_matches(filter->department, f->department) ||
            !name_matches(filter->cause, f->cause))
                return false;
        return reader_has_owner_or_rep_access(
                &query->principal, query->lists_comments ? OPERATION_READ_COMMENTS : OPERATION_READ_CASES, f);
}

/* Fails the request if the user has no access to reports and the filter would reveal a colleague's performance. */
static bool figure_access_check(const Listing *l, const FigureQuery *query, Subset subset)
{
        const Principal *p = &l->view.principal;
        if (access_decide(p, OPERATION_READ_REPORTS, NULL) != ACCESS_NONE || p->is_case_reader)
                return true;
        const bool lists_all_comments = l->query.lists_comments && subset == SUBSET_CASES;
        const bool is_own_row = query->scope == BY_REP && text_equal(query->name, p->person);
        if (lists_all_comments || is_own_row)
                return true;
        return request_fail(l->view.q, ERROR_FORBIDDEN, "this filter requires access to reports");
}

static int amount_compare_by_case_number(const void *a, const void *b)
{
        const CaseAmount *x = a, *y = b;
        return (x->number > y->number) - (x->number < y->number);
}

static int figure_cases_select(Listing *l, const FigureQuery *query, Subset subset)
{
        const PageView *p = &l->view;
        Store *store = session_store(p->session);
        const bool is_share = subset < SUBSET_CASES && FIGURE_KINDS[subset].quantity == QUANTITY_SHARE;
        if (!subset_is_money(subset) && !is_share)
                return figures_cases(store, p->config, query, subset, p->q->arena, &l->query.filter.numbers);
        const int count = (is_share ? figures_share_parts : figures_amounts)(store, p->config, query, (FigureId)subset,
                                                                             p->q->arena, &l->amounts);
        Buffer b = buffer_in(p->q->arena);
        JsonWriter w = json_writer(&b);
        l->amount_count = (size_t)MAX_OF(count, 0);
        if (count > 1)
                qsort(l->amounts, l->amount_count, sizeof(CaseAmount), amount_compare_by_case_number);
        json_open(&w, '[');
        for (int i = 0; i < count; i++)
                for (int64_t times = MAX_OF(l->amounts[i].of, INT64_C(1)); times > 0;
                     times--) /* as in figures_cases() */
                        json_put_integer(&w, l->amounts[i].number);
        json_close(&w, ']');
        l->query.filter.numbers = buffer_text(&b);
        return MIN_OF(count, 0);
}

static void amounts_attach(Listing *l)
{
        for (size_t i = 0; i < l->results.count && l->amount_count > 0; i++) {
                CaseHit *hit = &l->results.hits[i];
                const CaseAmount *found = bsearch(&(CaseAmount){ hit->number }, l->amounts, l->amount_count,
                                                  sizeof(CaseAmount), amount_compare_by_case_number);
                hit->counted = found && !l->query.lists_comments ? found->amount : 0;
                hit->counted_of = found && !l->query.lists_comments ? found->of : 0;
        }
}

/* Takes the figures from the report's row for this week, month or year. The row's own cases decide whether its losses are
 * hidden, and these differ from the listed cases. */
static int listed_row_compute(Listing *l, FigureQuery query, FigureTable *table)
{
        const PageView *p = &l->view;
        query.by[0] = query.scope;
        query.scope = BY_NOTHING;
        query.scopes_by_loss_date = false;
        const int r = figures_make(session_store(p->session), p->config, &query, p->q->arena, table);
        for (size_t i = 0; r >= 0 && i < table->by[0].count; i++)
                if (text_equal(table->by[0].items[i].name, query.name))
                        l->figures = &table->by[0].items[i];
        return r;
}

/* Computes the figure that a page shows above its cases, unless a filter that reports lack has narrowed the list. */
static int listed_figure_compute(Listing *l, const FigureQuery *query)
{
        static const FilterId NARROWING[] = { FILTER_SEARCH,    FILTER_STATE,    FILTER_OWNER,
                                              FILTER_TERRITORY, FILTER_SEVERITY, FILTER_TOPIC,
                                              FILTER_CUSTOMER,  FILTER_ACCOUNT,  FILTER_SOURCE };
        const PageView *p = &l->view;
        bool is_wanted = l->subset < SUBSET_CASES && l->query.is_counted && !l->query.lists_comments &&
                         l->query.scope != SCOPE_FILTER_MINE;
        for (size_t i = 0; i < COUNT_OF(NARROWING); i++)
                is_wanted &= !l->values[NARROWING[i]].data;
        if (!is_wanted)
                return 0;
        FigureTable *table = arena_new_of(p->q->arena, FigureTable);
        if (query->scopes_by_loss_date)
                return listed_row_compute(l, *query, table);
        FigureQuery total = *query;
        total.skips_revenue = !subset_is_money(l->subset);
        l->figures = &table->all;
        return figures_make(session_store(p->session), p->config, &total, p->q->arena, table);
}

/* Restricts the list to the cases behind a report's metric or row. The report's own code selects them, so that the
 * list always agrees with the report. */
static bool figure_filter_apply(Listing *l)
{
        const PageView *p = &l->view;
        CaseFilter *filter = &l->query.filter;
        const Text key = l->values[FILTER_FIGURE];
        const bool is_of_comments = text_is(key, FIGURE_OF_COMMENTS);
        FigureQuery query = { is_of_comments ? WALL_NONE : filter->from,
                              filter->until,
                              p->now,
                              .zone = p->eyes.zone,
                              .name = l->values[FILTER_GROUP],
                              .includes = fact_matches_filter_and_access,
                              .userdata = &l->query };
        Subset subset = SUBSET_CASES;
        Text grouping = TEXT_NONE;
        if (!key.data && !query.name.data)
                return true;
        if (key.data && !is_of_comments && !subset_parse(key, &subset))
                return filter_reject(l, FILTER_FIGURE, TEXT_NONE);
        if (text_split(&query.name, '=', &grouping) &&
            (grouping.len == l->values[FILTER_GROUP].len || !summary_grouping_parse(p->config, grouping, &query.scope)))
                return filter_reject(l, FILTER_GROUP, TEXT("unit=South"));
        if (l->query.scope == SCOPE_FILTER_TEAM ||
            (l->query.scope != SCOPE_FILTER_ALL &&
             access_decide(&p->principal, OPERATION_READ_REPORTS, NULL) == ACCESS_PARTIAL))
                query.under = p->principal.teams;
        query.field = query.scope == BY_FIELD ? grouping : TEXT_NONE;
        query.reader = figure_reader_of(&p->principal);
        query.scopes_by_loss_date = query.scope >= BY_WEEK && subset == (Subset)FIGURE_LOST_IN_PERIOD;
        l->subset = subset;
        if (!figure_access_check(l, &query, subset) ||
            !store_answered(p->q, p->session, figure_cases_select(l, &query, subset)) ||
            !store_answered(p->q, p->session, listed_figure_compute(l, &query)))
                return false;
        /* figure_cases_select() has already applied team, unit and period by the report's rules, so remove those filters.
         * Lists of comments or of a topic still need the period to select responses. */
        l->query.reads_fields = query.scope == BY_FIELD;
        l->query.principal.has_counted_cases = l->view.principal.has_counted_cases =
                l->query.scope != SCOPE_FILTER_MINE;
        l->query.scope = l->query.scope == SCOPE_FILTER_MINE ? SCOPE_FILTER_MINE : SCOPE_FILTER_ANY;
        l->query.previous_until = WALL_NONE; /* The selected cases do not cover the previous period. */
        filter->unit = TEXT_NONE;
        if (!l->query.lists_comments && !l->query.topic)
                filter->from = filter->until = WALL_NONE;
        return true;
}

bool listing_run(Listing *l)
{
        const PageView *p = &l->view;
        l->query.principal = p->principal;
        l->query.config = p->config;
        l->query.filter.now = p->now;
        if (l->query.lists_comments && access_decide(&p->principal, OPERATION_READ_COMMENTS, NULL) == ACCESS_NONE)
                return request_fail(p->q, ERROR_NOT_FOUND,
                                    "this person is not a manager and is not listed in reports.feedback_readers");
        if (!filters_read(l) || !customer_id_resolve(l))
                return false;
        if (!token_scope_check(l) || !filter_names_check(l) || !figure_filter_apply(l))
                return false;
        const int r = case_list(session_store(p->session), &l->query, p->q->arena, &l->results);
        if (!store_answered(p->q, p->session, r))
                return false;
        amounts_attach(l);
        return true;
}
