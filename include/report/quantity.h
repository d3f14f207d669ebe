/* quantity.h - moved to stats/. */
#pragma once

#include "stats/quantity.h"
