/* placeholder.h - values that systems send in place of a missing one. Pure. */
#pragma once

#include "base/text.h"

/* A template variable that was not filled in, such as "{{name}}", and nothing else. */
bool placeholder_is_variable(Text text);

/* One or more such variables, as in "{{title}} {{name}}", and nothing else. */
bool placeholder_is_template(Text text);

/* In a comment, a number or a flag: such a variable, or a word such as "null" or "N/A". */
bool placeholder_is_explicit(Text text);

/* In an ID or a name, also "[name]" or "*NAME*". In other text, these may be a category or emphasis. */
bool placeholder_is_value(Text text);

/* In a field that identifies someone, also "0", "guest" or "noreply@shop.example". */
bool placeholder_is_identity(Text text);
