/* Moved to base/number_set.h. */
#pragma once

#include "base/number_set.h"
