/* threat.h - finds threats to leave, cancel or take legal action in a comment, in the six languages of the product.
 * Owns:    a ThreatFinder lives in its arena and is immutable, so threads may share it. Pure.
 * Bounds:  of a long comment, the first and the last 8 KiB are read. */
#pragma once

#include "base/arena.h"

#define THREAT_FIELD "threatens_to_leave" /* The name of the derived field in conditions. */

typedef struct ThreatFinder ThreatFinder;

const ThreatFinder *threat_finder_new(Arena *arena);

/* Returns the first sentence with a threat, or an absent text. The comment must be valid UTF-8. */
Text threat_find(const ThreatFinder *finder, Text comment, Arena *scratch);
