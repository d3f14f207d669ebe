/* change_details.h - lists the edits in a reload that affect whether and where notifications are sent. */
#pragma once

#include "engine/change.h"

/* Fills change->details, which never contain a secret. Sets is_large if a source with open cases is renamed. */
int change_details_find(Session *session, const Config *next, WallTime now, Arena *arena, Change *change) MUST_CHECK;
