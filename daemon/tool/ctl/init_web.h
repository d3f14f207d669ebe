/* init_web.h - asks for the address of the pages on which reps record their calls.
 * Outside a container, only an answer on a terminal or --listen opens a port to other machines.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_files.h"
#include "init_prompt.h"

/* Sets the answers' url, listen and link_key. */
bool init_web_ask(InitPrompt *p, InitAnswers *a);

/* Whether other machines open the pages without a reverse proxy. */
bool init_web_is_direct(const InitAnswers *a);

/* Says who can open the links, and what remains to be set up. */
void init_web_explain(const InitPrompt *p, const InitAnswers *a);
