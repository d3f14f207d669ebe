/* init_channel.h - asks where notifications go, and sends a test notification without a daemon.
 * Errors:  false after request_fail(). A test that is not delivered is a result, not an error. */
#pragma once

#include "init_files.h"
#include "init_prompt.h"

/* Prompts for the channel and the mail settings, and stores them in *a. On a terminal it then offers a test
 * notification; if the test fails, the user may choose again. */
bool init_channel_ask(InitPrompt *p, InitAnswers *a);
