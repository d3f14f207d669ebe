#include "training/past_responses.h"

#include <math.h>

#include "classify/classify.h"
#include "intake/registry.h"
#include "txn/batch.h"

static Text response_low_score_label(const PastResponses *past, Response *r)
{
        for (FieldId field = FIELD_NPS; field <= (FieldId)FIELD_CES; field++) {
                const FieldPlace *place = past->source->place_of[field];
                const Value *score = response_value(r, field);
                if (score->type != VALUE_NUMBER)
                        continue;
                const double low = place->has_scale ? place->scale_min : field != FIELD_NPS;
                const double high = place->has_scale ? place->scale_max : field == FIELD_NPS ? 10 : 5;
                const double given = place->is_reversed ? low + high - past->max_score : past->max_score;
                return example_score_label(score->number, isnan(given) ? low + (high - low) * 3 / 5 : given);
        }
        return TEXT_NONE;
}

static void response_add(PastResponses *past, Text json, Arena *arena)
{
        const Place place = { past->source->topic, .record_time = past->config->loaded_at };
        const JsonValue *root = NULL;
        Response r;
        Verdict verdict;
        if (json_read(arena, json_unframed(json), past->source->limits, &root) != JSON_FAULT_NONE ||
            response_read(past->source, &past->config->fields, root, &place, arena, &r)) {
                past->unreadable++;
        } else if (!response_is_ignored(&r) && response_complete_condition_eval(&r, arena) != TRUTH_FALSE) {
                rules_judge(&past->config->rules, &r, arena, &verdict);
                examples_add(past->examples, response_text(&r, FIELD_COMMENT), response_low_score_label(past, &r),
                             verdict.kind == VERDICT_CALL);
        }
}

void past_responses_add(void *userdata, const Record *record)
{
        CLEANUP(arena_freep) Arena *arena = arena_new(16384);
        PastResponses *past = userdata;
        if (past->error || !record->value.data || text_starts(record->key, TEXT(DRILL_KEY)))
                return;
        const Source *format = past->file.is_table ? &(Source){ .limits = past->source->limits } : past->source;
        DecodedRecord d = registry_decode(past->config, format, record->value, record_context(record, arena), arena);
        if (decoded_needs_lookup(&d, SCHEMA_EVER))
                past->error = arena_text(past->examples->arena, text_from(d.error)).data;
        past->unreadable += d.error != NULL;
        for (Text json; decoded_next(&d, &json);)
                response_add(past, json, arena);
}
