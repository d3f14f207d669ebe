/* former_wording.h - recognises a quotation of text that has been reworded since an earlier release. */
#pragma once

#include "base/arena.h"

/* Returns true if the quote differs from the text `said` only by wording that an earlier release used. */
bool quote_matches_former_wording(Text quote, Text said, Arena *arena);
