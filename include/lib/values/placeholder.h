/* placeholder.h - values that systems send in place of a missing one. Pure. */
#pragma once

#include "base/text.h"

/* In any field: "null", "N/A", or a template variable that was not filled in, such as "{{name}}". */
bool placeholder_is_value(Text text);

/* In a field that identifies someone, also "0", "guest" or "noreply@shop.example". */
bool placeholder_is_identity(Text text);
