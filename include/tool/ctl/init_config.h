/* init_config.h - gives other commands the configuration that init would write.
 * Errors:  NULL after request_fail(). */
#pragma once

#include "commands/request.h"

/* Returns the configuration for this source and rule, with init's 24-hour policy. No server is contacted, and no file
 * remains. The caller releases the result. */
Config *init_config_for_source(Request *q, Text source, Text rule);
