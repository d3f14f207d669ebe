/* banner.h - removes what mail gateways and clients put before a person's own text.
 * Pure.    Results are slices of the input. */
#pragma once

#include "base/arena.h"

/* The body without a leading "external sender" warning or classification label. */
Text banner_skip(Text body, Arena *scratch);

/* The subject without "Re:", "[EXTERNAL]", the case number and, where recognisable, the notification's own subject.
 * Absent if nothing remains. *ret_is_edited: the result is certainly the sender's own text. */
Text subject_own_text(Text subject, bool *ret_is_edited);
