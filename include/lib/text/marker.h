/* marker.h - searches text for any of several markers, given as "first|second|...". ASCII case is ignored.
 * Pure. */
#pragma once

#include "base/text.h"

/* Returns the length of the first marker that the text starts with, or 0. */
size_t marker_prefix_length(Text text, const char *markers);
bool marker_occurs(Text text, const char *markers);
