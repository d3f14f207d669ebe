/* change_lookups.h - counts how the lookups' files have changed, to find a truncated or wrongly sorted export. */
#pragma once

#include "engine/change.h"

/* Sets the counts CHANGE_ROWS and CHANGE_ROW_OWNERS, and returns whether a table has changed so much that an operator
 * must confirm it. Only lookups that read the same columns of the same file are compared. */
bool change_lookups_count(const Config *before, const Config *next, WallTime now, Arena *arena, Change *change);
