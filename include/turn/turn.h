/* Moved to engine/engine.h. */
#pragma once

#include "engine/engine.h"
