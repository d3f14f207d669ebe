#include "classify/classify.h"

#include "format/decode.h"
#include "rules/connect.h"

/* ---- the stage --------------------------------------------------------------------------------------------------- */

/* Returns what the rule pilot.left made of the response. It is unknown if there is no such rule. */
static Truth churn_rule_result(const Classification *c)
{
        const Config *config = c->record->config;
        if (!config->pilot.left)
                return TRUTH_UNKNOWN;
        return (Truth)c->verdict.truths[config->pilot.left - config->rules.rules];
}

/* A record that says that a customer has stayed, or whether we got in touch, is complete without a score. */
static bool needs_no_score(Classification *c)
{
        if (c->record->source->is_of_churn && churn_rule_result(c) == TRUTH_FALSE)
                return true;
        return response_confirms_contact(c->record->config, &c->response) != TRUTH_UNKNOWN;
}

static RecordClass verdict_class(VerdictKind kind)
{
        if (kind == VERDICT_CALL)
                return RECORD_FLAGGED;
        return kind == VERDICT_UNJUDGEABLE ? RECORD_UNCLASSIFIED : RECORD_SATISFIED;
}

/* An unclassified response that nobody will review becomes a dead letter if a part of it could not be parsed. */
static void broken_json_reject(Classification *c)
{
        const uint64_t broken = response_fields_in_broken_json(&c->response);
        if (broken == 0)
                return;
        c->kind = RECORD_UNREADABLE;
        c->fault = embedded_json_fault_text(response_value(&c->response, (FieldId)__builtin_ctzll(broken))->fault);
}

/* With anonymous = "case", a flagged response opens its case without any ID. */
static bool needs_customer_id(const Classification *c)
{
        if (c->kind == RECORD_FLAGGED)
                return c->record->source->anonymous != ANONYMOUS_CASE;
        return c->kind == RECORD_UNCLASSIFIED && c->verdict.rule;
}

void classify_record(const SurveyRecord *record, Arena *scratch, Classification *ret)
{
        const Config *config = record->config;
        const Source *source = record->source;
        ret->record = record;
        ret->has_id = false;
        ret->score_history = (ScoreHistory){ 0 };

        if (!record->json.data) {
                ret->kind = source->ignores_tombstones ? RECORD_IGNORED : RECORD_UNREADABLE;
                ret->fault = "tombstone";
                return;
        }

        const JsonValue *root;
        const JsonFault json_fault = json_read(scratch, json_unframed(record->json), source->limits, &root);
        if (json_fault != JSON_FAULT_NONE) {
                ret->kind = RECORD_UNREADABLE;
                ret->fault = json_fault_text(json_fault);
                return;
        }

        /* An ignored record is not an error even without an ID, which test responses and deleted rows often lack. */
        ret->fault = response_read(source, &config->fields, root, record->place, scratch, &ret->response);
        ret->has_id = !ret->fault;
        if (json_type(root) == JSON_OBJECT && (response_is_ignored(&ret->response) || connect_is_deletion(root))) {
                ret->kind = RECORD_IGNORED;
                ret->fault = NULL;
                return;
        }
        if (ret->fault) {
                ret->kind = RECORD_UNREADABLE;
                return;
        }

        rules_judge(&config->rules, &ret->response, scratch, &ret->verdict);
        if (ret->verdict.kind == VERDICT_UNJUDGEABLE && needs_no_score(ret))
                ret->verdict.kind = VERDICT_SATISFIED;
        ret->kind = verdict_class(ret->verdict.kind);
        if (needs_customer_id(ret))
                guest_identify(&ret->response);
        if (ret->kind == RECORD_UNCLASSIFIED && !classification_needs_review(ret))
                broken_json_reject(ret);
}

/* ---- questions about a classification ---------------------------------------------------------------------------- */

bool classification_is_promoter(Classification *c)
{
        return c->verdict.kind == VERDICT_THANK && response_text(&c->response, FIELD_CUSTOMER).data;
}

bool classification_needs_review(Classification *c)
{
        if (c->kind == RECORD_FLAGGED)
                return c->response.is_guest && response_is_anonymous(&c->response);
        return c->kind == RECORD_UNCLASSIFIED && c->verdict.rule && response_text(&c->response, FIELD_CUSTOMER).data;
}

bool classification_needs_case(Classification *c)
{
        return c->kind == RECORD_FLAGGED && !response_is_anonymous(&c->response);
}

bool classification_says_customer_left(const Classification *c)
{
        return churn_rule_result(c) == TRUTH_TRUE;
}

/* Returns whether an alert or a report shows the field. */
static bool field_is_displayed(const Config *config, const FieldPlace *place)
{
        if (place->field < FIELD_KNOWN_MAX)
                return place->field >= FIELD_CUSTOMER;
        return place->field == config->reports.value || (place->label.len > 0 && place->in_alerts);
}

/* Returns a bit for each displayed field that would be omitted or misstated: an array or an object in place of a
 * text, an ambiguous number such as "1,200", or an amount in another currency. */
static uint64_t unreadable_shown_fields(const Config *config, Response *r)
{
        uint64_t fields = 0;
        for (size_t i = 0; i < r->source->place_count; i++) {
                const FieldPlace *place = &r->source->places[i];
                if (!field_is_displayed(config, place))
                        continue;
                const Value *value = response_value(r, place->field);
                const bool has_content =
                        value->why == WHY_AMBIGUOUS || value->why == WHY_CURRENCY || value->why == WHY_NOT_A_TEXT;
                if (value_is_unreadable(value) && has_content)
                        fields |= UINT64_C(1) << place->field;
        }
        return fields;
}

uint64_t classification_unreadable_fields(Classification *c)
{
        const Config *config = c->record->config;
        Response *r = &c->response;
        uint64_t fields = c->verdict.unreadable_fields;

        /* Routes and alerts matter only if somebody gets the response. */
        if (classification_needs_case(c) || classification_needs_review(c)) {
                fields |= unreadable_shown_fields(config, r);
                fields |= route_unreadable_fields(&config->routes, r, verdict_severity(&c->verdict), r->arena);
        }
        /* Broken JSON may hide who the customer is, and so be the reason why nobody gets the response. */
        if (c->kind != RECORD_SATISFIED)
                fields |= response_fields_in_broken_json(r);
        return fields;
}

/* ---- questions about a response ---------------------------------------------------------------------------------- */

bool response_is_ignored(Response *r)
{
        const Expr *ignore = r->source->ignore;
        if (!ignore || expr_eval(ignore, r, r->arena) != TRUTH_TRUE)
                return false;
        /* An unreadable value makes "not exists value" true, but must not exclude the response. */
        return !r->has_doubt || expr_unreadable_fields(ignore, r, r->arena) == 0;
}

Truth response_complete_condition_eval(Response *r, Arena *scratch)
{
        return r->source->complete ? expr_eval(r->source->complete, r, scratch) : TRUTH_UNKNOWN;
}

bool response_is_partial(Response *r, Arena *scratch)
{
        return r->source->settle.us > 0 && response_complete_condition_eval(r, scratch) != TRUTH_TRUE;
}

Truth response_confirms_contact(const Config *config, Response *r)
{
        if (r->source != config->reports.confirm.source || !response_text(r, FIELD_CUSTOMER).data)
                return TRUTH_UNKNOWN;
        const Value *reply = response_value(r, config->reports.confirm.reached);
        if (reply->type != VALUE_FLAG)
                return TRUTH_UNKNOWN;
        return reply->flag ? TRUTH_TRUE : TRUTH_FALSE;
}
