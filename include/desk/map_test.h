/* map_test.h - what would become of messages, without anything happening: the daemon says it of the configuration in force,
 * closedloopctl itself of files that are not live yet. */
#pragma once

#include "desk/ask.h"

/* Operands: the source. The input is one message, several behind each other, such as one a line, or an array of them. */
void map_test(Ask *q, const Config *config, WallTime now);

const Source *ask_source(Ask *q, const Config *config, Text name); /* NULL: it has failed */

/* The messages of such a file: where they begin, behind an editor's mark and a list's bracket; the next one. */
Text messages_begin(Text input);
bool messages_next(Text *rest, Text *ret);

/* What -c names: that file; of a folder, the main file in it. */
Text config_main_path(const char *where, Arena *arena);
