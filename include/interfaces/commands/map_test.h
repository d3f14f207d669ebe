/* map_test.h - what would become of messages, without anything happening: the daemon says it of the configuration in force,
 * closedloopctl itself of files that are not live yet. */
#pragma once

#include "commands/request.h"

/* The input is a file of records. Blocks while it fetches schemas: not for the daemon's loop. */
void map_test(Request *q, const Config *config, WallTime now);

const Source *request_source(Request *q, const Config *config, Text name); /* NULL: it has failed */
void stories_answer(Request *q, const StoryResults *stories);         /* of `test`, wherever they were played */
