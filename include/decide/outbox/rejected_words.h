/* rejected_words.h - sends a mail to staff once more, without the customer's words, after a content filter has rejected
 * it. A link in a comment would otherwise stop every message about the case. The message has OBSTACLE_CONTENT then.
 * This also tests a refusal that gives no clear cause. If the shorter mail gets such a refusal too, the words were not
 * the cause, and the next attempt has them again. */
#pragma once

#include "deliver/about.h"

/* Returns whether the mail server may have rejected the content of this message, and a copy without the customer's
 * words would differ from it. */
bool rejected_words_may_be_cause(const Delivery *sent);

/* Removes the free text of the response and of earlier complaints, and says so in the message's table. */
void rejected_words_remove(const Delivery *d, About *about);
