/* init_mapping.h - chooses the score, its threshold and the id fields, asking where the sample leaves doubt.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_prompt.h"
#include "setup/source_plan.h"

/* Chooses the score with its scale and threshold, and detects the other fields. *ret_rule gets the condition for a
 * dissatisfied response. */
bool init_mapping_ask(InitPrompt *prompt, ResponseSample *s, SourcePlan *source, Text *ret_rule);

/* Prompts for the response ID, the customer ID and, with --territories, the territory, unless they are already
 * mapped. `loaded` is the source as planned so far. */
bool init_ids_and_territory_ask(InitPrompt *prompt, ResponseSample *s, const Source *loaded, SourcePlan *source);

/* Maps the field with the account's revenue, and its currency and account, but only if the user chooses such a
 * field. `config` is the configuration as planned so far. */
bool init_value_ask(InitPrompt *prompt, ResponseSample *s, const Config *config, Text rule, SourcePlan *source);
