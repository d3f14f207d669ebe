/* topic_cache.h - finds the topics of a stored response, and remembers them. The conditions take over 100 microseconds
 * for each comment, and every visit to a report or to Feedback asks for the same comments again.
 * Owns:    the cache lives in the configuration's arena, so a reload empties it. It holds only hashes.
 * Called:  from any thread. */
#pragma once

#include "config/taxonomy.h"

TopicCache *topic_cache_new(Arena *arena);

/* Returns a flag for each of the taxonomy's topics, in `scratch`. `fields` is the parsed form of `stored_fields`. */
const bool *topics_match(const Config *config, Text stored_fields, const JsonValue *fields, Arena *scratch);
