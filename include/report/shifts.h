/* shifts.h - moved to stats/. */
#pragma once

#include "stats/shifts.h"
