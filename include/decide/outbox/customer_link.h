/* customer_link.h - keeps the link to the customer's page from staff, who could answer in the customer's name with it. */
#pragma once

#include "base/arena.h"

/* The text without the tokens of such links, also where a mail program has wrapped or quoted a link, or a link scanner has
 * encoded it. Absent: the text is empty. */
Text customer_links_remove(Text text, Arena *arena);
