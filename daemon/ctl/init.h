/* init.h - closedloopctl init: asks a few questions and writes a first configuration. */
#pragma once

#include "base/arena.h"
#include "desk/verb.h"

extern const Verb INIT;

/* words: the arguments after "init". Returns the exit code. */
int init_run(const Text *words, size_t count, bool wants_json, Arena *arena);
