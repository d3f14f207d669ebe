/* pilot.h - moved to stats/. */
#pragma once

#include "stats/pilot.h"
