/* placeholder.h - recognises the placeholders that other systems send instead of a missing value. All functions are
 * pure. */
#pragma once

#include "base/text.h"

/* Returns true if the whole text is one unexpanded template variable, such as "{{name}}". */
bool placeholder_is_variable(Text text);

/* Returns true if the text consists only of unexpanded template variables, as in "{{title}} {{name}}". */
bool placeholder_is_template(Text text);

/* Returns true for an unexpanded template variable, or a word such as "null" or "N/A". Use it for comments, numbers
 * and flags. */
bool placeholder_is_explicit(Text text);

/* Like placeholder_is_explicit(), but also matches "[name]" and "*NAME*". Use it only for IDs and names: in other
 * text, those forms may be a category or emphasis. */
bool placeholder_is_value(Text text);

/* Returns true if a field that should identify a person holds a placeholder, which here includes "0", "guest" and
 * "noreply@shop.example". */
bool placeholder_is_identity(Text text);
