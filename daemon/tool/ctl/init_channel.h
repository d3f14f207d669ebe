/* init_channel.h - asks where notifications go, and sends a test notification without a daemon.
 * Errors:  false after request_fail(). A test that is not delivered is a result, not an error. */
#pragma once

#include "init_files.h"
#include "init_prompt.h"

/* Sets the answers' rep, manager, mail settings and HTTP channel. */
bool init_channel_ask(InitPrompt *p, InitAnswers *a);
