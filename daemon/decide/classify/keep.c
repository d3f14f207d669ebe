#include "classify/keep.h"

#include "rules/response_age.h"

enum {
        MEMORY_BYTES = 6 * 1024 /* The first block of a kept response's arena. */
};

/* ---- does the writer need it? ------------------------------------------------------------------------------------ */

static bool declines_contact(Classification *c)
{
        if (c->verdict.kind != VERDICT_NOTE || !c->verdict.rule->overrides)
                return false;
        const Value *wish = response_value(&c->response, FIELD_CONTACT_ME);
        return wish->type == VALUE_FLAG && !wish->flag && response_text(&c->response, FIELD_CUSTOMER).data;
}

bool keep_is_always_needed(Classification *c)
{
        if (c->kind == RECORD_FLAGGED || c->record->source == c->record->config->reports.confirm.source)
                return true;
        return classification_is_promoter(c) || classification_needs_review(c) ||
               classification_says_customer_left(c) || declines_contact(c);
}

/* Returns whether the record may edit a stored response. Remembers the response's ID if it is going to be stored. */
static bool edit_filter_check_and_add(Growing *growing, Classification *c)
{
        const SurveyRecord *record = c->record;
        if (source_editable_for(record->source).us == 0)
                return false;
        /* An audit has no filter. It keeps every satisfied response only where edits can withdraw a case. */
        if (!growing)
                return source_grows_for(record->source).us > 0;

        const bool may_have =
                growing_may_have(growing, record->source, c->response.id, survey_record_time_capped(record));
        if (c->kind == RECORD_FLAGGED || classification_needs_review(c))
                growing_add(growing, record->source, c->response.id, record->read_at);
        /* A polled edit may be older than its record, so the filter may have forgotten the response by now. */
        return may_have || record->source->poll;
}

/* Returns whether the customer may have been flagged lately. Remembers the customer if this response is flagged. */
static bool flagged_customers_check_and_add(Growing *growing, Classification *c)
{
        const SurveyRecord *record = c->record;
        const Span period = record->config->reports.second_score;
        if (period.us == 0)
                return false;
        const Text customer = response_text(&c->response, FIELD_CUSTOMER);
        if (!customer.data)
                return false;
        if (!growing)
                return true;

        const bool was_flagged = growing_may_have(growing, record->source, customer, survey_record_time_capped(record));
        if (c->kind == RECORD_FLAGGED)
                growing_add_until(growing, record->source, customer, wall_add(record->read_at, period));
        return was_flagged;
}

/* ---- the copy ---------------------------------------------------------------------------------------------------- */

static ReviewEffect review_effect(Classification *c)
{
        if (classification_needs_review(c))
                return REVIEW_NEEDED;

        /* Otherwise, only a later version of a listed response affects the list. */
        if (!c->record->config->rules.has_review || source_editable_for(c->record->source).us == 0)
                return REVIEW_UNAFFECTED;
        if (classification_needs_case(c))
                return REVIEW_UNAFFECTED; /* The review entry links to the case from now on. */
        /* By default, a better score ends nothing: the entry would come back when the earlier record is sent again. */
        const bool may_end = source_grows_for(c->record->source).us > 0;
        return c->kind == RECORD_SATISFIED && may_end ? REVIEW_UNNEEDED : REVIEW_UPDATED;
}

/* Copies the response into `memory`, with all its fields read from the JSON. */
static Response *response_copy(const Response *original, Arena *memory)
{
        /* A Response has room for FIELDS_MAX values, but only those of the configured fields are ever used. */
        Response *copy = arena_stretch(memory, NULL, 0, sizeof(*copy));
        memcpy(copy, original, offsetof(Response, values) + original->fields->count * sizeof(Value));
        response_keep(copy, memory);
        return copy;
}

static TallyList tallies_copy(TallyList tallies, Arena *memory)
{
        Tally *items = arena_array(memory, Tally, tallies.count);
        for (size_t i = 0; i < tallies.count; i++) {
                items[i] = tallies.items[i];
                items[i].name = arena_text(memory, items[i].name);
        }
        return (TallyList){ items, tallies.count };
}

bool keep_response(const KeepOptions *options, Classification *c, TallyList tallies, KeptResponse *ret)
{
        if (c->kind == RECORD_UNREADABLE || c->kind == RECORD_IGNORED)
                return false;

        const bool may_be_second = flagged_customers_check_and_add(options->growing, c);
        const bool may_be_edit = edit_filter_check_and_add(options->growing, c);
        if (!may_be_second && !may_be_edit && !keep_is_always_needed(c))
                return false;

        Arena *memory = arena_new(MEMORY_BYTES);
        *ret = (KeptResponse){
                .memory = memory,
                .rule = c->kind == RECORD_FLAGGED ? c->verdict.rule : NULL,
                .rules_trail = TEXT(""),
                .score_history = c->score_history,
                .may_be_edit = may_be_edit,
                .may_be_second = may_be_second,
        };
        if (!options->omits_trail)
                ret->rules_trail = rules_trail_json(&c->record->config->rules, &c->verdict, &c->response,
                                                    c->response.arena, memory);
        ret->response = response_copy(&c->response, memory);
        ret->is_too_old =
                response_is_too_old_to_replay(c->record->source, ret->response->submitted, c->record->read_at);
        ret->tallies = tallies_copy(tallies, memory);
        ret->review = review_effect(c);
        ret->is_promoter = classification_is_promoter(c);
        ret->declines_contact = declines_contact(c);
        ret->has_left = classification_says_customer_left(c);
        ret->end = arena_mark(memory);
        return true;
}

void keep_traceparent(KeptResponse *kept, Text traceparent)
{
        kept->response->traceparent = arena_text(kept->memory, traceparent);
        kept->end = arena_mark(kept->memory);
        (void)arena_weigh(kept->memory); /* The intake pauses when responses and messages use too much memory. */
}
