/* help.h - closedloopctl's usage and help texts, generated from the command table. */
#pragma once

#include "commands/command.h"

extern const char *const GROUP_TITLES[GROUP_MAX];

bool command_word_is_known(Text first_word);
Text parameter_usage(const Parameter *p, Arena *arena); /* Returns the parameter as the usage shows it, such as "--until TIME". */
Text command_usage(const Command *c, bool is_wrapped, Arena *arena);

/* Appends the help for a topic: a command, or the first word of several commands. "all" lists every command, and an
 * absent topic lists the common ones. Returns false if there is no such topic. */
bool help_put(Buffer *b, Text topic);

/* Returns the error message for an unknown command, with a suggestion if there is a similar one. */
Text help_unknown(Text word, Arena *arena);
