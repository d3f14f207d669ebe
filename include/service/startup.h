/* startup.h - opens the database, starts the engine, and runs the service until it stops. */
#pragma once

#include "service/invocation.h"

/* Returns the exit code. It waits for an unreachable database without a time limit, and may load the configuration again. */
int startup_run_service(Invocation *invocation);
