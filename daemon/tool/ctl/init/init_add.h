/* init_add.h - closedloopctl init --add-source: adds a survey to an existing configuration, in new files only.
 * Errors:  after request_fail(), the directory is as it was. */
#pragma once

#include "init_source.h"

void init_add_source(InitRun *x);
