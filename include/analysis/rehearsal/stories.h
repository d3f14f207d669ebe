/* stories.h - the stories beside a company's rules, in stories.d: each is played by the files as they are now, as of its
 * own first day, on a store in memory. No secret is read, nothing is written or sent.
 * Errors:  none: what cannot be read or played is a story that fails.
 * Called:  stories_play() never in the daemon's own process, see service/audition.h. */
#pragma once

#include "base/json.h"

typedef struct StoryResults {
        size_t passed, failed;
        Text refusal; /* why the first of them fail, and what to do; absent: none does */
        Text json;    /* all of that, and "stories": [{ "file", "passed", "words" }] */
} StoryResults;

/* path: of the configuration's main file. */
bool stories_exist(const char *path);
StoryResults stories_play(const char *path, Arena *arena);

/* In the folder of engine/in_force.h, the results with the running configuration: a line with the name of each scenario that
 * has failed ever since the daemon started. */
#define STORIES_TOLERATED "failing-scenarios.txt"

/* What results mean for a reload. Its changes cannot have broken a scenario that failed before. */
typedef struct StoryVerdict {
        Text refusal; /* absent: at most tolerated ones fail */
        Text warning; /* about those; may be empty */
        Text failing; /* these results, in the form of `tolerated` */
} StoryVerdict;
StoryVerdict stories_judge(const StoryResults *results, Text tolerated, Arena *arena);
