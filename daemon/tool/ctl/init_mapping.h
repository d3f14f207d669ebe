/* init_mapping.h - chooses the score, its threshold and the id fields, asking where the sample leaves doubt.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_prompt.h"
#include "setup/source_plan.h"

/* *ret_rule: the condition for a dissatisfied response. */
bool init_mapping_ask(InitPrompt *prompt, ResponseSample *s, SourcePlan *source, Text *ret_rule);

/* Asks for the ids, and with --territories for the territory, that `loaded`, the source as planned so far, does not map. */
bool init_ids_ask(InitPrompt *prompt, ResponseSample *s, const Source *loaded, SourcePlan *source);

/* Maps the account's value, with its currency and account, but only if the user chooses one. config: as planned so far. */
bool init_value_ask(InitPrompt *prompt, ResponseSample *s, const Config *config, Text rule, SourcePlan *source);
