/* help.h - the list of all commands, for closedloopctl --help and the generated documentation. */
#pragma once

#include "base/buffer.h"
#include "desk/verb.h"

/* Iterate from 0 until NULL. */
const Verb *help_command(size_t i);
const char *help_group_title(size_t group);

size_t help_group_of(const Verb *verb);

/* All commands, grouped by task, each with the first sentence of its description. */
void help_put_overview(Buffer *b);

/* Usage and full description of every command that starts with this word. */
void help_put_command(Buffer *b, Text first_word);
