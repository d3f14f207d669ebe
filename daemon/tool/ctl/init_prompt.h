/* init_prompt.h - gets each of init's values from its flag, from the terminal or from its default.
 * Errors:  false after request_fail(). */
#pragma once

#include <stdio.h>

#include "commands/command.h"

typedef struct InitPrompt {
        Request *q;
        const InitArgs *args;
        bool is_interactive;
        FILE *out;       /* for people */
        Buffer defaults; /* the options that were neither given nor asked for */
} InitPrompt;

typedef struct InitQuestion {
        const char *option, *prompt;
        bool (*is_valid)(Text answer); /* NULL: anything is */
        const char *expected;
} InitQuestion;

#define AN_ADDRESS "an address such as \"Ana Lima <ana@example.com>\""
bool prompt_is_mailbox(Text text);

/* given: by its flag. *answer holds the default. */
bool prompt_ask(InitPrompt *p, const InitQuestion *question, Text given, Text *answer);
bool prompt_line(InitPrompt *p, const char *prompt, Text fallback, Text *ret);
/* *answer holds the default, which stays without a terminal. */
bool prompt_confirm(InitPrompt *p, const char *prompt, bool *answer);
/* Reads a line without echo. */
bool prompt_secret(InitPrompt *p, const char *prompt, Text *ret);
