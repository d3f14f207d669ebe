/* init_prompt.h - gets each of init's values from its flag, from the terminal or from its default.
 * Errors:  false after request_fail(). */
#pragma once

#include <stdio.h>

#include "commands/command.h"

typedef struct InitPrompt {
        Request *q;
        const InitArgs *args;
        bool is_interactive;
        FILE *out;       /* The stream for explanations: standard output, or standard error if JSON is requested. */
        Buffer defaults; /* A line for each option whose default was used without a prompt. */
} InitPrompt;

typedef struct InitQuestion {
        const char *option, *prompt;
        bool (*is_valid)(Text answer); /* NULL accepts any answer. */
        const char *expected;
} InitQuestion;

#define AN_ADDRESS "an address such as \"Ana Lima <ana@example.com>\""
bool prompt_is_mailbox(Text text);

/* Gets one value: `given`, the flag's value, if it is present; otherwise a valid answer from the terminal. On entry
 * *answer holds the default, which is kept and noted in p->defaults if there is no terminal. */
bool prompt_ask(InitPrompt *p, const InitQuestion *question, Text given, Text *answer);
/* Prompts for one line; an empty line yields `fallback`. Fails at the end of input. */
bool prompt_line(InitPrompt *p, const char *prompt, Text fallback, Text *ret);
/* Asks a yes/no question. On entry *answer holds the default, which is kept if there is no terminal. */
bool prompt_confirm(InitPrompt *p, const char *prompt, bool *answer);
/* Reads a line without echo. */
bool prompt_secret(InitPrompt *p, const char *prompt, Text *ret);
