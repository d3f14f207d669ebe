#include "classify/judge.h"

#include <stdlib.h>

#include "classify/score_counter.h"
#include "format/decode.h"
#include "rules/connect.h"

struct Judge {
        Arena *scratch;   /* of one record: its document, and what is worked out of it */
        Fit *fits;        /* of each source; the caller's */
        Growing *growing; /* the turn's */
        bool leaves_no_trail;
        int looks; /* left */
        TallySet tallies;
        Arena *tally_memory;  /* NULL: it does not count */
        ScoreCounter *scores; /* likewise */
        bool skips_scores;
};

enum {
        TALLIES_MAX = 4096,
        SCRATCH_BYTES = 64 * 1024,
        ANSWER_BYTES = 6 * 1024
};

Judge *judge_new(void)
{
        Judge *judge = calloc(1, sizeof(*judge));
        must(judge != NULL);
        judge->scratch = arena_new(SCRATCH_BYTES);
        return judge;
}

Judge *judge_free(Judge *judge)
{
        if (judge) {
                (void)arena_free(judge->scratch);
                (void)arena_free(judge->tally_memory);
                (void)score_counter_free(judge->scores);
                free(judge);
        }
        return NULL;
}

static const char IGNORED[] = "it matches the source's ignore condition";

/* NULL: readable. */
static const char *record_read(Judge *judge, const Config *config, const Source *source, const Place *place, Text value,
                               Response *ret)
{
        const JsonValue *root;
        if (!value.data)
                return "tombstone";
        JsonFault fault = json_read(judge->scratch, json_unframed(value), source->limits, &root);
        if (fault != JSON_FAULT_NONE)
                return json_fault_text(fault);
        const char *reason = response_read(source, &config->fields, root, place, judge->scratch, ret);
        /* Tests and deleted rows may lack an id. */
        return json_type(root) == JSON_OBJECT && (answer_is_ignored(ret) || connect_is_deletion(root)) ? IGNORED
                                                                                                       : reason;
}

static bool is_promoter(const Verdict *verdict, Response *r)
{
        return verdict->kind == VERDICT_THANK && response_text(r, FIELD_CUSTOMER).data;
}

static bool needs_review(const Verdict *verdict, Response *r)
{
        return verdict->kind == VERDICT_UNJUDGEABLE && verdict->rule && response_text(r, FIELD_CUSTOMER).data;
}

static ReviewEffect review_effect(const Config *config, const Verdict *verdict, Response *r)
{
        if (needs_review(verdict, r))
                return REVIEW_NEEDED;
        if (!config->rules.has_review || source_grows_for(r->source).us == 0)
                return REVIEW_UNAFFECTED;
        if (verdict->kind == VERDICT_CALL)
                return answer_is_anonymous(r) ? REVIEW_UPDATED : REVIEW_UNAFFECTED;
        return verdict->kind == VERDICT_UNJUDGEABLE ? REVIEW_UPDATED : REVIEW_UNNEEDED;
}

static bool declines_contact(const Verdict *verdict, Response *r)
{
        if (verdict->kind != VERDICT_NOTE || !verdict->rule->overrides)
                return false;
        const Value *wish = response_value(r, FIELD_CONTACT_ME);
        return wish->type == VALUE_FLAG && !wish->flag && response_text(r, FIELD_CUSTOMER).data;
}

static bool has_left(const Config *config, const Verdict *verdict)
{
        return config->pilot.left && verdict->truths[config->pilot.left - config->rules.rules] == TRUTH_TRUE;
}

static void answer_keep(Judge *judge, const Config *config, const Verdict *verdict, Response *r, WallTime now,
                        Answer *ret)
{
        Arena *arena = arena_new(ANSWER_BYTES);
        Buffer trail = buffer_in(arena);
        JsonWriter w = json_writer(&trail);
        if (!judge->leaves_no_trail)
                rules_write_trail(&config->rules, verdict, r, judge->scratch, &w);
        Response *kept = arena_stretch(arena, NULL, 0, sizeof(*kept));
        memcpy(kept, r, offsetof(Response, values) + r->fields->count * sizeof(Value)); /* the others hold nothing */
        response_keep(kept, arena);
        *ret = (Answer){
                .memory = arena,
                .response = kept,
                .end = arena_mark(arena),
                .source = kept->source,
                .rule = verdict->kind == VERDICT_CALL ? verdict->rule : NULL,
                .rules_trail = buffer_text(&trail),
                .is_promoter = is_promoter(verdict, r),
                .review = review_effect(config, verdict, r),
                .declines_contact = declines_contact(verdict, r),
                .has_left = has_left(config, verdict),
                .is_too_old = now.us > wall_add(kept->submitted, kept->source->max_age).us,
        };
}

bool answer_is_anonymous(Response *r)
{
        return r->source->anonymous == ANONYMOUS_COUNT && !response_text(r, FIELD_CUSTOMER).data;
}

bool answer_is_ignored(Response *r)
{
        return r->source->ignore && expr_eval(r->source->ignore, r, r->arena) == TRUTH_TRUE;
}

void answer_trace(Answer *answer, Text traceparent)
{
        answer->response->traceparent = arena_text(answer->memory, traceparent);
        answer->end = arena_mark(answer->memory);
        (void)arena_weigh(answer->memory);
}

Truth answer_is_complete(Response *r, Arena *scratch)
{
        return r->source->complete ? expr_eval(r->source->complete, r, scratch) : TRUTH_UNKNOWN;
}

Truth answer_confirms(const Config *config, Response *r)
{
        if (r->source != config->reports.confirm.source || !response_text(r, FIELD_CUSTOMER).data)
                return TRUTH_UNKNOWN;
        const Value *said = response_value(r, config->reports.confirm.reached);
        return said->type != VALUE_FLAG ? TRUTH_UNKNOWN : said->flag ? TRUTH_TRUE : TRUTH_FALSE;
}

/* Confirmations and churn records need no score. */
static void verdict_find(Judge *judge, const Config *config, Response *r, Verdict *ret)
{
        rules_judge(&config->rules, r, judge->scratch, ret);
        const bool has_stayed =
                r->source->is_of_churn && config->pilot.left &&
                ret->truths[config->pilot.left - config->rules.rules] == TRUTH_FALSE;
        if (ret->kind == VERDICT_UNJUDGEABLE && (has_stayed || answer_confirms(config, r) != TRUTH_UNKNOWN))
                ret->kind = VERDICT_SATISFIED;
}

void judge_leave_no_trail(Judge *judge)
{
        judge->leaves_no_trail = true;
}

void judge_follow(Judge *judge, Growing *growing)
{
        judge->growing = growing;
}

/* May it change an answer that is stored, or is on its way there? */
static bool may_change(Judge *judge, Response *r, const Verdict *verdict, WallTime now)
{
        if (source_grows_for(r->source).us == 0)
                return false;
        if (verdict->kind != VERDICT_CALL && !needs_review(verdict, r))
                return !judge->growing || r->source->poll || /* whose edit may be older than its record */
                       growing_may_have(judge->growing, r->source, r->id, wall_earlier(r->place.record_time, now));
        if (judge->growing)
                growing_add(judge->growing, r->source, r->id, now);
        return true;
}

/* Has its customer been unhappy lately? */
static bool may_be_second(Judge *judge, const Config *config, Response *r, VerdictKind kind, WallTime now)
{
        const Text customer = config->reports.second_score.us > 0 ? response_text(r, FIELD_CUSTOMER) : TEXT_NONE;
        if (!customer.data || !judge->growing)
                return customer.data != NULL;
        bool may = growing_may_have(judge->growing, r->source, customer, wall_earlier(r->place.record_time, now));
        if (kind == VERDICT_CALL)
                growing_add_until(judge->growing, r->source, customer, wall_add(now, config->reports.second_score));
        return may;
}

void judge_watch(Judge *judge, Fit *fits, int looks)
{
        judge->fits = fits;
        judge->looks = looks;
}

/* reason: why it cannot be read; NULL: it was judged. */
static void fit_watch(Judge *judge, const Config *config, const Source *source, const Place *place, Response *r,
                      VerdictKind kind, const char *reason)
{
        Fit *fit = &judge->fits[source - config->sources];
        judge->looks--;
        if (reason) {
                fit_look_unreadable(fit, text_is(text_from(reason), "no id") ? r : NULL, reason, place->record_time,
                                    judge->scratch);
        } else if (kind != VERDICT_UNJUDGEABLE || answer_is_complete(r, judge->scratch) != TRUTH_FALSE) {
                fit_look(fit, r, kind, judge->scratch);
                fit_look_territory(fit, &config->roster, r, place->record_time, judge->scratch);
        }
}

void judge_count(Judge *judge)
{
        judge->tally_memory = arena_new(4096);
        judge->scores = score_counter_new();
}

void judge_skip_scores(Judge *judge, bool skips)
{
        judge->skips_scores = skips;
}

void judge_tallies_move(Judge *judge, Batch *batch)
{
        for (size_t i = 0; batch && i < judge->tallies.capacity; i++)
                if (judge->tallies.slots[i].name.data)
                        tally_set_add(&batch->tallies, &judge->tallies.slots[i], batch->arena);
        judge->tallies = (TallySet){ 0 };
        arena_reset(judge->tally_memory);
        if (batch)
                score_counter_move(judge->scores, &batch->scores, batch->arena);
        else
                score_counter_discard(judge->scores);
}

bool judge_is_full(const Judge *judge)
{
        return judge->tallies.count >= TALLIES_MAX || score_counter_is_full(judge->scores);
}

/* By the day on which it came: where a survey is exported once a week, the days on which it was given would look silent. */
static TallyList tallies_of(const Config *config, const Verdict *verdict, Response *r, WallTime at, Arena *arena)
{
        const Roster *roster = &config->roster;
        const Territory *territory = roster_territory(roster, response_text(r, FIELD_TERRITORY), at);
        const Expr *key = config->signals.key_accounts;
        bool is_key = key && !answer_is_anonymous(r) && expr_eval(key, r, arena) == TRUTH_TRUE;
        const Text names[] = {
                [TALLY_SOURCE] = r->source->name,
                [TALLY_TERRITORY] = territory ? territory->pattern : TEXT_NONE,
                [TALLY_ACCOUNT] = is_key ? text_cut(response_text(r, FIELD_ACCOUNT), TALLY_NAME_BYTES_MAX) : TEXT_NONE,
                [TALLY_UNIT] = verdict->kind == VERDICT_UNJUDGEABLE || r->source == config->reports.confirm.source ||
                                               r->source->is_of_churn ||
                                               (verdict->kind == VERDICT_NOTE && has_left(config, verdict))
                                       ? TEXT_NONE
                                       : party_unit(roster, route_party(&config->routes, roster, r, at, arena), at),
        };
        const int64_t day = zone_day(config->zone, at), unhappy = verdict->kind == VERDICT_CALL;
        size_t count = 0, fired = 0;
        for (size_t i = 0; i < config->rules.count; i++)
                fired += verdict->truths[i] == TRUTH_TRUE;
        Tally *items = arena_array(arena, Tally, COUNT_OF(names) + fired);
        for (size_t i = 0; i < COUNT_OF(names); i++)
                if (names[i].data)
                        items[count++] = (Tally){ (TallyKind)i, names[i], day, 1, unhappy };
        for (size_t i = 0; i < config->rules.count; i++)
                if (verdict->truths[i] == TRUTH_TRUE)
                        items[count++] = (Tally){ TALLY_RULE, config->rules.rules[i].name, day, 1, unhappy };
        return (TallyList){ items, count };
}

/* Not once a page: of an answer that is stored the turn knows the first record, of others the last one counts. */
static void answer_tally(Judge *judge, const Config *config, const Verdict *verdict, Response *r, WallTime now,
                         Answer *answer)
{
        const WallTime at = wall_earlier(r->place.record_time, now);
        bool is_stored = verdict->kind == VERDICT_CALL && !answer_is_anonymous(r);
        if (!is_stored && answer_is_complete(r, judge->scratch) == TRUTH_FALSE)
                return;
        if (config->signals.reader_count == 0) { /* the audit still looks for a silent source */
                const Tally one = { TALLY_SOURCE, r->source->name, zone_day(config->zone, at), 1, verdict->kind == VERDICT_CALL };
                tally_set_add(&judge->tallies, &one, judge->tally_memory);
                return;
        }
        if (answer->memory) {
                answer->tallies = tallies_of(config, verdict, answer->response, at, answer->memory);
                answer->end = arena_mark(answer->memory);
                return;
        }
        const TallyList list = tallies_of(config, verdict, r, at, judge->scratch);
        for (size_t i = 0; i < list.count; i++)
                tally_set_add(&judge->tallies, &list.items[i], judge->tally_memory);
}

static Judged judged_of(VerdictKind kind)
{
        switch (kind) {
        case VERDICT_CALL:
                return JUDGED_FLAGGED;
        case VERDICT_UNJUDGEABLE:
                return JUDGED_UNJUDGEABLE;
        case VERDICT_SATISFIED:
        case VERDICT_THANK:
        case VERDICT_NOTE:
                return JUDGED_SATISFIED;
        case VERDICT_MAX:
        default:
                must(false);
        }
}

/* Whatever was stored before. */
static bool is_for_turn(const Config *config, Response *r, const Verdict *verdict)
{
        return verdict->kind == VERDICT_CALL || r->source == config->reports.confirm.source ||
               is_promoter(verdict, r) || needs_review(verdict, r) || has_left(config, verdict) || declines_contact(verdict, r);
}

/* What an alert or a report would omit or misstate: an array or object in place of a text, and a number such as "1,200". */
static uint64_t unreadable_shown_fields(const Config *config, Response *r)
{
        uint64_t fields = 0;
        for (const FieldPlace *place = r->source->places; place < r->source->places + r->source->place_count; place++) {
                const bool is_shown = place->field < FIELD_KNOWN_MAX ? place->field >= FIELD_CUSTOMER
                                                                     : place->field == config->reports.value ||
                                                                               (place->label.len > 0 && place->in_alerts);
                const Value *value = is_shown ? response_value(r, place->field) : NULL;
                if (value && value_is_unreadable(value) && (value->why == WHY_AMBIGUOUS || value->why == WHY_NOT_A_TEXT))
                        fields |= UINT64_C(1) << place->field;
        }
        return fields;
}

/* Routes and alerts count only if somebody gets the response. */
static uint64_t unreadable_fields(const Config *config, const Verdict *verdict, Response *r)
{
        if (!(verdict->kind == VERDICT_CALL && !answer_is_anonymous(r)) && !needs_review(verdict, r))
                return verdict->unreadable_fields;
        return verdict->unreadable_fields | unreadable_shown_fields(config, r) |
               route_unreadable_fields(&config->routes, r, verdict_severity(verdict), r->arena);
}

Judged judge_record(Judge *judge, const Config *config, const Source *source, const Place *place, Text value,
                    WallTime now, Answer *ret_answer, const char **ret_reason)
{
        Response response;
        Verdict verdict;
        ret_answer->memory = NULL;
        if (!value.data && source->ignores_tombstones)
                return JUDGED_IGNORED;
        arena_reset(judge->scratch);
        *ret_reason = record_read(judge, config, source, place, value, &response);
        if (*ret_reason == IGNORED)
                return JUDGED_IGNORED;
        if (!*ret_reason)
                verdict_find(judge, config, &response, &verdict);
        if (judge->looks > 0)
                fit_watch(judge, config, source, place, &response, *ret_reason ? VERDICT_UNJUDGEABLE : verdict.kind,
                          *ret_reason);
        if (*ret_reason)
                return JUDGED_DEAD;
        if (judge->fits)
                fit_look_values(&judge->fits[source - config->sources], &response,
                                unreadable_fields(config, &verdict, &response), judge->scratch);
        if (judge->fits && (judge->looks > 0 || verdict.kind == VERDICT_CALL) && routes_have_owner(&config->routes, ROUTE_OWNER_FIELD))
                fit_look_owner(&judge->fits[source - config->sources], &response,
                               route_unknown_owner(&config->routes, &config->roster, &response, verdict_severity(&verdict), now, judge->scratch),
                               judge->scratch);
        const bool is_awaited = may_be_second(judge, config, &response, verdict.kind, now);
        if (may_change(judge, &response, &verdict, now) || is_awaited || is_for_turn(config, &response, &verdict))
                answer_keep(judge, config, &verdict, &response, now, ret_answer);
        ret_answer->may_be_second = is_awaited;
        if (judge->scores && !judge->skips_scores)
                score_counter_add(judge->scores, config, &response, now);
        if (judge->tally_memory)
                answer_tally(judge, config, &verdict, &response, now, ret_answer);
        return judged_of(verdict.kind);
}

Sifted judge_sift(Judge *judge, const Config *config, const Source *source, Place *place, Text value)
{
        Response r;
        Verdict verdict;
        if (!value.data && source->ignores_tombstones)
                return (Sifted){ JUDGED_IGNORED };
        arena_reset(judge->scratch);
        const char *reason = record_read(judge, config, source, place, value, &r);
        if (reason)
                return (Sifted){ reason == IGNORED ? JUDGED_IGNORED : JUDGED_DEAD };
        if (place->is_undated)
                *place = response_date_place(&r);
        verdict_find(judge, config, &r, &verdict);
        return (Sifted){ judged_of(verdict.kind), is_for_turn(config, &r, &verdict),
                         source_grows_for(source).us > 0 ? growing_mark(source, r.id) + INT64_C(1) : 0 };
}

/* The keys that are there instead, each list of them once, however many fields were looked for among them. */
static void nearest_write(Response *r, JsonWriter *w)
{
        Buffer seen = buffer_in(r->arena);
        json_key(w, "near");
        json_open(w, '[');
        for (size_t field = 0; field < r->fields->count; field++) {
                if (!r->source->place_of[field] || response_value(r, (FieldId)field)->type != VALUE_UNKNOWN)
                        continue;
                Text near = response_near(r, (FieldId)field, r->arena);
                if (near.len == 0 || (seen.len > 0 && memmem(seen.data, seen.len, near.data, near.len)))
                        continue;
                buffer_put(&seen, near);
                buffer_put_char(&seen, '\n');
                json_put_text(w, near);
        }
        json_close(w, ']');
}

/* Where it was looked for. */
static void id_places_write(const Source *source, JsonWriter *w)
{
        const FieldPlace *id = source->place_of[FIELD_ID];
        json_key(w, "id_at");
        json_open(w, '[');
        for (size_t i = 0; id && i < id->path_count; i++)
                json_put_text(w, id->paths[i].text);
        json_close(w, ']');
}

static void fields_write(Response *r, JsonWriter *w)
{
        json_key(w, "fields");
        json_open(w, '[');
        for (size_t field = 0; field < r->fields->count; field++) {
                if (!r->source->place_of[field])
                        continue;
                const Value *value = response_value(r, (FieldId)field);
                json_open(w, '{');
                json_field_text(w, "name", r->fields->fields[field].name);
                json_field_text(w, "type", text_from(field_type_text(r->fields->fields[field].type)));
                json_key(w, "value");
                value_put(value, w);
                if (value->type == VALUE_UNKNOWN) {
                        json_field_text(w, "why", response_explain_unknown(r, (FieldId)field, r->arena));
                        json_field_text(w, "near", response_near(r, (FieldId)field, r->arena));
                }
                if (value_is_unreadable(value) || value_is_ambiguous(value))
                        json_field_text(w, "remedy", text_from(response_remedy(r, (FieldId)field)));
                json_close(w, '}');
        }
        json_close(w, ']');
        nearest_write(r, w);
}

static Text unclassified_fate(const RuleSet *rules, const Verdict *verdict, Response *r, const Routed *routed, Arena *arena)
{
        Text why = rules_explain_near_miss(rules, verdict, r, arena);
        if (!why.data)
                why = TEXT("no score that the rules use could be read");
        if (needs_review(verdict, r) && !routed->is_shadow)
                return arena_join(arena, TEXT("no case, but on the review list of "), party_id(routed->owner), TEXT(": "), why);
        return arena_join(arena, TEXT("counted, no case: "), why,
                          !verdict->rule      ? TEXT("")
                          : routed->is_shadow ? TEXT("; not reviewed, because its route is in shadow mode")
                                              : TEXT("; not reviewed, because it is anonymous"));
}

/* What the service would make of it. */
static Text fate_text(Judge *judge, const RuleSet *rules, const Source *source, Response *r, const Verdict *verdict, const Routed *routed,
                      bool is_too_old)
{
        if (verdict->kind == VERDICT_UNJUDGEABLE)
                return unclassified_fate(rules, verdict, r, routed, judge->scratch);
        if (is_promoter(verdict, r) && !routed->is_shadow)
                return arena_textf(judge->scratch, "no case: for the weekly list of " TEXT_F ", to be thanked",
                                   TEXT_ARG(party_id(routed->owner)));
        if (verdict->kind != VERDICT_CALL) {
                const Text why = rules_explain_near_miss(rules, verdict, r, judge->scratch);
                return arena_join(judge->scratch, TEXT("counted, no case: "), why.data ? why : TEXT("no call is needed"));
        }
        if (answer_is_anonymous(r))
                return arena_textf(judge->scratch, "counted, no case: it has no customer%s",
                                   source->place_of[FIELD_CUSTOMER] ? "" : ", and its source maps none");
        return arena_textf(judge->scratch, "a case for " TEXT_F "%s%s%s", TEXT_ARG(party_id(routed->owner)),
                           source->settle.us > 0 && answer_is_complete(r, judge->scratch) != TRUTH_TRUE
                                   ? ", once it has settled"
                                   : "",
                           is_too_old ? ", but too old to alert" : "",
                           routed->is_shadow ? ", without notifications: its route is in shadow mode" : "");
}

static void routes_write(const Routed *routed, JsonWriter *w)
{
        json_field_text(w, "owner", party_id(routed->owner));
        json_field_bool(w, "shadow", routed->is_shadow);
        json_key(w, "routes");
        json_put_raw(w, routed->trail);
}

static const char *verdict_write(Judge *judge, const Config *config, const Source *source, Response *r, WallTime now,
                                 JsonWriter *w)
{
        Verdict verdict;
        Routed routed;
        bool is_too_old = now.us > wall_add(r->submitted, source->max_age).us;
        verdict_find(judge, config, r, &verdict);
        route_resolve(&config->routes, &config->roster, r, verdict_severity(&verdict), now, judge->scratch, &routed);
        json_field_text(w, "verdict", text_from(verdict_kind_text(verdict.kind)));
        Text fate = fate_text(judge, &config->rules, source, r, &verdict, &routed, is_too_old);
        uint64_t unreadable = verdict.kind == VERDICT_CALL ? unreadable_fields(config, &verdict, r) : 0;
        for (; unreadable; unreadable &= unreadable - 1) {
                const FieldId field = (FieldId)__builtin_ctzll(unreadable);
                fate = arena_join(judge->scratch, fate, TEXT("; "), r->fields->fields[field].name, TEXT(" is "),
                                  response_explain_unknown(r, field, judge->scratch), TEXT(": "),
                                  text_from(response_remedy(r, field)));
        }
        json_field_text(w, "becomes", fate);
        json_field_bool(w, "too_old", is_too_old);
        json_key(w, "rules");
        rules_write_trail(&config->rules, &verdict, r, judge->scratch, w);
        if (verdict.kind == VERDICT_CALL || needs_review(&verdict, r))
                routes_write(&routed, w);
        return verdict_kind_text(verdict.kind);
}

static const char *ignored_write(const Response *r, JsonWriter *w)
{
        json_members(w, J_WORD("verdict", "ignored"),
                     J_WORD("becomes", connect_is_deletion(r->root)
                                               ? "no case and no score: it is a deleted row"
                                               : "no case and no score: it matches the source's ignore condition"),
                     J_BOOL("too_old", false));
        json_field_open(w, "rules", '[');
        json_close(w, ']');
        return "ignored";
}

void judge_explain_undecodable(const Source *source, const char *reason, Text near, JsonWriter *w)
{
        const Text limit = record_limit_text(source, reason, w->buffer->arena);
        json_open(w, '{');
        json_members(w, J_TEXT("source", source->name), J_BOOL("readable", false), J_WORD("reason", reason),
                     J_TEXT("limit", limit));
        json_field_open(w, "near", '[');
        if (near.len > 0)
                json_put_text(w, near);
        json_close(w, ']');
        json_close(w, '}');
}

const char *judge_explain(Judge *judge, const Config *config, const Source *source, const Place *place, Text value,
                          WallTime now, JsonWriter *w)
{
        Response r;
        arena_reset(judge->scratch);
        const char *reason = record_read(judge, config, source, place, value, &r);
        const bool is_ignored = reason == IGNORED;
        json_open(w, '{');
        json_field_text(w, "source", source->name);
        json_field_bool(w, "readable", !reason || is_ignored);
        if (reason && !is_ignored) {
                json_field_text(w, "reason", text_from(reason));
                json_field_text(w, "limit", record_limit_text(source, reason, judge->scratch));
                if (text_is(TEXT("no id"), reason)) {
                        id_places_write(source, w);
                        nearest_write(&r, w);
                }
                json_close(w, '}');
                return NULL;
        }
        response_date(&r);
        json_field_text(w, "id", r.id);
        json_field_time(w, "submitted_at", r.submitted);
        json_field_text(w, "submitted", text_from(submitted_note_text(r.submitted_note)));
        fields_write(&r, w);
        const char *verdict = is_ignored ? ignored_write(&r, w) : verdict_write(judge, config, source, &r, now, w);
        json_close(w, '}');
        return verdict;
}
