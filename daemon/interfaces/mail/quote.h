/* quote.h - what a person wrote now: a mail's text without the mail that is answered, and without signature.
 * Pure.    The result is in the arena; absent: nothing.
 * Source:  how mail programs begin a quote, in English, German, Spanish, Portuguese, French and Arabic; examples of each
 *          stand in tests/data/replies. */
#pragma once

#include "base/arena.h"

/* `subject` is that of the reply, and may be absent. */
Text words_own(Text text, Text subject, Arena *arena);

/* For text that only people read, where a cut costs more than a quote that stays. Removes only quoted lines that occur in
 * `known`, and the introduction or headers of a quote that names `sender` or `sender_name`. */
Text words_new(Text text, Text known, Text sender, Text sender_name, Arena *arena);
