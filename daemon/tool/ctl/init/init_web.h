/* init_web.h - asks for the address of the pages on which reps record their calls.
 * Outside a container, only an answer on a terminal or --listen opens a port to other machines.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_files.h"
#include "init_prompt.h"

/* Prompts for the pages' URL and listen address, and sets a->url, a->listen, a->link_key and a->certificate. */
bool init_web_ask(InitPrompt *p, InitAnswers *a);

/* Returns true if browsers open the pages directly, without a reverse proxy. */
bool init_web_is_exposed_without_proxy(const InitAnswers *a);

/* Prints who can open the links in alerts, and what remains to be set up. */
void init_web_explain(const InitPrompt *p, const InitAnswers *a);
