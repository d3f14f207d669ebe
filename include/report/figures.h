/* figures.h - moved to stats/. */
#pragma once

#include "stats/figures.h"
