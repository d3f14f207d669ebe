/* Moved to engine/config_sync.h. */
#pragma once

#include "engine/config_sync.h"
#include "turn/turn.h"
