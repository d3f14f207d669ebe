/* init_mapping.h - chooses the score, its threshold and the id fields, asking where the sample leaves doubt.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_prompt.h"
#include "setup/source_plan.h"

/* Prompts until the user chooses a field that has values, or "none" unless one is required. On entry *leaf holds the
 * default. In both, NULL stands for none. */
bool init_field_ask(InitPrompt *p, const ResponseSample *s, const char *prompt, bool is_required,
                    const SampleLeaf **leaf);

/* Chooses the score with its scale and threshold, and detects the other fields. *ret_rule gets the condition for a
 * dissatisfied response. */
bool init_mapping_ask(InitPrompt *prompt, ResponseSample *s, SourcePlan *source, Text *ret_rule);

/* Prompts for the response ID and the customer ID, unless they are already mapped. `loaded` is the source as planned
 * so far. */
bool init_ids_ask(InitPrompt *prompt, ResponseSample *s, const Source *loaded, SourcePlan *source);

bool init_currency_ask(InitPrompt *p, Text *unit); /* Does nothing without a terminal. */
/* Maps the field with the account's revenue, and its currency and account, but only if the user chooses such a
 * field. `config` is the configuration as planned so far. */
bool init_value_ask(InitPrompt *prompt, ResponseSample *s, const Config *config, Text rule, SourcePlan *source);
