/* customer_link.h - hides the link to the customer's page from staff, who could use it to reply in the customer's
 * name. */
#pragma once

#include "base/arena.h"

/* Returns the text without the tokens of such links, even if a mail program has wrapped or quoted a link, or a link
 * scanner has encoded it. Returns absent for an empty text. */
Text customer_link_tokens_remove(Text text, Arena *arena);
