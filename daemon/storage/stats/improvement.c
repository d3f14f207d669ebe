#include "stats/improvement.h"

#include "base/number_set.h"
#include "config/taxonomy.h"
#include "store/scores.h"
#include "text/mask.h"

typedef struct MatchScan {
        const Config *config;
        const Improvement *improvement;
        Arena *scratch;
        RateSeries own, others;
        NumberSet cases;
} MatchScan;

static bool is_in_unit(const Improvement *m, Text unit)
{
        return !m->unit.data || text_equal(m->unit, unit);
}

/* Returns TRUTH_UNKNOWN if the case has no cause yet, its comment is erased, or the topic is no longer configured. */
static Truth fact_matches(const MatchScan *scan, const Fact *f)
{
        const Improvement *m = scan->improvement;
        if (m->cause.data && (!f->cause.data || text_is(f->cause, WORDS_ERASED)))
                return TRUTH_UNKNOWN;
        if (m->cause.data)
                return text_equal(f->cause, m->cause) ? TRUTH_TRUE : TRUTH_FALSE;
        const Category *topic = topic_find(scan->config, m->topic);
        const JsonValue *fields;
        Response r = { 0 };
        arena_reset(scan->scratch);
        if (!topic || json_read_in(scan->scratch, f->fields, &fields) != JSON_FAULT_NONE)
                return TRUTH_UNKNOWN;
        response_read_fields(fields, &scan->config->fields, scan->scratch, &r);
        if (text_is(response_text(&r, FIELD_COMMENT), WORDS_ERASED))
                return TRUTH_UNKNOWN;
        return expr_eval(topic->when, &r, scan->scratch) == TRUTH_TRUE ? TRUTH_TRUE : TRUTH_FALSE;
}

/* A topic counts each response on its own day. If it counted cases, complaints that join an older case would look
 * like a decline. */
static int facts_scan(Store *store, MatchScan *scan, WallTime from, WallTime until, FactVisit visit)
{
        return (scan->improvement->topic.data ? store_response_facts : store_facts)(store, from, until, visit, scan);
}

/* Returns NULL if the day is in neither period. */
static RateCounts *counts_find(MatchScan *scan, Text unit, int64_t day)
{
        RateSeries *series = is_in_unit(scan->improvement, unit) ? &scan->own : &scan->others;
        const int64_t distance = day - scan->improvement->done_day;
        if (distance == 0 || distance < -RATE_DAYS_MAX || distance > RATE_DAYS_MAX)
                return NULL;
        return distance < 0 ? &series->before[-distance - 1] : &series->after[distance - 1];
}

static int cell_add_to_rates(const void *row, void *userdata)
{
        const ScoreCell *cell = row;
        RateCounts *counts = counts_find(userdata, cell->unit, cell->day);
        if (counts)
                counts->responses += cell->counts.responses;
        return 0;
}

/* Shadow and control cases count too, because their responses do. Manual complaints are not among the responses. */
static int case_add_to_rates(const Fact *f, void *userdata)
{
        MatchScan *scan = userdata;
        RateCounts *counts = counts_find(scan, f->unit, zone_day(scan->config->zone, f->asked_at));
        if (!counts || source_is_manual(f->source))
                return 0;
        const Truth matches = fact_matches(scan, f);
        counts->cases++;
        counts->matching += matches == TRUTH_TRUE;
        counts->unclassified += matches == TRUTH_UNKNOWN;
        return 0;
}

int improvement_effect(Store *store, const Config *config, const Improvement *m, WallTime now, ImprovementEffect *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(16384);
        MatchScan scan = { config, m, scratch };
        const Zone *zone = config->zone;
        const int64_t done = m->done_day, elapsed = zone_day(zone, now) - done - 1;
        if (elapsed < RATE_DAYS_MIN) {
                *ret = (ImprovementEffect){ 0, true, { RATE_TOO_EARLY }, { RATE_TOO_EARLY } };
                return 0;
        }
        int r = store_scores(store, done - RATE_DAYS_MAX, done + 1 + RATE_DAYS_MAX, cell_add_to_rates, &scan);
        if (r < 0)
                return r;
        const int64_t days = rate_series_comparable_days(&scan.own, elapsed);
        r = facts_scan(store, &scan, zone_day_begins(zone, done - days), zone_day_begins(zone, done + 1 + days),
                       case_add_to_rates);
        if (r < 0)
                return r;
        *ret = (ImprovementEffect){ days, elapsed < RATE_DAYS_MAX, rate_series_compare_before_after(&scan.own, days),
                                    rate_series_compare_before_after(&scan.others, days) };
        return r;
}

static int matching_case_number_collect(const Fact *f, void *userdata)
{
        MatchScan *scan = userdata;
        if (is_in_unit(scan->improvement, f->unit) && fact_matches(scan, f) == TRUTH_TRUE)
                number_set_add(&scan->cases, f->number);
        return 0;
}

static bool is_collected(const Fact *f, const void *cases)
{
        return number_set_has(cases, f->number);
}

int improvement_figures(Store *store, const Config *config, const Improvement *m, FigureQuery query, Figures *ret)
{
        CLEANUP(arena_freep) Arena *scratch = arena_new(16384);
        MatchScan scan = { config, m, scratch };
        FigureTable table;
        query.includes = is_collected;
        query.userdata = &scan.cases;
        int r = facts_scan(store, &scan, query.from, query.until, matching_case_number_collect);
        if (r >= 0)
                r = figures_make(store, config, &query, scratch, &table);
        if (r >= 0)
                *ret = table.all;
        number_set_done(&scan.cases);
        return r;
}
