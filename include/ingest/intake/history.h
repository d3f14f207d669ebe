/* history.h - reads what stands in a topic, from a time on to its end: for `closedloopctl rehearse`.
 * Owns:    a client of its own, for the time of the call. Joins no group, commits no offset, changes nothing.
 * Errors:  -EIO, and words in the arena; some records may have been given by then.
 * Called:  by a command, never by the daemon: it blocks. */
#pragma once

#include "intake/intake.h"

/* take: each partition's in their order. A record has no source, and is good for the time of that call. */
int history_read(const KafkaConfig *kafka, Text topic, WallTime since, void (*take)(void *userdata, const Record *record),
                 void *userdata, Arena *arena, Text *reterr_words) MUST_CHECK;
/* The same for the last records of each partition. */
int history_sample(const KafkaConfig *kafka, Text topic, int per_partition, void (*take)(void *userdata, const Record *record),
                   void *userdata, Arena *arena, Text *reterr_words) MUST_CHECK;
