/* case_search.c - searches in two passes: the database selects candidate cases by their columns, and then their
 * responses are read. If the filter selects most cases, the order is reversed, and only the cases whose responses
 * match are read. */
#include "case_search.h"

#include <errno.h>
#include <stdlib.h>

#include "base/beside.h"
#include "config/topic_cache.h"
#include "text/mask.h"
#include "text/search.h"
#include "txn/contact_details.h"
#include "txn/credit.h"

enum {
        /* With more candidates, one scan of all responses is cheaper than a lookup for each. */
        LOOKUPS_MAX = 200,
        /* With more matches, one scan of all candidates is cheaper than passing their numbers to the database. */
        MATCHES_MAX = 8000,
        /* A number this short occurs in too many IDs and phone numbers to search those fields for it. */
        SHORT_NUMBER_DIGITS = 3,
        /* The approximate sample size for topics. They cost tens of microseconds per comment, while other readers
         * wait. */
        TOPIC_SAMPLE = 5000,
        ROWS_PER_YIELD = 128
};

#define FIELD_BIT(field) (UINT64_C(1) << (field))
#define SUMMARY_FIELDS (FIELD_BIT(FIELD_NAME) | FIELD_BIT(FIELD_ACCOUNT) | FIELD_BIT(FIELD_CUSTOMER))

typedef struct HitList {
        CaseHit *items;
        size_t count, capacity;
} HitList;

/* The names in all responses of one case. The comment feed masks all of them in each comment, so a search must do
 * the same. */
typedef struct CaseNames {
        size_t responses;
        Text *items; /* The names are collected only for a case with several responses. */
        size_t count, capacity;
} CaseNames;

typedef struct SearchRun {
        const CaseQuery *query;
        TextSearch search;
        uint64_t searched;              /* The fields to search, as a bit mask. */
        Arena *arena, *lists, *scratch; /* The arenas for the results, for the hit lists, and for one row. */
        HitList candidates, comments;
        HitList matches;  /* The matches of search_responses_first(), each with the access level that it requires. */
        CaseNames *names; /* One entry for each candidate, allocated only if masked comments are searched. */
        EventRow *corrections;
        size_t correction_count;
        CaseResults results;
        Case last; /* The case of the last access decision, whose result is last_level. */
        AccessLevel last_level;
        bool is_last_identifiable;
        int64_t identifiable_cases; /* The number of such candidates from the period. */
        bool has_masked;            /* At least one candidate lacks full access. */
        size_t rows;                /* The number of rows visited so far. */
        size_t next;                /* The index that candidate_lookup() tries first. */
        int64_t dated_cases;        /* The number of candidates from the period or the previous one. */
} SearchRun;

static void yield_periodically(SearchRun *run)
{
        if (++run->rows % ROWS_PER_YIELD == 0)
                give_way();
}

static void hit_add(SearchRun *run, HitList *list, CaseHit hit)
{
        list->items = arena_grow(run->lists, list->items, list->count, &list->capacity, sizeof(hit));
        list->items[list->count++] = hit;
}

static int hit_order_by_number(const void *a, const void *b)
{
        const CaseHit *x = a, *y = b;
        return (x->number > y->number) - (x->number < y->number);
}

static int hit_order_by_rank(const void *a, const void *b)
{
        const CaseHit *x = a, *y = b;
        if (x->rank != y->rank)
                return x->rank < y->rank ? -1 : 1;
        if (x->response != y->response)
                return x->response > y->response ? -1 : 1;
        return hit_order_by_number(a, b);
}

static bool time_is_within(WallTime t, WallTime from, WallTime until)
{
        return (!wall_is_set(from) || t.us >= from.us) && (!wall_is_set(until) || t.us < until.us);
}

/* ---- cases ------------------------------------------------------------------------------------------------------- */

static bool period_applies_to_responses(const CaseQuery *query)
{
        return query->lists_comments || query->topic;
}

/* Returns the reader's access level for a case. Neighbouring rows mostly have the same owner, so the last result is
 * cached to avoid walking the roster. */
static AccessLevel case_access_level(SearchRun *run, const CaseKey *key)
{
        const CaseQuery *query = run->query;
        if (!run->last.owner.data || key->mode != run->last.mode || !text_equal(key->owner, run->last.owner)) {
                run->last.owner = arena_text(run->lists, key->owner);
                run->last.mode = key->mode;
                run->last_level = access_decide(&query->principal,
                                                query->lists_comments ? OPERATION_READ_COMMENTS : OPERATION_READ_CASES,
                                                &run->last);
                run->is_last_identifiable =
                        query->lists_comments && principal_could_identify_comment(&query->principal, &run->last);
                run->has_masked |= run->last_level != ACCESS_FULL;
        }
        return run->last_level;
}

static int candidate_add(const void *row, void *userdata)
{
        const CaseKey *key = row;
        SearchRun *run = userdata;
        const CaseQuery *query = run->query;
        yield_periodically(run);
        run->dated_cases += time_is_within(key->asked_at, query->previous_from, query->filter.until);
        const bool is_named = key->number == run->search.number;
        const AccessLevel level = case_access_level(run, key);
        if (run->is_last_identifiable && time_is_within(key->asked_at, query->filter.from, query->filter.until))
                run->identifiable_cases++;
        const int64_t value_rank =
                key->value.is_known && level == ACCESS_FULL ? (int64_t)(key->value.number * -1000) : INT64_MAX;
        int64_t rank = -key->number;
        if (query->filter.is_by_value)
                rank = value_rank;
        else if (query->filter.is_urgent_first)
                rank = is_named ? INT64_MIN : key->urgency;
        hit_add(run, &run->candidates,
                (CaseHit){ .number = key->number,
                           .rank = rank,
                           .level = (uint8_t)level,
                           .is_match = !query->topic && is_named,
                           .is_identifiable = run->is_last_identifiable });
        return 0;
}

/* Returns whether the query selects by something that the list of cases shows beside the customer's name. */
static bool query_selects_by_case(const CaseQuery *query, const CaseFilter *f)
{
        const bool is_by_assignment = f->owner.data || f->unit.data || f->department.data || f->territory[0].data;
        const bool is_by_progress = f->state != STATE_FILTER_ANY || f->severities != 0 || f->cause.data;
        const bool is_by_identity = f->customer.data || f->account != 0 || f->number != 0 || f->numbers.data;
        return is_by_assignment || is_by_progress || is_by_identity || f->source.data || query->has_chosen_period;
}

/* The same filters on the list of cases would name the authors, so those must be a group of reports.at_least. */
static void identifiable_candidates_drop_if_few(const CaseFilter *filter, SearchRun *run)
{
        const CaseQuery *query = run->query;
        if (run->identifiable_cases >= query->config->reports.at_least || !query_selects_by_case(query, filter))
                return;
        HitList *candidates = &run->candidates;
        size_t kept = 0;
        for (size_t i = 0; i < candidates->count; i++)
                if (!candidates->items[i].is_identifiable)
                        candidates->items[kept++] = candidates->items[i];
        candidates->count = kept;
        run->results.withholds_comments = run->identifiable_cases > 0;
}

/* Fills the candidates from a JSON array of case numbers. A report has already selected these cases, so they are not
 * read again. */
static int candidates_from_numbers(Text numbers, SearchRun *run)
{
        CaseHit hit = { .level = ACCESS_FULL };
        Text rest = { numbers.data + 1, numbers.len - 2 }, number;
        for (; text_split(&rest, ',', &number) && text_integer(number, &hit.number); run->dated_cases++)
                hit_add(run, &run->candidates, hit);
        return 0;
}

static int candidates_find(Store *store, const CaseFilter *filter, SearchRun *run)
{
        const int r = run->query->extent == EXTENT_SAMPLE ? candidates_from_numbers(filter->numbers, run)
                                                          : store_scan_cases(store, filter, candidate_add, run);
        identifiable_candidates_drop_if_few(filter, run);
        if (run->candidates.count > 1)
                qsort(run->candidates.items, run->candidates.count, sizeof(CaseHit), hit_order_by_number);
        return r;
}

/* ---- responses --------------------------------------------------------------------------------------------------- */

static Text response_field_text(const SearchRun *run, const JsonValue *fields, FieldId field)
{
        return json_text(json_get(fields, run->query->config->fields.fields[field].name));
}

static Text corrected_contact_detail(const SearchRun *run, int64_t number, ContactDetail detail)
{
        const size_t first = FIRST_INDEX(run->correction_count, i, run->corrections[i].case_number >= number);
        size_t end = first;
        while (end < run->correction_count && run->corrections[end].case_number == number)
                end++;
        const Correction *c =
                end > first ? correction_latest(run->corrections + first, (int)(end - first), detail) : NULL;
        return c ? c->value[detail] : TEXT_NONE;
}

static bool has_comment(const SearchRun *run, const JsonValue *fields)
{
        const Text comment = response_field_text(run, fields, FIELD_COMMENT);
        return comment.len > 0 && !text_is(comment, WORDS_ERASED);
}

/* Returns the candidate with this case number, or NULL. Responses mostly come in the order of their cases, so the
 * next candidate is tried first. */
static CaseHit *candidate_lookup(SearchRun *run, int64_t number)
{
        const HitList *list = &run->candidates;
        yield_periodically(run);
        if (run->next == list->count || list->items[run->next].number != number)
                run->next = FIRST_INDEX(list->count, i, list->items[i].number >= number);
        return run->next < list->count && list->items[run->next].number == number ? &list->items[run->next++] : NULL;
}

/* Returns the case's name list, or NULL unless the case is a candidate whose comments are masked. */
static CaseNames *masked_case_names(SearchRun *run, int64_t number)
{
        const CaseHit *hit = candidate_lookup(run, number);
        return hit && hit->level != ACCESS_FULL ? &run->names[hit - run->candidates.items] : NULL;
}

static int masked_case_count_response(const void *row, void *userdata)
{
        const ResponseFields *key = row;
        CaseNames *names = masked_case_names(userdata, key->case_number);
        if (names)
                names->responses++;
        return 0;
}

static int masked_case_collect_names(const void *row, void *userdata)
{
        const ResponseFields *key = row;
        SearchRun *run = userdata;
        CaseNames *names = masked_case_names(run, key->case_number);
        const JsonValue *fields;
        arena_reset(run->scratch);
        if (!names || names->responses < 2 || json_read_in(run->scratch, key->fields, &fields) != JSON_FAULT_NONE)
                return 0;
        for (uint64_t rest = SUMMARY_FIELDS; rest != 0; rest &= rest - 1) {
                const Text name = response_field_text(run, fields, (FieldId)__builtin_ctzll(rest));
                if (name.len == 0 || text_is_among(name, names->items, names->count))
                        continue;
                names->items = arena_grow(run->lists, names->items, names->count, &names->capacity, sizeof(Text));
                names->items[names->count++] = arena_text(run->lists, name);
        }
        return 0;
}

static bool masked_comment_matches(const SearchRun *run, const CaseHit *hit, const JsonValue *fields)
{
        const Config *config = run->query->config;
        const Text comment = response_field_text(run, fields, FIELD_COMMENT);
        if (!search_matches(&run->search, comment, run->scratch))
                return false;
        Response r = { 0 };
        response_read_fields(fields, &config->fields, run->scratch, &r);
        Mask mask = deeds_mask(&(Deeds){ .answers = &r, .answer_count = 1 }, config, true, run->scratch);
        const CaseNames *names = &run->names[hit - run->candidates.items];
        for (size_t i = 0; i < names->count; i++)
                mask_add(&mask, names->items[i], run->scratch);
        mask_add(&mask, corrected_contact_detail(run, hit->number, DETAIL_NAME), run->scratch);
        return search_matches(&run->search, mask_apply(&mask, comment, run->scratch), run->scratch);
}

static bool response_matches_search(const SearchRun *run, const CaseHit *hit, const JsonValue *fields)
{
        const bool is_full = hit->level == ACCESS_FULL;
        if (run->query->lists_comments && !is_full)
                return masked_comment_matches(run, hit, fields);
        Buffer text = buffer_in(run->scratch);
        const uint64_t searched = run->searched & (is_full ? UINT64_MAX : SUMMARY_FIELDS);
        for (ContactDetail d = 0; d < DETAIL_MAX; d++) {
                const Text corrected = searched & FIELD_BIT(detail_field(d))
                                               ? corrected_contact_detail(run, hit->number, d)
                                               : TEXT_NONE;
                if (corrected.data && d == DETAIL_PHONE && search_matches_phone(&run->search, corrected, run->scratch))
                        return true;
                if (corrected.data)
                        buffer_put(&text, arena_join(run->scratch, corrected, TEXT("\n")));
        }
        for (uint64_t rest = searched; rest != 0; rest &= rest - 1) {
                buffer_put(&text, response_field_text(run, fields, (FieldId)__builtin_ctzll(rest)));
                buffer_put_char(&text, '\n');
        }
        if (hit->number == run->search.number || search_matches(&run->search, buffer_text(&text), run->scratch))
                return true;
        if (text_equal(response_field_text(run, fields, FIELD_CUSTOMER), run->query->search))
                return true;
        return is_full && run->search.digits.data &&
               search_matches_phone(&run->search, response_field_text(run, fields, FIELD_PHONE), run->scratch);
}

static uint64_t searched_fields(const Config *config, const TextSearch *search)
{
        uint64_t fields = FIELD_BIT(FIELD_NAME) | FIELD_BIT(FIELD_ACCOUNT) | FIELD_BIT(FIELD_COMMENT);
        if (search->number > 0 && search->words[0].len <= SHORT_NUMBER_DIGITS)
                return fields;
        for (const Source *source = config->sources; source < config->sources + config->source_count; source++)
                for (size_t i = 0; i < source_field_count(source); i++)
                        if (source_field_at(source, i)->label.len > 0)
                                fields |= FIELD_BIT(source_field_at(source, i)->field);
        return fields | FIELD_BIT(FIELD_CUSTOMER) | FIELD_BIT(FIELD_EMAIL) | FIELD_BIT(FIELD_PHONE);
}

/* Counts a comment for its topics, and returns whether the response passes the topic filter. */
static bool topics_tally_and_match(SearchRun *run, const ResponseFields *row, const JsonValue *fields, bool is_current)
{
        const CaseQuery *query = run->query;
        const Config *config = query->config;
        const int64_t step = run->results.sample_step;
        if (query->lists_comments && response_is_sampled(row->number, step)) {
                const bool *matches = topics_match(config, row->fields, fields, run->scratch);
                for (size_t i = 0; i < config->reports.taxonomy->topic_count; i++) {
                        TopicTally *tally = &run->results.topics[i];
                        if (matches[i])
                                *(is_current ? &tally->current : &tally->previous) += step;
                }
        }
        if (!query->topic)
                return true;
        Response r = { 0 };
        response_read_fields(fields, &config->fields, run->scratch, &r);
        return expr_eval(query->topic, &r, run->scratch) == TRUTH_TRUE;
}

static int response_visit(const void *row, void *userdata)
{
        const ResponseFields *key = row;
        SearchRun *run = userdata;
        const CaseQuery *query = run->query;
        const JsonValue *fields;
        CaseHit *hit = candidate_lookup(run, key->case_number);
        const bool is_current = !period_applies_to_responses(query) ||
                                time_is_within(key->submitted_at, query->filter.from, query->filter.until);
        const bool is_previous = wall_is_set(query->previous_until) &&
                                 time_is_within(key->submitted_at, query->previous_from, query->previous_until);
        if (!hit || !(is_current || is_previous))
                return 0;
        arena_reset(run->scratch);
        if (json_read_in(run->scratch, key->fields, &fields) != JSON_FAULT_NONE)
                return 0;
        if (query->lists_comments && !has_comment(run, fields))
                return 0;
        if (query->search.data && !response_matches_search(run, hit, fields))
                return 0;
        run->results.comments += is_current;
        if ((period_applies_to_responses(query) && !topics_tally_and_match(run, key, fields, is_current)) ||
            !is_current)
                return 0;
        hit->is_match = true;
        if (query->lists_comments) {
                CaseHit comment = *hit;
                comment.response = key->number;
                /* The order by time would match that of the cases, so identifiable comments follow in an arbitrary one. */
                comment.rank = hit->is_identifiable
                                       ? (int64_t)(text_hash(response_field_text(run, fields, FIELD_COMMENT)) >> 1)
                                       : -key->submitted_at.us;
                hit_add(run, &run->comments, comment);
        }
        return query->extent == EXTENT_FIRST ? -EEXIST : 0; /* Only an error can stop the scan early. */
}

static int candidate_responses_scan(Store *store, SearchRun *run, WallTime since, int (*visit)(const void *, void *))
{
        const HitList *candidates = &run->candidates;
        if (run->query->extent == EXTENT_SAMPLE && run->results.sample_step > 1)
                return store_scan_sample(store, run->results.sample_step, since, visit, run);
        if (candidates->count > LOOKUPS_MAX)
                return store_scan_responses(store, 0, since, visit, run);
        int r = 0;
        for (size_t i = 0; i < candidates->count; i++) {
                r = store_scan_responses(store, candidates->items[i].number, since, visit, run);
                if (r < 0)
                        return r;
        }
        return r;
}

static int candidates_match_responses(Store *store, SearchRun *run)
{
        const CaseQuery *query = run->query;
        const HitList *candidates = &run->candidates;
        WallTime since = WALL_NONE;
        if (period_applies_to_responses(query))
                since = wall_is_set(query->previous_from) ? query->previous_from : query->filter.from;
        run->results.sample_step = query->search.data ? 1 : 1 + run->dated_cases / TOPIC_SAMPLE;
        if (query->lists_comments && query->search.data && run->has_masked) {
                run->names = arena_array(run->lists, CaseNames, candidates->count);
                int r = candidate_responses_scan(store, run, WALL_NONE, masked_case_count_response);
                if (r < 0)
                        return r;
                r = candidate_responses_scan(store, run, WALL_NONE, masked_case_collect_names);
                if (r < 0)
                        return r;
        }
        const int r = candidate_responses_scan(store, run, since, response_visit);
        return r == -EEXIST ? 0 : r;
}

/* ---- responses first --------------------------------------------------------------------------------------------- */

static int response_record_if_match(const void *row, void *userdata)
{
        const ResponseFields *key = row;
        SearchRun *run = userdata;
        const CaseHit full = { key->case_number, .level = ACCESS_FULL },
                      partial = { key->case_number, .level = ACCESS_PARTIAL };
        const JsonValue *fields;
        yield_periodically(run);
        arena_reset(run->scratch);
        if (json_read_in(run->scratch, key->fields, &fields) == JSON_FAULT_NONE &&
            response_matches_search(run, &full, fields))
                hit_add(run, &run->matches, response_matches_search(run, &partial, fields) ? partial : full);
        return 0;
}

/* Returns the matched case numbers as a JSON array. Its first item is always the search text read as a case number,
 * or 0. */
static Text matched_case_numbers_json(const SearchRun *run)
{
        Buffer b = buffer_in(run->lists);
        JsonWriter w = json_writer(&b);
        json_open(&w, '[');
        json_put_integer(&w, run->search.number);
        for (size_t i = 0; i < run->matches.count; i++)
                json_put_integer(&w, run->matches.items[i].number);
        json_close(&w, ']');
        return buffer_text(&b);
}

static int search_responses_first(Store *store, CaseFilter filter, SearchRun *run)
{
        int r = store_scan_responses(store, 0, WALL_NONE, response_record_if_match, run);
        if (r < 0)
                return r;
        filter.numbers = run->matches.count <= MATCHES_MAX ? matched_case_numbers_json(run) : TEXT_NONE;
        r = candidates_find(store, &filter, run);
        for (size_t i = 0; i < run->matches.count; i++) {
                const CaseHit *match = &run->matches.items[i];
                CaseHit *hit = candidate_lookup(run, match->number);
                if (hit && (hit->level == ACCESS_FULL || match->level != ACCESS_FULL))
                        hit->is_match = true;
        }
        return r;
}

/* ---- the search -------------------------------------------------------------------------------------------------- */

static int search_run(Store *store, const CaseFilter *filter, SearchRun *run)
{
        const CaseQuery *query = run->query;
        const bool has_words = run->search.word_count > 0;
        int r = query->search.data ? store_contact_details_corrections(store, run->lists, &run->corrections) : 0;
        if (r < 0)
                return r;
        run->correction_count = (size_t)r;
        run->searched = has_words ? searched_fields(query->config, &run->search) : 0;
        if (has_words && !period_applies_to_responses(query) && !filter->numbers.data) {
                r = store_filter_selects_most_cases(store, filter);
                if (r < 0)
                        return r;
                if (r > 0)
                        return search_responses_first(store, *filter, run);
        }
        r = candidates_find(store, filter, run);
        if (r < 0)
                return r;
        const bool needs_responses = has_words || period_applies_to_responses(query);
        return needs_responses && run->candidates.count > 0 ? candidates_match_responses(store, run) : r;
}

static void matching_hits_collect_sorted(const HitList *list, Arena *arena, CaseResults *results)
{
        size_t count = 0;
        for (size_t i = 0; i < list->count; i++)
                count += list->items[i].is_match;
        results->hits = arena_array(arena, CaseHit, count);
        for (size_t i = 0; i < list->count; i++)
                if (list->items[i].is_match)
                        results->hits[results->count++] = list->items[i];
        qsort(results->hits, count, sizeof(CaseHit), hit_order_by_rank);
}

int case_search(Store *store, const CaseQuery *query, CaseFilter filter, Arena *arena, CaseResults *ret)
{
        CLEANUP(arena_freep) Arena *lists = arena_new(1 << 16);
        CLEANUP(arena_freep) Arena *scratch = arena_new(1 << 16);
        const Config *config = query->config;
        SearchRun run = { .query = query,
                          .search = search_parse(query->search, arena),
                          .arena = arena,
                          .lists = lists,
                          .scratch = scratch,
                          .last.territory = query->principal.territory };
        run.results.topics = arena_array(arena, TopicTally, config->reports.taxonomy->topic_count);
        if (period_applies_to_responses(query))
                filter.from = filter.until = WALL_NONE;
        if (query->search.data && run.search.word_count == 0)
                filter.number = run.search.number;
        const int r = search_run(store, &filter, &run);
        if (r < 0)
                return r;
        matching_hits_collect_sorted(query->lists_comments ? &run.comments : &run.candidates, arena, &run.results);
        *ret = run.results;
        return 0;
}
