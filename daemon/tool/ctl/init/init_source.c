#include "init_source.h"

#include <math.h>

#include "base/clock.h"
#include "config/syntax.h"
#include "init_mapping.h"
#include "init_platform.h"
#include "init_secret.h"
#include "rules/threat.h"

static bool is_signature_type(Text text)
{
        return choices_have(WEBHOOK_SIGNATURES "|none", text);
}

static const InitQuestion TOPIC = { "topic", "Topic with the survey responses", topic_is_good, "a Kafka topic name" };
static const InitQuestion WEBHOOK = { "webhook",
                                      "To receive responses by webhook, choose a signature type (" WEBHOOK_SIGNATURES
                                      "|none)",
                                      is_signature_type, "one of " WEBHOOK_SIGNATURES "|none" };

double init_threat_score_max(const FieldPlace *place)
{
        return floor(place->scale_max - (place->scale_max - place->scale_min) / 5);
}

/* Returns the condition for a comment that threatens to leave, or TEXT_NONE if no comment or score is mapped. */
static Text threat_condition_build(const InitRun *x)
{
        Text score_rule = x->answers.rule, name = TEXT_NONE;
        FieldId score = 0;
        if (!x->loaded->place_of[FIELD_COMMENT] || !text_split(&score_rule, ' ', &name) ||
            !field_find(&x->config->fields, name, &score))
                return TEXT_NONE;
        const FieldPlace *place = x->loaded->place_of[score];
        return arena_textf(x->q->arena, THREAT_FIELD " and (" TEXT_F " <= %g or not exists " TEXT_F ")", TEXT_ARG(name),
                           init_threat_score_max(place), TEXT_ARG(name));
}

/* Returns the condition for a customer who wants a call, or TEXT_NONE if it does not apply. The survey may only have
 * asked for permission to call, so a yes opens a case only if the score is missing or the comment threatens to
 * leave. */
static Text call_request_condition_build(const InitRun *x)
{
        Text score_rule = x->answers.rule, score = TEXT_NONE;
        if (!x->loaded->place_of[FIELD_CONTACT_ME] || !text_split(&score_rule, ' ', &score) ||
            text_is(score, "contact_me") || !field_find(&x->config->fields, score, &(FieldId){ 0 }))
                return TEXT_NONE;
        return arena_join(x->q->arena, TEXT("contact_me = yes and (not exists "), score,
                          x->loaded->place_of[FIELD_COMMENT] ? TEXT(" or " THREAT_FIELD ")") : TEXT(")"));
}

bool init_config_refresh(InitRun *x)
{
        x->answers.source_name = source_plan_name(&x->source);
        x->answers.source_text = source_plan_text(&x->source, &x->input.sample);
        (void)config_unref(x->config);
        x->answers.threat_rule = x->answers.wish_rule = TEXT_NONE;
        x->config = x->load(x);
        if (!x->config)
                return false;
        x->loaded = config_source(x->config, x->answers.source_name);
        x->answers.threat_rule = threat_condition_build(x);
        x->answers.wish_rule = call_request_condition_build(x);
        return true;
}

bool init_preset_choose(InitRun *x)
{
        const Text name = x->args->preset;
        x->source.preset = name.data ? preset_find(name) : &PRESET_GENERIC;
        if (!x->source.preset)
                return request_fail(x->q, ERROR_USAGE, "--preset must be one of %s",
                                    preset_names(x->q->arena, PRESETS_ALL).data);
        x->answers.rule = text_from(x->source.preset->rule);
        return true;
}

bool init_topic_ask(InitRun *x)
{
        return prompt_ask(&x->prompt, &TOPIC, x->args->topic, &x->source.topic);
}

bool init_source_ask(InitRun *x)
{
        if (!init_polling_ask(&x->prompt, &x->source, &x->answers) ||
            !init_question_ids_ask_and_make_paths(&x->prompt, x->source.preset, x->args) ||
            !init_input_read(&x->prompt, x->config, x->loaded, &x->source, &x->input))
                return false;
        if (x->source.polling.data)
                x->source.split = TEXT_NONE; /* a sample may be a whole page, but the poller produces single items */
        if (!init_mapping_ask(&x->prompt, &x->input.sample, &x->source, &x->answers.rule) || !init_config_refresh(x))
                return false;
        return init_ids_ask(&x->prompt, &x->input.sample, x->loaded, &x->source) && init_config_refresh(x);
}

bool init_source_value_ask(InitRun *x)
{
        return init_config_refresh(x) &&
               init_value_ask(&x->prompt, &x->input.sample, x->config, x->answers.rule, &x->source) &&
               init_config_refresh(x);
}

/* Sets up the survey webhook. Prompts only if the source is not polled and the topic may have no producer yet: in a
 * container, or if the sample is empty. */
bool init_webhook_ask(InitRun *x)
{
        Arena *arena = x->q->arena;
        Text signature = x->args->webhook.data ? x->args->webhook : TEXT("none");
        const bool may_prompt = !x->args->webhook.data && x->prompt.is_interactive && !x->source.polling.data;
        const bool may_lack_producer = x->answers.is_container || x->input.sample.count == 0;
        if (may_prompt && may_lack_producer && !prompt_ask(&x->prompt, &WEBHOOK, TEXT_NONE, &signature))
                return false;
        if (text_is(signature, "none"))
                return true;
        x->webhook_has_token = text_is(signature, "token");
        x->answers.webhook_secret = init_secret_make(arena, text_is(signature, "standard") ? "whsec_" : NULL);
        x->source.webhook = arena_textf(arena, "signature = \"%s\"; secret = %s;", signature.data,
                                        init_secret_reference(arena, &x->answers, x->answers.webhook_credential.data));
        return true;
}

static const char RECENT_WILL_ALERT[] =
        "Responses from the last three days will trigger alerts when the service starts.\n";

/* Decides whether the recent responses already in the topic trigger alerts. If so, the source starts at max_age
 * before now and not at "earliest", because older responses would only become cases that are too old to alert. */
bool init_recent_alerts_ask(InitRun *x)
{
        const size_t count = x->args->sample.data ? 0 : x->preview.alerted;
        bool alerts = x->args->alert_recent;
        char iso[ISO8601_BYTES];
        if (x->source.polling.data) {
                fputs(RECENT_WILL_ALERT, x->prompt.out); /* The first poll fetches the recent responses. */
                return true;
        }
        if (!alerts && count > 0 &&
            !prompt_confirm(&x->prompt, "Also send alerts for the recent responses already in the topic?", &alerts))
                return false;
        if (alerts) {
                x->source.start = arena_text(x->q->arena, wall_format(wall_sub(clock_wall(), x->loaded->max_age), iso));
                fputs(RECENT_WILL_ALERT, x->prompt.out);
        } else if (!x->source.webhook.data) {
                fprintf(x->prompt.out, "Only new responses will trigger alerts. To include %s, use --alert-recent.\n",
                        count > 0 ? "the recent ones above" : "recent ones from the topic");
        }
        return !alerts || init_config_refresh(x);
}
