/* help.h - closedloopctl's usage and help texts, generated from the command table. */
#pragma once

#include "commands/command.h"

extern const char *const GROUP_TITLES[GROUP_MAX];

bool command_word_is_known(Text first_word);
Text parameter_usage(const Parameter *p, Arena *arena); /* "--until TIME" */
Text command_usage(const Command *c, bool is_wrapped, Arena *arena);

/* topic: a command, or the first word of several; "all" lists every command, and absent the common ones.
 * False: there is no such topic. */
bool help_put(Buffer *b, Text topic);

/* The error for a word that names no command, with a suggestion. */
Text help_unknown(Text word, Arena *arena);
