/* problem.h - why a program's request was refused, for the program. Source: RFC 9457. */
#pragma once

#include "base/json.h"

#define PROBLEM_TYPE "application/problem+json"

/* {"type": "about:blank", "title", "status", "detail"}, and the members of another object, which is not empty; absent:
 * there is none. */
Text problem_text(Arena *arena, unsigned status, Text detail, Text more);
