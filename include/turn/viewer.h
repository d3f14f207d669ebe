/* Moved to runtime/viewer.h. */
#pragma once

#include "runtime/viewer.h"
#include "turn/turn.h"
