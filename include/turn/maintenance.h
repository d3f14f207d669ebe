/* Moved to runtime/maintenance.h. */
#pragma once

#include "runtime/maintenance.h"
#include "turn/turn.h"
