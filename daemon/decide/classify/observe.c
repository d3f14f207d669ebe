#include "classify/observe.h"

#include <stdlib.h>

#include "classify/score_counter.h"

enum {
        TALLIES_MAX = 4096 /* per transaction */
};

struct Observer {
        Fit *fits; /* One for each source; the caller owns the array. */
        int samples_left;
        ScoreCounter *scores;
        bool skips_scores;
        TallySet tallies;
        Arena *tally_memory;
};

Observer *observer_new(void)
{
        Observer *observer = calloc(1, sizeof(*observer));
        must(observer != NULL);
        observer->scores = score_counter_new();
        observer->tally_memory = arena_new(4096);
        return observer;
}

Observer *observer_free(Observer *observer)
{
        if (!observer)
                return NULL;
        (void)score_counter_free(observer->scores);
        (void)arena_free(observer->tally_memory);
        free(observer);
        return NULL;
}

/* ---- mapping health ---------------------------------------------------------------------------------------------- */

void observer_sample_mapping(Observer *observer, Fit *fits, int samples)
{
        observer->fits = fits;
        observer->samples_left = samples;
}

static void mapping_sample(Fit *fit, Classification *c, Arena *scratch)
{
        const WallTime at = c->record->place->record_time;
        Response *r = &c->response;

        if (c->kind == RECORD_UNREADABLE) {
                const bool lacks_only_id = text_is(TEXT("no id"), c->fault);
                fit_look_unreadable(fit, lacks_only_id ? r : NULL, c->fault, at, scratch);
                return;
        }
        /* An early page without a score says nothing about the mapping. */
        if (c->kind == RECORD_UNCLASSIFIED && response_complete_condition_eval(r, scratch) == TRUTH_FALSE)
                return;

        fit_look(fit, r, c->verdict.kind, scratch);
        fit_look_territory(fit, &c->record->config->roster, r, at, scratch);
}

/* If a route takes the owner from a field, that field should name somebody in the roster. */
static void owner_field_check(Fit *fit, Classification *c, Arena *scratch)
{
        const Config *config = c->record->config;
        if (!routes_have_owner(&config->routes, ROUTE_OWNER_FIELD))
                return;
        const FieldId unknown = route_unknown_owner(&config->routes, &config->roster, &c->response,
                                                    verdict_severity(&c->verdict), c->record->read_at, scratch);
        fit_look_owner(fit, &c->response, unknown, scratch);
}

static void mapping_check(Observer *observer, Classification *c, Arena *scratch)
{
        Fit *fit = &observer->fits[c->record->source - c->record->config->sources];

        if (observer->samples_left > 0) {
                observer->samples_left--;
                mapping_sample(fit, c, scratch);
        }
        if (c->kind == RECORD_UNREADABLE)
                return;

        /* Every response gets this check, because any unreadable value may hide a dissatisfied customer. */
        fit_look_values(fit, &c->response, classification_unreadable_fields(c), scratch);

        if (observer->samples_left > 0 || c->kind == RECORD_FLAGGED)
                owner_field_check(fit, c, scratch);
}

/* ---- tallies ----------------------------------------------------------------------------------------------------- */

/* Returns the pattern of the response's row in territories.csv; absent if it has none. */
static Text territory_tally_name(Classification *c, WallTime at)
{
        const Text given = response_text(&c->response, FIELD_TERRITORY);
        const Territory *territory = roster_territory(&c->record->config->roster, given, at);
        return territory ? territory->pattern : TEXT_NONE;
}

/* Returns the account's name if it is a key account; absent otherwise. */
static Text key_account_tally_name(Classification *c, Arena *scratch)
{
        const Expr *is_key_account = c->record->config->signals.key_accounts;
        Response *r = &c->response;
        if (!is_key_account || response_is_anonymous(r) || expr_eval(is_key_account, r, scratch) != TRUTH_TRUE)
                return TEXT_NONE;
        return text_cut(response_text(r, FIELD_ACCOUNT), TALLY_NAME_BYTES_MAX);
}

/* Returns the unit that would get the response's case; absent if the response does not rate anybody's work. */
static Text unit_tally_name(Classification *c, WallTime at, Arena *scratch)
{
        const Config *config = c->record->config;
        const Source *source = c->record->source;
        if (c->kind == RECORD_UNCLASSIFIED || source == config->reports.confirm.source)
                return TEXT_NONE;
        if (source->is_of_churn || (c->verdict.kind == VERDICT_NOTE && classification_says_customer_left(c)))
                return TEXT_NONE;
        const Party owner = route_party(&config->routes, &config->roster, &c->response, at, scratch);
        return party_unit(&config->roster, owner, at);
}

/* Returns a copy of `one`, the source's tally, for each series that the signals watch. */
static TallyList signal_tallies(Classification *c, Tally one, WallTime at, Arena *scratch)
{
        const RuleSet *rules = &c->record->config->rules;
        const Text names[] = {
                [TALLY_SOURCE] = one.name,
                [TALLY_TERRITORY] = territory_tally_name(c, at),
                [TALLY_ACCOUNT] = key_account_tally_name(c, scratch),
                [TALLY_UNIT] = unit_tally_name(c, at, scratch),
        };
        Tally *items = arena_array(scratch, Tally, COUNT_OF(names) + rules->count);
        size_t count = 0;

        for (size_t kind = 0; kind < COUNT_OF(names); kind++) {
                one.kind = (TallyKind)kind;
                one.name = names[kind];
                if (one.name.data)
                        items[count++] = one;
        }
        for (size_t i = 0; i < rules->count; i++) {
                one.kind = TALLY_RULE;
                one.name = rules->rules[i].name;
                if (c->verdict.truths[i] == TRUTH_TRUE)
                        items[count++] = one;
        }
        return (TallyList){ items, count };
}

static TallyList response_tallies_make(Observer *observer, Classification *c, Arena *scratch)
{
        const SurveyRecord *record = c->record;

        /* A response in several pages counts once. If it is stored, the writer knows its first page; if not, its last
         * page counts. */
        if (!classification_needs_case(c) && response_complete_condition_eval(&c->response, scratch) == TRUTH_FALSE)
                return (TallyList){ 0 };

        /* A response counts on the day of its record, not of its submission. Otherwise a survey that is exported once a
         * week would look silent on the other days. */
        const WallTime at = survey_record_time_capped(record);
        const Tally of_source = { TALLY_SOURCE, record->source->name, zone_day(record->config->zone, at), 1,
                                  .unhappy = c->kind == RECORD_FLAGGED };
        if (record->config->signals.reader_count > 0) {
                /* A flagged response is stored, so the writer knows whether it is new, even if it was satisfied before. */
                const bool was_tallied = score_counter_note_tallied(observer->scores, &c->response, record->read_at);
                return was_tallied && c->kind != RECORD_FLAGGED ? (TallyList){ 0 }
                                                                : signal_tallies(c, of_source, at, scratch);
        }

        /* Without signals, only the audit reads this count. It looks for a silent source, so repeats do no harm. */
        tally_set_add(&observer->tallies, &of_source, observer->tally_memory);
        return (TallyList){ 0 };
}

void observer_add_tallies(Observer *observer, TallyList tallies)
{
        for (size_t i = 0; i < tallies.count; i++)
                tally_set_add(&observer->tallies, &tallies.items[i], observer->tally_memory);
}

/* ---- the stage --------------------------------------------------------------------------------------------------- */

TallyList observe_record(Observer *observer, Classification *c, Arena *scratch)
{
        if (c->kind == RECORD_IGNORED) {
                if (c->has_id && !observer->skips_scores)
                        score_counter_pass_over(observer->scores, &c->response, c->record->read_at);
                return (TallyList){ 0 };
        }

        if (observer->fits)
                mapping_check(observer, c, scratch);
        if (c->kind == RECORD_UNREADABLE)
                return (TallyList){ 0 };

        if (!observer->skips_scores)
                c->score_history =
                        score_counter_add(observer->scores, c->record->config, &c->response, c->record->read_at);
        return response_tallies_make(observer, c, scratch);
}

void observe_replayed_record(Observer *observer, Classification *c, bool was_read)
{
        if (c->kind != RECORD_IGNORED && c->kind != RECORD_UNREADABLE)
                score_counter_replay(observer->scores, c->record->config, &c->response, was_read, c->record->read_at);
}

/* ---- the counts -------------------------------------------------------------------------------------------------- */

void observer_skip_scores(Observer *observer, bool skips)
{
        observer->skips_scores = skips;
}

bool observer_is_full(const Observer *observer)
{
        return observer->tallies.count >= TALLIES_MAX || score_counter_is_full(observer->scores);
}

static void tallies_clear(Observer *observer)
{
        observer->tallies = (TallySet){ 0 };
        arena_reset(observer->tally_memory);
}

void observer_move_counts(Observer *observer, Batch *batch)
{
        for (size_t i = 0; i < observer->tallies.capacity; i++)
                if (observer->tallies.slots[i].name.data)
                        tally_set_add(&batch->tallies, &observer->tallies.slots[i], batch->arena);
        tallies_clear(observer);
        score_counter_move(observer->scores, &batch->scores, batch->arena);
}

void observer_discard_counts(Observer *observer)
{
        tallies_clear(observer);
        score_counter_discard(observer->scores);
}

void observer_load_ids(Observer *observer, const StoredIds *stored)
{
        score_counter_load_ids(observer->scores, stored);
}
