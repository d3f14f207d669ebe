/* token_removal.h - removes staff members' credentials from text: the tokens of links, and the tags of reply
 * addresses. People quote and paste them, and whoever read the text later could act in their name.
 *
 * A token is recognised by its structure and its holder, whatever surrounds it. So it is also found if a mail gateway
 * has percent-encoded it, once or more, if a mail program has wrapped it, or if its end was cut off. */
#pragma once

#include "config/config.h"

/* Replaces each credential with "[…]". Returns `text` itself if it has none, and otherwise a copy in the arena. */
Text staff_tokens_remove(const Config *config, Text text, Arena *arena);
