/* record_key.h - the Kafka key of a polled item or a survey webhook. No I/O. */
#pragma once

#include "config/config.h"

/* Returns a hash of the response's ID, or of the whole value if it has none. All versions of a response thus share a
 * key, and stay in order in one partition. */
Text platform_record_key(const Config *config, const Source *source, Text value, WallTime now, Arena *arena);
