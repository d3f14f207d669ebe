/* init_input.h - reads init's sample from a file or the topic, and finds the preset and split path that fit it.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_prompt.h"
#include "setup/source_plan.h"

typedef struct InitInput {
        ResponseSample sample;
        /* The sample is a table whose headings serve as the records' keys. */
        bool has_csv_keys;
        size_t left_out; /* The number of unreadable records. */
        Text unreadable; /* The error message for the last unreadable record. */
} InitInput;

/* Reads the sample from --sample or from the topic; with a preset and no file, the sample stays empty. May set
 * source->split and source->preset. `loaded` is the source as planned so far, in `config`. */
bool init_input_read(InitPrompt *prompt, const Config *config, const Source *loaded, SourcePlan *source,
                     InitInput *ret);
