/* init_source.h - the state of one run of init, and the questions that set up its source.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_files.h"
#include "init_input.h"
#include "setup/preview.h"

typedef struct InitRun InitRun;
struct InitRun {
        Request *q;
        InitArgs *args;
        /* Loads the configuration that the answers describe, without writing it. Returns NULL after request_fail(). */
        Config *(*load)(InitRun *x);
        InitPrompt prompt;
        InitAnswers answers;
        SourcePlan source;
        InitInput input;
        Config *config;       /* The configuration that results from the answers so far. */
        const Source *loaded; /* The planned source in that configuration. */
        Preview preview;
        bool webhook_has_token;
};

/* Rebuilds x->config, and the rules that depend on it, from the answers so far. */
bool init_config_refresh(InitRun *x);

/* Returns the best score at which a threat to leave opens a case. That leaves out the top fifth of the scale,
 * so it is 8 of 0-10, and 4 of 1-5. */
double init_threat_score_max(const FieldPlace *place);

bool init_preset_choose(InitRun *x); /* Applies --preset. Call it before the first init_config_refresh(). */
bool init_topic_ask(InitRun *x);
bool init_source_ask(InitRun *x); /* Reads the sample, and maps its fields. */
/* Maps the account's value. Call it after the territory is mapped, because a postcode looks like an amount. */
bool init_source_value_ask(InitRun *x);
bool init_webhook_ask(InitRun *x);
bool init_recent_alerts_ask(InitRun *x); /* Call it after the preview. */
