/* init_input.h - reads init's sample from a file or the topic, and finds the preset and split path that fit it.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_prompt.h"
#include "setup/source_plan.h"

typedef struct InitInput {
        ResponseSample sample;
        bool has_csv_keys;
        size_t left_out; /* unreadable records */
        Text unreadable; /* why the last of them was */
} InitInput;

bool init_input_read(InitPrompt *prompt, const Config *config, SourcePlan *source, InitInput *ret);
