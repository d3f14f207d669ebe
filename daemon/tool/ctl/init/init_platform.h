/* init_platform.h - asks for the IDs, host and secret that a platform's preset needs, and fills them in.
 * The presets say what they need; see conf/presets/polling/README.md.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_files.h"
#include "init_prompt.h"
#include "setup/source_plan.h"

/* Does nothing unless the preset addresses answers by question ID. Without a sample, prompts for the IDs of the
 * score and the comment. Then replaces the IDs in *args (--score, --comment, --customer and others) with paths. */
bool init_question_ids_ask_and_make_paths(InitPrompt *p, const SourcePreset *preset, InitArgs *args);

/* Prompts for the polling settings, and sets source->polling, a->oauth and a->poll_secret. Leaves them unchanged if
 * the source is not to be polled. */
bool init_polling_ask(InitPrompt *p, SourcePlan *source, InitAnswers *a);
