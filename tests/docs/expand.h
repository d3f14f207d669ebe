/* expand.h - fills the templates in docs/man from the command and option tables. */
#pragma once

#include "base/buffer.h"
#include "base/arena.h"

/* Copies standard input to standard output, replacing @VERSION@, @COMMANDS@, @COMPLETIONS@, @OPTIONS@ and @COLUMNS@. */
void template_expand(void);

/* One line of roff text in the font B or R, without Markdown's backquotes. */
void roff_print(char font, Text text);
