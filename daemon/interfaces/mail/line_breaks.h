/* line_breaks.h - restores the line breaks that some phones omit from a mail's plain text, such as
 * "I spoke to themSent from my Galaxy". The mail's HTML part has them, whatever the language.
 * Pure. */
#pragma once

#include "base/arena.h"

/* Returns `plain` with the line breaks of `html_text`, a result of html_read(), as far as both say the same. */
Text line_breaks_restore(Text plain, Text html_text, Arena *arena);
