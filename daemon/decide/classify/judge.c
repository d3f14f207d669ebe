#include "classify/judge.h"

#include "format/decode.h"
#include "rules/connect.h"
#include "rules/lookup.h"
#include "rules/response_age.h"

Sifted judge_sift(Classifier *classifier, const Config *config, const Source *source, Place *place, Text value)
{
        const SurveyRecord record = { config, source, place, value };
        Classification c;
        arena_reset(classifier->scratch);
        classify_record(&record, classifier->scratch, &c);
        if (c.kind == RECORD_IGNORED || c.kind == RECORD_UNREADABLE)
                return (Sifted){ c.kind };
        if (place->is_undated)
                *place = response_date_place(&c.response);
        return (Sifted){ c.kind, keep_is_always_needed(&c),
                         source_grows_for(source).us > 0 ? growing_mark(source, c.response.id) + INT64_C(1) : 0 };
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

static Text unclassified_fate(const RuleSet *rules, Classification *c, const Routed *routed, Arena *arena)
{
        const Verdict *verdict = &c->verdict;
        Response *r = &c->response;
        Text why = rules_explain_near_miss(rules, verdict, r, arena);
        if (!why.data)
                why = TEXT("none of the scores that the rules use could be read");
        if (classification_needs_review(c) && !routed->is_shadow)
                return arena_join(arena, TEXT("no case; added to the review list of "), party_id(routed->owner), TEXT(": "), why);
        return arena_join(arena, TEXT("counted, no case: "), why,
                          !verdict->rule      ? TEXT("")
                          : routed->is_shadow ? TEXT("; not reviewed, because its route is in shadow mode")
                                              : TEXT("; not reviewed, because it is anonymous"));
}

/* What the service would make of it. */
static Text fate_text(const RuleSet *rules, const Source *source, Classification *c, const Routed *routed, bool is_too_old, Arena *scratch)
{
        const Verdict *verdict = &c->verdict;
        Response *r = &c->response;
        if (verdict->kind == VERDICT_UNJUDGEABLE)
                return unclassified_fate(rules, c, routed, scratch);
        if (classification_is_promoter(c) && !routed->is_shadow)
                return arena_textf(scratch, "no case; added to the weekly list of " TEXT_F " for a thank-you",
                                   TEXT_ARG(party_id(routed->owner)));
        if (verdict->kind != VERDICT_CALL) {
                const Text why = rules_explain_near_miss(rules, verdict, r, scratch);
                return arena_join(scratch, TEXT("counted, no case: "), why.data ? why : TEXT("no call is needed"));
        }
        if (classification_needs_review(c) && !routed->is_shadow)
                return arena_join(scratch, TEXT("no case; added to the review list of "), party_id(routed->owner),
                                  TEXT(": it does not say who the customer is"));
        if (response_is_anonymous(r))
                return arena_textf(scratch, "counted, no case: it has no customer ID%s",
                                   source->place_of[FIELD_CUSTOMER] ? "" : ", and its source does not map one");
        return arena_textf(scratch, "a case for " TEXT_F "%s%s%s", TEXT_ARG(party_id(routed->owner)),
                           response_is_partial(r, scratch) ? ", once the response is complete" : "",
                           is_too_old ? ", but too old to alert" : "",
                           routed->is_shadow ? ", without notifications because its route is in shadow mode" : "");
}

static void routes_write(const Routed *routed, JsonWriter *w)
{
        json_field_text(w, "owner", party_id(routed->owner));
        json_field_bool(w, "shadow", routed->is_shadow);
        json_key(w, "routes");
        json_put_raw(w, routed->trail);
}

static const char *verdict_write(Classification *c, Arena *scratch, JsonWriter *w)
{
        const Config *config = c->record->config;
        const Source *source = c->record->source;
        const WallTime now = c->record->read_at;
        const Verdict verdict = c->verdict;
        Response *r = &c->response;
        Routed routed;
        const bool is_too_old = response_is_too_old(source, (ResponseTimes){ r->submitted, now, now });
        route_resolve(&config->routes, &config->roster, r, verdict_severity(&verdict), now, scratch, &routed);
        json_field_text(w, "verdict", text_from(verdict_kind_text(verdict.kind)));
        Text fate = fate_text(&config->rules, source, c, &routed, is_too_old, scratch);
        uint64_t unreadable = verdict.kind == VERDICT_CALL ? classification_unreadable_fields(c) : 0;
        for (; unreadable; unreadable &= unreadable - 1) {
                const FieldId field = (FieldId)__builtin_ctzll(unreadable);
                fate = arena_join(scratch, fate, TEXT("; "), r->fields->fields[field].name, TEXT(" is "),
                                  response_explain_unknown(r, field, scratch), TEXT(": "),
                                  text_from(response_remedy(r, field)));
        }
        json_field_text(w, "becomes", fate);
        json_field_bool(w, "too_old", is_too_old);
        json_key(w, "rules");
        rules_write_trail(&config->rules, &verdict, r, scratch, w);
        if (verdict.kind == VERDICT_CALL || classification_needs_review(c))
                routes_write(&routed, w);
        return verdict_kind_text(verdict.kind);
}

static const char *ignored_write(const Response *r, JsonWriter *w)
{
        json_members(w, J_WORD("verdict", "ignored"),
                     J_WORD("becomes", connect_is_deletion(r->root)
                                               ? "no case and no score: the record marks a deleted row"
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

const char *judge_explain(Classifier *classifier, const Config *config, const Source *source, const Place *place, Text value,
                          WallTime now, JsonWriter *w)
{
        const SurveyRecord record = { config, source, place, value, now };
        Arena *scratch = classifier->scratch;
        Classification c;
        Response *r = &c.response;
        arena_reset(scratch);
        classify_record(&record, scratch, &c);
        const char *reason = c.fault;
        json_open(w, '{');
        json_field_text(w, "source", source->name);
        json_field_bool(w, "readable", !reason);
        if (reason) {
                json_field_text(w, "reason", text_from(reason));
                json_field_text(w, "limit", record_limit_text(source, reason, scratch));
                if (text_is(TEXT("no id"), reason)) {
                        id_places_write(source, w);
                        nearest_write(r, w);
                }
                json_close(w, '}');
                return NULL;
        }
        response_date(r);
        json_field_text(w, "id", r->id);
        json_field_time(w, "submitted_at", r->submitted);
        json_field_text(w, "submitted", text_from(submitted_note_text(r->submitted_note)));
        fields_write(r, w);
        lookups_write_trail(r, scratch, w);
        const char *verdict = c.kind == RECORD_IGNORED ? ignored_write(r, w) : verdict_write(&c, scratch, w);
        json_close(w, '}');
        return verdict;
}
