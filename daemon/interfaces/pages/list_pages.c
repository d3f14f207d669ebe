/* list_pages.c - produces the data of the case list and of the feedback page. */
#include <errno.h>
#include <stdlib.h>

#include "commands/reassign.h"
#include "config/taxonomy.h"
#include "report/summary.h"
#include "stats/figure_labels.h"
#include "text/grapheme.h"
#include "text/sink.h"
#include "visit.h"

enum {
        PAGE_ROWS = 50,
        /* The filter offers at most this many territories. They come from responses, so their number is unbounded. */
        TERRITORIES_MAX = 500,
};

/* ---- the filter form --------------------------------------------------------------------------------------------- */

static bool parameter_is_known(Text name)
{
        static const char *const OTHERS[] = { "page",       "export",  "open",      "overdue", "to",
                                              "reassigned", "covered", "unchanged", "failed",  "skipped" };
        /* Pages cannot filter by customer ID, because that would reveal who wrote a masked comment. */
        for (FilterId id = 0; id < FILTER_MAX; id++)
                if (id != FILTER_CUSTOMER && text_is(name, FILTER_KINDS[id].name))
                        return true;
        return name.len == 0 || text_is_one_of(name, OTHERS);
}

static bool flag_is_set(const PageView *p, const char *name)
{
        const Text value = web_parameter(p->q->arena, p->query, name);
        return value.data && !text_is(value, "0") && !text_is(value, "false");
}

bool listing_init_from_url(const PageView *p, bool lists_comments, Listing *ret)
{
        Arena *arena = p->q->arena;
        *ret = (Listing){ *p, .query = { .lists_comments = lists_comments, .filter.is_urgent_first = true } };
        for (Text rest = p->query, name, value; web_pair(arena, &rest, &name, &value);) {
                if (!parameter_is_known(name))
                        return request_fail(p->q, ERROR_USAGE, "%s",
                                            phrase_with(arena, p->eyes.language,
                                                        PHRASE("There is no filter called “%name%”."), { "name", name })
                                                    .data);
                if (name.len > 0 && !value.data)
                        return listing_reject_filter_value(ret, name, TEXT("\ufffd"));
        }
        for (FilterId id = 0; id < FILTER_MAX; id++)
                ret->values[id] = web_parameter(arena, p->query, FILTER_KINDS[id].name);
        ret->values[FILTER_STATE] =
                state_filter_from_flags(ret->values[FILTER_STATE], flag_is_set(p, "open"), flag_is_set(p, "overdue"));
        return true;
}

static Text translated(const Listing *l, const char *english)
{
        return text_from(phrase(l->view.eyes.language, english));
}

/* Returns the active filters as a query string for links, such as "state=open&owner=ana&". Filters whose bit (1 <<
 * FilterId) is set in `omitted` are left out. */
static Text filters_query_string(const Listing *l, unsigned omitted)
{
        Buffer b = buffer_in(l->view.q->arena);
        for (FilterId id = 0; id < FILTER_MAX; id++)
                if (l->values[id].data && !(omitted & (1U << id))) {
                        const Text value = sink_url(b.arena, l->values[id]);
                        buffer_putf(&b, "%s=" TEXT_F "&", FILTER_KINDS[id].name, TEXT_ARG(value));
                }
        return buffer_text(&b);
}

static Text row_label(const Listing *l, Text grouping, Text name)
{
        Grouping by;
        if (name.len == 0)
                return translated(l, PHRASE("none"));
        return summary_grouping_parse(l->view.config, grouping, &by) && grouping_is_of_people(by)
                       ? page_name(&l->view, name)
                       : name;
}

static Text value_label(const Listing *l, FilterId id, Text value)
{
        for (const FilterChoice *choice = FILTER_KINDS[id].choices; choice && choice->value; choice++)
                if (text_is(value, choice->value))
                        return translated(l, choice->label);
        Subset subset;
        Text grouping;
        if (id == FILTER_FIGURE && subset_parse(value, &subset))
                return subset_label(subset, l->view.eyes.language, l->view.q->arena);
        if (id == FILTER_FIGURE && text_is(value, FIGURE_OF_COMMENTS))
                return translated(l, PHRASE("Comments"));
        if (id == FILTER_GROUP && text_split(&value, '=', &grouping))
                return row_label(l, grouping, value);
        if (id == FILTER_OWNER)
                return page_name(&l->view, value);
        if (id == FILTER_TOPIC && topic_find(l->view.config, value))
                return topic_label(topic_find(l->view.config, value), l->view.eyes.language);
        if (id == FILTER_CAUSE && !text_is(value, FILTER_UNSET))
                return cause_label(l->view.config, value, l->view.eyes.language);
        return text_is(value, FILTER_UNSET) ? translated(l, PHRASE("none")) : value;
}

/* Writes one option of a filter's drop-down list. Returns whether that option is selected. */
static bool option_write_and_check_selected(const Listing *l, FilterId id, Text value)
{
        const bool is_selected = text_equal(value, l->values[id]);
        json_object(&l->view.q->json, J_TEXT("value", value), J_BOOL("is_selected", is_selected),
                    J_TEXT("label", value.data ? value_label(l, id, value) : translated(l, PHRASE("All"))));
        return is_selected;
}

/* Returns the distinct owners, units or territories in `facets`, sorted. */
static TextList facet_values(const CaseFacets *facets, size_t count, FilterId id, Arena *arena)
{
        TextList list = { arena_array(arena, Text, count), 0 };
        for (size_t i = 0; i < count; i++)
                list.texts[i] = id == FILTER_OWNER  ? facets[i].owner
                                : id == FILTER_UNIT ? facets[i].unit
                                                    : facets[i].territory;
        qsort(list.texts, count, sizeof(Text), text_order);
        for (size_t i = 0; i < count && (id != FILTER_TERRITORY || list.count < TERRITORIES_MAX); i++)
                if (list.texts[i].len > 0 &&
                    (list.count == 0 || !text_equal(list.texts[i], list.texts[list.count - 1])))
                        list.texts[list.count++] = list.texts[i];
        return list;
}

static void filter_dropdown_write(const Listing *l, FilterId id, TextList occurring)
{
        JsonWriter *w = &l->view.q->json;
        const Config *config = l->view.config;
        bool has_selected = !l->values[id].data;
        json_open(w, '{');
        json_members(w, J_WORD("name", FILTER_KINDS[id].name), J_TEXT("title", translated(l, FILTER_KINDS[id].title)));
        json_field_open(w, "options", '[');
        if (id != FILTER_SORT)
                (void)option_write_and_check_selected(l, id, TEXT_NONE);
        for (const FilterChoice *choice = FILTER_KINDS[id].choices; choice && choice->value; choice++)
                has_selected |= option_write_and_check_selected(l, id, text_from(choice->value));
        for (size_t i = 0; i < occurring.count; i++)
                has_selected |= option_write_and_check_selected(l, id, occurring.texts[i]);
        for (size_t i = 0; id == FILTER_TOPIC && i < config->reports.taxonomy->topic_count; i++)
                has_selected |= option_write_and_check_selected(l, id, config->reports.taxonomy->topics[i].name);
        if (!has_selected)
                (void)option_write_and_check_selected(l, id, l->values[id]);
        json_close(w, ']');
        json_close(w, '}');
}

/* Writes the active filters, each with a link that removes it. The period and the sort order are left out. */
static void active_filters_write(const Listing *l)
{
        Request *q = l->view.q;
        json_field_open(&q->json, "active", '[');
        for (FilterId id = 0; id < FILTER_MAX; id++) {
                const bool is_time_filter = id == FILTER_PERIOD || id == FILTER_FROM || id == FILTER_UNTIL;
                if (!l->values[id].data || id == FILTER_SORT || is_time_filter)
                        continue;
                /* Removing the row filter also removes the metric filter, which a user may be allowed to use only
                 * for their own row of the report. */
                const unsigned omitted = 1U << id | (id == FILTER_GROUP ? 1U << FILTER_FIGURE : 0);
                json_object(&q->json, J_TEXT("title", translated(l, FILTER_KINDS[id].title)),
                            J_TEXT("label", value_label(l, id, l->values[id])),
                            J_TEXT("without", filters_query_string(l, omitted)));
        }
        json_close(&q->json, ']');
}

static int filters_write(const Listing *l)
{
        JsonWriter *w = &l->view.q->json;
        Arena *arena = l->view.q->arena;
        CaseQuery own = l->query;
        own.principal.has_counted_cases = false;
        const CaseFilter filter = { .visible = case_list_filter(&own, arena).visible };
        CaseFacets *facets = NULL;
        const int count = store_case_facets(session_store(l->view.session), &filter, arena, &facets);
        if (count < 0)
                return count;
        for (int i = 0; i < count; i++) /* The drop-down list offers rows of territories.csv, not postcodes. */
                facets[i].territory = roster_retained_territory(&l->view.config->roster, facets[i].territory,
                                                                l->view.now, l->view.now);
        json_field_open(w, "filters", '{');
        for (FilterId id = 0; id < FILTER_MAX; id++)
                json_field_text(w, FILTER_KINDS[id].name, l->values[id]);
        json_close(w, '}');
        json_field_open(w, "selects", '[');
        for (FilterId id = FILTER_STATE; id < FILTER_PERIOD; id++)
                filter_dropdown_write(l, id,
                                      id == FILTER_OWNER || id == FILTER_UNIT || id == FILTER_TERRITORY
                                              ? facet_values(facets, (size_t)count, id, arena)
                                              : (TextList){ 0 });
        if (!l->query.lists_comments)
                filter_dropdown_write(l, FILTER_SORT, (TextList){ 0 });
        json_close(w, ']');
        active_filters_write(l);
        json_field_text(w, "same", filters_query_string(l, 0));
        return 0;
}

/* ---- rows -------------------------------------------------------------------------------------------------------- */

/* Runs the query, and writes the filters and one page of rows into a JSON object that the caller must close. A page
 * number past the end selects the last page, because lists shrink while people work on them. */
static bool listing_run_and_write_open(Listing *l)
{
        Request *q = l->view.q;
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        const Text given = web_parameter(q->arena, l->view.query, "page");
        int64_t wanted = 1;
        if (given.len > 0 && (!text_integer(given, &wanted) || wanted < 1))
                return listing_reject_filter_value(l, TEXT("page"), given);
        l->query.is_counted = true;
        l->query.filter.skip = (size_t)(MIN_OF(wanted, (int64_t)INT32_MAX) - 1) * PAGE_ROWS;
        l->query.filter.limit = PAGE_ROWS;
        if (!listing_run(l))
                return false;
        const size_t page = l->results.skipped / PAGE_ROWS + 1;
        json_open(&q->json, '{');
        if (!store_answered(q, l->view.session, filters_write(l)))
                return false;
        json_members(&q->json, J_INTEGER("total", l->results.total),
                     J_INTEGER("pages", MAX_OF((l->results.total + PAGE_ROWS - 1) / PAGE_ROWS, (size_t)1)),
                     J_INTEGER("page_number", page), J_INTEGER("previous_page", page - 1),
                     J_INTEGER("next_page", l->results.has_more ? page + 1 : 0));
        json_field_bool(&q->json, "withholds_comments", l->results.withholds_comments);
        json_field_open(&q->json, "rows", '[');
        for (size_t i = 0; i < l->results.count; i++) {
                ListRow row;
                arena_reset(scratch);
                const int r = list_row_load(&l->view, &l->results.hits[i], scratch, &row);
                if (r == -ENOENT) {
                        json_object(&q->json, J_INTEGER("moved", l->results.hits[i].number));
                        continue;
                }
                if (!store_answered(q, l->view.session, r))
                        return false;
                json_open(&q->json, '{');
                if (!store_answered(q, l->view.session,
                                    list_row_write(&l->view, &row, l->query.lists_comments, scratch)))
                        return false;
                json_close(&q->json, '}');
                l->shows_open_case |= page_can_reassign(&l->view, &row.c);
                l->shows_case |= !row.is_masked;
        }
        json_close(&q->json, ']');
        return true;
}

/* If listing_run() has rejected a filter value, clears the error and writes a page that shows it above the filter
 * form, with the input kept. Returns -EINVAL for any other failure. */
static int filter_error_page_write(Listing *l)
{
        Request *q = l->view.q;
        if (q->error != ERROR_USAGE || !l->query.config || visit_parameter(q->userdata, "export").data)
                return -EINVAL;
        q->error = ERROR_NONE;
        for (FilterId id = 0; id < FILTER_MAX; id++)
                if (l->values[id].len == 0)
                        l->values[id] = TEXT_NONE;
        json_open(&q->json, '{');
        json_members(&q->json, J_TEXT("bad_filter", q->reason), J_BOOL("is_period_reversed", l->is_period_reversed));
        const int r = filters_write(l);
        json_close(&q->json, '}');
        return r;
}

/* ---- the case list ----------------------------------------------------------------------------------------------- */

/* Writes how many deadlines or answers a report metric counted, if they outnumber its cases. The metric's list of
 * case numbers repeats a case once for each of them. Nothing is written if other filters have narrowed the list. */
static void metric_count_write_if_above_cases(const Listing *l)
{
        const Text numbers = l->query.filter.numbers;
        Text rest = numbers.len > 2 ? (Text){ numbers.data + 1, numbers.len - 2 } : TEXT_NONE, last = TEXT_NONE;
        size_t deadlines = 0, cases = 0;
        for (Text number; text_split(&rest, ',', &number); last = number) {
                deadlines++;
                cases += !text_equal(number, last);
        }
        const char *key = text_is(l->values[FILTER_FIGURE], "noes") ? "answers" : "deadlines";
        if (deadlines > cases && cases == l->results.total)
                json_field_integer(&l->view.q->json, key, (int64_t)deadlines);
}

/* Writes the report's figure that the list explains, under the same label. */
static void listed_figure_write(const Listing *l)
{
        JsonWriter *w = &l->view.q->json;
        Arena *arena = l->view.q->arena;
        const Notation notation = { l->view.eyes.language, l->view.config->reports.currency };
        if (!l->values[FILTER_FIGURE].data || l->subset >= SUBSET_CASES)
                return;
        json_field_text(w, "figure_label", subset_label(l->subset, notation.language, arena));
        if (!l->figures)
                return;
        json_field_text(w, "figure_basis", figure_basis(l->figures, (FigureId)l->subset, &notation, arena));
        json_key(w, "listed_figure");
        figure_write(w, l->figures, (FigureId)l->subset, &notation);
}

/* Writes the selection for "Reassign all". It lists each case with its sequence number, so that the button never
 * moves a case that arrived or changed after the page was shown. */
static int reassign_all_selection_write(const Listing *l)
{
        Request *q = l->view.q;
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        Buffer all = buffer_in(q->arena);
        CaseQuery query = l->query;
        CaseResults open = { 0 };
        query.is_counted = false;
        query.principal.is_case_reader = query.principal.has_counted_cases =
                false; /* Select only cases that the user may act on. */
        query.filter.state = query.filter.state == STATE_FILTER_ANY ? STATE_FILTER_OPEN : query.filter.state;
        query.filter.skip = 0;
        query.filter.limit = REASSIGN_CASES_MAX;
        const int r = case_list(session_store(l->view.session), &query, scratch, &open);
        if (r < 0)
                return r;
        for (size_t i = 0; i < open.count; i++)
                buffer_putf(&all, "%s%lld.%d", i > 0 ? "-" : "", (long long)open.hits[i].number,
                            (int)open.hits[i].c->sequence);
        json_members(&q->json, J_INTEGER("open_count", open.count), J_BOOL("is_all_cut", open.has_more),
                     J_TEXT("all_open", buffer_text(&all)));
        return r;
}

static int bulk_form_write(const Listing *l)
{
        const Principal *reader = &l->view.principal;
        const Text owner =
                l->query.filter.owner.data || principal_has_team(reader) ? l->query.filter.owner : reader->person;
        const int present = l->shows_open_case ? page_colleagues_write_and_count_present(&l->view, owner, true) : 0;
        if (present <= 0)
                return present;
        json_field_bool(&l->view.q->json, "can_reassign", true);
        /* "Reassign all" is offered only for a single owner's cases, because moving a whole team's cases at once is
         * probably a mistake. */
        return owner.data ? reassign_all_selection_write(l) : 0;
}

int cases_page(const PageView *p)
{
        Listing l;
        if (!listing_init_from_url(p, false, &l) || !listing_run_and_write_open(&l))
                return filter_error_page_write(&l);
        metric_count_write_if_above_cases(&l);
        listed_figure_write(&l);
        int r = bulk_result_write(p);
        if (r < 0)
                return r;
        r = bulk_form_write(&l);
        json_close(&p->q->json, '}');
        return r;
}

/* ---- feedback ---------------------------------------------------------------------------------------------------- */

typedef struct RankedTally {
        const Category *topic;
        TopicTally tally;
} RankedTally;

static int topic_compare_by_count(const void *a, const void *b)
{
        const RankedTally *x = a, *y = b;
        if (x->tally.current != y->tally.current)
                return x->tally.current > y->tally.current ? -1 : 1;
        return text_compare(x->topic->name, y->topic->name);
}

static void topics_write(const Listing *l)
{
        const PageView *p = &l->view;
        JsonWriter *w = &p->q->json;
        const size_t count = p->config->reports.taxonomy->topic_count;
        RankedTally *ranked = arena_array(p->q->arena, RankedTally, count);
        for (size_t i = 0; i < count; i++)
                ranked[i] = (RankedTally){ &p->config->reports.taxonomy->topics[i], l->results.topics[i] };
        qsort(ranked, count, sizeof(*ranked), topic_compare_by_count);
        json_field_open(w, "topics", '[');
        for (size_t i = 0; i < count; i++) {
                const TopicTally tally = ranked[i].tally;
                if (tally.current == 0 && tally.previous == 0)
                        continue;
                json_open(w, '{');
                json_members(w, J_TEXT("name", ranked[i].topic->name),
                             J_TEXT("label", topic_label(ranked[i].topic, p->eyes.language)),
                             J_INTEGER("count", tally.current));
                if (wall_is_set(l->query.previous_until))
                        json_field_integer(w, "change", tally.current - tally.previous);
                json_field_number(w, "share", (double)tally.current / (double)MAX_OF(l->results.comments, INT64_C(1)));
                json_close(w, '}');
        }
        json_close(w, ']');
}

int feedback_page(const PageView *p)
{
        Request *q = p->q;
        Listing l;
        if (!listing_init_from_url(p, true, &l) || !listing_run_and_write_open(&l))
                return filter_error_page_write(&l);
        topics_write(&l);
        json_members(&q->json, J_BOOL("has_previous", wall_is_set(l.query.previous_until)),
                     J_BOOL("is_estimate", l.results.sample_step > 1), J_BOOL("has_cases", l.shows_case),
                     J_TEXT("any_topic", filters_query_string(&l, 1U << FILTER_TOPIC)));
        json_close(&q->json, '}');
        return 0;
}
