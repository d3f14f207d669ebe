/* init_platform.h - asks for the IDs, host and secret that a platform's preset needs, and fills them in.
 * The presets say what they need; see conf/presets/polling/README.md.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_files.h"
#include "init_prompt.h"
#include "setup/source_plan.h"

/* If the preset finds answers by question ID: turns the IDs in --score, --comment and --customer into paths. */
bool init_question_ids_ask(InitPrompt *p, const SourcePreset *preset, InitArgs *args);

/* Sets source->polling and the answers' oauth and poll_secret, unless the source is not to be polled. */
bool init_polling_ask(InitPrompt *p, SourcePlan *source, InitAnswers *a);
