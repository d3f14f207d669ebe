/* init_people.h - asks who gets the cases, and checks the files of people and territories.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_files.h"
#include "init_prompt.h"

/* Prompts for the rep and the manager. `config` is the configuration as planned so far. */
bool init_people_ask(InitPrompt *p, const Config *config, InitAnswers *a);

/* Prompts for the chat IDs with which alerts mention people. Call it after the channel is chosen. */
bool init_chat_names_ask(InitPrompt *p, InitAnswers *a);

/* Fails if --territories is given and none of its rows has a known owner. Otherwise appends a line to `warnings` for
 * each problem in the files. */
bool init_people_check(Request *q, const InitAnswers *a, Buffer *warnings);
