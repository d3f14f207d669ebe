/* init_people.h - asks who gets the cases, and checks the files of people and territories.
 * Errors:  false after request_fail(). */
#pragma once

#include "init_files.h"
#include "init_prompt.h"

/* config: by the answers so far. */
bool init_people_ask(InitPrompt *p, const Config *config, InitAnswers *a);

/* Once the channel is chosen: asks for the IDs by which it mentions people. */
bool init_chat_names_ask(InitPrompt *p, InitAnswers *a);

/* Fails if the territories could route nothing. Otherwise adds a line for each fault in the files. */
bool init_people_check(Request *q, const InitAnswers *a, Buffer *warnings);
