/* bidi.h - helps to show text that runs from right to left.
 *
 * The Unicode bidirectional algorithm takes each group of a phone number for a word, so that in an Arabic sentence
 * "07700 900123" is shown as "900123 07700". Callers isolate such a number in the way that their format allows.
 * Owns:    nothing; results point into the given text. */
#pragma once

#include "base/text.h"

bool bidi_has_right_to_left(Text text);

/* Splits *rest at its next phone number that has several groups or a plus sign. *ret_before is the text before it, and
 * *rest becomes the text after it. Returns false, and changes nothing, if there is none. */
bool bidi_split_at_number(Text *rest, Text *ret_before, Text *ret_number);
