/* Moved to engine/change.h. */
#pragma once

#include "engine/change.h"
#include "turn/turn.h"
