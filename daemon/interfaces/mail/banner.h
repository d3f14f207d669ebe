/* banner.h - removes what mail gateways and clients put before a person's own text.
 * Pure.    Results are slices of the input. */
#pragma once

#include "base/arena.h"

/* Returns the body without a leading "external sender" warning or classification label. */
Text banner_skip(Text body, Arena *scratch);

/* Returns the subject without "Re:", "[EXTERNAL]", the case number and, where recognisable, the subject of the
 * original notification. The result is absent if nothing remains. *ret_is_edited is true if the sender certainly
 * wrote the result. */
Text subject_own_text(Text subject, bool *ret_is_edited);
