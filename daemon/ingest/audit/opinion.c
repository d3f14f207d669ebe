/* opinion.c - gives a second opinion, independent of the rules, on whether an unflagged response looks dissatisfied.
 * It does if its score is in the lower part of the scale, or if the customer threatens to leave. Where the mapping
 * finds no score, or perhaps the wrong one, the score detection of `init` searches the record. Detection is slow, so
 * it runs on samples, and the paths that it finds (guesses) are applied to the other records. */
#include <errno.h>

#include "cases/reused_id.h"
#include "checks.h"
#include "rules/connect.h"
#include "rules/response_age.h"
#include "rules/threat.h"
#include "text/name_index.h"
#include "text/sink.h"
#include "values/number.h"

enum {
        GUESSES_MAX = 16,
        SAMPLE_UNSCORED = 32,
        SAMPLE_SCORED = 8,
        /* Detection samples this many scored and this many unscored responses, and then one in SAMPLED_EVERY. */
        SAMPLED_AT_FIRST = 256,
        SAMPLED_EVERY = 100,
        SEARCHED_AT_FIRST = 1000,
        TEXTS_MAX = 8, /* the most texts of a record that are searched for a threat if the comment is not found */
        TEXT_BYTES_MIN = 12,
        PATH_SHOWN_BYTES = 80,
};

typedef enum Mood {
        MOOD_UNKNOWN,
        MOOD_HIGH,
        MOOD_MIDDLE,
        MOOD_LOW,
} Mood;

typedef struct KnownGuess {
        ScoreGuess guess;
        bool is_for_scored; /* the guess applies to responses that have a mapped score, which it may contradict */
        /* responses with a mapped score have this path too, so it is no substitute for that score */
        bool is_ordinary;
        int64_t values, above_10;
        double first;
        bool varies;
} KnownGuess;

struct AuditOpinion {
        Arena *arena;
        const ThreatFinder *threats; /* NULL until it is needed */
        uint64_t harmless[256];      /* a cache of the hashes of texts that contain no threat */
        KnownGuess guesses[GUESSES_MAX];
        size_t guess_count;
        int64_t seen, sampled[2], searched;
};

/* The parsed JSON of one response, and the mood that its mapped scores show. */
typedef struct ScoreReading {
        const JsonValue *root; /* NULL if the response needs no second opinion, or is not a JSON object */
        EmbeddedJson *embedded;
        Mood mapped;
        bool is_off_scale;
} ScoreReading;

/* ---- scores ----------------------------------------------------------------------------------------------------- */

/* Rates a score on its scale. As in score_dissatisfied_max(), it is low up to 6 of 10, or 2 of 5. */
static Mood score_mood(double score, double min, double max)
{
        const double position = (score - min) / (max - min);
        if (position < 0 || position > 1)
                return MOOD_UNKNOWN;
        if (max >= 10 && min >= 0 ? score <= max * 0.6 : position < 0.5)
                return MOOD_LOW;
        return position > 0.85 ? MOOD_HIGH : MOOD_MIDDLE;
}

static uint64_t call_rule_fields(const RuleSet *rules)
{
        uint64_t fields = 0;
        for (const Rule *rule = rules->rules; rule < rules->rules + rules->count; rule++)
                fields |= rule->then == THEN_CALL ? expr_reads(rule->when) : 0;
        return fields;
}

static uint64_t shadow_route_fields(const RouteTable *table)
{
        uint64_t fields = 0;
        for (const Route *route = table->routes; route < table->routes + table->count; route++)
                fields |= route->is_shadow && route->when ? expr_reads(route->when) : 0;
        return fields;
}

/* Returns whether the scale seems reversed, with 1 as the best score: the rules flag its maximum, but not the given
 * score. */
static bool scale_is_inverted(const Audit *a, Response *r, const FieldPlace *place)
{
        Verdict as_given, at_max;
        const double given = r->values[place->field].number;
        if (place->field == FIELD_NPS)
                return false;
        rules_judge(&a->config->rules, r, r->arena, &as_given);
        r->values[place->field].number = place->scale_max;
        rules_judge(&a->config->rules, r, r->arena, &at_max);
        r->values[place->field].number = given;
        return at_max.kind == VERDICT_CALL && as_given.kind != VERDICT_CALL;
}

/* Sets the mood to the worst that the mapped scores in the bit mask `fields` show. If none has a value, it tries the
 * CSAT. */
static void mapped_mood_read(const Audit *a, Response *r, uint64_t fields, ScoreReading *reading)
{
        for (const FieldPlace *p = a->source->places; p < a->source->places + a->source->place_count; p++) {
                if (!p->has_scale || !(fields >> p->field & 1))
                        continue;
                const Value *value = response_value(r, p->field);
                reading->is_off_scale |= value->type == VALUE_UNKNOWN && value->why == WHY_OFF_SCALE;
                Mood mood = value->type == VALUE_NUMBER ? score_mood(value->number, p->scale_min, p->scale_max) : 0;
                if (mood == MOOD_LOW && scale_is_inverted(a, r, p))
                        mood = MOOD_HIGH;
                reading->mapped = MAX_OF(reading->mapped, mood);
        }
        if (reading->mapped == MOOD_UNKNOWN && !(fields >> FIELD_CSAT & 1))
                mapped_mood_read(a, r, UINT64_C(1) << FIELD_CSAT, reading);
}

static bool guessed_score_read(const ScoreGuess *guess, const ScoreReading *reading, double *ret)
{
        const JsonValue *value = path_find(&guess->path, reading->root, reading->embedded);
        const Text text = text_trim(json_text(json_count(value) == 1 ? json_at(value, 0) : value));
        int point = 1;
        if (!guess->labels)
                return json_number(value, ret) || (text.len > 0 && score_parse(text, (double)guess->max, ret));
        for (Text points = text_from(guess->labels), labels; text.len > 0 && text_split(&points, '|', &labels); point++)
                for (Text label; text_split(&labels, ',', &label);)
                        if (names_match(label, text)) {
                                *ret = point;
                                return true;
                        }
        return false;
}

static KnownGuess *guess_find(AuditOpinion *o, const ScoreReading *reading, double *ret_score)
{
        for (KnownGuess *k = o->guesses; reading->root && k < o->guesses + o->guess_count; k++)
                if (k->is_for_scored == (reading->mapped != MOOD_UNKNOWN) && !k->is_ordinary &&
                    guessed_score_read(&k->guess, reading, ret_score))
                        return k;
        return NULL;
}

/* Updates the guess's statistics with a score, and widens its scale to 0..10 if the sample did not show the whole
 * scale. */
static void guess_statistics_update(KnownGuess *k, double score)
{
        k->first = k->values++ == 0 ? score : k->first;
        k->varies |= score != k->first;
        k->above_10 += score > 10;
        if (score > (double)k->guess.max && score <= 10)
                k->guess = (ScoreGuess){ k->guess.path, .max = 10 };
}

/* Rates a score on the guessed scale. A value beyond the mapped scale that never varies is taken as a code for "no
 * answer". */
static Mood guess_mood(const KnownGuess *k, const ScoreReading *reading, double score)
{
        if (reading->is_off_scale && !k->varies)
                return MOOD_UNKNOWN;
        return k->above_10 * 4 > k->values ? score_mood(score, 0, 100)
                                           : score_mood(score, (double)k->guess.min, (double)k->guess.max);
}

/* ---- detection -------------------------------------------------------------------------------------------------- */

static bool is_mapped_score(const Source *source, const Path *path, const ScoreReading *reading)
{
        const JsonValue *value = path_find(path, reading->root, reading->embedded);
        for (const FieldPlace *p = source->places; value && p < source->places + source->place_count; p++)
                for (size_t i = 0; p->has_scale && i < p->path_count; i++)
                        if (path_find(&p->paths[i], reading->root, reading->embedded) == value)
                                return true;
        return false;
}

/* Sets is_ordinary on the guesses whose path also occurs, beside the mapped score, in this response. */
static void guesses_mark_seen_with_mapped_score(const Audit *a, const ScoreReading *reading)
{
        AuditOpinion *o = a->opinion;
        for (KnownGuess *k = o->guesses; reading->mapped != MOOD_UNKNOWN && k < o->guesses + o->guess_count; k++)
                k->is_ordinary |= !k->is_for_scored && !k->guess.is_overall &&
                                  path_find(&k->guess.path, reading->root, reading->embedded) &&
                                  !is_mapped_score(a->source, &k->guess.path, reading);
}

static void guess_add(const Audit *a, const ScoreGuess *guess, bool is_for_scored)
{
        AuditOpinion *o = a->opinion;
        KnownGuess known = { *guess, is_for_scored };
        TextFault fault;
        for (const KnownGuess *k = o->guesses; k < o->guesses + o->guess_count; k++)
                if (k->is_for_scored == is_for_scored && text_equal(k->guess.path.text, guess->path.text))
                        return;
        if (o->guess_count < GUESSES_MAX &&
            path_parse(a->arena, arena_text(a->arena, guess->path.text), &known.guess.path, &fault) >= 0)
                o->guesses[o->guess_count++] = known;
}

/* Runs score detection on a sample of the batch's scored or unscored responses, and keeps the guesses. A mapped
 * score is doubted only if detection does not find it, and finds another field that is named like an NPS or CSAT. */
static void sample_detect_scores(const Audit *a, const AuditBatch *batch, const ScoreReading *readings, bool is_scored,
                                 Arena *arena)
{
        AuditOpinion *o = a->opinion;
        Text sample[SAMPLE_UNSCORED];
        const ScoreReading *sampled[SAMPLE_UNSCORED];
        size_t count = 0;
        double score;
        if (!a->detect_scores || o->sampled[is_scored] > SAMPLED_AT_FIRST + o->seen / SAMPLED_EVERY)
                return;
        for (size_t i = batch->count; i-- > 0 && count < (is_scored ? SAMPLE_SCORED : SAMPLE_UNSCORED);) {
                if (!readings[i].root || (readings[i].mapped != MOOD_UNKNOWN) != is_scored ||
                    guess_find(o, &readings[i], &score))
                        continue;
                sampled[count] = &readings[i];
                sample[count++] = batch->items[i].json;
        }
        o->sampled[is_scored] += (int64_t)count;
        const ScoreGuesses found = count > 0 ? a->detect_scores(sample, count, arena) : (ScoreGuesses){ 0 };
        for (size_t i = 0; is_scored && i < found.count * count; i++)
                if (is_mapped_score(a->source, &found.items[i / count].path, sampled[i % count]))
                        return;
        for (size_t i = 0; i < found.count; i++)
                if (!is_scored || found.items[i].is_overall)
                        guess_add(a, &found.items[i], is_scored);
}

/* ---- threats ---------------------------------------------------------------------------------------------------- */

/* Returns whether the text threatens to leave. Harmless texts are cached, because records often repeat the survey's
 * questions. */
static bool is_threat(AuditOpinion *o, Text text, Arena *scratch)
{
        const uint64_t hash = text_hash(text);
        uint64_t *known = &o->harmless[hash % COUNT_OF(o->harmless)];
        o->threats = o->threats ? o->threats : threat_finder_new(o->arena);
        o->searched += *known != hash;
        if (*known != hash && threat_find(o->threats, text, scratch).data)
                return true;
        *known = hash;
        return false;
}

static bool has_threat_in(AuditOpinion *o, const JsonValue *value, int *left, Arena *scratch)
{
        const Text text = json_text(value);
        if (text.len >= TEXT_BYTES_MIN && memchr(text.data, ' ', text.len) && (*left)-- > 0)
                return is_threat(o, text, scratch);
        for (JsonWalk walk = json_walk(value); *left > 0 && json_next(&walk);)
                if (has_threat_in(o, walk.value, left, scratch))
                        return true;
        return false;
}

/* Returns whether the response threatens to leave. A search costs as much as processing fifty responses, so a long
 * audit searches only some responses, and prefers those without a score. */
static bool response_has_threat_if_sampled(const Audit *a, Response *r, Mood mood)
{
        const AuditOpinion *o = a->opinion;
        if (mood == MOOD_HIGH || o->searched > SEARCHED_AT_FIRST + o->seen / (mood == MOOD_UNKNOWN ? 8 : 32))
                return false;
        const Value *comment = response_value(r, FIELD_COMMENT);
        int left = TEXTS_MAX;
        if (comment->type == VALUE_TEXT)
                return is_threat(a->opinion, comment->text, r->arena);
        return comment->why != WHY_NULL && comment->why != WHY_NOBODY &&
               has_threat_in(a->opinion, r->root, &left, r->arena);
}

/* ---- signs and causes ------------------------------------------------------------------------------------------- */

static Text unknown_field_text(Response *r, FieldId field)
{
        return arena_join(r->arena, r->fields->fields[field].name, TEXT(" is "),
                          response_explain_unknown(r, field, r->arena));
}

/* Describes the first field that the call rules need and the response lacks. Scores come first if none was read. */
static Text missing_field_text(const Audit *a, Response *r, const ScoreReading *reading)
{
        const uint64_t needed = call_rule_fields(&a->config->rules);
        for (int wants_score = reading->mapped == MOOD_UNKNOWN; wants_score >= 0; wants_score--)
                for (const FieldPlace *p = a->source->places; p < a->source->places + a->source->place_count; p++)
                        if (p->has_scale == wants_score && (needed >> p->field & 1) &&
                            response_value(r, p->field)->type == VALUE_UNKNOWN)
                                return unknown_field_text(r, p->field);
        return TEXT("no rule could be evaluated");
}

static Text guess_text(const KnownGuess *k, Text cause, Arena *arena)
{
        const Text path = sink_log(arena, text_cut(k->guess.path.text, PATH_SHOWN_BYTES));
        return arena_textf(arena, TEXT_F "%s\"" TEXT_F "\" looks like a score%s", TEXT_ARG(cause),
                           cause.data ? ", and " : "", TEXT_ARG(path),
                           k->above_10 * 4 > k->values ? " from 0 to 100" : "");
}

/* Returns 1 if the response is stored after all, or its dead letter was dismissed; otherwise 0 or an error. It may
 * have been flagged under another mapping, under other rules, or in a later version. */
static int is_stored_or_dead_letter_dismissed(const Audit *a, Txn *tx, const AuditItem *item, Response *r)
{
        ResponseRow row;
        RecordTrace trace = { 0 };
        int error = store_response_at(tx->store, &item->place, tx->arena, &row);
        if (error == -ENOENT && r->id.data && a->source->place_of[FIELD_ID])
                error = reused_id_row_find(tx, r, &row);
        if (error != -ENOENT)
                return error < 0 ? error : 1;
        error = item->unchecked == AUDIT_UNREADABLE
                        ? store_gaps_and_dead_letters_count(tx->store, &item->place, tx->arena, &trace)
                        : 0;
        return error < 0 ? error : trace.dismissed_letters > 0;
}

static uint64_t field_value_hash(const Value *value)
{
        if (value->type == VALUE_TEXT)
                return text_hash(value->text);
        if (value->type == VALUE_NUMBER)
                return text_hash((Text){ (const char *)&value->number, sizeof(double) });
        return value->type;
}

/* Returns AuditItem.kind: a hash of the values of the fields in the bit mask `decisive`, or of which fields are
 * present if the mask is 0. The comment is left out. */
static uint16_t response_group_hash(Response *r, uint64_t decisive)
{
        uint64_t hash = 0;
        for (const FieldPlace *p = r->source->places; p < r->source->places + r->source->place_count; p++) {
                if (p->field == FIELD_COMMENT || (decisive != 0 && !(decisive >> p->field & 1)))
                        continue;
                const Value *value = value_raw(response_value(r, p->field));
                const bool is_present = value->type != VALUE_UNKNOWN;
                hash = hash * 31 + (decisive == 0 ? is_present : field_value_hash(value));
        }
        return (uint16_t)(hash * UINT64_C(0x9e3779b97f4a7c15) >> 48);
}

static AuditSign unflagged_warning_sign(const Audit *a, AuditItem *item, Response *r, bool is_by_other_score)
{
        Verdict verdict;
        if (item->unchecked == AUDIT_MISSING)
                return SIGN_RULE_CHANGED;
        if (item->unchecked != AUDIT_SATISFIED)
                return item->unchecked == AUDIT_IGNORED ? SIGN_IGNORED : SIGN_LOST;
        rules_judge(&a->config->rules, r, r->arena, &verdict);
        if (verdict.rule && verdict.rule->overrides) {
                item->cause = arena_join(r->arena, TEXT("rule \""), verdict.rule->name, TEXT("\" matched"));
                return SIGN_OVERRIDDEN;
        }
        return is_by_other_score ? SIGN_OTHER_SCORE : SIGN_UNFLAGGED;
}

/* Returns the bit mask of the fields whose values gave an unflagged response this sign, or 0. */
static uint64_t sign_decisive_fields(const Audit *a, AuditSign sign)
{
        if (sign == SIGN_UNFLAGGED)
                return call_rule_fields(&a->config->rules);
        if (sign == SIGN_IGNORED && a->source->ignore)
                return expr_reads(a->source->ignore);
        return 0;
}

static int unflagged_response_assess(const Audit *a, Txn *tx, AuditItem *item, const ScoreReading *reading)
{
        Response r;
        double score = 0;
        const char *unreadable =
                response_read(a->source, &a->config->fields, reading->root, &item->place, tx->arena, &r);
        const KnownGuess *guess = reading->mapped == MOOD_LOW ? NULL : guess_find(a->opinion, reading, &score);
        const Mood guessed = guess ? guess_mood(guess, reading, score) : MOOD_UNKNOWN,
                   mood = MAX_OF(guessed, reading->mapped);
        if (item->unchecked == AUDIT_UNCLASSIFIED)
                item->cause = missing_field_text(a, &r, reading);
        if (text_is(item->fault, "no id"))
                item->cause = unknown_field_text(&r, FIELD_ID);
        if (guessed != MOOD_UNKNOWN && item->unchecked != AUDIT_IGNORED)
                item->cause = guess_text(guess, item->cause, tx->arena);
        item->is_exempt =
                item->unchecked == AUDIT_UNCLASSIFIED && response_complete_condition_eval(&r, tx->arena) == TRUTH_FALSE;
        item->is_dissatisfied = mood == MOOD_LOW || response_has_threat_if_sampled(a, &r, mood);
        if (unreadable)
                r.id = TEXT_NONE;
        const int is_known = item->is_dissatisfied ? is_stored_or_dead_letter_dismissed(a, tx, item, &r) : 1;
        if (is_known == 0)
                item->sign = unflagged_warning_sign(a, item, &r, guessed == MOOD_LOW);
        if (item->sign != SIGN_MAX)
                item->kind = response_group_hash(&r, sign_decisive_fields(a, item->sign));
        return MIN_OF(is_known, 0);
}

/* Returns the sign that a flagged response shows, or SIGN_MAX. The response's age is measured when its record was
 * written, so that an outage of the daemon is not blamed on the mapping. */
static AuditSign flagged_response_warning_sign(const Audit *a, const AuditItem *item)
{
        Response *r = item->answer.response;
        if (item->outcome == AUDIT_ANONYMOUS) {
                /* A guest with a name was only counted under earlier settings. One with only a comment goes on the review
                 * list, but still cannot be called. */
                const bool is_expected = a->source->is_confidential || (r->is_guest && !response_is_anonymous(r));
                return is_expected ? SIGN_MAX : SIGN_ANONYMOUS;
        }
        if (item->has_other_content)
                return SIGN_DUPLICATE;
        if (item->is_in_large_case)
                return SIGN_ONE_CASE;
        if (item->outcome == AUDIT_SHADOW || item->outcome == AUDIT_CONTROL)
                return SIGN_SHADOW;
        if (item->outcome == AUDIT_CLOSED || item->outcome == AUDIT_ERASED)
                return SIGN_CLOSED;
        const bool was_old = response_is_too_old_to_replay(a->source, r->submitted, item->place.record_time);
        return was_old && item->outcome == AUDIT_TOO_OLD ? SIGN_TOO_OLD : SIGN_MAX;
}

/* ---- a batch ---------------------------------------------------------------------------------------------------- */

static bool is_flagged(const AuditItem *item)
{
        return item->unchecked == AUDIT_MISSING && item->outcome != AUDIT_RULE_CHANGED;
}

static JsonLimits record_limits(const Audit *a)
{
        return (JsonLimits){ MAX_OF(a->source->limits.bytes_max, (size_t)1 << 20), 64 };
}

/* A connector's snapshot repeats the whole table, so its rows are expected to be old. */
static bool is_of_snapshot(const Audit *a, const AuditItem *item, Arena *arena)
{
        const JsonValue *root;
        return item->json.data &&
               json_read(arena, json_unframed(item->json), record_limits(a), &root) == JSON_FAULT_NONE &&
               connect_is_snapshot(root);
}

static ScoreReading item_scores_read(const Audit *a, AuditItem *item, uint64_t fields, Arena *arena)
{
        const JsonLimits limits = record_limits(a);
        ScoreReading reading = { 0 };
        Response r;
        const bool needs_opinion = !item->is_exempt && !is_flagged(item) && item->json.data;
        if (!needs_opinion || !audit_expects_scores(a))
                return (ScoreReading){ 0 };
        if (json_read(arena, json_unframed(item->json), limits, &reading.root) != JSON_FAULT_NONE ||
            json_type(reading.root) != JSON_OBJECT)
                return (ScoreReading){ 0 };
        reading.embedded = arena_new_of(arena, EmbeddedJson);
        *reading.embedded = (EmbeddedJson){ arena, limits };
        item->is_exempt = connect_is_deletion(reading.root);
        (void)!response_read(a->source, &a->config->fields, reading.root, &item->place, arena, &r);
        mapped_mood_read(a, &r, fields, &reading);
        return item->is_exempt ? (ScoreReading){ 0 } : reading;
}

void second_opinion_init(Audit *a)
{
        a->opinion = arena_new_of(a->arena, AuditOpinion);
        a->opinion->arena = a->arena;
}

int second_opinion_assess_batch(const Audit *a, Txn *tx, AuditBatch *batch)
{
        const uint64_t fields = call_rule_fields(&a->config->rules) | UINT64_C(1) << FIELD_NPS;
        const uint64_t routing = shadow_route_fields(&a->config->routes) | UINT64_C(1) << FIELD_TERRITORY;
        ScoreReading *readings = arena_array(tx->arena, ScoreReading, batch->count);
        double score;
        int r = 0;
        for (size_t i = 0; i < batch->count; i++)
                readings[i] = item_scores_read(a, &batch->items[i], fields, tx->arena);
        a->opinion->seen += (int64_t)batch->count;
        sample_detect_scores(a, batch, readings, false, tx->arena);
        sample_detect_scores(a, batch, readings, true, tx->arena);
        for (size_t i = 0; i < batch->count; i++) {
                guesses_mark_seen_with_mapped_score(a, &readings[i]);
                KnownGuess *guess = guess_find(a->opinion, &readings[i], &score);
                if (guess)
                        guess_statistics_update(guess, score);
        }
        for (size_t i = 0; i < batch->count && r >= 0; i++) {
                AuditItem *item = &batch->items[i];
                item->sign = SIGN_MAX;
                item->cause = item->fault.data ? arena_join(tx->arena, TEXT("the error is: "), item->fault) : TEXT_NONE;
                item->is_dissatisfied = is_flagged(item);
                if (item->is_dissatisfied) {
                        item->sign = flagged_response_warning_sign(a, item);
                        item->is_exempt |= item->sign == SIGN_TOO_OLD && is_of_snapshot(a, item, tx->arena);
                        item->kind =
                                response_group_hash(item->answer.response,
                                                    item->sign == SIGN_MAX || item->sign == SIGN_SHADOW ? routing : 0);
                } else if (readings[i].root) {
                        r = unflagged_response_assess(a, tx, item, &readings[i]);
                }
                item->cause = arena_text(batch->arena, item->cause);
        }
        return r;
}
